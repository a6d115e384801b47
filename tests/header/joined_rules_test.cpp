// SPDX-License-Identifier: Apache-2.0
// tightfit_policy_new with the policies that have rules, against the calls that take names.
#include <gtest/gtest.h>

#include <random>
#include <tightfit/tightfit.hpp>

namespace joined_rules_test {
namespace {

using Policy = std::shared_ptr<tightfit_policy>;
using Numbers = std::vector<std::int64_t>;

constexpr const char* kHead = "apiVersion: tightfit.dev/v1alpha1\nkind: TightFitArgs\n";

Policy load(const std::string& text) {
  tightfit_policy* policy = nullptr;
  tightfit_policy_new(text.data(), text.size(), nullptr, 0, &policy, nullptr);
  return {policy, tightfit_policy_free};
}

std::string json_of(const Policy& policy) {
  char text[8192];
  std::size_t length = 0;
  EXPECT_EQ(tightfit_policy_json(policy.get(), text, sizeof text, &length, nullptr), TIGHTFIT_OK);
  return {text, length};
}

// The same random amounts by name and by position.
struct Drawn {
  Drawn(const Policy& policy, std::mt19937& random, unsigned most)
      : columns(tightfit_policy_resource_count(policy.get())) {
    for (const std::string name : {"cpu", "memory", "nvidia.com/gpu", "amd.com/gpu",
                                   "nvidia.com/mig-1g.5gb", "nvidia.com/gpu.shared"}) {
      if (name.find('/') != std::string::npos && random() % 4 != 0) continue;
      const auto amount = static_cast<std::int64_t>(1 + random() % most);
      named.set(name, tightfit::Quantity::of(name, amount));
      for (std::size_t i = 0; i < columns.size(); ++i) {
        const std::string column = tightfit_policy_resource_name(policy.get(), i);
        const bool matches =
            column.ends_with('*') && name.starts_with(column.substr(0, column.size() - 1));
        if (matches || column == name) columns[i] += amount;
      }
    }
  }

  tightfit::Amounts named;
  Numbers columns;
};

void expect_equal_scores(const Policy& policy, const tightfit::Scorer& scorer, unsigned seed) {
  std::mt19937 random(seed);
  const Drawn pod(policy, random, 4);
  const Drawn used(policy, random, 8);
  const std::vector<Drawn> nodes = {{policy, random, 16}, {policy, random, 64}};
  const std::size_t width = pod.columns.size();
  tightfit::NodeTable named(scorer);
  tightfit_table* table = nullptr;
  ASSERT_FALSE(tightfit_table_new(width, &table, nullptr) ||
               tightfit_table_resize(table, 2, nullptr));
  Numbers largest(width);
  for (const std::uint32_t row : {0, 1}) {
    named.insert_or_assign(
        std::to_string(row),
        tightfit::Node(tightfit::Allocatable(nodes[row].named), tightfit::Requested(used.named)));
    tightfit_table_set(table, &row, 1, nodes[row].columns.data(), used.columns.data(), width,
                       nullptr);
    std::ranges::transform(largest, nodes[row].columns, largest.begin(), std::ranges::max);
  }
  const tightfit::Pod asking(pod.named);
  std::vector<std::uint8_t> scores(2);
  std::vector<std::uint8_t> of_first(3);
  const std::uint32_t first = 0;
  tightfit_policy* adapted = nullptr;
  tightfit_scorer* from_policy = nullptr;
  EXPECT_FALSE(
      tightfit_score_rows(policy.get(), table, pod.columns.data(), width, nullptr, 2, scores.data(),
                          nullptr) ||
      tightfit_policy_for_cluster(policy.get(), largest.data(), width, 1, &adapted, nullptr) ||
      tightfit_score_node(adapted, nodes[0].columns.data(), used.columns.data(), pod.columns.data(),
                          width, of_first.data(), nullptr) ||
      tightfit_score_rows(adapted, table, pod.columns.data(), width, &first, 1, &of_first[1],
                          nullptr) ||
      tightfit_scorer_new_from(adapted, &from_policy, nullptr) ||
      tightfit_scorer_score(from_policy, asking.handle(), named.find("0")->handle(), &of_first[2],
                            nullptr));
  EXPECT_EQ(scores, named.scores_unfiltered(asking)) << seed;
  EXPECT_EQ(of_first, std::vector(3, scores[0])) << seed;
  EXPECT_EQ(tightfit_policy_left_out(adapted), scorer.left_out() & ~TIGHTFIT_LARGEST_NODES);
  tightfit_scorer_free(from_policy);
  tightfit_policy_free(adapted);
  tightfit_table_free(table);
}

TEST(JoinedRules, TheRequestsChooseTheRule) {
  for (const std::string name : {"pack-gpus", "best-fit", "pack-gpus-0.3", "best-fit-0.3"}) {
    const std::string text = kHead + ("policy: " + name);
    const Policy policy = load(text);
    ASSERT_NE(policy, nullptr) << name;
    EXPECT_EQ(json_of(load(json_of(policy))), json_of(policy));
    const auto scorer = tightfit::Scorer::from_text(text);
    EXPECT_EQ(tightfit_policy_left_out(policy.get()), scorer.left_out());
    for (unsigned seed = 0; seed < 100; ++seed) expect_equal_scores(policy, scorer, seed);
  }
}

TEST(JoinedRules, RulesThatNeedMoreThanTheColumnsAreRefused) {
  const auto with = [](const std::string& rule) {
    return load(kHead + ("rules: [{scoringStrategy: {type: MostAllocated}, " + rule + "}]"));
  };
  EXPECT_NE(with("requests: cpu"), nullptr);
  for (const char* const rule :
       {"requests: a.io/gpu", "requests: cpu, namespace: a", "requests: cpu, annotation: a",
        "requests: cpu, ownerKind: Job",
        "requests: cpu, scarceResources: [{name: a.io/*}, {name: a.io/gpu}]"}) {
    EXPECT_EQ(with(rule), nullptr) << rule;
  }
}

}  // namespace
}  // namespace joined_rules_test
