// SPDX-License-Identifier: Apache-2.0
#include "kube/source/list_ledger.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "kube/schema/object_kinds.hpp"
#include "kube/source/input_gaps.hpp"

namespace tightfit {

void ListLedger::add(const Value& list, std::size_t items, const std::string& file) {
  const Value* const own_kind = list.find("kind");
  const std::string kind = own_kind == nullptr ? "List" : own_kind->text;
  if (kind == "EventList") ++counts_[kind];
  if (object_kind("", kind) != ObjectKind::kList && kind != "HorizontalPodAutoscalerList") return;
  ++counts_[kind];

  const Value absent;
  const Value* const metadata = list.find("metadata");
  const auto member = [&](std::string_view name) {
    const Value* const value = metadata == nullptr ? nullptr : metadata->find(name);
    return value == nullptr ? &absent : value;
  };
  Pages& pages = pages_[{kind, member("resourceVersion")->text}];
  pages.items += items;
  if (member("continue")->text.empty()) {
    // A plain List may be of anything, so it does not end another one.
    pages.has_last = kind != "List" || !member("resourceVersion")->text.empty();
    return;
  }
  pages.file = file;
  const std::int64_t remaining = std::max<std::int64_t>(0, member("remainingItemCount")->integer);
  pages.at_least = std::max(pages.at_least, items + static_cast<std::size_t>(remaining));
}

std::size_t ListLedger::count(const std::string& kind) const {
  const auto found = counts_.find(kind);
  return found == counts_.end() ? 0 : found->second;
}

void ListLedger::add_gaps(InputRecord& record) const {
  for (const auto& [key, pages] : pages_) {
    if (pages.file.empty() || (pages.has_last && pages.items >= pages.at_least)) continue;
    add_gap(record, {GapReason::kMissingPages,
                     fmt::format("the {} in {} has metadata.continue, and {} is missing", key.first,
                                 pages.file, pages.has_last ? "a later page" : "its last page"),
                     "add all pages, or use kubectl get, which fetches them"});
  }

  // For each namespace, kubectl cluster-info dump prints a list of each of these kinds, the pods
  // last. Every cluster has default, kube-system, kube-public and kube-node-lease.
  constexpr std::size_t kBuiltInNamespaces = 4;
  const std::size_t namespaces = count("PodList");
  const bool is_dump = count("NodeList") == 1 && namespaces > 0 &&
                       count("EventList") >= namespaces &&
                       count("ReplicationControllerList") >= namespaces;
  if (is_dump && (namespaces < kBuiltInNamespaces || namespaces < count("EventList"))) {
    add_gap(record, {GapReason::kSomeNamespaces,
                     fmt::format("the dump has the pods of only {} namespace{}", namespaces,
                                 namespaces == 1 ? "" : "s"),
                     "use kubectl cluster-info dump -A"});
  }
}

}  // namespace tightfit
