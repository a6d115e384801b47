// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <fstream>
#include <string>
#include <vector>

#include "capi/json_text.hpp"
#include "config/fit_args.hpp"
#include "config/scheduler_config.hpp"
#include "support/repository.hpp"
#include "unit/config/loader_support.hpp"

namespace tightfit::tightfit_args_test {
namespace {

const std::string kHead = "apiVersion: tightfit.dev/v1alpha1\nkind: TightFitArgs\n";

schedule::Profile read(const std::string& text) {
  const SchedulerConfig loaded = load_scheduler_config(text);
  for (const Finding& finding : loaded.findings) ADD_FAILURE() << to_string(finding);
  return loaded.profiles.at(0);
}

TEST(TightFitArgs, SayWhatNodeResourcesFitArgsSay) {
  for (const std::string args :
       {"{}", "{scoringStrategy: {type: MostAllocated}}",
        "{scoringStrategy: {type: LeastAllocated, resources: [{name: cpu, weight: 0}, "
        "{name: a.b/c, weight: 7}]}}",
        "{scoringStrategy: {type: RequestedToCapacityRatio, resources: [{name: memory}], "
        "requestedToCapacityRatio: {shape: [{utilization: 0, score: 1}, {utilization: 80, score: "
        "10}]}}}"}) {
    const std::string rest = args == "{}" ? "}" : ", " + args.substr(1);
    const Policy own =
        read("--- {apiVersion: tightfit.dev/v1alpha1, kind: TightFitArgs" + rest).fit;
    const Policy upstreams = read("--- {kind: NodeResourcesFitArgs" + rest).fit;
    EXPECT_EQ(policy_to_json(own), policy_to_json(upstreams)) << args;
    EXPECT_EQ(own.rounding, upstreams.rounding);
  }
}

TEST(TightFitArgs, AreReadBackAsTheyAreWritten) {
  const Policy policy = read(kHead + R"(
scoringStrategy:
  type: BestFit
  resources:
  - {name: cpu, largestNode: 96}
  - {name: memory, weight: 2, type: RequestedToCapacityRatio, shape: [{utilization: 5, score: 5}]}
  - {name: "nvidia.com/*", weight: 2, type: Pairing}
  - {name: memory, largestNode: 768Gi}
scarceResources:
- name: nvidia.com/gpu
- {name: example.com/fpga, weight: 5}
)")
                            .fit;
  const std::string text = policy_to_json(policy);
  EXPECT_EQ(text,
            R"({"apiVersion":"tightfit.dev/v1alpha1","kind":"TightFitArgs","scarceResources":[)"
            R"({"name":"nvidia.com/gpu","weight":3},{"name":"example.com/fpga","weight":5}],)"
            R"("scoringStrategy":{"resources":[)"
            R"({"largestNode":"96000m","name":"cpu","type":"BestFit","weight":1},)"
            R"({"name":"memory","shape":[{"score":5,"utilization":5}],)"
            R"("type":"RequestedToCapacityRatio","weight":2},)"
            R"({"name":"nvidia.com/*","type":"Pairing","weight":2},)"
            R"({"largestNode":"824633720832","name":"memory","type":"BestFit","weight":1}],)"
            R"("type":"BestFit"}})");
  EXPECT_EQ(policy_to_json(read(text).fit), text);
  EXPECT_TRUE(policy.pairs);
  EXPECT_EQ(policy.resources.size(), 8U) << "with cpu and memory for Pairing";
}

TEST(TightFitArgs, HaveRulesForPods) {
  const schedule::Profile profile = read(kHead + R"(
scarceResources: [{name: nvidia.com/gpu}]
rules:
- {annotation: calm, scoringStrategy: {type: LeastAllocated}}
- {requests: "nvidia.com/*", namespace: ml-*, scoringStrategy: {type: MostAllocated}}
)");
  ASSERT_EQ(profile.fit_rules.size(), 2U);
  EXPECT_EQ(profile.fit_rules[1].policy.resources.size(), 3U) << "scarce resources count as well";
  schedule::Pod pod;
  pod.namespace_name = "ml-one";
  EXPECT_EQ(&fit_policy(profile, pod), &profile.fit);
  pod.score_request.scalars = {{"nvidia.com/gpu", 1}};
  EXPECT_EQ(&fit_policy(profile, pod), &profile.fit_rules[1].policy);
  pod.namespace_name = "web";
  EXPECT_EQ(&fit_policy(profile, pod), &profile.fit);
  pod.strategy = "calm";
  EXPECT_EQ(&fit_policy(profile, pod), &profile.fit_rules[0].policy);
}

TEST(TightFitArgs, CountDeviceClassesAsResources) {
  const schedule::Profile profile = read(kHead + R"(
deviceClasses:
- {name: mig.nvidia.com, resource: nvidia.com/gpu}
- {name: gpu.nvidia.com, resource: nvidia.com/gpu}
)");
  EXPECT_EQ(profile.device_classes,
            (std::vector<schedule::DeviceClassResource>{{"mig.nvidia.com", "nvidia.com/gpu"},
                                                        {"gpu.nvidia.com", "nvidia.com/gpu"}}));
  EXPECT_EQ(findings_on(kHead + "deviceClasses:\n- {name: a, resource: cpu}\n- {name: a}\n"),
            (Lines{"4:23 plugin-init Invalid deviceClasses[0].resource",
                   "5:3 plugin-init Required deviceClasses[1].resource",
                   "5:10 plugin-init Duplicate deviceClasses[1].name"}));
  EXPECT_EQ(findings_on("kind: NodeResourcesFitArgs\ndeviceClasses: []\n"),
            Lines{"2:1 strict Unknown deviceClasses"});
}

TEST(TightFitArgs, AreJudgedAsByThePlugin) {
  std::ifstream rows(testing::repository() / "tests/unit/config/tightfit_args_cases.tsv");
  int count = 0;
  for (std::string row; std::getline(rows, row);) {
    if (row.starts_with('#')) continue;
    ++count;
    const std::string refused = row.substr(0, row.find('\t'));
    const SchedulerConfig loaded =
        load_scheduler_config(R"({"apiVersion":"tightfit.dev/v1alpha1","kind":"TightFitArgs",)" +
                              row.substr(refused.size() + 1) + "}");
    EXPECT_EQ(loaded.findings.empty(), refused == "-") << row;
    for (const Finding& finding : loaded.findings) {
      EXPECT_TRUE(finding.field.starts_with(refused)) << row << ": " << to_string(finding);
    }
  }
  EXPECT_GT(count, 30);
}

TEST(TightFitArgs, AreRefusedAtTheirPlaces) {
  EXPECT_EQ(findings_on(kHead + "scoringStrategy: {type: Tightest}\n"),
            Lines{"3:25 plugin-init NotSupported scoringStrategy.type"});
  EXPECT_EQ(findings_on(kHead + "scoringStrategy: {resources: [{name: cpu}]}\n"),
            Lines{"3:18 plugin-init NotSupported scoringStrategy.type"});
  EXPECT_EQ(
      findings_on(kHead + R"(scoringStrategy:
  type: RequestedToCapacityRatio
  requestedToCapacityRatio: {shape: [{utilization: 0, score: 11}]}
  resources:
  - {name: cpu}
  - {name: memory, weight: 101}
  - {name: a.b/c, shape: [{utilization: 5}, {utilization: 5}]}
  - {name: a.b/d, type: BestFit, largestNode: much}
  - {name: cpu, type: Pairing}
scarceResources: [{name: memory, weight: -1}]
rules:
- {scoringStrategy: {type: MostAllocated}}
- {requests: a.b/c}
)"),
      (Lines{"5:62 plugin-init Invalid scoringStrategy.requestedToCapacityRatio.shape[0].score",
             "8:28 plugin-init Invalid scoringStrategy.resources[1].weight",
             "9:26 plugin-init Invalid scoringStrategy.resources[2].shape[1].utilization",
             "10:47 plugin-init Invalid scoringStrategy.resources[3].largestNode",
             "11:12 plugin-init Invalid scoringStrategy.resources[4].name",
             "12:26 plugin-init Invalid scarceResources[0].name",
             "12:42 plugin-init Invalid scarceResources[0].weight",
             "14:3 plugin-init Required rules[0]",
             "15:3 plugin-init Required rules[1].scoringStrategy"}));
  EXPECT_EQ(findings_on(kHead + "scoringStrategy: {typ: BestFit}\nscarce: []\n"),
            (Lines{"3:18 plugin-init NotSupported scoringStrategy.type",
                   "3:19 strict Unknown scoringStrategy.typ", "4:1 strict Unknown scarce"}));
  EXPECT_EQ(findings_on(kHead + "scoringStrategy: {type: RequestedToCapacityRatio}\n"),
            Lines{"3:18 plugin-init Required scoringStrategy.requestedToCapacityRatio"});
  EXPECT_EQ(findings_on(kHead + "scoringStrategy: {type: BestFit}\n"), Lines{});
  EXPECT_EQ(findings_on(kHead + "rules: [null]\n"),
            (Lines{"3:9 plugin-init Required rules[0]",
                   "3:9 plugin-init Required rules[0].scoringStrategy"}));
  EXPECT_EQ(
      findings_on(kHead + "scoringStrategy: {type: BestFit, resources: [{name: cpu, type: '', "
                          "largestNode: ' 1'}]}\n"),
      Lines{});
  EXPECT_EQ(findings_on("kind: TightFitArgs\n"), Lines{"1:1 decode Decode apiVersion"});
  EXPECT_EQ(findings_on(with_args("NodeResourcesFit", "{kind: TightFitArgs}")),
            Lines{"6:18 decode Decode profiles[0].pluginConfig[0].args.kind"});
}

TEST(TightFitArgs, AreThoseOfTheProfilesPlugin) {
  const std::string plugins =
      "  plugins:\n"
      "    preScore: {enabled: [{name: TightFit}], disabled: [{name: NodeResourcesFit}]}\n"
      "    score: {enabled: [{name: TightFit, weight: 4}], disabled: [{name: NodeResourcesFit}]}\n";
  const schedule::Profile profile =
      read(with_args("TightFit",
                     "{apiVersion: tightfit.dev/v1alpha1, kind: TightFitArgs, scarceResources: "
                     "[{name: a.b/c}]}") +
           plugins);
  EXPECT_EQ(profile.fit.resources.size(), 3U);
  EXPECT_EQ(score_weight(profile, schedule::Plugin::kNodeResourcesFit), 4);
}

}  // namespace
}  // namespace tightfit::tightfit_args_test
