// SPDX-License-Identifier: Apache-2.0
#include "config/embedded_config.hpp"

#include <algorithm>
#include <numeric>
#include <optional>
#include <set>
#include <utility>

#include "config/fit_args.hpp"
#include "config/installer_config.hpp"
#include "config/profile_reader.hpp"
#include "document/document.hpp"
#include "document/scalar_parsers.hpp"

namespace tightfit {

namespace {

constexpr std::string_view kKind = "KubeSchedulerConfiguration";

bool begins(const Value& map, std::string_view key, std::string_view text) {
  const Value* found = map.find(key);
  return found != nullptr && found->kind == ValueKind::kString && found->text.starts_with(text);
}

bool is_config(const Value& value) {
  return value.kind == ValueKind::kMap &&
         (begins(value, "apiVersion", kGroup) || begins(value, "kind", kKind));
}

// Whether a string in a file is a configuration, even an invalid one.
bool is_config(const std::string& text) {
  if (text.find(kGroup) == text.npos && text.find(kKind) == text.npos) return false;
  const Document document = parse_document(text);
  return document.root != nullptr ? is_config(*document.root) : text.find('\n') != text.npos;
}

// Finds the bytes in the file that the bytes of a string come from. `source` is the string as it is
// written there: quoted, with escapes, or indented.
class Alignment {
 public:
  Alignment(std::string_view source, std::size_t offset) : source_(source), offset_(offset) {
    at_ = node_properties(source).length;
    const std::string_view style = source.substr(at_, 1);
    escapes_ = style == "\"";
    // The text of a block scalar begins on the line after "|" or ">".
    if (style == "|" || style == ">") at_ = std::min(source.find('\n', at_), source.size() - 1) + 1;
    if (escapes_ || style == "'") ++at_;
  }

  std::vector<std::uint32_t> offsets(std::string_view text) {
    std::vector<std::uint32_t> offsets;
    offsets.reserve(text.size() + 1);
    for (const char c : text) offsets.push_back(static_cast<std::uint32_t>(offset_ + find(c)));
    offsets.push_back(static_cast<std::uint32_t>(offset_ + std::min(at_, source_.size())));
    return offsets;
  }

 private:
  // Finds the next byte of the string, `c`, and skips what is not part of the string, such as
  // indentation.
  std::size_t find(char c) {
    const bool continues = (static_cast<unsigned char>(c) & 0xC0) == 0x80;
    if (escaped_ && continues) return last_;
    escaped_ = false;
    while (at_ < source_.size()) {
      const std::size_t begin = at_;
      if (escapes_ && source_[begin] == '\\') {
        escaped_ = skip_escape();
        if (!escaped_) continue;
        return last_ = begin;
      }
      ++at_;
      // In some kinds of strings a line break stands for a space.
      if (source_[begin] == c || (c == ' ' && source_[begin] == '\n')) return last_ = begin;
    }
    return last_;
  }

  // Returns false for an escaped line break and for the second half of a surrogate pair, which are
  // not characters of their own.
  bool skip_escape() {
    const std::string_view escape = source_.substr(at_, 4);
    const char kind = escape.size() < 2 ? '\\' : escape[1];
    at_ += kind == 'x' ? 4 : kind == 'u' ? 6 : kind == 'U' ? 10 : 2;
    const bool second_half = kind == 'u' && escape.size() == 4 &&
                             (escape[2] == 'd' || escape[2] == 'D') &&
                             std::string_view("cdefCDEF").find(escape[3]) != escape.npos;
    return kind != '\n' && !second_half;
  }

  std::string_view source_;
  std::size_t offset_;
  std::size_t at_ = 0;
  std::size_t last_ = 0;
  bool escapes_ = false;
  bool escaped_ = false;  // the last byte began an escaped character
};

std::vector<EmbeddedConfig> find_configs(std::string_view file, int depth);

class Search {
 public:
  // `depth`: in how many texts the file stands.
  // `of_documents`: what a whole document that is a configuration counts as, if it counts.
  Search(int depth, std::optional<EmbeddedConfig::Origin> of_documents)
      : depth_(depth), of_documents_(of_documents) {}

  // Searches one document of the file, which begins at `begin`.
  void search(std::string_view document_text, std::size_t begin) {
    const Document document = parse_document(document_text);
    // One with a syntax error counts too, so that the error is reported.
    if (of_documents_ &&
        (document.root != nullptr
             ? is_config(*document.root)
             : document_text.find("\nkind: " + std::string(kKind)) != document_text.npos)) {
      std::vector<std::uint32_t> offsets(document_text.size() + 1);
      std::iota(offsets.begin(), offsets.end(), static_cast<std::uint32_t>(begin));
      found.push_back({std::string(document_text), "", std::move(offsets), *of_documents_});
    }
    if (document.root == nullptr) return;
    text_ = document_text;
    begin_ = begin;
    json_ = document.json;
    seen_.clear();
    if (!is_config(*document.root)) walk(document, *document.root, FieldPath());
  }

  std::vector<EmbeddedConfig> found;

 private:
  void walk(const Document& document, const Value& value, const FieldPath& path) {
    if (!seen_.insert(&value).second) return;  // an alias
    if (value.kind == ValueKind::kString) {
      if (is_config(value.text)) {
        add_text(value, path);
      } else {
        add_from_text(value, path);
      }
      return;
    }
    const char* const coded = begins(value, "kind", "Secret") ? "data" : "binaryData";
    if (const Value* const data = value.find(coded)) add_base64(*data, path.child(coded));
    // The kind decides, because a plugin's arguments have an apiVersion of the same group.
    if (begins(value, "kind", kKind)) return add_mapping(value, path);
    if (auto config = installer_config(value, path, document, text_)) {
      for (std::uint32_t& offset : config->offsets) offset += static_cast<std::uint32_t>(begin_);
      return found.push_back(std::move(*config));
    }
    for (std::size_t i = 0; i < value.items.size(); ++i) {
      walk(document, *value.items[i], path.index(i));
    }
    for (const Member& entry : value.members) {
      const bool plain = entry.key.find_first_of("./ ") == std::string::npos;
      // A copy of the whole object.
      if (entry.key == "kubectl.kubernetes.io/last-applied-configuration") continue;
      if (entry.shadowed) continue;
      walk(document, *entry.value, plain ? path.child(entry.key) : path.key(entry.key));
    }
  }

  void add_text(const Value& value, const FieldPath& path) {
    found.push_back({value.text, path.str(), offsets_of(value)});
  }

  void add_base64(const Value& data, const FieldPath& path) {
    for (const Member& entry : data.members) {
      const std::optional<std::string> text = decode_base64(entry.value->text);
      if (!text || !is_config(*text)) continue;
      found.push_back({*text, path.key(entry.key).str(),
                       std::vector(text->size() + 1,
                                   static_cast<std::uint32_t>(begin_ + entry.value->offset))});
    }
  }

  // Texts may hold files, such as the Helm values of an Argo CD Application.
  void add_from_text(const Value& value, const FieldPath& path) {
    constexpr int kMostTexts = 3;
    if (depth_ == kMostTexts) return;
    std::vector<EmbeddedConfig> inner = find_configs(value.text, depth_ + 1);
    if (inner.empty()) return;
    const std::vector<std::uint32_t> outer = offsets_of(value);
    for (EmbeddedConfig& config : inner) {
      for (std::uint32_t& offset : config.offsets) offset = outer[offset];
      config.field = path.str() + (config.field.empty() ? "" : ".") + config.field;
      found.push_back(std::move(config));
    }
  }

  std::vector<std::uint32_t> offsets_of(const Value& value) const {
    const std::string_view source = text_.substr(value.offset, value.end - value.offset);
    return Alignment(source, begin_ + value.offset).offsets(value.text);
  }

  // Adds the lines of the mapping unchanged, with their indentation.
  void add_mapping(const Value& value, const FieldPath& path) {
    const std::size_t line = text_.substr(0, value.offset).rfind('\n') + 1;
    // Without "---" a text that begins with a brace would be read as JSON.
    const bool flow = !json_ && text_[value.offset] == '{';
    std::string text = flow ? "--- " : std::string(json_ ? 0 : value.offset - line, ' ');
    std::vector<std::uint32_t> offsets(text.size(),
                                       static_cast<std::uint32_t>(begin_ + value.offset));
    text += text_.substr(value.offset, value.end - value.offset);
    for (std::size_t at = value.offset; offsets.size() <= text.size(); ++at) {
      offsets.push_back(static_cast<std::uint32_t>(begin_ + at));
    }
    // A mapping with an alias to another part of the file cannot be read by itself.
    if (parse_document(text).root != nullptr) {
      found.push_back({std::move(text), path.str(), std::move(offsets)});
    }
  }

  int depth_;
  std::optional<EmbeddedConfig::Origin> of_documents_;
  std::string_view text_;
  std::size_t begin_ = 0;
  bool json_ = false;
  std::set<const Value*> seen_;
};

std::vector<EmbeddedConfig> find_configs(std::string_view file, int depth) {
  if (file.size() > kMaxTextBytes) return {};
  const auto has = [file](std::string_view word) { return file.find(word) != file.npos; };
  if (!has("scheduler") && !has("Scheduler") && !has("nodeResource") && !has("plugin") &&
      !has("Secret") && !has("binaryData")) {
    return {};
  }
  const Document first = parse_document(file);
  std::optional<EmbeddedConfig::Origin> of_documents;
  if (first.root != nullptr) {
    if (begins(*first.root, "apiVersion", "kops.k8s.io/") ||
        file.find("\napiVersion: kops.k8s.io/") != file.npos) {
      of_documents = EmbeddedConfig::Origin::kInstaller;
    } else if (is_config(*first.root)) {
      return {};
    } else if (const Value* kind = first.root->find("kind");
               kind != nullptr && !kind->text.ends_with("Args")) {
      of_documents = EmbeddedConfig::Origin::kLaterDocument;
    }
  }
  Search search(depth, of_documents);
  for (const std::string_view document : split_documents(file)) {
    search.search(document, static_cast<std::size_t>(document.data() - file.data()));
  }
  return std::move(search.found);
}

}  // namespace

bool has_configuration(std::string_view file) {
  const bool named = file.find(kGroup) != file.npos || file.find(kKind) != file.npos;
  const Document document = parse_document(file);
  if (document.root == nullptr) return named;
  const Value* kind = document.root->find("kind");
  const bool args =
      kind != nullptr && (kind->text == "NodeResourcesFitArgs" || kind->text == kTightFitArgsKind);
  return args || (named && is_config(*document.root)) || !find_embedded_configs(file).empty();
}

std::vector<EmbeddedConfig> find_embedded_configs(std::string_view file) {
  return find_configs(file, 0);
}

}  // namespace tightfit
