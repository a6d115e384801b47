// SPDX-License-Identifier: Apache-2.0
#include <simdjson.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <new>
#include <string>
#include <vector>

#include "kube/schema/api_types.hpp"
#include "kube/schema/object_schema.hpp"
#include "kube/source/byte_source.hpp"
#include "kube/source/object_reader.hpp"
#include "kube/source/object_stream.hpp"

namespace tightfit {
namespace {

namespace dom = simdjson::dom;

static_assert(TextWindow::kPadding >= simdjson::SIMDJSON_PADDING);

// Remembers the keys of one object. Few keys share a bit, so few need to be compared.
class SeenKeys {
 public:
  // With more keys most bits would be set, and each key would be compared with all before it.
  static constexpr std::size_t kMost = 64;

  // Whether the key at `end` has occurred since `begin`.
  bool seen(dom::object::iterator begin, const dom::object::iterator& end) {
    const std::string_view key = end.key();
    if (key.empty()) return true;  // leave it to the exact reader
    const std::uint64_t hash = hash_of(key);
    std::uint64_t& word = bits_[hash % bits_.size()];
    const std::uint64_t bit = std::uint64_t{1} << (hash / bits_.size());
    const bool maybe = (word & bit) != 0;
    word |= bit;
    for (; maybe && begin != end; ++begin) {
      if (begin.key() == key) return true;
    }
    return false;
  }

 private:
  std::array<std::uint64_t, 4> bits_{};

  // A number below 256. It uses the end and the length of a long key: managedFields has many keys
  // with the same beginning.
  static std::uint64_t hash_of(std::string_view key) {
    std::uint64_t word = key.size();
    if (key.size() >= sizeof word) {
      std::memcpy(&word, key.data() + key.size() - sizeof word, sizeof word);
      word += key.size();
    } else {
      for (const char c : key) word = word << 8 ^ static_cast<unsigned char>(c);
    }
    constexpr std::uint64_t kSpread = 0x9E3779B97F4A7C15;  // 2^64 over the golden ratio
    return (word * kSpread) >> 56;
  }
};

class DomNode {
 public:
  DomNode() = default;
  explicit DomNode(dom::element element) : element_(element), there_(true) {}

  ValueKind kind() const {
    if (!there_) return ValueKind::kNull;
    switch (element_.type()) {
      case dom::element_type::ARRAY:
        return ValueKind::kList;
      case dom::element_type::OBJECT:
        return ValueKind::kMap;
      case dom::element_type::STRING:
        return ValueKind::kString;
      case dom::element_type::BOOL:
        return ValueKind::kBool;
      case dom::element_type::NULL_VALUE:
        return ValueKind::kNull;
      default:
        return ValueKind::kNumber;
    }
  }

  std::size_t member_count() const { return element_.get_object().value_unsafe().size(); }

  template <typename F>
  void each_member(F f) const {
    const dom::object object = element_.get_object().value_unsafe();
    for (auto it = object.begin(); it != object.end(); ++it) {
      // repeats_a_key checks all objects, including this one.
      f(it.key(), DomNode(it.value()), false);
    }
  }

  template <typename F>
  void each_item(F f) const {
    const dom::array array = element_.get_array().value_unsafe();
    for (const dom::element item : array) f(DomNode(item));
  }

  std::string_view string() const { return element_.get_string().value_unsafe(); }
  bool boolean() const { return element_.get_bool().value_unsafe(); }

  std::optional<std::int64_t> integer() const {
    if (!element_.is<std::int64_t>()) return std::nullopt;
    return element_.get_int64().value_unsafe();
  }

  std::optional<std::string> quantity_text() const {
    if (kind() == ValueKind::kString) return std::string(string());
    // For other numbers, and for -0, the parser does not keep the digits.
    const std::optional<std::int64_t> value = integer();
    return value.value_or(0) != 0 ? std::optional(std::to_string(*value)) : std::nullopt;
  }

 private:
  dom::element element_;
  bool there_ = false;
};

bool repeats_one_of_many(const dom::object& object) {
  std::vector<std::string_view> keys;
  keys.reserve(object.size());
  for (auto it = object.begin(); it != object.end(); ++it) keys.push_back(it.key());
  std::sort(keys.begin(), keys.end());
  return keys.front().empty() || std::adjacent_find(keys.begin(), keys.end()) != keys.end();
}

// Whether any object sets a key twice, also in parts that are not read.
bool repeats_a_key(const dom::element& element) {
  if (element.is_array()) {
    const dom::array items = element.get_array().value_unsafe();
    for (const dom::element item : items) {
      if (repeats_a_key(item)) return true;
    }
  }
  if (!element.is_object()) return false;
  const dom::object object = element.get_object().value_unsafe();
  const bool many = object.size() > SeenKeys::kMost;
  if (many && repeats_one_of_many(object)) return true;
  SeenKeys keys;
  for (auto it = object.begin(); it != object.end(); ++it) {
    if ((!many && keys.seen(object.begin(), it)) || repeats_a_key(it.value())) return true;
  }
  return false;
}

// Whether check_fields() may find an unknown field or word.
bool has_unknown(const dom::element& element, const ApiType& type) {
  if (element.is_string()) return !type.takes(element.get_string().value_unsafe());
  if (element.is_array() && type.form == ApiType::Form::kList) {
    const dom::array items = element.get_array().value_unsafe();
    for (const dom::element item : items) {
      if (has_unknown(item, *type.item)) return true;
    }
  }
  const bool is_map = type.form == ApiType::Form::kMap;
  if (!element.is_object() || (!is_map && type.form != ApiType::Form::kStruct)) return false;
  const dom::object object = element.get_object().value_unsafe();
  for (auto it = object.begin(); it != object.end(); ++it) {
    if (is_map && !type.key->takes(it.key())) return true;
    const ApiType* const of = is_map ? type.item : type.field(it.key());
    if (of == nullptr || has_unknown(it.value(), *of)) return true;
  }
  return false;
}

// The same for a whole object, unless it comes from an API server. `kind`: if it names none.
bool may_be_misspelt(const dom::element& root, std::string_view kind) {
  if (root["metadata"]["uid"].is_string() || root["metadata"]["creationTimestamp"].is_string()) {
    return false;
  }
  std::string_view version;
  if (root["apiVersion"].is_string()) version = root["apiVersion"].get_string().value_unsafe();
  if (root["kind"].is_string()) kind = root["kind"].get_string().value_unsafe();
  const ApiKind* const meant = meant_kind(version, kind);
  if (meant == nullptr) return kind.empty();
  return meant->kind != kind || (!version.empty() && meant->api_version != version) ||
         has_unknown(root, *meant->type);
}

// Only records that something is wrong: the exact reader says what.
struct DomReport {
  bool failed = false;
  void wrong(const DomNode& /*node*/, const FieldPath& /*path*/, std::string_view /*expected*/) {
    failed = true;
  }
  void repeated(const DomNode& /*node*/, const FieldPath& /*path*/) { failed = true; }
};

}  // namespace

struct ObjectDom::Parser {
  dom::parser parser{kMaxObjectBytes};
};

ObjectDom::ObjectDom() : parser_(std::make_unique<Parser>()) {
  constexpr std::size_t kUsualBytes = std::size_t{1} << 16;
  if (parser_->parser.allocate(kUsualBytes, kMaxDepth) != simdjson::SUCCESS) throw std::bad_alloc();
}
ObjectDom::~ObjectDom() = default;

std::optional<ReadObject> ObjectDom::read(std::string_view text, std::string_view kind,
                                          Semantics semantics) {
  dom::element root;
  if (parser_->parser.parse(text.data(), text.size(), false).get(root) != simdjson::SUCCESS) {
    return std::nullopt;
  }
  DomReport report;
  ObjectFields<DomNode, DomReport> fields(semantics, report);
  ReadObject object =
      ObjectSchema<DomNode, DomReport>(fields).read(DomNode(root), FieldPath(), kind);
  if (report.failed || repeats_a_key(root)) return std::nullopt;
  if (!object.created && may_be_misspelt(root, kind)) return std::nullopt;
  return object;
}

}  // namespace tightfit
