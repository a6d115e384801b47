// SPDX-License-Identifier: Apache-2.0
// Manifests and configurations, as a caller of tightfit.hpp reads them.
#include <gtest/gtest.h>

#include <tightfit/tightfit.hpp>

namespace texts_test {
namespace {

using tightfit::Error;
using tightfit::Manifests;
using tightfit::Node;
using tightfit::Pod;
using tightfit::Scorer;

const std::string kNode =
    "kind: Node\nmetadata: {name: a}\nstatus: {capacity: {cpu: 8, pods: 9, storage: 1Gi}}\n";
const std::string kPod = R"(apiVersion: v1
kind: Pod
spec:
  nodeName: a
  overhead: {cpu: 100m}
  initContainers: [{name: proxy, restartPolicy: Always, resources: {requests: {cpu: 0.5}}}]
  containers:
  - name: app
    resources: {limits: {cpu: 2, nvidia.com/gpu: 1}}
)";
const std::string kHead =
    "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n";

std::string replaced(std::string text, std::string_view from, std::string_view to) {
  for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) {
    text.replace(at, from.size(), to);
  }
  return text;
}

TEST(Manifests, CountRunningPodsOnTheirNodes) {
  const std::string text =
      "---\n" + kPod + "--- # done\n" + kPod + "status: {phase: Succeeded}\n---\n" + kNode +
      "...\n---\nkind: Service\n---\napiVersion: longhorn.io/v1\nkind: Node\n---\n";
  std::string utf16 = "\xFF\xFE";
  for (const char c : text) utf16.append({c, '\0'});
  for (const std::string& form :
       {text, "\xEF\xBB\xBF" + replaced(text, "\n", "\r\n"), replaced(text, "\n", "\r"), utf16}) {
    const Manifests read = Manifests::from_text(form);
    ASSERT_EQ(read.pods.size(), 2U);
    EXPECT_EQ(read.pods[0].node_name, "a");
    EXPECT_EQ(read.pods[0].pod.request("nvidia.com/gpu"), 1);
    EXPECT_EQ(Node::from_text(form).requested("cpu"), 2600);
    EXPECT_EQ(read.nodes.at("a").allocatable("cpu"), 8000);
  }
  EXPECT_THROW(Pod::from_text(text), Error);
}

TEST(Manifests, ListsNeedNoKindInTheirItems) {
  const std::string json =
      R"({"kind": "NodeList", "items": [{"status": {"allocatable": {"cpu": "3"}}}]})";
  EXPECT_EQ(Node::from_text(json).allocatable("cpu"), 3000);
  EXPECT_EQ(Node::from_text(replaced(json, "\"", "")).allocatable("pods"), 0);
}

TEST(Manifests, BadInputHasItsLineAndField) {
  const std::tuple<std::string, int, std::string> cases[] = {
      {replaced(kPod, "cpu: 2", "cpu: 2 cores"), 13, "spec.containers[0].resources.limits[cpu]"},
      {replaced(kPod, "nvidia.com/gpu", "cards"), 13, "spec.containers[0].resources.limits[cards]"},
      {replaced(kPod, "limits", "limit"), 13, "spec.containers[0].resources.limit"},
      {replaced(kPod, "kind: Pod", "kind: pod"), 6, "kind"},
      {replaced(kPod, "kind: Pod", ""), 5, "kind"},
      {replaced(kPod, "  nodeName", "\tnodeName"), 8, ""},
      {replaced(kPod, "kind: Pod", "kind: ' Pod '"), 6, "kind"},
      {"kind: Pod\n", 5, "spec.containers"},
      {kNode, 6, "metadata.name"},
      {kPod + kPod, 14, "apiVersion"},
      {"{\"kind\": \"List\"}\nkind: List\n", 6, ""}};
  for (const auto& [text, line, field] : cases) {
    Error error;
    ASSERT_FALSE(
        Manifests::try_from_text(std::string(kNode).append("---\n").append(text), {}, &error))
        << text;
    EXPECT_EQ(error.findings().at(0).line, line) << error.what();
    EXPECT_EQ(error.findings().at(0).field, field) << error.what();
  }
  EXPECT_THROW(Manifests::from_text(std::string(TIGHTFIT_MAX_MANIFEST_BYTES + 1, ' ')), Error);
}

TEST(Verdict, MistakesLoadWithAWarningUnlessStrict) {
  const std::pair<const char*, std::size_t> cases[] = {
      {"profiles: [{plugins: {score: {enabled: [{name: Reserved}]}}}]", 1},
      {"profiles: [{plugins: {score: {enabled: [{name: NodeResourcesMostAllocated}]}}}]", 1},
      {"leaderElection: {leaseDuration: 30s, renewDeadline: 20s, retryPeriod: 18s}", 1},
      {"profiles: [{pluginConfig: [{name: NodeResourceFit}]}]", 0},
      {"profiles: [{pluginConfig: [{name: TightFit}]}]", 0}};
  for (const auto& [text, errors] : cases) {
    SCOPED_TRACE(text);
    EXPECT_EQ(tightfit::check_config(kHead + text, tightfit::ConfigOptions{}).size(), errors);
    EXPECT_EQ(
        Scorer::from_text(kHead + text).for_cluster({Node::from_text(kNode)}).warnings().size(),
        1U);
    Error error;
    ASSERT_FALSE(Scorer::try_from_text(kHead + text, {.strict = true}, &error));
    EXPECT_EQ(error.findings().at(0).line, 3);
  }
  EXPECT_NO_THROW(
      Scorer::from_text(kHead + cases[0].first, {.own_plugins = {"Reserved"}, .strict = true}));
}

TEST(Verdict, AConfigMapKeepsItsLines) {
  const std::string entry =
      replaced("  a.yaml: |\n" + kHead +
                   "profiles: [{pluginConfig: [{name: NodeResourcesFit, args: "
                   "{scoringStrategy: {type: MostAllocated}}}]}]",
               "\n", "\n    ");
  const std::string text = "kind: ConfigMap\ndata:\n" + entry + "\n";
  EXPECT_EQ(Scorer::from_text(text).score(Pod{{"cpu", "2"}}, Node::from_text(kNode)), 25);
  Error error;
  ASSERT_FALSE(Scorer::try_from_text(replaced(text, "Most", "More"), &error));
  EXPECT_EQ(error.findings().at(0).line, 6);
  EXPECT_TRUE(error.findings()[0].field.starts_with("data[a.yaml].profiles[0]"));
  EXPECT_THROW(Scorer::from_text(text + replaced(entry, "a.yaml", "b.yaml")), Error);
}

TEST(Names, NoneMisleads) {
  const Node node(tightfit::Allocatable{{"cpu", "8"}, {"storage", "1Gi"}});
  const Pod pod{{"cpu", "2"}};
  EXPECT_EQ(Scorer::from_strategy({{}, {{"cpu"}, {"storage"}}}).score(pod, node), 75);
  EXPECT_EQ(Scorer::from_strategy({{}, {{"example.com/*"}}}).warnings().size(), 1U);
  EXPECT_EQ(pod.request("example.com/card"), 0);
  EXPECT_THROW(pod.request("CPU"), Error);
  EXPECT_THROW(node.requested("Memory"), Error);
}

}  // namespace
}  // namespace texts_test
