// SPDX-License-Identifier: Apache-2.0
// Collects the facts that the rule of core/domain_rule.hpp decides by. plugins/internal/domains
// does the same for the Go plugin.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/domain_rule.hpp"
#include "schedule/plugins/plugin.hpp"
#include "schedule/plugins/replica_facts.hpp"

namespace tightfit::schedule {

// One object can serve many pods of one cluster and profile. Not thread-safe.
class DomainFacts {
 public:
  // Returns whether the profile has packDomains, and some node has that label.
  bool find_domains(const Cycle& cycle);

  // The result is valid until the next call. `replicas` must have read the cycle's pod.
  const DomainQuestion& ask(const Cycle& cycle, const ReplicaFacts& replicas,
                            std::span<const NodeId> nodes);

  // Returns the label's value in a domain of the last question.
  const std::string& value_of(std::int32_t domain) const { return values_[domain]; }

 private:
  void count_peers(const PodsByNode& pods);
  void count_owed(const Cycle& cycle, TextId own_group);
  void count_slots(const Cycle& cycle, std::span<const NodeId> nodes);

  std::optional<std::uint64_t> label_version_;  // for which the next two members hold
  std::vector<std::string> values_;
  std::vector<std::int32_t> domain_of_;  // by NodeId
  DomainQuestion question_;
};

}  // namespace tightfit::schedule
