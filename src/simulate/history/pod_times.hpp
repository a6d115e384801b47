// SPDX-License-Identifier: Apache-2.0
// The times of a recorded pod. A Node is a value of simdjson's tape, or a `const Value*` of the
// exact reader, which takes what simdjson refuses. Either may be absent. All functions only read.
#pragma once

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <string_view>

#include "base/time.hpp"
#include "document/document.hpp"
#include "kube/objects/snapshot.hpp"
#include "kube/source/json_tape.hpp"

namespace tightfit {

inline const Value* member_in(const Value* node, std::string_view key) {
  return node != nullptr ? node->find(key) : nullptr;
}
inline TapeValue member_in(TapeValue node, std::string_view key) {
  TapeValue found;
  if (node.kind() != ValueKind::kMap) return found;
  node.any_member([&](std::string_view name, const TapeValue& value) {
    if (name == key) found = value;
    return false;  // The last of repeated keys counts.
  });
  return found;
}

inline std::string_view text_in(const Value* node) {
  return node != nullptr ? node->text : std::string_view();
}
inline std::string_view text_in(TapeValue node) {
  return node.kind() == ValueKind::kString ? node.string() : std::string_view();
}

inline std::int64_t integer_in(const Value* node) { return node != nullptr ? node->integer : 0; }
inline std::int64_t integer_in(TapeValue node) { return node.integer().value_or(0); }

template <typename F>
void for_items(const Value* node, F f) {
  if (node != nullptr) std::ranges::for_each(node->items, f);
}
template <typename F>
void for_items(TapeValue node, F f) {
  if (node.kind() != ValueKind::kList) return;
  node.any_item([&](const TapeValue& item) {
    f(item);
    return false;
  });
}

template <typename Node>
Node value_below(Node node, std::initializer_list<std::string_view> keys) {
  for (const std::string_view key : keys) node = member_in(node, key);
  return node;
}

template <typename Node>
std::string_view text_below(Node node, std::initializer_list<std::string_view> keys) {
  return text_in(value_below(node, keys));
}

// In ms since 1970; 0 if it is absent.
template <typename Node>
std::int64_t time_below(Node node, std::initializer_list<std::string_view> keys) {
  return parse_time(text_below(node, keys)).value_or(0);
}

// Times are in ms since 1970; 0: not known.
struct PodTimes {
  std::int64_t created = 0;
  std::int64_t started = 0;  // on a node
  std::int64_t ended = 0;
  std::int64_t latest = 0;  // of all that the pod shows

  template <typename Node>
  explicit PodTimes(Node pod)
      : created(time_below(pod, {"metadata", "creationTimestamp"})),
        started(time_below(pod, {"status", "startTime"})) {
    std::int64_t finished = 0;
    for_items(value_below(pod, {"status", "containerStatuses"}), [&](Node each) {
      finished = std::max(finished, time_below(each, {"state", "terminated", "finishedAt"}));
    });
    std::int64_t changed = 0;
    for_items(value_below(pod, {"status", "conditions"}), [&](Node each) {
      const std::int64_t time = time_below(each, {"lastTransitionTime"});
      changed = std::max(changed, time);
      const bool is_bound =
          text_below(each, {"type"}) == kPodScheduled && text_below(each, {"status"}) == "True";
      if (is_bound && started == 0) started = time;
    });
    // The deletionTimestamp is the end of the grace period, which most pods do not need.
    const Node grace = value_below(pod, {"metadata", "deletionGracePeriodSeconds"});
    std::int64_t deleted = time_below(pod, {"metadata", "deletionTimestamp"});
    if (deleted != 0) {
      deleted -= std::clamp<std::int64_t>(integer_in(grace), 0, 1'000'000) * 1000;
    }
    const std::string_view phase = text_below(pod, {"status", "phase"});
    const bool is_done = phase == "Succeeded" || phase == "Failed";
    ended = !is_done ? deleted : finished != 0 ? finished : std::max({changed, started, deleted});
    latest = std::max({created, started, finished, changed, deleted});
  }
};

}  // namespace tightfit
