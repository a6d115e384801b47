// SPDX-License-Identifier: Apache-2.0
#include "report/render/document_text.hpp"

#include <yaml.h>

#include <cctype>
#include <new>
#include <string_view>
#include <utility>

#include "base/text.hpp"
#include "report/render/amount_text.hpp"

namespace tightfit {
namespace {

// Whether the text has only letters, digits and -_./, begins with a letter and is not a keyword of
// YAML 1.1. The emitter does not know which plain texts would be read as something else.
bool is_plain(const std::string& text) {
  static const char* const kWords[] = {"y", "n", "yes", "no", "on", "off", "true", "false", "null"};
  if (text.empty() || std::isalpha(static_cast<unsigned char>(text.front())) == 0) return false;
  for (const char c : text) {
    if (std::isalnum(static_cast<unsigned char>(c)) == 0 &&
        std::string_view("-_./").find(c) == std::string_view::npos) {
      return false;
    }
  }
  return std::ranges::none_of(kWords, [&](auto* word) { return equals_but_for_case(text, word); });
}

class Emitter {
 public:
  explicit Emitter(std::string& out) {
    if (yaml_emitter_initialize(&emitter_) == 0) throw std::bad_alloc();
    yaml_emitter_set_output(&emitter_, append, &out);
    yaml_emitter_set_unicode(&emitter_, 1);
    yaml_emitter_set_width(&emitter_, -1);
  }
  Emitter(const Emitter&) = delete;
  Emitter& operator=(const Emitter&) = delete;
  ~Emitter() { yaml_emitter_delete(&emitter_); }

  void document(const Json& value) {
    emit(yaml_stream_start_event_initialize, YAML_UTF8_ENCODING);
    emit(yaml_document_start_event_initialize, nullptr, nullptr, nullptr, 1);
    node(value);
    emit(yaml_document_end_event_initialize, 1);
    emit(yaml_stream_end_event_initialize);
  }

 private:
  static int append(void* out, unsigned char* data, std::size_t size) {
    static_cast<std::string*>(out)->append(reinterpret_cast<const char*>(data), size);
    return 1;
  }

  void emit(auto initialize, auto... arguments) {
    yaml_event_t event;
    // Texts are valid UTF-8 here, so it can only fail for lack of memory.
    if (initialize(&event, arguments...) == 0 || yaml_emitter_emit(&emitter_, &event) == 0) {
      throw std::bad_alloc();
    }
  }

  void scalar(const std::string& text, bool quoted) {
    const auto* bytes = reinterpret_cast<const yaml_char_t*>(text.data());
    emit(yaml_scalar_event_initialize, nullptr, nullptr, bytes, static_cast<int>(text.size()), 1, 1,
         quoted ? YAML_DOUBLE_QUOTED_SCALAR_STYLE : YAML_PLAIN_SCALAR_STYLE);
  }

  void text(const std::string& text) {
    const std::string valid = to_valid_utf8(text);
    scalar(valid, !is_plain(valid));
  }

  void node(const Json& value) {
    if (value.is_array()) {
      emit(yaml_sequence_start_event_initialize, nullptr, nullptr, 1, YAML_ANY_SEQUENCE_STYLE);
      for (const Json& item : value) node(item);
      emit(yaml_sequence_end_event_initialize);
    } else if (value.is_object()) {
      emit(yaml_mapping_start_event_initialize, nullptr, nullptr, 1, YAML_ANY_MAPPING_STYLE);
      for (const auto& [key, member] : value.items()) {
        text(key);
        node(member);
      }
      emit(yaml_mapping_end_event_initialize);
    } else if (value.is_string()) {
      text(value.get<std::string>());
    } else {
      scalar(value.dump(), false);
    }
  }

  yaml_emitter_t emitter_{};
};

}  // namespace

std::string yaml_text(const Json& value) {
  std::string out;
  Emitter(out).document(value);
  return out;
}

std::string xml_text(std::string_view text) {
  constexpr std::string_view kSpecial = "&<>\"";
  constexpr std::string_view kEntities[] = {"&amp;", "&lt;", "&gt;", "&quot;"};
  std::string out;
  for (const char c : visible_text(text)) {
    const std::size_t special = kSpecial.find(c);
    out += special == kSpecial.npos ? std::string_view(&c, 1) : kEntities[special];
  }
  return out;
}

Json make_document(std::string_view kind) {
  return {{"apiVersion", "tightfit.dev/v1alpha1"}, {"kind", kind}};
}

std::string document_text(const Json& document, OutputFormat format) {
  // A name that is not valid UTF-8 must not prevent writing the rest.
  const std::string text =
      format == OutputFormat::kYaml
          ? yaml_text(document)
          : document.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
  // Characters to escape only occur within quotes, where both JSON and YAML read \u202e.
  return visible_text(text, /*lines=*/true);
}

std::function<std::string()> document_pieces(Json head, std::function<Json()> next_item,
                                             OutputFormat format) {
  const bool is_yaml = format == OutputFormat::kYaml;
  // What stands around the items of a document that has nothing else.
  const std::string_view opening = is_yaml ? "items:\n" : "{\n  \"items\": [";
  std::string closing = is_yaml ? "" : "\n  ]\n}\n";
  return [=, head = std::move(head), next = std::move(next_item)]() mutable {
    Json item = next();
    if (item.is_null()) return std::exchange(closing, "");
    Json document = std::exchange(head, Json());
    const bool is_first = !document.is_null();
    document["items"].push_back(std::move(item));
    std::string text = document_text(document, format);
    text.resize(text.size() - closing.size());
    if (!is_first) text.replace(0, opening.size(), is_yaml ? "" : ",");
    return text;
  };
}

Json amount_json(std::string_view resource, std::int64_t amount) {
  Json json;
  json["value"] = amount;
  json["quantity"] = quantity_text(resource, amount);
  return json;
}

Json share_json(std::int64_t thousandths) {
  Json json;
  json["value"] = Quantity::of(thousandths, -3).value();
  json["quantity"] = quantity_text(kCpu, thousandths);
  return json;
}

Json shape_json(const std::vector<UtilizationShapePoint>& shape) {
  return json_list(shape, [&](const UtilizationShapePoint& point) -> Json {
    return {{"utilization", point.utilization}, {"score", point.score}};
  });
}

}  // namespace tightfit
