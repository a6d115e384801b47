// SPDX-License-Identifier: Apache-2.0
// Every allocation of every entry point fails once. The call must return OUT_OF_MEMORY, leak
// nothing and leave its outputs and handles unchanged.
#include <gtest/gtest.h>

#include <cstring>
#include <functional>
#include <iostream>
#include <string_view>

#include "abi/failing_allocations.hpp"
#include "support/handles.hpp"

namespace {

using tightfit::testing::allocations;
using tightfit::testing::new_policy;
using tightfit::testing::new_table;
using tightfit::testing::same_bytes;

constexpr std::string_view kYaml =
    "apiVersion: kubescheduler.config.k8s.io/v1\n"
    "kind: KubeSchedulerConfiguration\n"
    "profiles:\n"
    "- schedulerName: pack\n"
    "  pluginConfig:\n"
    "  - name: NodeResourcesFit\n"
    "    args:\n"
    "      ignoredResources: [example.com/a-resource-with-a-long-name]\n"
    "      scoringStrategy:\n"
    "        type: RequestedToCapacityRatio\n"
    "        resources:\n"
    "        - name: example.com/another-one-with-a-long-name\n"
    "          weight: 3\n"
    "        - name: cpu\n"
    "        requestedToCapacityRatio:\n"
    "          shape:\n"
    "          - {utilization: 0, score: 0}\n"
    "          - {utilization: 100, score: 10}\n"
    "- schedulerName: spread\n";
constexpr std::string_view kJson =
    R"({"scoringStrategy":{"type":"MostAllocated","resources":[{"name":"cpu","weight":3},)"
    R"({"name":"example.com/a-resource-with-a-long-name","weight":100}]}})";
constexpr std::string_view kWrong =
    "scoringStrategy:\n"
    "  type: NoStrategyOfThatName\n"
    "  typo: 1\n"
    "  resources:\n"
    "  - {name: cpu, weight: 101}\n"
    "  - {name: memory, weight: three}\n";
constexpr std::string_view kBroken = "scoringStrategy: {type: [\n";

// Every output that a call may write, compared as bytes.
struct Outputs {
  char text[4096];
  std::size_t length;
  std::size_t count;
  std::uint8_t scores[64];
  tightfit_policy* policy;
  tightfit_table* table;
  tightfit_pod* pod;
  tightfit_node* node;
  tightfit_scorer* scorer;
  tightfit_nodes* nodes;
  std::int64_t amount;
  tightfit_finding findings[8];
  tightfit_problem problems[8];
  tightfit_ranked_row ranked[2];
  tightfit_insufficient_resource insufficient[4];
  tightfit_explanation explanation;
  tightfit_resource_score resources[4];
};

void forget_handles(Outputs& outputs) {
  outputs.policy = nullptr;
  outputs.table = nullptr;
  outputs.pod = nullptr;
  outputs.node = nullptr;
  outputs.scorer = nullptr;
  outputs.nodes = nullptr;
}

void make_dirty(Outputs& outputs) {
  std::memset(&outputs, 0x5a, sizeof outputs);
  forget_handles(outputs);
}

// Frees the handles that a call made; the remaining bytes can be compared.
void end_handles(Outputs& outputs) {
  tightfit_policy_free(outputs.policy);
  tightfit_table_free(outputs.table);
  tightfit_pod_free(outputs.pod);
  tightfit_node_free(outputs.node);
  tightfit_scorer_free(outputs.scorer);
  tightfit_nodes_free(outputs.nodes);
  forget_handles(outputs);
}

// Repeats the call with the first, second, ... allocation failing until none fails. Each call must
// return OUT_OF_MEMORY, or the right answer if a library below handles the failure (with a null, or
// inside a stream whose text nobody reads).
void fail_each_allocation(const std::function<tightfit_status(Outputs&, tightfit_error*)>& call,
                          tightfit_status status = TIGHTFIT_OK) {
  static Outputs dirty;
  static Outputs outputs;
  static Outputs answer;
  make_dirty(dirty);
  // Gets the answer. Also makes libraries allocate what they keep, so that it is not a leak later.
  make_dirty(answer);
  tightfit_error answer_error = {};
  ASSERT_EQ(call(answer, &answer_error), status) << answer_error.message;
  end_handles(answer);

  for (const bool all_after : {false, true}) {
    int failures = 0;
    for (long n = 1;; ++n) {
      make_dirty(outputs);
      tightfit_error error = {};
      const std::int64_t handles = tightfit_live_handles();
      const long live = allocations.live;
      allocations.fail(n, all_after);
      const tightfit_status got = call(outputs, &error);
      allocations.countdown = 0;
      if (got == TIGHTFIT_OUT_OF_MEMORY) {
        ASSERT_TRUE(allocations.told) << "allocation " << n;
        ASSERT_EQ(error.status, TIGHTFIT_OUT_OF_MEMORY) << "allocation " << n;
        ASSERT_TRUE(same_bytes(outputs, dirty)) << "allocation " << n;
        ++failures;
      } else {
        ASSERT_EQ(got, status) << "allocation " << n << ": " << error.message;
        end_handles(outputs);
        ASSERT_TRUE(same_bytes(outputs, answer)) << "allocation " << n;
        ASSERT_TRUE(same_bytes(error, answer_error)) << "allocation " << n;
      }
      ASSERT_EQ(tightfit_live_handles(), handles) << "allocation " << n;
      ASSERT_EQ(allocations.live, live) << "allocation " << n;
      if (!allocations.failed) break;
    }
    EXPECT_GT(failures, 0);
    std::cout << failures << " allocations failed\n";
  }
}

tightfit_status check(std::string_view text, Outputs& outputs, tightfit_error* error) {
  return tightfit_config_check(text.data(), text.size(), outputs.text, sizeof outputs.text,
                               &outputs.length, &outputs.count, error);
}

tightfit_status make(std::string_view text, std::string_view profile, Outputs& outputs,
                     tightfit_error* error) {
  return tightfit_policy_new(text.data(), text.size(), profile.data(), profile.size(),
                             &outputs.policy, error);
}

TEST(AllocationFailure, ConfigCheck) {
  for (const std::string_view text : {kYaml, kJson, kWrong, kBroken}) {
    SCOPED_TRACE(text);
    fail_each_allocation(
        [text](Outputs& outputs, tightfit_error* error) { return check(text, outputs, error); });
  }
}

TEST(AllocationFailure, ByTheRulesOfARelease) {
  fail_each_allocation([](Outputs& outputs, tightfit_error* error) {
    return tightfit_config_check_for(TIGHTFIT_SEMANTICS_K8S_1_34, kWrong.data(), kWrong.size(),
                                     outputs.text, sizeof outputs.text, &outputs.length,
                                     &outputs.count, error);
  });
  fail_each_allocation([](Outputs& outputs, tightfit_error* error) {
    return tightfit_policy_new_for(TIGHTFIT_SEMANTICS_K8S_1_34, kJson.data(), kJson.size(), nullptr,
                                   0, &outputs.policy, error);
  });
}

TEST(AllocationFailure, PolicyNewAll) {
  static constexpr std::string_view kRules =
      "--- {apiVersion: tightfit.dev/v1alpha1, kind: TightFitArgs, rules: [{requests: "
      "example.com/a-resource-with-a-long-name, scoringStrategy: {type: MostAllocated}}]}";
  for (const std::string_view text : {kRules, kJson}) {
    fail_each_allocation([text](Outputs& outputs, tightfit_error* error) {
      return tightfit_policy_new_all(TIGHTFIT_SEMANTICS_DEFAULT, text.data(), text.size(), nullptr,
                                     0, &outputs.policy, 1, &outputs.count, error);
    });
  }
}

TEST(AllocationFailure, PolicyNewFrom) {
  fail_each_allocation([](Outputs& outputs, tightfit_error* error) {
    static constexpr std::string_view kNames = "example.com/a-resource-with-a-long-namecpu";
    static constexpr tightfit_resource kResources[] = {
        {5, 0, TIGHTFIT_REQUESTED_TO_CAPACITY_RATIO, 39, 2}, {1, 8000, TIGHTFIT_BEST_FIT, 3, 0}};
    static constexpr tightfit_shape_point kPoints[] = {{0, 0}, {100, 10}};
    return tightfit_policy_new_from(TIGHTFIT_SEMANTICS_DEFAULT, kNames.data(), kNames.size(),
                                    kResources, 2, kPoints, 2, &outputs.policy, error);
  });
}

TEST(AllocationFailure, SemanticsParse) {
  static constexpr std::string_view kUnknown =
      "k8s-1.34 with a name that fits into no small string";
  fail_each_allocation(
      [](Outputs&, tightfit_error* error) {
        tightfit_semantics semantics = 0;
        return tightfit_semantics_parse(kUnknown.data(), kUnknown.size(), &semantics, error);
      },
      TIGHTFIT_NOT_FOUND);
}

TEST(AllocationFailure, PolicyNew) {
  fail_each_allocation(
      [](Outputs& outputs, tightfit_error* error) { return make(kYaml, "pack", outputs, error); });
  fail_each_allocation(
      [](Outputs& outputs, tightfit_error* error) { return make(kJson, "", outputs, error); });
  fail_each_allocation(
      [](Outputs& outputs, tightfit_error* error) { return make("", "", outputs, error); });
  fail_each_allocation(
      [](Outputs& outputs, tightfit_error* error) { return make(kWrong, "", outputs, error); },
      TIGHTFIT_INVALID_CONFIG);
  fail_each_allocation(
      [](Outputs& outputs, tightfit_error* error) { return make(kYaml, "typo", outputs, error); },
      TIGHTFIT_NOT_FOUND);
  fail_each_allocation(
      [](Outputs& outputs, tightfit_error* error) { return make(kYaml, "", outputs, error); },
      TIGHTFIT_NOT_FOUND);
  fail_each_allocation(
      [](Outputs& outputs, tightfit_error* error) { return make(kJson, "pack", outputs, error); },
      TIGHTFIT_NOT_FOUND);
}

// libyaml has its own allocator and reports a failure with its own error.
TEST(AllocationFailure, ReachesLibyaml) {
  Outputs outputs;
  allocations.by_libyaml = 0;
  ASSERT_EQ(check(kYaml, outputs, nullptr), TIGHTFIT_OK);
  EXPECT_GT(allocations.by_libyaml, 100);
}

TEST(AllocationFailure, PolicyJson) {
  const auto policy = new_policy(kJson);
  fail_each_allocation([&](Outputs& outputs, tightfit_error* error) {
    return tightfit_policy_json(policy.get(), outputs.text, sizeof outputs.text, &outputs.length,
                                error);
  });
}

TEST(AllocationFailure, TableNew) {
  fail_each_allocation([](Outputs& outputs, tightfit_error* error) {
    return tightfit_table_new(2, &outputs.table, error);
  });
}

// Growing and shrinking allocate three times; after a failure rows and values are unchanged.
TEST(AllocationFailure, TableResize) {
  const auto policy = new_policy("");
  const auto table = new_table(2, 500);
  const std::uint32_t row = 499;
  const std::int64_t allocatable[] = {100, 100};
  const std::int64_t allocated[] = {10, 30};
  const std::int64_t pod_request[] = {0, 0};
  ASSERT_EQ(tightfit_table_set(table.get(), &row, 1, allocatable, allocated, 2, nullptr),
            TIGHTFIT_OK);
  for (const std::size_t rows : {std::size_t{50000}, std::size_t{1}}) {
    for (const int nth : {1, 2, 3, -1, -2, -3}) {  // negative: all later ones, too
      const std::size_t bytes = tightfit_table_bytes(table.get());
      const long live = allocations.live;
      tightfit_error error = {};
      allocations.all_after = nth < 0;
      allocations.countdown = nth < 0 ? -nth : nth;
      const tightfit_status status = tightfit_table_resize(table.get(), rows, &error);
      allocations.countdown = 0;
      EXPECT_EQ(status, TIGHTFIT_OUT_OF_MEMORY);
      EXPECT_EQ(error.status, TIGHTFIT_OUT_OF_MEMORY);
      EXPECT_EQ(allocations.live, live);
      EXPECT_EQ(tightfit_table_row_count(table.get()), 500u);
      EXPECT_EQ(tightfit_table_bytes(table.get()), bytes);
      std::uint8_t score = 0;
      ASSERT_EQ(
          tightfit_score_rows(policy.get(), table.get(), pod_request, 2, &row, 1, &score, nullptr),
          TIGHTFIT_OK);
      EXPECT_EQ(score, 80);
    }
  }
}

TEST(AllocationFailure, ExplainNode) {
  const auto policy = new_policy(kJson);
  const std::int64_t amounts[] = {100, 100};
  fail_each_allocation([&](Outputs& outputs, tightfit_error* error) {
    return tightfit_explain_node(policy.get(), amounts, amounts, amounts, 2, outputs.text,
                                 sizeof outputs.text, &outputs.length, error);
  });
}

TEST(AllocationFailure, KernelNames) {
  fail_each_allocation([](Outputs& outputs, tightfit_error* error) {
    return tightfit_kernel_names(outputs.text, sizeof outputs.text, &outputs.length, error);
  });
}

constexpr const char* kLongName = "example.com/a-resource-with-a-long-name";
constexpr tightfit_amount kHas[] = {{"cpu", "4"}, {kLongName, "1"}};
constexpr tightfit_amount kWants[] = {{"cpu", "1"}, {kLongName, "2"}};

// A scorer, a pod, a node, and a table with that node in its only row.
struct ByName : Outputs {
  ByName() : Outputs() {
    EXPECT_FALSE(tightfit_scorer_new(0, kJson.data(), kJson.size(), nullptr, 0, &scorer, nullptr) ||
                 tightfit_pod_new(kWants, 2, &pod, nullptr) ||
                 tightfit_node_new(kHas, 2, nullptr, 0, &node, nullptr) ||
                 tightfit_nodes_new(scorer, &nodes, nullptr) ||
                 tightfit_nodes_set(nodes, 0, node, nullptr));
  }
  ~ByName() { end_handles(*this); }
};

TEST(AllocationFailure, MakingHandlesByName) {
  const ByName made;
  const auto policy = new_policy(kJson);
  fail_each_allocation([](Outputs& outputs, tightfit_error* error) {
    return tightfit_scorer_new(0, kYaml.data(), kYaml.size(), "pack", 4, &outputs.scorer, error);
  });
  fail_each_allocation([&](Outputs& outputs, tightfit_error* error) {
    return tightfit_scorer_new_from(policy.get(), &outputs.scorer, error);
  });
  fail_each_allocation([](Outputs& outputs, tightfit_error* error) {
    return tightfit_pod_new(kWants, 2, &outputs.pod, error);
  });
  fail_each_allocation([](Outputs& outputs, tightfit_error* error) {
    return tightfit_node_new(kHas, 2, kWants, 2, &outputs.node, error);
  });
  fail_each_allocation([&](Outputs& outputs, tightfit_error* error) {
    return tightfit_node_copy(made.node, &outputs.node, error);
  });
  fail_each_allocation([&](Outputs& outputs, tightfit_error* error) {
    return tightfit_nodes_new(made.scorer, &outputs.nodes, error);
  });
}

TEST(AllocationFailure, AnswersByName) {
  const ByName made;
  fail_each_allocation([](Outputs& outputs, tightfit_error* error) {
    return tightfit_quantity_parse(kLongName, "1.5Gi", &outputs.amount, error);
  });
  fail_each_allocation([](Outputs& outputs, tightfit_error* error) {
    return tightfit_config_findings(0, kWrong.data(), kWrong.size(), outputs.findings, 8,
                                    &outputs.count, error);
  });
  fail_each_allocation([&](Outputs& outputs, tightfit_error* error) {
    return tightfit_scorer_filter(made.scorer, made.pod, made.node, outputs.insufficient, 4,
                                  &outputs.count, error);
  });
  fail_each_allocation([&](Outputs& outputs, tightfit_error* error) {
    return tightfit_scorer_explain(made.scorer, made.pod, made.node, &outputs.explanation,
                                   outputs.resources, 4, &outputs.count, error);
  });
}

// Repeats a change with the first, second, ... allocation failing, until it succeeds. After each
// failure `state` must give what it gave at the start.
void fail_each_allocation_of_change(const std::function<tightfit_status()>& change,
                                    const std::function<std::int64_t()>& state) {
  const std::int64_t before = state();
  for (long n = 1;; ++n) {
    allocations.fail(n, true);
    const tightfit_status status = change();
    allocations.countdown = 0;
    if (status == TIGHTFIT_OK) {
      EXPECT_GT(n, 1);
      return;
    }
    ASSERT_EQ(status, TIGHTFIT_OUT_OF_MEMORY) << "allocation " << n;
    ASSERT_EQ(state(), before) << "allocation " << n;
  }
}

TEST(AllocationFailure, ChangesByName) {
  const ByName made;
  static constexpr tightfit_amount kOther[] = {{"cpu", "2"}, {"example.com/other", "1"}};
  const auto request = [&] { return tightfit_pod_request(made.pod, "cpu"); };
  fail_each_allocation_of_change(
      [&] { return tightfit_pod_add(made.pod, TIGHTFIT_SIDECAR, kOther, 2, nullptr); }, request);
  fail_each_allocation_of_change(
      [&] { return tightfit_pod_set_namespace(made.pod, "shop", nullptr); }, request);
  fail_each_allocation_of_change(
      [&] { return tightfit_pod_set_label(made.pod, "tier", "batch", nullptr); }, request);
  fail_each_allocation_of_change(
      [&] { return tightfit_pod_set_owner_kind(made.pod, "Job", nullptr); }, request);
  fail_each_allocation_of_change(
      [&] { return tightfit_pod_set_annotation(made.pod, "tightfit.dev/strategy", "a", nullptr); },
      request);
  fail_each_allocation_of_change(
      [&] { return tightfit_node_add_pod(made.node, made.pod, nullptr); },
      [&] { return tightfit_node_requested(made.node, "cpu"); });
  EXPECT_EQ(tightfit_node_requested(made.node, "cpu"), 3000);
  // The table has to grow at least once.
  for (std::size_t row = 1; row < 70; ++row) {
    fail_each_allocation_of_change(
        [&] { return tightfit_nodes_set(made.nodes, row, made.node, nullptr); },
        [&] { return static_cast<std::int64_t>(tightfit_nodes_count(made.nodes)); });
  }
  EXPECT_EQ(tightfit_nodes_count(made.nodes), 70U);
}

bool allocates(const std::function<tightfit_status(Outputs&)>& call) {
  static Outputs outputs;
  allocations.failed = false;
  allocations.all_after = true;
  allocations.countdown = 1;
  const tightfit_status status = call(outputs);
  allocations.countdown = 0;
  EXPECT_EQ(status, TIGHTFIT_OK);
  return allocations.failed;
}

// Scoring and writing rows allocate nothing, so nothing can fail.
TEST(AllocationFailure, TheScoringPathDoesNotAllocate) {
  const auto policy = new_policy("");
  const auto table = new_table(2, 64);
  static const std::uint32_t kRows[] = {3, 1};
  static const std::int64_t kAmounts[] = {100, 200, 300, 400};
  EXPECT_FALSE(allocates([&](Outputs&) {
    return tightfit_table_set(table.get(), kRows, 2, kAmounts, kAmounts, 4, nullptr);
  }));
  EXPECT_FALSE(allocates([&](Outputs& outputs) {
    return tightfit_score_rows(policy.get(), table.get(), kAmounts, 2, nullptr, 64, outputs.scores,
                               nullptr);
  }));
  EXPECT_FALSE(allocates([&](Outputs& outputs) {
    return tightfit_score_node(policy.get(), kAmounts, kAmounts, kAmounts, 2, outputs.scores,
                               nullptr);
  }));
}

TEST(AllocationFailure, Verdict) {
  fail_each_allocation([](Outputs& outputs, tightfit_error* error) {
    return tightfit_config_validate(0, kWrong.data(), kWrong.size(), "Own", 3, outputs.problems, 8,
                                    &outputs.count, error);
  });
  fail_each_allocation([](Outputs& outputs, tightfit_error* error) {
    return tightfit_scorer_load(0, kJson.data(), kJson.size(), nullptr, 0, "Own", 3, 1,
                                &outputs.scorer, error);
  });
}

TEST(AllocationFailure, Manifests) {
  static constexpr std::string_view kText =
      "kind: Node\nmetadata: {name: a}\n---\n"
      "kind: Pod\nspec: {nodeName: a, containers: [{resources: {limits: {cpu: 1}}}]}\n";
  for (const bool is_pod : {false, true}) {
    fail_each_allocation([&](Outputs& outputs, tightfit_error* error) {
      tightfit_manifests* read = nullptr;
      tightfit_status status =
          tightfit_manifests_new(0, kText.data(), kText.size(), 0, &read, nullptr, error);
      if (status != TIGHTFIT_OK) return status;
      EXPECT_STREQ(tightfit_manifests_node_name(read, 0), "a");
      EXPECT_EQ(tightfit_manifests_pod_name(read, 1, nullptr, nullptr), nullptr);
      status = is_pod ? tightfit_manifests_pod(read, 0, &outputs.pod, error)
                      : tightfit_manifests_node(read, 0, &outputs.node, error);
      tightfit_manifests_free(read);
      return status;
    });
  }
}

TEST(AllocationFailure, RankingAllocatesNothingForEachNode) {
  const ByName made;
  tightfit_pod* small = nullptr;
  ASSERT_EQ(tightfit_pod_new(nullptr, 0, &small, nullptr), TIGHTFIT_OK);
  const auto fitting = [&] {
    tightfit_ranked_row rows[200];
    std::size_t count = 0;
    EXPECT_EQ(tightfit_nodes_rank(made.nodes, small, rows, 200, &count, nullptr), TIGHTFIT_OK);
    return static_cast<std::int64_t>(count);
  };
  for (std::size_t row = 1; row < 200; ++row) {
    fail_each_allocation_of_change(
        [&] {
          return tightfit_nodes_set_named(made.nodes, row, made.node, kLongName, 20, nullptr);
        },
        fitting);
  }
  EXPECT_EQ(fitting(), 200);
  fail_each_allocation([&](Outputs& outputs, tightfit_error* error) {
    return tightfit_nodes_rank(made.nodes, small, outputs.ranked, 2, &outputs.count, error);
  });
  tightfit_ranked_row best;
  std::size_t count = 0;
  allocations.fail(2, true);  // The first allocation holds the pod's requests.
  const tightfit_status status = tightfit_nodes_rank(made.nodes, small, &best, 1, &count, nullptr);
  allocations.countdown = 0;
  EXPECT_EQ(status, TIGHTFIT_OK);
  tightfit_pod_free(small);
}

TEST(AllocationFailure, CopiesForACluster) {
  const ByName made;
  const auto policy = new_policy(kJson);
  fail_each_allocation([&](Outputs& outputs, tightfit_error* error) {
    const std::int64_t largest[] = {4000, 1};
    return tightfit_policy_for_cluster(policy.get(), largest, 2, 1, &outputs.policy, error);
  });
  fail_each_allocation([&](Outputs& outputs, tightfit_error* error) {
    return tightfit_scorer_for_cluster(made.scorer, &made.node, 1, &outputs.scorer, error);
  });
}

TEST(AllocationFailure, ReplicaRuleAndNamedPolicy) {
  const tightfit_replica pod{1, 1, 0, 0, 0};
  const tightfit_replica_node node{1, 1, 0, 0, 0};
  std::uint8_t scores[] = {90, 0};
  fail_each_allocation([&](Outputs&, tightfit_error* error) {
    return tightfit_protect_replicas(&pod, &node, 1, scores, scores + 1, error);
  });
  fail_each_allocation([&](Outputs&, tightfit_error* error) {
    const tightfit_packed_node place{0, 1};
    const tightfit_packed_domain domain{};
    return tightfit_pack_domains(&pod, &node, &place, 1, &domain, 1, 2, 0, scores, scores + 1,
                                 error);
  });
  fail_each_allocation([&](Outputs& outputs, tightfit_error* error) {
    const std::string_view text = R"({"kind": "TightFitArgs", "policy": "pack-nodes"})";
    return tightfit_config_expand(text.data(), text.size(), outputs.text, sizeof outputs.text,
                                  &outputs.length, error);
  });
}

TEST(AllocationFailure, TableWithReplicas) {
  const ByName made;
  const std::string_view text =
      R"({"apiVersion": "tightfit.dev/v1alpha1", "kind": "TightFitArgs", "protectReplicas": true})";
  tightfit_scorer* scorer = nullptr;
  tightfit_nodes* nodes = nullptr;
  tightfit_pod* pod = nullptr;
  ASSERT_FALSE(tightfit_scorer_new(0, text.data(), text.size(), nullptr, 0, &scorer, nullptr) ||
               tightfit_nodes_new(scorer, &nodes, nullptr) ||
               tightfit_pod_new(nullptr, 0, &pod, nullptr) ||
               tightfit_nodes_set(nodes, 0, made.node, nullptr) ||
               tightfit_nodes_set(nodes, 1, made.node, nullptr));
  const auto last = [&] {
    tightfit_ranked_row rows[2] = {};
    std::size_t count = 0;
    EXPECT_EQ(tightfit_nodes_rank(nodes, pod, rows, 2, &count, nullptr), TIGHTFIT_OK);
    return std::int64_t{rows[1].row} * 1000 + rows[1].score;
  };
  fail_each_allocation([&](Outputs&, tightfit_error* error) {
    return tightfit_pod_set_owner(pod, "ReplicaSet", kLongName, error);
  });
  fail_each_allocation([&](Outputs&, tightfit_error* error) {
    return tightfit_node_set_label(made.node, "topology.kubernetes.io/zone", kLongName, error);
  });
  fail_each_allocation_of_change([&] { return tightfit_node_add_pod(made.node, pod, nullptr); },
                                 [&] { return tightfit_node_requested(made.node, "pods"); });
  fail_each_allocation_of_change([&] { return tightfit_nodes_set(nodes, 0, made.node, nullptr); },
                                 last);
  EXPECT_EQ(last(), 50);
  fail_each_allocation([&](Outputs& outputs, tightfit_error* error) {
    const tightfit_row_replicas placed{1, 1};
    return tightfit_nodes_rank_replica(nodes, pod, &placed, 1, nullptr, 0, outputs.ranked, 2,
                                       &outputs.count, error);
  });
  fail_each_allocation([&](Outputs& outputs, tightfit_error* error) {
    tightfit_explanation whole{};
    return tightfit_nodes_explain(nodes, pod, made.node, &whole, nullptr, 0, &outputs.count, error);
  });
  EXPECT_FALSE(allocates([&](Outputs&) {
    EXPECT_EQ(tightfit_nodes_remove(nodes, 0, nullptr), TIGHTFIT_OK);
    EXPECT_EQ(tightfit_scorer_left_out(scorer),
              tightfit_nodes_left_out(nodes, pod) | TIGHTFIT_REPLICAS);
    EXPECT_EQ(tightfit_policy_left_out(nullptr), 0U);
    return TIGHTFIT_OK;
  }));
  tightfit_pod_free(pod);
  tightfit_nodes_free(nodes);
  tightfit_scorer_free(scorer);
}

TEST(AllocationFailure, ReplicaLimitsDoNotAllocate) {
  const ByName made;
  EXPECT_FALSE(allocates([&](Outputs&) {
    EXPECT_EQ(tightfit_scorer_needs_cluster(made.scorer), 0);
    std::int32_t percent = 50;
    EXPECT_EQ(tightfit_scorer_replica_limit(made.scorer, 0, &percent), nullptr);
    const std::int32_t counts[] = {1, 0};
    std::uint8_t scores[] = {90, 10};
    return tightfit_limit_replicas(&percent, 1, 1, counts, 2, scores, 2, nullptr);
  }));
}

// Only a name that ends in * makes these calls allocate.
TEST(AllocationFailure, ScoringAndRemovingByNameDoNotAllocate) {
  const ByName made;
  const auto policy = new_policy("");
  ASSERT_EQ(tightfit_node_add_pod(made.node, made.pod, nullptr), TIGHTFIT_OK);
  EXPECT_FALSE(allocates([&](Outputs& outputs) {
    EXPECT_STREQ(tightfit_policy_resource_name(policy.get(), 0), "cpu");
    EXPECT_EQ(tightfit_scorer_warning(made.scorer, 0), nullptr);
    EXPECT_EQ(tightfit_node_allocatable(made.node, kLongName), 1);
    return tightfit_scorer_score(made.scorer, made.pod, made.node, outputs.scores, nullptr) ||
           tightfit_nodes_score(made.nodes, made.pod, outputs.scores, 1, nullptr) ||
           tightfit_node_remove_pod(made.node, made.pod, nullptr) ||
           tightfit_nodes_remove(made.nodes, 0, nullptr);
  }));
}

TEST(AllocationFailure, ChoosingAPolicyDoesNotAllocate) {
  const auto policy = new_policy("");
  const tightfit_policy* const policies[] = {policy.get()};
  EXPECT_FALSE(allocates([&](Outputs& outputs) {
    return tightfit_policy_choose(policies, 1, "cpu", 3, "pack", 4, "shop", 4, &outputs.count,
                                  nullptr);
  }));
}

TEST(AllocationFailure, ForcingAKernelDoesNotAllocate) {
  EXPECT_FALSE(allocates([](Outputs&) { return tightfit_kernel_force("scalar", 6, nullptr); }));
}

// Functions without a status cannot fail, and freeing a handle needs no memory.
TEST(AllocationFailure, WhatHasNoStatusDoesNotAllocate) {
  auto policy = new_policy("");
  auto table = new_table(2, 64);
  ASSERT_EQ(tightfit_kernel_force("scalar", 6, nullptr), TIGHTFIT_OK);
  EXPECT_FALSE(allocates([&](Outputs&) {
    EXPECT_EQ(tightfit_abi_version(), TIGHTFIT_ABI_VERSION);
    EXPECT_STRNE(tightfit_version(), "");
    EXPECT_STREQ(tightfit_kernel(), "scalar");
    EXPECT_STREQ(tightfit_semantics_name(TIGHTFIT_SEMANTICS_DEFAULT), "k8s-1.37");
    EXPECT_EQ(tightfit_policy_semantics(policy.get()), TIGHTFIT_SEMANTICS_K8S_1_37);
    EXPECT_EQ(tightfit_policy_resource_count(policy.get()), 2U);
    EXPECT_EQ(tightfit_table_row_count(table.get()), 64U);
    EXPECT_GT(tightfit_table_bytes(table.get()), 0U);
    tightfit_policy_free(policy.release());
    tightfit_table_free(table.release());
    EXPECT_EQ(tightfit_live_handles(), 0);
    return TIGHTFIT_OK;
  }));
}

}  // namespace
