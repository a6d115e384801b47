// SPDX-License-Identifier: Apache-2.0
// Makes a YAML or JSON text say something else, by the edits of edits.hpp. The caller changes the
// tree of values, and the text follows in its own style. All functions are thread-safe.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "config/embedded_config.hpp"
#include "document/document.hpp"

namespace tightfit {

// The values of a document, with the keys in their order.
using Tree = nlohmann::ordered_json;

// Aliases and merges are resolved.
Tree tree_of(const Value& value);
// Of the first document of the text; null if it cannot be read.
Tree read_tree(std::string_view text);
// Whether they are equal apart from the order of keys.
bool same_tree(const Tree& a, const Tree& b);

// Returns the tree in one line with brackets, as JSON or as YAML.
std::string flow_text(const Tree& tree, bool json);
// Returns a YAML document in block style, with a line break at its end.
std::string tree_yaml(const Tree& tree);

// Returns the text with its first document changed to `wanted`. All comments stay, and so do the
// lines of values that do not change. An alias is written out if its anchor changes and it must
// not. The result has been read back. Returns nothing if it would differ from `wanted`.
std::optional<std::string> rewrite_document(std::string_view text, const Tree& wanted);

// Returns `file` with `changed` in place of its one embedded configuration `config`. The result has
// been read back. Returns nothing if it would have another configuration than `changed`.
std::optional<std::string> rewrite_embedded(std::string_view file, const EmbeddedConfig& config,
                                            const std::string& changed);

// Returns the first document of `text` with its comments, so that it can stand below a key: without
// a "---", with line feeds, and with `indent` spaces before its outermost values.
std::string nested_document(std::string_view text, std::size_t indent);

}  // namespace tightfit
