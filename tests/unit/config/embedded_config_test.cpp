// SPDX-License-Identifier: Apache-2.0
#include "config/embedded_config.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace tightfit::embedded_config_test {
namespace {

using enum EmbeddedConfig::Origin;

// Each file has the word MARK once, within its configuration. @ stands for apiVersion and kind.
constexpr struct {
  EmbeddedConfig::Origin origin;
  const char* field;
  const char* file;
} kFiles[] = {
    {kNested, "data.a", "kind: ConfigMap\ndata:\n  a: '--- {@, MARK: 1}'"},
    {kNested, "a", "a: >\n  --- {@,\n  MARK: 1}"},
    {kNested, "a", "a: \"--- {@,\\n b: \\x41\\u00e9\\U0001F600, \\\n  MARK: 1}\""},
    {kNested, "a", R"({"a": "--- {@, b: \ud83d\ude00\uD83D\uDE00, MARK: 1}"})"},
    {kNested, "a", R"({"a": {"kind": "KubeSchedulerConfiguration", "MARK": 1}})"},
    {kNested, "a[0]", "a: [&x {@, MARK: 1}, *x]"},
    {kNested, "a", "a:\n  kind: KubeSchedulerConfiguration\n  MARK: 1"},
    {kNested, "a", "a: 1\na: {@, MARK: 1}\nkubectl.kubernetes.io/last-applied-configuration: {@}"},
    {kNested, "values.a", "values: |\n  a: {@, MARK: 1}"},
    {kNested, "a", "a: |\n  kind: KubeSchedulerConfiguration\n  MARK: ["},
    {kLaterDocument, "", "kind: Namespace\n---\nkind: KubeSchedulerConfiguration\nMARK: 1"},
    {kLaterDocument, "", "kind: Namespace\n---\nkind: KubeSchedulerConfiguration\nMARK: ["},
    {kInstaller, "", "apiVersion: kops.k8s.io/v1\n---\nkind: KubeSchedulerConfiguration\nMARK: 1"},
    {kInstaller, "", "--- {@, MARK: 1}\n---\napiVersion: kops.k8s.io/v1"},
    {kInstaller, "",
     "a: 1\na: &x 2\nkube_scheduler_profiles: # why\n- {b: *x, c: ~, d: true, e: 1, e: false, "
     "MARK: 1}\n# end"},
    {kInstaller, "", "kube_scheduler_config_extra_opts: {kind: a, MARK: 1}"},
    {kInstaller, "values", "values: 'kube_scheduler_extenders: [MARK]'"},
    {kInstaller, "config", "kind: KubeSchedulerConfig\nconfig: {MARK: 1}"},
    {kInstaller, "cluster.scheduler.config", "cluster: {scheduler: {config: {MARK: 1}}}"},
    {kInstaller, "[0].value", "- {path: /cluster/scheduler/config, value: {MARK: 1}}"},
    {kInstaller, "[0].value.config", "- {path: /cluster/scheduler, value: {config: {MARK: 1}}}"},
    {kEks, "", "nodeResourcesFit: {MARK: 1}"},
    {kEks, "kubeSchedulerConfig", "kubeSchedulerConfig: {nodeResourceFit: {MARK: 1}}"},
    {kHelmValues, "a",
     "a: {profiles: [{schedulerName: MARK}], extenders: [], b: 1, percentageOfNodesToScore: 1}"},
    {kHelmValues, "a", "policy: ''\na: {profiles: [{pluginConfig: MARK}]}"},
    {kHelmValues, "a", "kind: HelmRelease\na: {profiles: [{plugins: MARK}]}"},
    {kHelmValues, "",
     "pluginConfig: [{args: MARK}]\nplugins: {enabled: [a]}\nschedulerName: b\nc: 1"},
    {kHelmValues, "", "pluginConfig: [{args: MARK}]\nplugins: {disabled: [a]}"},
    {kHelmValues, "", "pluginConfig: [{args: MARK}]\nplugins: [a]"},
    {kHelmValues, "a", "a: {pluginConfig: [{args: 1}], plugins: {score: MARK}}"},
};

std::string completed(std::string file) {
  for (std::size_t at = file.find('@'); at != file.npos; at = file.find('@')) {
    file.replace(at, 1,
                 "apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration");
  }
  return file;
}

TEST(EmbeddedConfigs, AreFoundAndPointIntoTheirFile) {
  for (const auto& each : kFiles) {
    const std::string file = completed(each.file);
    SCOPED_TRACE(file);
    const std::vector<EmbeddedConfig> found = find_embedded_configs(file);
    ASSERT_EQ(found.size(), 1U);
    EXPECT_EQ(found[0].origin, each.origin);
    EXPECT_EQ(found[0].field, each.field);
    EXPECT_EQ(found[0].offsets.at(found[0].text.find("MARK")), file.find("MARK"));
    EXPECT_TRUE(has_configuration(file));
  }
}

TEST(EmbeddedConfigs, AreDecodedFromBase64) {
  for (const std::string head : {"kind: Secret\ndata", "binaryData"}) {
    const auto found = find_embedded_configs(
        head + ": {a: '!', b: YQ==, c: a2luZDogS3ViZVNjaGVkdWxlckNvbmZpZ3VyYXRpb24=}");
    ASSERT_EQ(found.size(), 1U);
    EXPECT_EQ(found[0].text, "kind: KubeSchedulerConfiguration");
  }
}

TEST(EmbeddedConfigs, OtherFilesHaveNone) {
  for (const char* file :
       {"a: [", "kind: 1\nplugin: a", "a: KubeSchedulerConfiguration",
        "a: '[KubeSchedulerConfiguration'", "cluster: {scheduler: {config: {}}}",
        "kubeSchedulerConfig: {kind: a}", "pluginConfig: []", "pluginConfig: [{args: 1}]",
        "profiles: [{plugins: 1}]", "policy: a\nb: {profiles: [{plugins: 1}]}",
        "apiVersion: a\nb: {profiles: [{plugins: 1}]}", "- profiles: [{plugins: 1}]",
        "a: &x 1\nb: {@, c: *x}", "a: |\n b: |\n  c: |\n   d: |\n    e: {@}"}) {
    EXPECT_FALSE(has_configuration(completed(file))) << file;
  }
}

TEST(EmbeddedConfigs, AConfigurationItselfIsNotEmbedded) {
  for (const char* file :
       {"--- {@}", "kind: NodeResourcesFitArgs", "kind: TightFitArgs", "--- {@"}) {
    EXPECT_TRUE(has_configuration(completed(file))) << file;
    EXPECT_TRUE(find_embedded_configs(completed(file)).empty()) << file;
  }
}

}  // namespace
}  // namespace tightfit::embedded_config_test
