// SPDX-License-Identifier: Apache-2.0
#include "lint/rewrite.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

#include "base/text.hpp"
#include "rules/edits.hpp"

namespace tightfit {
namespace {

constexpr std::size_t kIndentStep = 2;

// Whether block style gives the value lines of its own. Lists of words stay on one line.
bool takes_lines(const Tree& tree) {
  if (tree.is_object()) return !tree.empty();
  return tree.is_array() && std::ranges::any_of(tree, &Tree::is_structured);
}

// `newline` is a line break with the indentation of the first line, which is written without it.
std::string block_text(const Tree& tree, const std::string& newline) {
  if (!takes_lines(tree)) return flow_text(tree, false);
  const std::string deeper = newline + std::string(kIndentStep, ' ');
  std::string text;
  for (const auto& entry : tree.items()) {
    if (!text.empty()) text += newline;
    text += tree.is_array() ? "- "
                            : flow_string(entry.key(), false) + ":" +
                                  (takes_lines(entry.value()) ? deeper : " ");
    text += block_text(entry.value(), deeper);
  }
  return text;
}

// Puts `indent` spaces in place of the first `was` spaces of each line, and ends it with `newline`.
std::string reindented(std::string_view lines, std::size_t was, std::size_t indent,
                       std::string_view newline) {
  std::string text;
  while (!lines.empty()) {
    std::string_view line = lines.substr(0, line_end(lines, 0));
    lines.remove_prefix(after_line(lines, line.size()));
    line.remove_prefix(std::min({was, line.find_first_not_of(' '), line.size()}));
    text.append(line.empty() ? 0 : indent, ' ').append(line).append(newline);
  }
  return text;
}

// Plugins, resources and profiles are matched by their names, and other items by their places.
const Tree* item_name(const Tree& item) {
  for (const char* key : {"name", "schedulerName"}) {
    if (item.contains(key)) return &item[key];
  }
  return nullptr;
}

// Whether `item` has a name that no item of `list` has from `from` on.
bool is_named_and_absent(const Tree& item, const Tree& list, std::size_t from) {
  const Tree* const name = item_name(item);
  if (name == nullptr) return false;
  for (std::size_t i = from; i < list.size(); ++i) {
    if (item_name(list[i]) != nullptr && *item_name(list[i]) == *name) return false;
  }
  return true;
}

// Finds edits that bring a text nearer to a tree. One round may not get there: a list or mapping
// loses entries in one round and gains them in the next, and aliases wait for their anchors.
class RewriteRound {
 public:
  RewriteRound(std::string_view text, const Document& document)
      : text_(text), document_(document) {}

  std::vector<Edit> edits_for(const Tree& wanted) {
    const Value& root = *document_.root;
    change({&root, root.offset, root.offset, root.end}, wanted, document_.json);
    if (edits_.empty()) edits_ = std::move(of_aliases_);
    keep_comments();
    return std::move(edits_);
  }

 private:
  // An entry of a mapping or an item of a list, where it is written.
  struct Slot {
    const Value* value = nullptr;
    std::size_t begin = 0;  // of the key; of the value in a list
    std::size_t value_begin = 0;
    std::size_t end = 0;
    const Member* member = nullptr;

    bool is_alias() const { return value->offset != value_begin; }
  };
  // An entry to be written before the slot `place`, as a mapping or a list with that entry alone.
  struct Addition {
    std::size_t place = 0;
    Tree entry;
  };

  std::size_t find_outside_comments(char wanted, std::size_t from) const {
    std::size_t at = text_.find(wanted, from);
    for (const Comment& comment : document_.comments) {
      if (comment.offset <= at && at < comment.end) at = text_.find(wanted, comment.end);
    }
    return std::min(at, text_.size());
  }

  // An alias has the value of its anchor, which is earlier in the text than `from`.
  Slot slot_of(const Value& value, std::size_t from, const Member* member) const {
    Slot slot{&value, from, value.offset, value.end, member};
    if (value.offset < from) {
      slot.value_begin = find_outside_comments('*', from);
      slot.end = std::min(text_.find_first_of(" \t\r\n,]}", slot.value_begin), text_.size());
    }
    if (member == nullptr) slot.begin = slot.value_begin;
    return slot;
  }

  std::size_t content_of(const Value& value) const {
    return value.offset + node_properties(text_.substr(value.offset)).length;
  }
  bool is_merged(const Member& member) const { return text_.substr(member.offset, 2) == "<<"; }

  void change(const Slot& slot, const Tree& wanted, bool in_flow) {
    const Value& value = *slot.value;
    const Tree now = tree_of(value);
    if (same_tree(now, wanted)) return;
    if (slot.is_alias()) return replace(slot, wanted, in_flow, of_aliases_);
    if (!now.is_structured() || now.type() != wanted.type() || now.empty() || wanted.empty()) {
      return replace(slot, wanted, in_flow, edits_);
    }
    const char first = text_[content_of(value)];
    const bool is_flow = in_flow || first == '{' || first == '[';
    const bool is_done = now.is_object() ? change_mapping(value, wanted, is_flow)
                                         : change_list(value, now, wanted, is_flow);
    if (!is_done) replace(slot, wanted, in_flow, of_aliases_);
  }

  // This and change_list() return false if the whole value has to be written anew.
  bool change_mapping(const Value& map, const Tree& wanted, bool is_flow) {
    std::vector<Slot> slots;
    std::vector<std::size_t> removed;
    bool merges_differ = false;
    for (const Member& member : map.members) {
      const bool stays = wanted.contains(member.key);
      if (is_merged(member)) {
        // kube-scheduler refuses a key that overrides a merged one.
        merges_differ |= !stays || !same_tree(tree_of(*member.value), wanted[member.key]);
        continue;
      }
      if (!stays) removed.push_back(slots.size());
      slots.push_back(slot_of(*member.value, member.offset, &member));
      if (stays && !member.shadowed) change(slots.back(), wanted[member.key], is_flow);
    }
    if (merges_differ) return false;
    std::vector<Addition> additions;
    std::size_t place = 0;
    for (const auto& entry : wanted.items()) {
      const Member* const member = map.member(entry.key());
      const auto slot = std::ranges::find(slots, member, &Slot::member);
      if (slot != slots.end()) place = static_cast<std::size_t>(slot - slots.begin()) + 1;
      if (member == nullptr) additions.push_back({place, {{entry.key(), entry.value()}}});
    }
    return change_entries(slots, removed, additions, is_flow);
  }

  bool change_list(const Value& list, const Tree& now, const Tree& wanted, bool is_flow) {
    std::vector<Slot> slots;
    std::vector<std::size_t> removed;
    std::vector<Addition> additions;
    std::size_t next = 0;  // in `wanted`
    for (std::size_t i = 0; i < list.items.size(); ++i) {
      slots.push_back(slot_of(*list.items[i], i == 0 ? list.offset : slots.back().end, nullptr));
      if (next == wanted.size() || is_named_and_absent(now[i], wanted, next)) {
        removed.push_back(i);
        continue;
      }
      while (next + 1 < wanted.size() && is_named_and_absent(wanted[next], now, i)) {
        additions.push_back({i, Tree::array({wanted[next++]})});
      }
      change(slots.back(), wanted[next++], is_flow);
    }
    while (next < wanted.size()) additions.push_back({slots.size(), Tree::array({wanted[next++]})});
    // In block style an item begins at its dash.
    for (std::size_t i = 0; i < slots.size() && !is_flow; ++i) {
      slots[i].begin = find_outside_comments('-', i == 0 ? content_of(list) : slots[i - 1].end);
    }
    return change_entries(slots, removed, additions, is_flow);
  }

  bool change_entries(const std::vector<Slot>& slots, const std::vector<std::size_t>& removed,
                      const std::vector<Addition>& additions, bool is_flow) {
    if (removed.empty() && additions.empty()) return true;
    if (removed.size() == slots.size()) return false;
    if (!removed.empty()) {
      remove(slots, removed, is_flow);
      return true;
    }
    for (const Addition& addition : additions) add(slots, addition, is_flow);
    return true;
  }

  bool begins_line(std::size_t offset) const {
    return text_.find_first_not_of(" \t", line_start(text_, offset)) == offset;
  }
  // A block scalar ends with its line break.
  std::size_t line_after(const Slot& slot) const { return after_line(text_, slot.end - 1); }

  void remove(const std::vector<Slot>& slots, const std::vector<std::size_t>& removed,
              bool is_flow) {
    // The first key of a list's item shares its line with the dash, which the next key takes over.
    if (!is_flow && removed.front() == 0 && !begins_line(slots[0].begin)) {
      edits_.push_back({slots[0].begin, slots[1].begin, ""});
      return;
    }
    if (is_flow) {
      std::vector<Span> spans;
      spans.reserve(slots.size());
      for (const Slot& slot : slots) spans.push_back({slot.begin, slot.end});
      for (Edit& edit : remove_spans(spans, removed)) edits_.push_back(std::move(edit));
      return;
    }
    for (const std::size_t index : removed) {
      edits_.push_back({line_start(text_, slots[index].begin), line_after(slots[index]), ""});
    }
  }

  void add(const std::vector<Slot>& slots, const Addition& addition, bool is_flow) {
    const std::size_t first = slots.front().begin;
    const std::string newline = next_line(text_, first);
    std::string entry = block_text(addition.entry, newline);
    if (is_flow) {
      entry = flow_text(addition.entry, document_.json);
      entry = entry.substr(1, entry.size() - 2);
    } else if (addition.entry.is_array() && !takes_lines(addition.entry)) {
      entry = "- " + flow_text(addition.entry[0], false);
    }
    const std::string between = !is_flow ? newline : begins_line(first) ? "," + newline : ", ";
    if (addition.place == 0) return edits_.push_back({first, first, entry + between});
    const Slot& before = slots[addition.place - 1];
    if (is_flow) return edits_.push_back({before.end, before.end, between + entry});
    add_lines(before, newline + entry, edits_);
  }

  // `lines` begin with a line break. They come after the comment that may follow the slot.
  void add_lines(const Slot& after, const std::string& lines, std::vector<Edit>& edits) const {
    const std::string_view newline = line_break(text_);
    const std::size_t at = line_after(after);
    edits.push_back({at, at, lines.substr(newline.size()).append(newline)});
  }

  void replace(const Slot& slot, const Tree& wanted, bool in_flow, std::vector<Edit>& edits) const {
    const Value& value = *slot.value;
    const bool is_empty = slot.value_begin == slot.end;  // as in "args:"
    const std::string inline_text = (is_empty ? " " : "") + flow_text(wanted, document_.json);
    // An anchor stays, because its aliases would not be read without it.
    const std::size_t begin =
        slot.is_alias() || is_empty ? slot.value_begin : std::min(content_of(value), slot.end);
    if (wanted.is_string() && !is_empty && text_[begin] == '|') {
      const std::size_t body = after_line(text_, begin);
      const std::size_t word = text_.find_first_not_of(" \r\n", body);
      std::string lines = reindented(wanted.get<std::string>(), 0, word - line_start(text_, word),
                                     line_break(text_));
      lines.erase(lines.find_last_not_of(" \r\n") + 1);
      return edits.push_back({body, text_.find_last_not_of(" \r\n", slot.end - 1) + 1, lines});
    }
    if (!is_empty && text_[begin] == '>') {
      return edits.push_back(
          {begin, text_.find_last_not_of(" \r\n", slot.end - 1) + 1, inline_text});
    }
    if (in_flow) return edits.push_back({begin, slot.end, inline_text});
    if (slot.member == nullptr) {
      return edits.push_back({begin, slot.end, block_text(wanted, next_line(text_, begin))});
    }
    // The old value may begin on a later line than its key, and the new one may not.
    const std::size_t from = text_.find_last_not_of(" \t\r\n", begin - 1) + 1;
    const bool follows_comment = std::ranges::any_of(
        document_.comments, [&](const Comment& comment) { return comment.end == from; });
    if (!takes_lines(wanted) || follows_comment) {
      if (follows_comment) return edits.push_back({begin, slot.end, "  " + inline_text});
      return edits.push_back({from, slot.end, " " + flow_text(wanted, false)});
    }
    const std::string newline = next_line(text_, slot.begin) + std::string(kIndentStep, ' ');
    edits.push_back({from, slot.end, ""});
    add_lines(slot, newline + block_text(wanted, newline), edits);
  }

  // A comment within text that goes away gets a line of its own above that text.
  void keep_comments() {
    std::vector<Edit> all;
    for (Edit& edit : applicable_edits(text_, std::move(edits_))) {
      const std::size_t line = line_start(text_, edit.begin);
      const std::string_view indent = text_.substr(line, text_.find_first_not_of(' ', line) - line);
      for (const Comment& comment : document_.comments) {
        if (comment.offset < edit.begin || comment.offset >= edit.end) continue;
        std::string kept(indent);
        kept.append(trimmed(text_.substr(comment.offset, comment.end - comment.offset)));
        all.push_back({line, line, kept.append(line_break(text_))});
      }
      all.push_back(std::move(edit));
    }
    edits_ = std::move(all);
  }

  std::string_view text_;
  const Document& document_;
  std::vector<Edit> edits_;
  // These wait until nothing else is left to do, because the edit of an anchor may settle them.
  std::vector<Edit> of_aliases_;
};

// An installer adds apiVersion and kind, so its file may lack them.
Tree without_identity(Tree config) {
  config.erase("apiVersion");
  config.erase("kind");
  return config;
}

// Puts `changed` wherever the tree of a file has `config`.
void replace_config(Tree& tree, const EmbeddedConfig& config, const Tree& old,
                    const std::string& changed) {
  if (tree.is_string()) {
    const auto& text = tree.get_ref<const std::string&>();
    if (text == config.text) {
      // A block with "|-" has no last line break, and one with "|+" may have several.
      tree = changed.substr(0, changed.find_last_not_of("\r\n") + 1) +
             text.substr(text.find_last_not_of("\r\n") + 1);
    } else if (const auto inner = find_embedded_configs(text); inner.size() == 1) {
      tree = rewrite_embedded(text, inner.front(), changed).value_or(text);
    }
    return;
  }
  if (tree.is_object() && !tree.empty() && same_tree(without_identity(tree), old) &&
      (!old.empty() || tree.value("kind", Tree()) == "KubeSchedulerConfiguration")) {
    Tree now = read_tree(changed);
    for (const char* key : {"apiVersion", "kind"}) {
      if (!tree.contains(key)) now.erase(key);
    }
    tree = std::move(now);
    return;
  }
  if (config.origin == EmbeddedConfig::Origin::kHelmValues && tree.is_object() &&
      tree.contains("profiles") && same_tree(tree["profiles"], old["profiles"])) {
    tree.update(without_identity(read_tree(changed)));
    return;
  }
  if (!tree.is_structured()) return;
  for (const auto& entry : tree.items()) {
    if (entry.key() == "kube_scheduler_profiles") {  // of kubespray
      entry.value() = read_tree(changed)["profiles"];
    } else if (entry.key() != "kubectl.kubernetes.io/last-applied-configuration") {
      replace_config(entry.value(), config, old, changed);
    }
  }
}

}  // namespace

Tree tree_of(const Value& value) {
  switch (value.kind) {
    case ValueKind::kNull:
      break;
    case ValueKind::kBool:
      return value.boolean;
    case ValueKind::kNumber:
      return value.integral ? Tree(value.integer) : Tree(value.real);
    case ValueKind::kString:
      return value.text;
    case ValueKind::kList: {
      Tree list = Tree::array();
      for (const Value* item : value.items) list.push_back(tree_of(*item));
      return list;
    }
    case ValueKind::kMap: {
      Tree map = Tree::object();
      for (const Member& member : value.members) {
        if (!member.shadowed) map[member.key] = tree_of(*member.value);
      }
      return map;
    }
  }
  return {};
}

Tree read_tree(std::string_view text) {
  const Document document = parse_document(text);
  return document.root != nullptr ? tree_of(*document.root) : Tree();
}

bool same_tree(const Tree& a, const Tree& b) {
  if (!a.is_structured() || a.type() != b.type()) return a == b;
  if (a.is_array()) return std::equal(a.begin(), a.end(), b.begin(), b.end(), same_tree);
  if (a.size() != b.size()) return false;
  for (const auto& entry : a.items()) {
    if (!b.contains(entry.key()) || !same_tree(entry.value(), b[entry.key()])) return false;
  }
  return true;
}

std::string flow_text(const Tree& tree, bool json) {
  if (tree.is_string()) return flow_string(tree.get<std::string>(), json);
  if (!tree.is_structured()) return tree.dump();
  std::string inside;
  for (const auto& entry : tree.items()) {
    if (!inside.empty()) inside += ", ";
    if (tree.is_object()) inside += flow_string(entry.key(), json) + ": ";
    inside += flow_text(entry.value(), json);
  }
  return tree.is_object() ? "{" + inside + "}" : "[" + inside + "]";
}

std::string tree_yaml(const Tree& tree) { return block_text(tree, "\n") + "\n"; }

std::optional<std::string> rewrite_document(std::string_view text, const Tree& wanted) {
  constexpr int kMostRounds = 20;
  // Edits would take the mark for indentation of the first line.
  const std::string mark(text.starts_with(kByteOrderMark) ? kByteOrderMark : "");
  std::string now(text.substr(mark.size()));
  // Lines are added after the line break of the line before them.
  const bool lacks_break = !now.ends_with('\n');
  if (lacks_break) now += line_break(text);
  const std::size_t comments = parse_document(now).comments.size();
  for (int round = 0; round < kMostRounds; ++round) {
    const Document document = parse_document(now);
    if (document.root == nullptr || document.comments.size() < comments) break;
    if (same_tree(tree_of(*document.root), wanted)) {
      return round == 0 ? std::string(text) : mark + now;
    }
    now = apply_edits(now, RewriteRound(now, document).edits_for(wanted));
  }
  return std::nullopt;
}

std::optional<std::string> rewrite_embedded(std::string_view file, const EmbeddedConfig& config,
                                            const std::string& changed) {
  const Tree old = without_identity(read_tree(config.text));
  std::string result;
  for (std::string_view rest = file; !rest.empty();) {
    const Document document = parse_document(rest);
    const bool is_last = document.root == nullptr || document.json || document.end == 0;
    const std::string_view text = rest.substr(0, is_last ? rest.size() : document.end);
    rest.remove_prefix(text.size());
    Tree tree = read_tree(text);
    replace_config(tree, config, old, changed);
    result += rewrite_document(text, tree).value_or(std::string(text));
  }
  const std::vector<EmbeddedConfig> found = find_embedded_configs(result);
  if (found.size() != 1 || !same_tree(read_tree(found.front().text), read_tree(changed))) {
    return std::nullopt;
  }
  return result;
}

std::string nested_document(std::string_view text, std::size_t indent) {
  const Document document = parse_document(text);
  if (document.root == nullptr) return "";
  const Value& root = *document.root;
  std::string above;
  std::string below;
  const std::size_t end = after_line(text, root.end - 1);
  for (const Comment& comment : document.comments) {
    if (comment.offset >= root.offset && comment.offset < end) continue;
    (comment.offset < root.offset ? above : below)
        .append(text.substr(comment.offset, comment.end - comment.offset))
        .append("\n");
  }
  const std::size_t column = root.offset - line_start(text, root.offset);
  std::string body = reindented(text.substr(root.offset, end - root.offset), column, indent, "\n");
  // YAML does not read all JSON, such as that with tabs.
  if (!same_tree(read_tree("key:\n" + reindented(body, 0, 1, "\n"))["key"], tree_of(root))) {
    body = reindented(tree_yaml(tree_of(root)), 0, indent, "\n");
  }
  return reindented(above, 0, indent, "\n") + body + reindented(below, 0, indent, "\n");
}

}  // namespace tightfit
