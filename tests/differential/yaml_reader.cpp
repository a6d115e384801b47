// SPDX-License-Identifier: Apache-2.0
// Reads YAML for plugins/test/differential/yaml: as the library does, and then with libyaml and
// with yaml-cpp on equal terms. Each text on stdin stands behind its length in 4 bytes, the lowest
// first. Each reader prints one line for it: the text as JSON, or "error".
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>
#include <yaml.h>

#include <cstddef>
#include <iostream>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>

#include "differential/read_text.hpp"
#include "document/document.hpp"
#include "document/text_reader.hpp"

namespace {

using tightfit::Document;
using tightfit::DocumentBuilder;
using tightfit::Value;
using tightfit::ValueKind;

nlohmann::json as_json(const Value& value) {
  switch (value.kind) {
    case ValueKind::kNull:
      return nullptr;
    case ValueKind::kBool:
      return value.boolean;
    case ValueKind::kNumber:
      return value.integral ? nlohmann::json(value.integer) : nlohmann::json(value.real);
    case ValueKind::kString:
      return value.text;
    case ValueKind::kList: {
      nlohmann::json list = nlohmann::json::array();
      for (const Value* item : value.items) list.push_back(as_json(*item));
      return list;
    }
    case ValueKind::kMap: {
      nlohmann::json map = nlohmann::json::object();
      for (const tightfit::Member& entry : value.members) {
        if (!entry.shadowed) map[entry.key] = as_json(*entry.value);
      }
      return map;
    }
  }
  return nullptr;
}

std::string answer(const Document& document) {
  if (document.root == nullptr) return "error";
  return as_json(*document.root).dump(-1, ' ', true, nlohmann::json::error_handler_t::replace);
}

// Builds the document from what yaml-cpp reads, by the same rules for scalars, aliases and merges.
class Handler : public YAML::EventHandler {
 public:
  explicit Handler(Document& document) : builder_(document, {}) {}

  void OnDocumentStart(const YAML::Mark& /*mark*/) override {}
  void OnDocumentEnd() override {}
  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    go_on_ = go_on_ && builder_.yaml_scalar(at(mark), "", name(anchor), "", true);
  }
  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    go_on_ = go_on_ && builder_.alias(at(mark), name(anchor));
  }
  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                const std::string& value) override {
    // "?" is a plain scalar, "!" a quoted one.
    const bool tagged = tag != "?" && tag != "!";
    go_on_ = go_on_ &&
             builder_.yaml_scalar(at(mark), tagged ? tag : "", name(anchor), value, tag == "?");
  }
  void OnSequenceStart(const YAML::Mark& mark, const std::string& /*tag*/, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value /*style*/) override {
    go_on_ = go_on_ && builder_.start(ValueKind::kList, at(mark), name(anchor));
  }
  void OnSequenceEnd() override { go_on_ = go_on_ && builder_.end(0); }
  void OnMapStart(const YAML::Mark& mark, const std::string& /*tag*/, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value /*style*/) override {
    go_on_ = go_on_ && builder_.start(ValueKind::kMap, at(mark), name(anchor));
  }
  void OnMapEnd() override { go_on_ = go_on_ && builder_.end(0); }

 private:
  static std::size_t at(const YAML::Mark& mark) { return static_cast<std::size_t>(mark.pos); }
  static std::string name(YAML::anchor_t anchor) {
    return anchor == 0 ? "" : std::to_string(anchor);
  }

  DocumentBuilder builder_;
  bool go_on_ = true;
};

std::string text_of(const yaml_char_t* text) {
  return text == nullptr ? "" : reinterpret_cast<const char*>(text);
}

// Returns whether to go on.
bool pass_on(const yaml_event_t& event, DocumentBuilder& builder) {
  const auto& scalar = event.data.scalar;
  switch (event.type) {
    case YAML_SCALAR_EVENT:
      return builder.yaml_scalar(0, text_of(scalar.tag), text_of(scalar.anchor),
                                 {scalar.value, scalar.value + scalar.length},
                                 scalar.plain_implicit != 0);
    case YAML_SEQUENCE_START_EVENT:
      return builder.start(ValueKind::kList, 0, text_of(event.data.sequence_start.anchor));
    case YAML_MAPPING_START_EVENT:
      return builder.start(ValueKind::kMap, 0, text_of(event.data.mapping_start.anchor));
    case YAML_SEQUENCE_END_EVENT:
    case YAML_MAPPING_END_EVENT:
      return builder.end(0);
    case YAML_ALIAS_EVENT:
      return builder.alias(0, text_of(event.data.alias.anchor));
    case YAML_STREAM_END_EVENT:
      builder.yaml_scalar(0, "", "", "", true);
      return false;
    default:
      return event.type != YAML_DOCUMENT_END_EVENT;
  }
}

// This lacks the checks that the library has written for libyaml alone.
std::string read_with_libyaml(const std::string& text) {
  Document document;
  DocumentBuilder builder(document, {});
  yaml_parser_t parser;
  yaml_parser_initialize(&parser);
  yaml_parser_set_input_string(&parser, reinterpret_cast<const yaml_char_t*>(text.data()),
                               text.size());
  yaml_event_t event;
  for (bool more = builder.check_yaml_text(text); more; yaml_event_delete(&event)) {
    more = yaml_parser_parse(&parser, &event) != 0 ? pass_on(event, builder) : builder.fail(0, "");
  }
  yaml_parser_delete(&parser);
  return answer(document);
}

// libyaml refuses invalid UTF-8 and control characters by itself. A user of yaml-cpp could easily
// add that check, so it gets it here.
bool is_printable(const std::string& text) {
  try {
    static_cast<void>(nlohmann::json(text).dump());
  } catch (const nlohmann::json::type_error&) {
    return false;
  }
  unsigned char before = 0;
  for (const unsigned char c : text) {
    if ((c < 0x20 && c != '\t' && c != '\n' && c != '\r') || c == 0x7F) return false;
    if (before == 0xC2 && c < 0xA0 && c != 0x85) return false;
    before = c;
  }
  return text.find("\xEF\xBF\xBE") == text.npos && text.find("\xEF\xBF\xBF") == text.npos;
}

std::string read_with_yaml_cpp(const std::string& text) {
  Document document;
  if (!is_printable(text) || !DocumentBuilder(document, {}).check_yaml_text(text)) return "error";
  Handler handler(document);
  try {
    std::istringstream stream(text);
    YAML::Parser parser(stream);
    if (!parser.HandleNextDocument(handler)) return "null";
  } catch (const YAML::Exception&) {
    return "error";
  }
  return answer(document);
}

}  // namespace

int main() {
  std::ios::sync_with_stdio(false);
  std::cin.tie(nullptr);
  for (std::string text; read_text(text);) {
    std::cout << answer(tightfit::read_yaml(text)) << '\n'
              << read_with_libyaml(text) << '\n'
              << read_with_yaml_cpp(text) << '\n';
  }
  return 0;
}
