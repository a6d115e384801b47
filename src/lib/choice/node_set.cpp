// SPDX-License-Identifier: Apache-2.0
#include "choice/node_set.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "choice/policy_rows.hpp"

namespace tightfit {

NodeSet::NodeSet(std::shared_ptr<const schedule::Profile> as_read, bool is_cluster)
    : as_read_(std::move(as_read)), profile_(*as_read_) {
  for (std::size_t number = 0; number <= profile_.fit_rules.size(); ++number) {
    const std::vector<ResourceSpec>& resources = numbered_policy(profile_, number).resources;
    tables_.emplace_back(resources.size());
    for (std::size_t i = 0; is_cluster && i < resources.size(); ++i) {
      if (depends_on_cluster(resources[i], profile_.ignores_absent)) {
        followed_.push_back({number, i});
      }
    }
  }
  domains_.emplace_back(kZoneTopology);
  for (const auto& [key, percent] : profile_.replica_limits) {
    if (key != kNodeTopology && key != kZoneTopology) domains_.emplace_back(key);
  }
}

void NodeSet::set(std::size_t row, const SingleNode& node, std::optional<std::string_view> name) {
  const auto index = static_cast<std::uint32_t>(row);
  // Everything that can fail comes before the first row is written.
  std::vector<std::int64_t> amounts;
  for (std::size_t number = 0; number < tables_.size(); ++number) {
    NodeTable& table = tables_[number];
    const NodeRow has(profile_, numbered_policy(profile_, number), node);
    for (const AmountRow* each : {&has.allocatable, &has.requested}) {
      amounts.insert(amounts.end(), each->data(), each->data() + table.resource_count());
    }
    if (row == table.row_count()) table.resize(row + 1);
  }
  std::array<std::uint32_t, kMostReplicaLimits + 1> domain{};
  for (std::size_t i = 0; i < domains_.size(); ++i) {
    domain[i] = domains_[i].prepare(row, node.label(domains_[i].key()));
  }
  WorkloadRows::Change replicas = workloads_.prepare(
      index, profile_.protects_replicas ? node.workloads() : std::span<const WorkloadCount>());
  fit_.set(row, node, name);

  workloads_.commit(std::move(replicas));
  for (std::size_t i = 0; i < domains_.size(); ++i) domains_[i].assign(row, domain[i]);
  const std::int64_t* next = amounts.data();
  for (NodeTable& table : tables_) {
    table.set(&index, 1, next, next + table.resource_count());
    next += 2 * table.resource_count();
  }
  follow_largest(row);
}

void NodeSet::remove(std::size_t row) noexcept {
  fit_.remove(row);
  const auto index = static_cast<std::uint32_t>(row);
  const auto last = static_cast<std::uint32_t>(size());
  workloads_.remove(index, last);
  for (DomainColumn& column : domains_) {
    column.assign(row, column.domains()[last]);
    column.assign(last, 0);
  }
  AmountRow allocatable;
  AmountRow requested;
  for (NodeTable& table : tables_) {
    for (std::size_t i = 0; i < table.resource_count(); ++i) {
      allocatable[i] = table.allocatable(i)[last];
      requested[i] = table.allocated(i)[last];
    }
    table.set(&index, 1, allocatable.data(), requested.data());
  }
  follow_largest(row);
}

// It searches all rows only if the row with the largest amount has shrunk or gone.
void NodeSet::follow_largest(std::size_t changed_row) noexcept {
  for (auto& [number, column, largest, row] : followed_) {
    const std::span amounts(tables_[number].allocatable(column), size());
    if (changed_row < size() && amounts[changed_row] > largest) {
      row = changed_row;
    } else if (row >= size() || amounts[row] < largest) {
      row = static_cast<std::size_t>(std::ranges::max_element(amounts) - amounts.begin());
    }
    largest = amounts.empty() ? 0 : amounts[row];
    set_largest(numbered_policy(*as_read_, number).resources[column], largest,
                numbered_policy(profile_, number).resources[column]);
  }
}

}  // namespace tightfit
