// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "schedule/plugins/plugins.hpp"
#include "unit/schedule/small_cluster.hpp"

namespace tightfit::schedule {
namespace {

using Scores = std::vector<std::int64_t>;

Profile filtering() { return profile_of({Plugin::kInterPodAffinity}); }
Profile scoring() { return profile_of({}, {Plugin::kInterPodAffinity}); }

PodAffinityTerm term(LabelSelector selector, const std::string& key) {
  return {std::move(selector), {}, std::nullopt, key};
}

Cluster two_zones(const Surroundings& surroundings = {}) {
  Cluster cluster(surroundings);
  cluster.set_node(node("a0", {{kZone, "a"}}));
  cluster.set_node(node("b1", {{kZone, "b"}}));
  cluster.set_node(node("a2", {{kZone, "a"}}));
  cluster.set_node(node("c3"));
  return cluster;
}

TEST(InterPodAffinity, DividesBeforeItMultiplies) {
  EXPECT_EQ(normalized_affinity(29, 0, 50), 57);
  EXPECT_EQ(normalized_affinity(29, 0, 100), 28);
  EXPECT_EQ(normalized_affinity(57, 0, 100), 56);
  EXPECT_EQ(normalized_affinity(7, 7, 7), 0);
  EXPECT_EQ(normalized_affinity(-3, -3, 1), 0);
  EXPECT_EQ(normalized_affinity(1, -3, 1), 100);
}

TEST(InterPodAffinity, PrefersWhereRequiredAffinityOfOthersWantsThePod) {
  Cluster cluster = two_zones();
  Pod friendly = pod("friendly");
  friendly.pod_affinity.required = {term(select({{"app", "web"}}), kZone)};
  cluster.add_pod(friendly, "a0");
  const Pod web = pod("web", {{"app", "web"}});
  Profile profile = scoring();
  EXPECT_EQ(ask(cluster, profile, web).raw(), (Scores{1, 0, 0, 1}));
  profile.hard_pod_affinity_weight = 7;
  EXPECT_EQ(ask(cluster, profile, web).raw(), (Scores{7, 0, 0, 7}));
  profile.hard_pod_affinity_weight = 0;
  EXPECT_EQ(ask(cluster, profile, web).raw(), Scores());
}

TEST(InterPodAffinity, WeighsPreferencesOfBothSides) {
  Cluster cluster = two_zones();
  Pod shy = pod("shy", {{"app", "db"}});
  shy.pod_anti_affinity.preferred = {{30, term(select({{"app", "web"}}), kHostname)}};
  cluster.add_pod(shy, "a0");
  Pod web = pod("web", {{"app", "web"}});
  Profile profile = scoring();
  profile.ignore_preferred_terms_of_existing_pods = true;
  EXPECT_EQ(ask(cluster, profile, web).raw(), Scores());
  web.pod_affinity.preferred = {{50, term(select({{"app", "db"}}), kZone)}};
  // a0, b1, c3, a2: the order alternates between zones. If the pod has a preference, those of the
  // other pods count, too.
  const Answer answer = ask(cluster, profile, web);
  EXPECT_EQ(answer.account.feasible, (std::vector<NodeId>{0, 1, 3, 2}));
  EXPECT_EQ(answer.raw(), (Scores{20, 0, 0, 50}));
  EXPECT_EQ(answer.normalized(), (Scores{40, 0, 0, 100}));
}

// The cluster has no such term until the pod is counted with those on the node.
TEST(InterPodAffinity, HeedsTheTermsOfANominatedPod) {
  Cluster cluster = two_zones();
  Pod guard = pod("guard");
  guard.pod_anti_affinity.required = {term(select({{"app", "web"}}), kHostname)};
  guard.nominated_node_name = "a0";
  cluster.nominate(guard);
  Pod web = pod("web", {{"app", "web"}});
  web.pod_anti_affinity.required = {term(select({{"app", "db"}}), kHostname)};
  const Answer answer = ask(cluster, filtering(), web);
  EXPECT_EQ(answer.reason(0), Reason::kExistingPodsAntiAffinity);
  EXPECT_EQ(answer.account.feasible.size(), 3u);
}

TEST(InterPodAffinity, LetsTheFirstOfAGroupInWhereTheTopologyIs) {
  Cluster cluster = two_zones();
  Pod web = pod("web-0", {{"app", "web"}});
  web.pod_affinity.required = {term(select({{"app", "web"}}), kZone)};
  Answer answer = ask(cluster, filtering(), web);
  EXPECT_EQ(answer.reason(0), Reason::kNone);
  EXPECT_EQ(answer.reason(3), Reason::kPodAffinity);

  // A pod on a node without a zone does not make a group.
  cluster.add_pod(web, "c3");
  EXPECT_EQ(ask(cluster, filtering(), web).decision.feasible_nodes, 3u);

  cluster.add_pod(web, "b1");
  answer = ask(cluster, filtering(), web);
  EXPECT_EQ(answer.account.feasible, std::vector<NodeId>{1});

  // This is not true for a pod that does not match its own term.
  Pod stranger = web;
  stranger.labels = {{"app", "other"}};
  stranger.pod_affinity.required = {term(select({{"app", "other-still"}}), kZone)};
  EXPECT_EQ(ask(cluster, filtering(), stranger).decision.feasible_nodes, 0u);
}

TEST(InterPodAffinity, WantsOnePodThatMatchesAllTerms) {
  Cluster cluster = two_zones();
  cluster.add_pod(pod("x", {{"x", "1"}}), "a0");
  cluster.add_pod(pod("y", {{"y", "1"}}), "a0");
  Pod both = pod("both");
  both.pod_affinity.required = {term(select({{"x", "1"}}), kZone),
                                term(select({{"y", "1"}}), kZone)};
  EXPECT_EQ(ask(cluster, filtering(), both).decision.feasible_nodes, 0u);
  cluster.add_pod(pod("xy", {{"x", "1"}, {"y", "1"}}), "b1");
  EXPECT_EQ(ask(cluster, filtering(), both).account.feasible, std::vector<NodeId>{1});
}

TEST(InterPodAffinity, KeepsApartInBothDirections) {
  Cluster cluster = two_zones();
  Pod lonely = pod("lonely", {{"app", "lonely"}});
  lonely.pod_anti_affinity.required = {term(select({{"app", "web"}}), kZone)};
  const Pod web = pod("web", {{"app", "web"}});
  const PodId placed = cluster.add_pod(lonely, "a0");
  Answer answer = ask(cluster, filtering(), web);
  EXPECT_EQ(answer.reason(0), Reason::kExistingPodsAntiAffinity);
  EXPECT_EQ(answer.reason(2), Reason::kExistingPodsAntiAffinity);
  EXPECT_EQ(answer.decision.feasible_nodes, 2u);
  cluster.remove_pod(placed);
  cluster.add_pod(web, "b1");
  answer = ask(cluster, filtering(), lonely);
  EXPECT_EQ(answer.reason(1), Reason::kPodAntiAffinity);
  EXPECT_EQ(answer.decision.feasible_nodes, 3u);
}

TEST(InterPodAffinity, SelectsNamespacesByRelease) {
  Surroundings surroundings;
  surroundings.namespaces = {{"default", {{"env", "prod"}}}, {"dev", {{"env", "dev"}}}};
  Cluster cluster = two_zones(surroundings);
  Pod other = pod("other", {{"app", "web"}});
  cluster.add_pod(other, "b1");
  Pod lonely = pod("lonely");
  lonely.namespace_name = "dev";
  lonely.pod_anti_affinity.required = {term(select({{"app", "web"}}), kHostname)};
  EXPECT_EQ(ask(cluster, filtering(), lonely).decision.feasible_nodes, 4u);

  PodAffinityTerm& own = lonely.pod_anti_affinity.required.front();
  own.namespace_selector = select({{"env", "prod"}});
  EXPECT_EQ(ask(cluster, filtering(), lonely).reason(1), Reason::kPodAntiAffinity);
  own.namespace_selector = select({{"env", "dev"}});
  EXPECT_EQ(ask(cluster, filtering(), lonely).reason(1), Reason::kNone);
  own.namespace_selector = LabelSelector{};
  EXPECT_EQ(ask(cluster, filtering(), lonely).reason(1), Reason::kPodAntiAffinity);

  // Only the namespace "dev" is not prod, but in 1.34 such a selector matches all namespaces.
  own.namespace_selector = select("env", SelectorOperator::kNotIn, {"prod"});
  Profile profile = filtering();
  EXPECT_EQ(ask(cluster, profile, lonely).reason(1), Reason::kNone);
  profile.semantics = Semantics::k135;
  EXPECT_EQ(ask(cluster, profile, lonely).reason(1), Reason::kNone);
  profile.semantics = Semantics::k134;
  EXPECT_EQ(ask(cluster, profile, lonely).reason(1), Reason::kPodAntiAffinity);
}

TEST(InterPodAffinity, RefusesAPodWithAnInvalidTerm) {
  Cluster cluster = two_zones();
  Pod wrong = pod("wrong");
  wrong.pod_affinity.preferred = {{1, term(select("app", SelectorOperator::kIn), kZone)}};
  const Answer answer = ask(cluster, filtering(), wrong);
  EXPECT_EQ(answer.decision.outcome, Outcome::kUnschedulable);
  EXPECT_EQ(answer.account.visited, 0u);
  ASSERT_TRUE(answer.account.refused_pod);
  EXPECT_EQ(answer.account.refused_pod->verdict.reason, Reason::kInvalidPodAffinity);
}

}  // namespace
}  // namespace tightfit::schedule
