// SPDX-License-Identifier: Apache-2.0
#include "config/named_policy.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "loader_support.hpp"

namespace tightfit::named_policy_test {
namespace {

std::string with_own(const std::string& fields) {
  return with_args("TightFit",
                   "{apiVersion: tightfit.dev/v1alpha1, kind: TightFitArgs, " + fields + "}");
}

std::string expanded(const std::string& text) {
  const Result<std::string> json = expanded_json(text);
  return json.ok() ? json.value() : json.status().message;
}

TEST(NamedPolicy, WrittenFieldsWin) {
  for (const auto& [written, kept] :
       {std::pair{"  percentageOfNodesToScore: 7", R"("percentageOfNodesToScore":7)"},
        {"percentageOfNodesToScore: 7", R"("percentageOfNodesToScore":7)"},
        {"clientConnection: {qps: 1.5, kubeconfig: ~}\nenableProfiling: false",
         R"({"qps":1.5,"kubeconfig":null},"enableProfiling":false)"},
        {"  plugins: {score: {enabled: [{name: TightFit, weight: 7}]}}",
         R"("TightFit","weight":7)"},
        {"  plugins: {multiPoint: {enabled: [{name: TightFit, weight: 7}]}}",
         R"("TightFit","weight":7)"}}) {
    const std::string text = with_own("policy: pack-gpus") + written;
    EXPECT_NE(expanded(text).find(kept), std::string::npos) << expanded(text);
    EXPECT_EQ(findings_on(text), Lines()) << text;
  }
}

TEST(NamedPolicy, EnablesNoPluginThatIsDisabled) {
  for (const std::string name : {"Other", "NodeAffinity", "'*'"}) {
    const std::string json =
        expanded(with_own("policy: pack-gpus") +
                 "  plugins: {multiPoint: {disabled: [{name: " + name + "}]}}");
    EXPECT_EQ(json.find(R"("NodeAffinity","weight")") != json.npos, name == "Other") << json;
  }
}

TEST(NamedPolicy, AStockPolicyNeedsNoPlugin) {
  const std::string json = expanded(with_own("policy: pack-nodes"));
  EXPECT_NE(json.find("MostAllocated"), json.npos);
  EXPECT_EQ(json.find("TightFit"), json.npos);
}

TEST(NamedPolicy, MistakesAreFoundAtTheirField) {
  const std::string enabled = "  plugins: {score: {enabled: [{name: TightFit}]}}\n";
  for (const auto& [fields, field] :
       {std::pair{"policy: pack", "policy"},
        {"policy: 1", "policy"},
        {"policy: pack-nodes, protectReplicas: true", "policy"},
        {"policy: best-fit, replicaLimits: [1]", "replicaLimits"},
        {"policy: best-fit-0.3, replicaLimits: [{}]", "replicaLimits"},
        {"policy: best-fit, scoringStrategy: {type: 1, resources: [1]}", "scoringStrategy"},
        {"policy: best-fit, rules: [1, {labelSelector: 1, scoringStrategy: 1}]", "rules"},
        {"policy: best-fit, rules: [{labelSelector: {matchLabels: {a: b}, matchExpressions: [{key: "
         "a, operator: In, values: [b]}, {key: a, operator: Is}]}}]",
         "rules"}}) {
    const Lines found = findings_on(with_own(fields) + enabled);
    ASSERT_FALSE(found.empty()) << fields;
    EXPECT_NE(found[0].find(field), std::string::npos) << found[0];
  }
  for (const char* wrong : {"  plugins: 1", "  plugins: {score: {enabled: 1}}"}) {
    EXPECT_FALSE(findings_on(with_own("policy: best-fit") + wrong).empty()) << wrong;
  }
  EXPECT_FALSE(expanded_json("a: [").ok());
  EXPECT_FALSE(
      expanded_json("apiVersion: tightfit.dev/v1alpha1\nkind: TightFitArgs\npolicy: a").ok());
}

TEST(NamedPolicy, SilencesItsRulesOnlyUnderItsWholeName) {
  for (const char* rest : {"pack-jobs", "pack-jobs\n", "'pack-jobs'}", "\"pack-jobs\","}) {
    EXPECT_TRUE(policy_silences(rest, "packing-outvoted")) << rest;
    EXPECT_FALSE(policy_silences(rest, "shape-falls")) << rest;
  }
  EXPECT_FALSE(policy_silences("pack-jobs-2", "packing-outvoted"));
}

}  // namespace
}  // namespace tightfit::named_policy_test
