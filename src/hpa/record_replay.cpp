// SPDX-License-Identifier: Apache-2.0
#include "hpa/record_replay.hpp"

#include <algorithm>
#include <unordered_map>

#include "document/document.hpp"
#include "hpa/explain.hpp"

namespace tightfit::hpa {
namespace {

// The length of the object that `text` begins with, or npos if the text ends first. A broken object
// ends where the next one begins a line, so that it does not hide the rest of the record.
std::size_t entry_length(std::string_view text) {
  int depth = 0;
  bool in_string = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '\n' && (in_string || text.substr(i + 1).starts_with('{'))) return i;
    if (c == '"') {
      in_string = !in_string;
    } else if (in_string) {
      if (c == '\\') ++i;
    } else if (c == '{') {
      ++depth;
    } else if (c == '}' && --depth == 0) {
      return i + 1;
    }
  }
  return std::string_view::npos;
}

// Whatever the order of keys and the notation of numbers.
bool same_json(const Value& a, const Value& b) {
  if (a.kind != b.kind) return false;
  if (a.kind == ValueKind::kNumber) return a.real == b.real;
  if (a.kind == ValueKind::kString) return a.text == b.text;
  const auto same_item = [](const Value* x, const Value* y) { return same_json(*x, *y); };
  const auto is_in_b = [&](const Member& member) {
    const Member* const other = b.member(member.key);
    return other != nullptr && same_json(*member.value, *other->value);
  };
  return a.boolean == b.boolean && std::ranges::equal(a.items, b.items, same_item) &&
         a.members.size() == b.members.size() && std::ranges::all_of(a.members, is_in_b);
}

bool differs_from_record(const RecordedSync& sync, const Value* recorded) {
  if (recorded == nullptr || sync.decision == sync.before) return false;
  const Document again = read_json(sync.decision, kRecordLimits);
  return again.root == nullptr || !same_json(*again.root, *recorded);
}

struct RecordReplay {
  const ControllerConfig& config;
  const std::function<void(const RecordedSync&)>& visit;
  RecordOptions options;
  RecordSummary summary{};
  std::unordered_map<std::string, LiveAutoscaler> autoscalers{};

  // Returns what is wrong with the entry, or "".
  std::string take(std::string_view entry) {
    const Document document = read_json(entry, kRecordLimits);
    if (document.error) return *document.error;
    const Value& root = *document.root;
    std::string problem = unknown_record_version(root);
    if (!problem.empty()) return problem;
    const Value* const name = root.find("autoscaler");
    if (name == nullptr || name->kind != ValueKind::kString) {
      return "autoscaler: must be set, as in a record of tightfit-autoscaler";
    }
    LiveAutoscaler& autoscaler = autoscalers[name->text];
    if (autoscaler.name.empty() && root.find("object") == nullptr) {
      ++summary.skipped;
      return "";
    }
    RecordedOutcome outcome;
    problem = take_sync(entry, root, options, autoscaler, &outcome);
    if (!problem.empty()) return problem;
    autoscaler.decide(config, true, outcome.at);
    if (outcome.written && autoscaler.decision.rescale) {
      autoscaler.complete_rescale(config, outcome.written->error, true, outcome.written->at);
    }
    const RecordedSync sync{
        autoscaler,
        explain_json(autoscaler.decision, autoscaler.name, {autoscaler.status.conditions, {}}),
        outcome.decision};
    ++summary.syncs;
    if (differs_from_record(sync, root.find("decision"))) ++summary.different;
    visit(sync);
    return "";
  }
};

}  // namespace

RecordSummary replay_record(std::string_view text, const ControllerConfig& config,
                            Semantics semantics,
                            const std::function<void(const RecordedSync&)>& visit) {
  constexpr std::string_view kBetween = " \t\r\n[],\x1e";  // the last one: jq --seq
  RecordReplay replay{
      config, visit, {.load = {.semantics = semantics, .rules = config.rules}, .names = true}};
  RecordSummary& summary = replay.summary;
  if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  for (std::size_t at = text.find_first_not_of(kBetween); at != std::string_view::npos;) {
    const std::size_t length = text[at] == '{' ? entry_length(text.substr(at)) : 0;
    if (length == std::string_view::npos) {
      ++summary.skipped;
      break;
    }
    const std::string problem =
        length > 0 ? replay.take(text.substr(at, length))
                   : "must be a JSON object, got " +
                         tightfit::quoted(text.substr(at, text.find('\n', at) - at));
    if (!problem.empty()) {
      summary.problem = "line " + std::to_string(1 + std::ranges::count(text.substr(0, at), '\n')) +
                        ": " + problem;
      return summary;
    }
    at = text.find_first_not_of(kBetween, at + length);
  }
  if (summary.syncs == 0) {
    summary.problem =
        summary.skipped == 0
            ? "the record is empty: only the replica that holds the Lease writes one"
            : "no whole line has the member \"object\": keep each autoscaler's first line";
  }
  return summary;
}

}  // namespace tightfit::hpa
