// SPDX-License-Identifier: Apache-2.0
// The calls that take amounts by name refuse wrong arguments instead of crashing.
#include <gtest/gtest.h>

#include <array>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "tightfit/tightfit.h"

namespace tightfit::misuse_test {
namespace {

constexpr tightfit_status kRefused = TIGHTFIT_INVALID_ARGUMENT;
constexpr tightfit_semantics kRelease = TIGHTFIT_SEMANTICS_DEFAULT;
constexpr std::size_t kOne = 1;
constexpr std::size_t kFirst = 0;
constexpr std::string_view kPolicy =
    "apiVersion: tightfit.dev/v1alpha1\nkind: TightFitArgs\npolicy: pack-gpus\n";
constexpr tightfit_amount kAmounts[] = {{"cpu", "1"}, {"nvidia.com/gpu", "1"}};

// The call must refuse NULL in place of each pointer, and then succeed with all of them.
template <typename Call, typename... Arguments>
void needs_each_pointer(Call call, Arguments... arguments) {
  tightfit_error error{};
  const auto without = [&]<typename Type>(Type& argument) {
    if constexpr (std::is_pointer_v<Type>) {
      const Type given = argument;
      argument = nullptr;
      EXPECT_EQ(call(arguments..., &error), kRefused) << "after: " << error.message;
      argument = given;
    }
  };
  (without(arguments), ...);
  ASSERT_EQ(call(arguments..., &error), TIGHTFIT_OK) << error.message;
}

struct Misuse : ::testing::Test {
  void SetUp() override {
    needs_each_pointer(tightfit_pod_new, kAmounts, kOne, &pod);
    needs_each_pointer(tightfit_node_new, kAmounts, std::size(kAmounts), kAmounts, kOne, &node);
    needs_each_pointer(tightfit_scorer_new, kRelease, kPolicy.data(), kPolicy.size(), nullptr,
                       kFirst, &as_read);
    needs_each_pointer(tightfit_scorer_for_cluster, as_read, &node, kOne, &scorer);
  }
  void TearDown() override {
    tightfit_scorer_free(scorer);
    tightfit_scorer_free(as_read);
    tightfit_node_free(node);
    tightfit_pod_free(pod);
  }

  tightfit_pod* pod = nullptr;
  tightfit_node* node = nullptr;
  tightfit_scorer* as_read = nullptr;
  tightfit_scorer* scorer = nullptr;
  std::uint8_t score = 0;
  std::size_t count = 0;
};

TEST_F(Misuse, PodsAndNodes) {
  std::int64_t amount = 0;
  needs_each_pointer(tightfit_quantity_parse, "cpu", "1", &amount);
  needs_each_pointer(tightfit_pod_add, pod, TIGHTFIT_POD_REQUESTS, kAmounts, kOne);
  needs_each_pointer(tightfit_pod_set_label, pod, "a", "b");
  needs_each_pointer(tightfit_pod_set_annotation, pod, "a", "b");
  needs_each_pointer(tightfit_pod_set_owner_kind, pod, "Job");
  needs_each_pointer(tightfit_pod_set_namespace, pod, "a");
  needs_each_pointer(tightfit_node_add_pod, node, pod);
  needs_each_pointer(tightfit_node_remove_pod, node, pod);
  tightfit_node* copy = nullptr;
  needs_each_pointer(tightfit_node_copy, node, &copy);
  tightfit_node_free(copy);
  for (const std::int64_t each :
       {tightfit_pod_request(nullptr, "cpu"), tightfit_pod_request(pod, nullptr),
        tightfit_node_allocatable(nullptr, "cpu"), tightfit_node_allocatable(node, nullptr),
        tightfit_node_requested(nullptr, "cpu"), tightfit_node_requested(node, nullptr)}) {
    EXPECT_EQ(each, 0);
  }
}

TEST_F(Misuse, WrongAmounts) {
  for (const tightfit_amount wrong : {tightfit_amount{nullptr, "1"},
                                      {"memory", nullptr},
                                      {"CPU", "1"},
                                      {"a b", "1"},
                                      {"cpu", "1"},
                                      {"memory", "x"},
                                      {"memory", "-1"}}) {
    const std::array amounts = {kAmounts[0], wrong};
    EXPECT_EQ(tightfit_pod_new(amounts.data(), 2, &pod, nullptr), kRefused);
    EXPECT_EQ(tightfit_node_new(amounts.data(), 2, nullptr, 0, &node, nullptr), kRefused);
  }
  EXPECT_EQ(tightfit_pod_new(kAmounts, SIZE_MAX, &pod, nullptr), kRefused);
  EXPECT_EQ(tightfit_pod_add(pod, TIGHTFIT_POD_REQUESTS, kAmounts, 2, nullptr), kRefused);
}

TEST_F(Misuse, Scorers) {
  tightfit_insufficient_resource lacking{};
  tightfit_explanation explanation{};
  tightfit_resource_score part{};
  needs_each_pointer(tightfit_scorer_score, scorer, pod, node, &score);
  needs_each_pointer(tightfit_scorer_filter, scorer, pod, node, &lacking, kOne, &count);
  needs_each_pointer(tightfit_scorer_explain, scorer, pod, node, &explanation, &part, kOne, &count);
  EXPECT_EQ(tightfit_scorer_for_cluster(as_read, &node, 0, &scorer, nullptr), kRefused);
  EXPECT_EQ(tightfit_scorer_new_from(nullptr, &scorer, nullptr), kRefused);
  EXPECT_EQ(tightfit_scorer_needs_cluster(as_read), 1);
  EXPECT_EQ(tightfit_scorer_needs_cluster(scorer) + tightfit_scorer_needs_cluster(nullptr), 0);
  EXPECT_EQ(tightfit_scorer_warning(nullptr, 0), nullptr);
  char text = 0;
  needs_each_pointer(tightfit_config_expand, kPolicy.data(), kPolicy.size(), &text, kOne, &count);
}

TEST_F(Misuse, Tables) {
  tightfit_nodes* nodes = nullptr;
  tightfit_ranked_row row{};
  needs_each_pointer(tightfit_nodes_new, scorer, &nodes);
  EXPECT_EQ(tightfit_nodes_set(nodes, 1, node, nullptr), kRefused);
  EXPECT_EQ(tightfit_nodes_remove(nodes, 0, nullptr), kRefused);
  needs_each_pointer(tightfit_nodes_set_named, nodes, kFirst, node, "a", kOne);
  EXPECT_EQ(tightfit_nodes_score(nodes, pod, &score, 2, nullptr), kRefused);
  needs_each_pointer(tightfit_nodes_score, nodes, pod, &score, kOne);
  needs_each_pointer(tightfit_nodes_rank, nodes, pod, &row, kOne, &count);
  needs_each_pointer(tightfit_nodes_remove, nodes, kFirst);
  EXPECT_EQ(tightfit_nodes_count(nodes) + tightfit_nodes_count(nullptr), 0U);
  tightfit_nodes_free(nodes);
}

TEST_F(Misuse, Manifests) {
  const std::string text =
      "apiVersion: v1\nkind: Node\nmetadata: {name: a}\nstatus: {allocatable: {cpu: 1}}\n---\n"
      "apiVersion: v1\nkind: Pod\nmetadata: {name: b}\nspec: {containers: [{name: c, image: d}]}\n";
  tightfit_manifests* manifests = nullptr;
  needs_each_pointer(tightfit_manifests_new, kRelease, text.data(), text.size(), 0, &manifests,
                     nullptr);
  tightfit_pod_free(pod);
  tightfit_node_free(node);
  needs_each_pointer(tightfit_manifests_pod, manifests, kFirst, &pod);
  needs_each_pointer(tightfit_manifests_node, manifests, kFirst, &node);
  tightfit_manifests_free(manifests);
}

TEST_F(Misuse, ReplicaLimits) {
  // Each row has a percentage, the placed replicas, those on the node, and a score.
  for (const auto& row : std::vector<std::array<std::int32_t, 4>>{
           {0, 1, 1, 0}, {101, 1, 1, 0}, {50, -1, 0, 0}, {50, 1, -1, 0}, {50, 1, 1, 101}}) {
    score = static_cast<std::uint8_t>(row[3]);
    EXPECT_EQ(tightfit_limit_replicas(row.data(), 1, row[1], &row[2], 1, &score, 1, nullptr),
              kRefused);
  }
  std::int32_t percent = 0;
  EXPECT_STREQ(tightfit_scorer_replica_limit(scorer, 0, &percent), "kubernetes.io/hostname");
  EXPECT_STREQ(tightfit_scorer_replica_limit(scorer, 1, nullptr), "topology.kubernetes.io/zone");
  EXPECT_EQ(tightfit_scorer_replica_limit(scorer, 2, nullptr), nullptr);
  EXPECT_EQ(tightfit_scorer_replica_limit(nullptr, 0, nullptr), nullptr);
  const std::int32_t placed = 1;
  score = 0;
  needs_each_pointer(tightfit_limit_replicas, &percent, kOne, placed, &placed, kOne, &score, kOne);
}

TEST_F(Misuse, ReplicaRule) {
  // Each row has the lone nodes, the replicas on the node and in its zone, and a score.
  for (const auto& row : std::vector<std::array<std::int32_t, 4>>{{-1, 0, 0, 0},
                                                                  {2, 0, 0, 0},
                                                                  {1, -1, 0, 0},
                                                                  {1, 1, 0, 0},
                                                                  {1, 0, 2, 0},
                                                                  {1, 0, 0, 101}}) {
    const tightfit_replica wrong{1, row[0], 0, 0, 0};
    const tightfit_replica_node counts{row[1], row[2], 0, 0, 0};
    score = static_cast<std::uint8_t>(row[3]);
    EXPECT_EQ(tightfit_protect_replicas(&wrong, &counts, 1, &score, nullptr, nullptr), kRefused);
  }
  const tightfit_replica replica{1, 1, 0, 0, 0};
  const tightfit_replica_node counts[] = {{1, 1, 0, 0, 0}, {}};
  needs_each_pointer(tightfit_protect_replicas, &replica, counts, kOne, nullptr, nullptr);
}

TEST_F(Misuse, Domains) {
  const tightfit_replica pod{};
  const tightfit_replica_node nodes[2] = {};
  std::uint8_t scores[] = {90, 10};
  const auto pack = [&](tightfit_packed_node place, tightfit_packed_domain domain, int size,
                        int placed) {
    const tightfit_packed_node places[] = {{-1, 0}, place};
    return tightfit_pack_domains(&pod, nodes, places, 2, &domain, 1, size, placed, scores, nullptr,
                                 nullptr);
  };
  EXPECT_EQ(pack({1, 1}, {}, 2, 0), kRefused);
  EXPECT_EQ(pack({-2, 1}, {}, 2, 0), kRefused);
  EXPECT_EQ(pack({0, 1}, {-1, 0}, 2, 0), kRefused);
  EXPECT_EQ(pack({0, 1}, {0, -1}, 2, 0), kRefused);
  EXPECT_EQ(pack({0, 1}, {}, -1, 0), kRefused);
  EXPECT_EQ(pack({0, 1}, {}, 2, -1), kRefused);
  EXPECT_EQ(scores[0], 90);
  EXPECT_EQ(pack({0, 2}, {}, 2, 0), TIGHTFIT_OK);
  EXPECT_GT(scores[1], scores[0]);
  const tightfit_packed_node place{};
  const tightfit_packed_domain domain{};
  needs_each_pointer(tightfit_pack_domains, &pod, nodes, &place, kOne, &domain, kOne, 2, 0, nullptr,
                     nullptr);
}

TEST_F(Misuse, ReplicasOfATable) {
  tightfit_nodes* nodes = nullptr;
  needs_each_pointer(tightfit_nodes_new, as_read, &nodes);
  needs_each_pointer(tightfit_node_set_label, node, "rack", "a");
  for (const std::size_t row : {0, 1}) needs_each_pointer(tightfit_nodes_set, nodes, row, node);
  tightfit_pod* small = nullptr;
  const tightfit_amount nothing{"cpu", "0"};
  needs_each_pointer(tightfit_pod_new, &nothing, kOne, &small);
  const tightfit_row_replicas placed{0, 1};
  const tightfit_row_label label{0, "topology.kubernetes.io/zone", "a"};
  tightfit_ranked_row best{};
  for (const std::string kind : {"StatefulSet", "ReplicaSet", "Job"}) {
    needs_each_pointer(tightfit_pod_set_owner_kind, small, kind.c_str());
    needs_each_pointer(tightfit_pod_set_owner, small, kind.c_str(), "web");
    needs_each_pointer(tightfit_nodes_rank_replica, nodes, small, &placed, kOne, &label, kOne,
                       &best, kOne, &count);
    EXPECT_EQ(best.row == 0, kind == "Job");
  }
  using Counts = std::vector<tightfit_row_replicas>;
  for (const Counts& wrong :
       {Counts{{2, 1}}, Counts{{0, -1}}, Counts{placed, placed}, Counts{placed, {1, INT32_MAX}}}) {
    EXPECT_EQ(tightfit_nodes_rank_replica(nodes, small, wrong.data(), wrong.size(), nullptr, 0,
                                          &best, 1, &count, nullptr),
              kRefused);
  }
  for (const auto& wrong :
       std::vector<tightfit_row_label>{{2, "", ""}, {0, nullptr, ""}, {0, "", nullptr}}) {
    EXPECT_EQ(
        tightfit_nodes_rank_replica(nodes, small, nullptr, 0, &wrong, 1, &best, 1, &count, nullptr),
        kRefused);
  }
  tightfit_explanation whole{};
  needs_each_pointer(tightfit_nodes_explain, nodes, small, node, &whole, nullptr, kFirst, &count);
  EXPECT_EQ(tightfit_nodes_left_out(nullptr, pod) | tightfit_nodes_left_out(nodes, nullptr) |
                tightfit_scorer_left_out(nullptr) | tightfit_policy_left_out(nullptr),
            0U);
  tightfit_pod_free(small);
  tightfit_nodes_free(nodes);
}

}  // namespace
}  // namespace tightfit::misuse_test
