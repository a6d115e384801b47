// SPDX-License-Identifier: Apache-2.0
// Cases that tests/cli/data/validate/faults.txt does not have: limits, the page of the rules, and
// which findings hide others.
#include "lint/lint.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "lint/migrate.hpp"
#include "rules/problems.hpp"
#include "rules/rules.hpp"
#include "support/repository.hpp"

namespace tightfit {
namespace {

using Lines = std::vector<std::string>;

const std::string kHead =
    "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n";

Lines problems_in(const std::string& text, const LintOptions& options = {}) {
  Lines lines;
  for (const Finding& problem : lint_configuration(text, options).problems) {
    // These fragments are not deployed.
    if (problem.rule == &rules::kNoKubeconfig || problem.rule == &rules::kSharedLease) continue;
    lines.push_back(std::to_string(problem.place.line) + ' ' + std::string(problem.rule->name));
  }
  return lines;
}

TEST(Rules, HaveASectionThatNamesTheirLevel) {
  std::stringstream stream;
  stream << std::ifstream(testing::repository() / "docs/lint.md").rdbuf();
  const std::string page = stream.str();
  std::size_t sections = 0;
  for (std::string line; std::getline(stream, line);) {
    sections += line.starts_with("#### ") ? 1 : 0;
  }
  EXPECT_EQ(sections, all_rules().size());
  for (const Rule* rule : all_rules()) {
    const std::string name(rule->name);
    const std::string level(severity_name(rule->severity));
    EXPECT_NE(page.find("#### " + name + "\n\n" + std::string(rule->summary) + " (" + level + ")."),
              std::string::npos)
        << name;
    EXPECT_EQ(find_rule(name), rule);
  }
  EXPECT_EQ(find_rule("no-such-rule"), nullptr);
}

TEST(Lint, AnEmptyFileIsRefused) {
  EXPECT_EQ(problems_in(""), (Lines{"1 object-kind"}));
  EXPECT_EQ(problems_in("# nothing\n"), (Lines{"1 api-version", "1 object-kind"}));
}

TEST(Lint, BoundsWhatItSays) {
  std::string text = kHead + "profiles:\n- plugins:\n    score:\n      disabled:\n";
  for (int i = 0; i < 5000; ++i) text += "      - name: NoSuchPlugin" + std::to_string(i) + "\n";
  EXPECT_EQ(problems_in(text).size(), Problems::kMaxPerRule);
}

TEST(Lint, IgnoresSilenceOneLineOrTheFile) {
  const std::string fault = "  plugins: {score: {enabled: [{name: ImageLocality, weight: 0}]}}";
  const auto silenced = [&](const std::string& before, const std::string& behind) {
    return problems_in(kHead + "profiles:\n- schedulerName: a\n" + before + fault + behind + "\n");
  };
  const std::string mark = "# tightfit: ignore weight-zero -- why";
  EXPECT_EQ(silenced("", ""), (Lines{"5 weight-zero"}));
  EXPECT_EQ(silenced("", "  " + mark), Lines{});
  EXPECT_EQ(silenced("  " + mark + "\n", ""), Lines{});
  EXPECT_EQ(silenced(mark + "\n# more\n\n# and more\n", ""), Lines{});
  EXPECT_EQ(silenced("#tightfit:ignore weight-zero,shape-flat--why\n", ""),
            (Lines{"5 ignore-unused"}));
  EXPECT_EQ(silenced("", "\n# tightfit: ignore-file weight-zero -- why"), Lines{});
  EXPECT_EQ(silenced("", "\n" + mark), (Lines{"5 weight-zero", "6 ignore-unused"}));
}

TEST(Lint, AppliesOnlyWhatIsSafe) {
  const auto fixed = [](const std::string& text) {
    const FixResult result = fix_configuration(text, {});
    return std::pair(result.text, result.done.size());
  };
  const std::string untouched = kHead + "profiles: [{schedulerName: a}, {schedulerName: a}]\n";
  EXPECT_EQ(fixed(untouched), std::pair(untouched, std::size_t{0}));
  EXPECT_EQ(fixed("paralelism: 16\n"), std::pair(kHead + "parallelism: 16\n", std::size_t{3}));
  // The intended field already exists.
  const std::string both = kHead + "paralelism: 8\nparallelism: 16\n";
  EXPECT_EQ(fixed(both).first, both);
  EXPECT_EQ(fixed("").first, "");
}

// The result of --fix for kHead and a text.
std::string mended(const std::string& text) {
  const std::string now = fix_configuration(kHead + text, {}).text;
  return now.substr(std::min(kHead.size(), now.size()));
}

TEST(Lint, MendsAWordWhereAMappingBelongsWithItsQuotes) {
  const std::string plugins = "profiles:\n- plugins:\n    multiPoint: ";
  EXPECT_EQ(mended(plugins + "{disabled: [\"*\", '*']}\n"),
            plugins + "{disabled: [{name: \"*\"}, {name: \"*\"}]}\n");
  EXPECT_EQ(mended(plugins + "\n      disabled:\n      - \"ImageLocality\"\n"),
            plugins + "\n      disabled:\n      - {name: ImageLocality}\n");
  const std::string args =
      "profiles:\n- pluginConfig:\n  - name: NodeResourcesFit\n    args: {scoringStrategy: ";
  EXPECT_EQ(mended(args + "'LeastAllocated'}\n"), args + "{type: LeastAllocated}}\n");
  EXPECT_EQ(
      mended(args + "{type: LeastAllocated, resources: ['nvidia.com/gpu', \"yes\"]}}\n"),
      args + "{type: LeastAllocated, resources: [{name: nvidia.com/gpu}, {name: \"yes\"}]}}\n");
  const FixResult json = fix_configuration(
      R"({"scoringStrategy": {"type": "LeastAllocated", "resources": ["cpu"]}})", {});
  EXPECT_EQ(json.text,
            R"({"scoringStrategy": {"type": "LeastAllocated", "resources": [{"name": "cpu"}]}})");
}

TEST(Lint, MendsTheOthersWhereOneMendWouldDoHarm) {
  const std::string disabled = "profiles:\n- plugins: {score: {disabled: [{name: ImageLocal";
  const std::string configured =
      "}]}}\n  pluginConfig:\n  - {name: NodeResourceFit}\n  - {name: NodeResourcesFit}\n";
  EXPECT_EQ(mended(disabled + "ty" + configured), disabled + "ity" + configured);
  // The text is refused before, but not because of what the fixes would do.
  const std::string plugins = "profiles:\n- plugins:\n    score:\n      enabled:\n      - name: ";
  const std::string enabled = plugins + "NodeResourceFit\n      - name: NodeResourcesFit\n";
  const std::string args = "  pluginConfig:\n  - name: ";
  EXPECT_EQ(mended(enabled + args + "NodeResourceFit\n  - name: NodeResourceFitt\n"),
            enabled + args + "NodeResourceFit\n  - name: NodeResourcesFit\n");
  // A fix must not name a plugin twice, and checking that takes a search of the whole text for each
  // one.
  for (const Finding& problem : lint_configuration(kHead + enabled, {}).problems) {
    EXPECT_TRUE(problem.fix.empty()) << problem.message;
  }
  // A finding that was hidden by an error now appears.
  EXPECT_EQ(mended("profles: [{schedulerName: 5}, {schedulerName: 6}]\n"),
            "profiles: [{schedulerName: \"5\"}, {schedulerName: \"6\"}]\n");
}

TEST(Lint, AddsWhatTheFileIsInJsonAndBehindAByteOrderMark) {
  EXPECT_EQ(fix_configuration("{\"parallelism\": 16}", {}).text,
            "{\"apiVersion\": \"kubescheduler.config.k8s.io/v1\", "
            "\"kind\": \"KubeSchedulerConfiguration\", \"parallelism\": 16}");
  EXPECT_EQ(fix_configuration("{\n  \"kind\": \"KubeSchedulerConfiguration\"\n}\n", {}).text,
            "{\n  \"apiVersion\": \"kubescheduler.config.k8s.io/v1\",\n"
            "  \"kind\": \"KubeSchedulerConfiguration\"\n}\n");
  EXPECT_EQ(fix_configuration("\xEF\xBB\xBFparallelism: 16\n", {}).text,
            "\xEF\xBB\xBF" + kHead + "parallelism: 16\n");
}

TEST(Lint, MendsWithTheLineEndsOfTheFile) {
  const auto with_crlf = [](std::string text) {
    for (std::size_t at = 0; (at = text.find('\n', at)) != std::string::npos; at += 2) {
      text.insert(at, 1, '\r');
    }
    return text;
  };
  for (const std::string text : {"paralelism: 16\nprofiles: []\n", "{\n \"parallelism\": 16}\n"}) {
    EXPECT_EQ(fix_configuration(with_crlf(text), {}).text,
              with_crlf(fix_configuration(text, {}).text));
  }
}

TEST(Lint, SaysWhatItMendedAndWhereThatStood) {
  Lines notes;
  for (const ChangeNote& note :
       fix_configuration("paralelism: 16\nprofiles:\n- shedulerName: 5\n", {}).done) {
    notes.push_back(std::to_string(note.position.line) + ':' +
                    std::to_string(note.position.column) + ' ' + note.message);
  }
  EXPECT_EQ(notes, (Lines{"1:1 apiVersion: kubescheduler.config.k8s.io/v1 is new",
                          "1:1 kind: KubeSchedulerConfiguration is new",
                          "1:1 paralelism is now parallelism",
                          "3:3 shedulerName is now schedulerName", "3:17 5 is now \"5\""}));
}

// The suggestion in the message of the only error.
std::string suggestion(const std::string& text) {
  const LintReport report = lint_configuration(kHead + text, {});
  for (const Finding& problem : report.problems) {
    if (problem.rule->severity != Severity::kError) continue;
    const std::size_t hint = problem.message.find("; ");
    return hint == std::string::npos ? "" : problem.message.substr(hint + 2);
  }
  return "no error";
}

TEST(Lint, SuggestsWhatANameHasInIt) {
  const std::string args = "profiles:\n- pluginConfig:\n  - name: NodeResourcesFit\n    args: ";
  const std::string strategy = args + "{scoringStrategy: {type: ";
  EXPECT_EQ(suggestion(strategy + "LeastAllocated, resources: [{resourceName: cpu}]}}\n"),
            "did you mean \"name\"?");
  EXPECT_EQ(suggestion(args + "{scoringStrategyParam: {}}\n"), "did you mean \"scoringStrategy\"?");
  EXPECT_EQ(suggestion(strategy + "LeastAllocated, requestedToCapacityRatioParam: {}}}\n"),
            "did you mean \"requestedToCapacityRatio\"?");
  EXPECT_EQ(suggestion(strategy + "MostRequested}}\n"), "did you mean \"MostAllocated\"?");
  EXPECT_EQ(suggestion(strategy + "NodeResourcesLeastAllocated}}\n"),
            "did you mean \"LeastAllocated\"?");
  EXPECT_EQ(suggestion(strategy + "Fullest}}\n"), "");
  EXPECT_EQ(suggestion(args + "{strategy: {}}\n"), "did you mean \"scoringStrategy\"?");
  EXPECT_EQ(suggestion("percentageOfNodes: 5\n"), "did you mean \"percentageOfNodesToScore\"?");
  EXPECT_EQ(suggestion("profiles: [{name: a}]\n"), "did you mean \"schedulerName\"?");
  EXPECT_EQ(suggestion("profiles: [{pluginConfig: [{name: a, arguments: {}}]}]\n"),
            "did you mean \"args\"?");
  EXPECT_EQ(suggestion(strategy + "LeastAllocated, resources: [{cpu: 1}]}}\n"),
            "known here: name, weight");
  // These are valid in other places.
  EXPECT_EQ(suggestion("leaderElect: true\n"), "it belongs under leaderElection");
  EXPECT_EQ(suggestion("profiles: [{kubeconfig: a}]\n"), "it belongs under clientConnection");
}

TEST(Lint, KnowsPodsThatAStrategySaysNothingAbout) {
  const std::string text =
      kHead +
      "percentageOfNodesToScore: 100\nprofiles:\n- schedulerName: gpu\n"
      "  pluginConfig:\n  - name: NodeResourcesFit\n    args: {scoringStrategy: "
      "{type: LeastAllocated, resources: [{name: example.com/gpu}]}}\n";
  LintOptions options;
  options.cluster.emplace();
  options.cluster->nodes = 1;
  options.cluster->nodes_with["example.com/gpu"] = 1;
  options.cluster->pods["gpu"] = 3;
  options.cluster->pods_requesting["gpu"]["example.com/gpu"] = 3;
  EXPECT_EQ(problems_in(text, options), Lines{});
  options.cluster->pods["gpu"] = 4;
  EXPECT_EQ(problems_in(text, options), (Lines{"8 extended-resources-only"}));
}

TEST(Lint, SaysInALineWhatChangesScores) {
  const auto line = [](const std::string& text) {
    return findings_line(kHead + text, "a.yaml", kDefaultSemantics);
  };
  EXPECT_EQ(line("profiles: [{schedulerName: a}]\n"), "");
  // Notes, and advice on a strategy that works as documented.
  EXPECT_EQ(line("profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: "
                 "{type: MostAllocated}}}]}]\n"),
            "");
  // Plugins that the scheduler may have been built with.
  EXPECT_EQ(line("profiles: [{plugins: {score: {enabled: [{name: Coscheduling}]}}}]\n"), "");
  const std::string zero = "{name: ImageLocality, weight: 0}";
  const std::string one = line("profiles: [{plugins: {score: {enabled: [" + zero + "]}}}]\n");
  EXPECT_EQ(one.rfind("a.yaml:3:", 0), 0U) << one;
  EXPECT_NE(one.find("[weight-zero]"), std::string::npos) << one;
  EXPECT_EQ(one.find(" more"), std::string::npos) << one;
  const std::string misspelt = line(
      "profiles: [{plugins: {score: {enabled: [{name: ImageLocalty}, {name: NodeResourcesFit, "
      "weight: 0}]}}}]\n");
  EXPECT_NE(misspelt.find("[unknown-plugin]; 1 more"), std::string::npos) << misspelt;
}

// A weight without effect may be the intended one.
TEST(Lint, KeepsAWeightOfAPluginThatScores) {
  const std::string plugins = "profiles:\n- plugins: {filter: {enabled: [{name: ";
  const std::string fit = plugins + "NodeResourcesFit, weight: 50}]}}\n";
  EXPECT_EQ(mended(fit), fit);
  EXPECT_EQ(mended(plugins + "NodePorts, weight: 50}]}}\n"), plugins + "NodePorts}]}}\n");
}

TEST(Lint, DoesNotTakeOneShortNameForAnother) {
  const std::string args =
      "profiles:\n- pluginConfig:\n  - name: NodeResourcesFit\n    args: {scoringStrategy: "
      "{type: LeastAllocated, resources: [{name: ";
  EXPECT_EQ(mended(args + "tpu}]}}\n"), args + "tpu}]}}\n");
  EXPECT_EQ(mended(args + "gpu}]}}\n"), args + "gpu}]}}\n");
  EXPECT_EQ(mended(args + "CPU}, {name: memroy}]}}\n"), args + "cpu}, {name: memory}]}}\n");
}

// Each of these took time proportional to the square of its length.
TEST(Lint, ReadsLongFilesInTime) {
  const auto repeated = [](const std::string& line) {
    std::string text = kHead;
    while (text.size() + line.size() < kMaxTextBytes) text += line;
    return text;
  };
  EXPECT_EQ(problems_in(repeated("# x\n")), Lines{});
  EXPECT_EQ(problems_in(repeated("# tightfit: ignore weight-zero -- x\n")).size(),
            Problems::kMaxPerRule);
}

TEST(RetiredPlugins, HaveSuccessorsThatExist) {
  for (const char* name : {"NodeResourcesLeastAllocated", "RequestedToCapacityRatio", "EBSLimits",
                           "PodFitsResources", "EvenPodsSpreadPriority", "HostName"}) {
    const RetiredPlugin* retired = find_retired_plugin(name);
    ASSERT_NE(retired, nullptr) << name;
    EXPECT_TRUE(has_plugin({}, retired->successor)) << name;
  }
  EXPECT_EQ(find_retired_plugin("NodeResourcesFit"), nullptr);
}

TEST(Target, HasTheNamesOfReleasesAndClouds) {
  for (const std::string& name : target_names()) EXPECT_TRUE(parse_target(name)) << name;
  EXPECT_EQ(target_names().size(), 7U);
  EXPECT_EQ(parse_target("upstream-1.34")->semantics, Semantics::k134);
  for (const char* name : {"1.34", "k8s-1.34"}) {
    ASSERT_TRUE(parse_target(name)) << name;
    EXPECT_EQ(parse_target(name)->kind, TargetKind::kUpstream);
    EXPECT_EQ(parse_target(name)->semantics, Semantics::k134);
  }
  for (const char* name :
       {"upstream-1.33", "upstream-", "upstream", "1.", "k8s-upstream-1.34", "gke", ""}) {
    EXPECT_FALSE(parse_target(name)) << name;
  }
}

}  // namespace
}  // namespace tightfit
