// SPDX-License-Identifier: Apache-2.0

// clang-format off
//go:build !tightfit_archive

// clang-format on

// read_yaml() and read_json() by Go's parsers, so that `go build` needs neither libyaml nor
// nlohmann_json.
#include "events.h"

#include <exception>
#include <utility>

#include "document/text_reader.hpp"

// NOLINTBEGIN(bugprone-suspicious-include)
#include "document/document.cpp"
#include "document/findings.cpp"
#include "document/scalar_parsers.cpp"
#include "document/schema.cpp"
#include "document/text_reader.cpp"
// NOLINTEND(bugprone-suspicious-include)

extern "C" void tightfit_go_parse(void* reader, char* text, size_t length, int is_json);

namespace tightfit {
namespace {

struct GoReader {
  Document& document;
  DocumentBuilder builder;
  std::exception_ptr failure{};  // No exception may pass through Go's frames.

  bool json_scalar(ValueKind kind, const tightfit_go_event& event, std::string text) {
    Value value;
    value.kind = kind;
    value.boolean = event.kind == kGoBool && event.integer != 0;
    value.integral = event.kind == kGoInteger;
    value.integer = value.integral ? event.integer : 0;
    value.real = event.real;
    value.offset = event.begin;
    value.end = event.end;
    value.text = std::move(text);
    return builder.json_scalar(std::move(value));
  }

  bool take(const tightfit_go_event& event, std::string_view texts) {
    const std::string anchor(texts.substr(event.tag_length, event.anchor_length));
    std::string text(texts.substr(event.tag_length + event.anchor_length));
    switch (event.kind) {
      case kGoList:
        return builder.start(ValueKind::kList, event.begin, anchor);
      case kGoMap:
        return builder.start(ValueKind::kMap, event.begin, anchor);
      case kGoEnd:
        return builder.end(event.end);
      case kGoAlias:
        return builder.alias(event.begin, anchor);
      case kGoPlainScalar:
      case kGoOtherScalar:
        return builder.yaml_scalar(event.begin, texts.substr(0, event.tag_length), anchor,
                                   std::move(text), event.kind == kGoPlainScalar, event.end);
      case kGoComment:
        document.comments.push_back({event.begin, event.end});
        return true;
      case kGoDocumentEnd:
        document.end = event.end;
        return true;
      case kGoKey:
        return builder.json_key(event.begin, std::move(text));
      case kGoNull:
        return json_scalar(ValueKind::kNull, event, "");
      case kGoBool:
        return json_scalar(ValueKind::kBool, event, "");
      case kGoInteger:
      case kGoReal:
        return json_scalar(ValueKind::kNumber, event, std::move(text));
      case kGoString:
        return json_scalar(ValueKind::kString, event, std::move(text));
      default:
        return builder.fail(event.begin, visible_text(text));
    }
  }
};

Document read_by_go(std::string_view text, const DocumentLimits& limits, bool is_json) {
  Document document;
  document.json = is_json;
  GoReader reader{document, DocumentBuilder(document, limits)};
  if (is_json || reader.builder.check_yaml_text(text)) {
    tightfit_go_parse(&reader, const_cast<char*>(text.data()), text.size(), is_json ? 1 : 0);
  }
  if (reader.failure) std::rethrow_exception(reader.failure);
  return document;
}

}  // namespace

Document read_yaml(std::string_view text, const DocumentLimits& limits) {
  return read_by_go(text, limits, false);
}

Document read_json(std::string_view text, const DocumentLimits& limits) {
  return read_by_go(text, limits, true);
}

}  // namespace tightfit

int tightfit_go_take(void* reader, tightfit_go_event event, const char* texts) {
  auto& own = *static_cast<tightfit::GoReader*>(reader);
  try {
    return own.take(event, {texts, event.tag_length + event.anchor_length + event.value_length})
               ? 1
               : 0;
  } catch (...) {
    own.failure = std::current_exception();
    return 0;
  }
}
