// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/candidates.hpp"

#include <gtest/gtest.h>

#include <map>
#include <nlohmann/json.hpp>
#include <random>
#include <set>

#include "lint/rewrite.hpp"
#include "simulate/suggest/files.hpp"
#include "support/random.hpp"

namespace tightfit {
namespace {

constexpr const char* kConfigHead =
    "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n";

TodaysScheduler todays_file(const std::string& file) {
  const std::vector<EmbeddedConfig> inner = find_embedded_configs(file);
  const SchedulerConfig loaded = load_scheduler_config(inner.empty() ? file : inner.front().text);
  EXPECT_TRUE(loaded.findings.empty()) << to_string(loaded.findings.front()) << "\n" << file;
  return {TodaysScheduler::Source::kFile, file, {"today.yaml", loaded.profiles}};
}

PolicySuggestion cluster_with(const std::string& device) {
  if (device.empty()) return {"pack-nodes", "", "", {}, std::nullopt, false};
  return {"pack-gpus-spread-cpu", "", device, {{device, "", false}}, std::nullopt, true};
}

std::vector<Candidate> candidates_of(const TodaysScheduler& today, Route route,
                                     const std::string& device = "") {
  RequiredNodes ssd;
  ssd.terms = {{{{"disk", schedule::SelectorOperator::kIn, {"true"}}}, {}}};
  ssd.other_nodes = {{{{"disk", schedule::SelectorOperator::kNotIn, {"true"}}}, {}}};
  ssd.pressure = 10;
  const auto made =
      make_candidates({}, cluster_with(device), {ssd}, today, route, kDefaultSemantics);
  std::vector<Candidate> all;
  EXPECT_TRUE(made.ok()) << made.status() << "\n" << today.file;
  if (!made.ok()) return all;
  for (const auto& list : made.value()) all.insert(all.end(), list.begin(), list.end());
  return all;
}

std::vector<SuggestedFile> files_of(const Candidate& candidate, const TodaysScheduler& today) {
  return suggested_files(candidate, today, kDefaultSemantics, {}).files;
}

// Draws valid configurations, and writes them in all the ways that people do.
class ConfigDrawer {
 public:
  explicit ConfigDrawer(std::uint64_t seed) : random_(seed) {}

  bool chance(unsigned percent) { return random_() % 100 < percent; }

  std::string file() {
    const Tree tree = config();
    std::string text =
        chance(20) ? tree.dump(chance(50) ? 2 : -1) : block(tree, "").substr(1) + "\n";
    if (!text.starts_with('{') && chance(20)) text = comment().substr(1) + "\n---\n" + text;
    if (chance(40)) text = wrapped(text);
    if (!chance(20)) return text;
    std::string with_returns;
    for (const char c : text) with_returns += c == '\n' ? "\r\n" : std::string(1, c);
    return with_returns;
  }

 private:
  void maybe(Tree& tree, unsigned percent, const char* pointer, const char* yaml) {
    if (chance(percent)) tree[Tree::json_pointer(pointer)] = read_tree(yaml);
  }

  Tree profile(const std::string& name) {
    Tree made = {{"schedulerName", name}};
    maybe(made, 30, "/plugins/score/disabled/-", "name: ImageLocality");
    maybe(made, 20, "/plugins/filter/disabled/-", "name: VolumeZone");
    maybe(made, 20, "/plugins/score/enabled/-", "name: PodTopologySpread\nweight: 7");
    maybe(made, 20, "/plugins/multiPoint/enabled/-", "name: NodeResourcesFit\nweight: 3");
    maybe(made, 15, "/percentageOfNodesToScore", "30");
    Tree fit = {{"name", "NodeResourcesFit"}};
    maybe(fit, 40, "/args/ignoredResources", "[example.com/seat]");
    maybe(fit, 30, "/args/scoringStrategy",
          "type: RequestedToCapacityRatio\nresources: [{name: memory, weight: 2}]\n"
          "requestedToCapacityRatio: {shape: [{utilization: 0, score: 9}]}");
    if (chance(60)) made["pluginConfig"].push_back(fit);
    Tree affinity = {{"name", "NodeAffinity"}};
    maybe(affinity, 60, "/args/addedAffinity/requiredDuringSchedulingIgnoredDuringExecution",
          "nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: In, values: ['1']}]}]");
    maybe(affinity, 50, "/args/addedAffinity/preferredDuringSchedulingIgnoredDuringExecution",
          "[{weight: 9, preference: {matchExpressions: [{key: own, operator: Exists}]}}]");
    if (chance(50)) made["pluginConfig"].push_back(affinity);
    if (!chance(20)) return made;
    made["plugins"]["score"]["enabled"].push_back({{"name", "TightFit"}});
    made["plugins"]["score"]["disabled"].push_back({{"name", "NodeResourcesFit"}});
    made["plugins"]["preScore"]["enabled"].push_back({{"name", "TightFit"}});
    made["pluginConfig"].push_back(read_tree(
        "name: TightFit\nargs: {apiVersion: tightfit.dev/v1alpha1, kind: TightFitArgs, rules: "
        "[{requests: example.com/seat, scoringStrategy: {type: MostAllocated}}]}"));
    return made;
  }

  Tree config() {
    Tree made = read_tree(kConfigHead);
    maybe(made, 50, "/clientConnection", "kubeconfig: /etc/kubernetes/scheduler.conf\nqps: 75.5");
    maybe(made, 10, "/profiles", "[]");
    for (const char* name : {"default-scheduler", "batch", "payments"}) {
      if (!chance(75)) break;
      made["profiles"].push_back(profile(name));
    }
    maybe(made, 40, "/leaderElection", "leaderElect: true\nleaseDuration: 20s");
    return made;
  }

  std::string comment() { return " # note " + std::to_string(++comments_) + " - *: {x}"; }

  // Each line begins with its line break.
  std::string block(const Tree& tree, const std::string& indent) {
    std::string text;
    for (const auto& entry : tree.items()) {
      if (chance(10) && !text.empty()) text += "\n" + indent + comment();
      text += "\n" + indent + (tree.is_array() ? "-" : entry.key() + ":");
      text += value(entry.value(), indent, tree.is_array());
    }
    return text;
  }

  std::string value(const Tree& tree, const std::string& indent, bool is_item) {
    const std::string after = chance(15) ? comment() : "";
    if (!tree.is_structured() || tree.empty()) return " " + flow_text(tree, chance(20)) + after;
    const auto known = anchors_.find(tree.dump());
    if (known != anchors_.end()) return " *" + known->second + after;
    const std::string name = chance(15) ? "a" + std::to_string(++names_) : "";
    std::string text = name.empty() ? "" : " &" + name;
    if (chance(25)) {
      text += " " + flow_text(tree, chance(20)) + after;
    } else if (is_item && name.empty()) {
      text += " " + block(tree, indent + "  ").substr(indent.size() + 3);
    } else {
      const char* const step = tree.is_array() && chance(50) ? "" : chance(70) ? "  " : "    ";
      text += after + block(tree, indent + step);
    }
    if (!name.empty()) anchors_[tree.dump()] = name;
    return text;
  }

  std::string wrapped(const std::string& text) {
    const std::string map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: scheduler}\ndata:\n";
    switch (random_() % 4) {
      case 0:
        return "kind: ServiceAccount" + comment() + "\n---\n" + map + "  config.yaml: |\n" +
               nested_document(text, 4) + "  other: text\n---\nkind: Deployment\n";
      case 1:
        return Tree{{"kind", "ConfigMap"}, {"data", {{"config.yaml", text}}}}.dump(2);
      case 2:
        return "replicas: 3" + comment() + "\nconfig:\n" + nested_document(text, 2) +
               "cycle: off\n";
      default:
        return "apiVersion: aks.azure.com/v1alpha1\nkind: SchedulerConfiguration\nspec:\n"
               "  rawConfig: |\n" +
               nested_document(text, 6);
    }
  }

  std::mt19937_64 random_;
  std::map<std::string, std::string> anchors_;  // by the JSON of their values
  int comments_ = 0;
  int names_ = 0;
};

// Removes all that a policy may set, and what is empty without it.
Tree without_scoring(const Tree& tree, const std::string& path = "") {
  if (!tree.is_structured()) return tree;
  const std::string name = tree.is_object() ? tree.value("name", "") : "";
  const bool is_scorer = name == "NodeResourcesFit" || name == "TightFit";
  if (is_scorer && (path.find("/score/") != path.npos || path.find("/preScore/") != path.npos)) {
    return {};
  }
  if (path.find("/enabled/") != path.npos && tree.contains("weight")) return {};
  if (tree.contains("preference") && tree.dump().find("disk") != std::string::npos) return {};
  if (tree.contains("requests") && tree["requests"] != "example.com/seat") return {};
  Tree kept;
  for (const auto& entry : tree.items()) {
    const std::string& key = entry.key();
    const bool is_argument = path.ends_with("/args");
    static const std::set<std::string> kSetByPolicies = {
        "scoringStrategy",     "apiVersion",         "kind",          "protectReplicas",
        "ignoreUnusableNodes", "packDomains",        "deviceClasses", "ignoreAbsentResources",
        "defaultingType",      "defaultConstraints", "resources"};
    if ((key == "percentageOfNodesToScore" && entry.value() == 100) ||
        (is_argument && (kSetByPolicies.contains(key) || key.starts_with("scarce")))) {
      continue;
    }
    const Tree inner = without_scoring(entry.value(), std::string(path).append("/").append(key));
    if (!inner.is_null()) (tree.is_array() ? kept.emplace_back() : kept[key]) = inner;
  }
  const bool is_bare_entry = path.find("/pluginConfig/") != path.npos && kept.size() == 1;
  return is_bare_entry && !name.empty() ? Tree() : kept;
}

// Splits a file into its configuration and the rest of its first document.
std::pair<Tree, Tree> parts_of(const std::string& file) {
  const std::vector<EmbeddedConfig> inner = find_embedded_configs(file);
  if (inner.empty()) return {read_tree(file), {}};
  Tree outer = read_tree(file);
  for (const char* key : {"data", "config", "spec"}) outer.erase(key);
  return {read_tree(inner.front().text), outer};
}

void expect_only_scoring_differs(const std::string& today, const std::string& written) {
  const auto [old_config, old_outer] = parts_of(today);
  const auto [config, outer] = parts_of(written);
  EXPECT_FALSE(same_tree(config, old_config));
  EXPECT_TRUE(same_tree(without_scoring(config), without_scoring(old_config)));
  EXPECT_EQ(outer, old_outer);
  for (std::size_t at = today.find("# note "); at != today.npos;
       at = today.find("# note ", at + 1)) {
    EXPECT_NE(written.find(today.substr(at, today.find('}', at) - at)), written.npos);
  }
  for (const char* line : {"other: text", "kind: Deployment"}) {
    EXPECT_EQ(written.find(line) == written.npos, today.find(line) == today.npos);
  }
  if (today.find("\r\n") != today.npos) {
    EXPECT_EQ(std::ranges::count(written, '\r'), std::ranges::count(written, '\n'));
  }
}

TEST(Candidates, TheWrittenFileIsTodaysExceptForItsScoring) {
  const std::uint64_t seed = 1000 * testing::Random().seed();
  for (std::uint64_t i = 0; i < 150 && !HasFailure(); ++i) {
    ConfigDrawer drawer(seed + i);
    const TodaysScheduler today = todays_file(drawer.file());
    const std::string device = drawer.chance(40) ? "amd.com/gpu" : "";
    const std::vector<Candidate> all = candidates_of(today, Route::kFileOrChart, device);
    ASSERT_FALSE(all.empty());
    const Candidate& candidate = all[i % all.size()];
    const std::string written = files_of(candidate, today).front().text;
    SCOPED_TRACE(candidate.name() + " of\n" + today.file + "\nis\n" + written);
    expect_only_scoring_differs(today.file, written);
    // What has been applied is not suggested again.
    for (const Candidate& again :
         candidates_of(todays_file(written), Route::kFileOrChart, device)) {
      EXPECT_NE(again.name(), candidate.name()) << again.text;
    }
  }
}

TEST(Candidates, AProfileWithAScoringOfItsOwnStays) {
  const TodaysScheduler today =
      todays_file(std::string(kConfigHead) +
                  "profiles:\n- schedulerName: default-scheduler\n- schedulerName: batch\n"
                  "- schedulerName: own\n  plugins: {score: {disabled: [{name: '*'}]}}\n");
  const Candidate file = candidates_of(today, Route::kFileOrChart).front();
  EXPECT_EQ(file.changed_profiles, (std::vector<std::string>{"default-scheduler", "batch"}));
  EXPECT_EQ(file.kept_profiles, std::vector<std::string>{"own"});
  const auto weight = [](const Candidate& candidate, std::size_t profile) {
    return score_weight(candidate.configuration.profiles[profile],
                        schedule::Plugin::kNodeResourcesFit);
  };
  EXPECT_EQ(weight(file, 1), 5);
  EXPECT_EQ(weight(file, 2), std::nullopt);
  EXPECT_EQ(files_of(file, today).size(), 1U);  // two schedulers would serve batch

  const Candidate second = candidates_of(today, Route::kSecondScheduler).front();
  EXPECT_EQ(weight(second, 0), 5);
  EXPECT_EQ(weight(second, 1), 1);
  const Tree profiles = read_tree(files_of(second, today).back().text)["config"]["profiles"];
  ASSERT_EQ(profiles.size(), 1U);
  EXPECT_EQ(profiles[0]["schedulerName"], "tightfit");
}

TEST(Candidates, TheChartGetsTodaysSettingsWithoutTheKubeconfigAndTheLease) {
  const TodaysScheduler today = todays_file(
      std::string(kConfigHead) +
      "clientConnection: {kubeconfig: /k, qps: 99} # ours\nleaderElection: {resourceName: a}\n");
  const std::string text = files_of(candidates_of(today, Route::kFileOrChart)[0], today)[1].text;
  const Tree values = read_tree(text);
  EXPECT_EQ(values["config"]["clientConnection"], read_tree("qps: 99"));
  EXPECT_FALSE(values["config"].contains("leaderElection"));
  EXPECT_EQ(values["stockImage"]["enabled"], true);
  EXPECT_FALSE(values.contains("cycle"));
  EXPECT_NE(text.find("# ours"), text.npos);
}

TEST(Candidates, ASampleOfNodesStaysAndKeepsTheNativeCycleOff) {
  const TodaysScheduler today =
      todays_file(std::string(kConfigHead) + "percentageOfNodesToScore: 10\n");
  const Tree values =
      read_tree(files_of(candidates_of(today, Route::kFileOrChart)[0], today)[1].text);
  EXPECT_EQ(values["config"]["percentageOfNodesToScore"], 10);
  EXPECT_FALSE(values.contains("cycle"));
}

TEST(Candidates, TheFilesOfInstallersKeepTheirForm) {
  for (const char* file :
       {"kube_version: 1.36\nkube_scheduler_profiles:\n  - schedulerName: default-scheduler\n",
        "cluster:\n  scheduler:\n    config:\n      parallelism: 4\n",
        "apiVersion: kops.k8s.io/v1alpha2\nkind: Cluster\n---\n"
        "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"}) {
    const TodaysScheduler today = todays_file(file);
    const std::vector<Candidate> all = candidates_of(today, Route::kSchedulerFile);
    ASSERT_FALSE(all.empty());
    const std::string written = files_of(all.front(), today).front().text;
    EXPECT_TRUE(written.starts_with(file)) << written;
    EXPECT_EQ(todays_file(written).configuration.profiles[0].fit.resources[0].strategy,
              ScoringStrategyType::kMostAllocated);
  }
}

TEST(Candidates, WithoutTodaysFileThereAreLinesToAdd) {
  const TodaysScheduler today{.configuration = {"default", load_scheduler_config("").profiles}};
  const Candidate candidate = candidates_of(today, Route::kSchedulerFile).front();
  EXPECT_EQ(kConfigHead + candidate.lines_to_add, candidate.text);
  EXPECT_TRUE(same_tree(read_tree(candidate.text), read_tree(ready_policy("pack-nodes"))));
  EXPECT_EQ(candidates_of(todays_file(kConfigHead), Route::kSchedulerFile)[0].lines_to_add, "");
}

TEST(Candidates, FilesPassTheRulesOfTheirProvider) {
  const TodaysScheduler today{.configuration = {"default", load_scheduler_config("").profiles}};
  for (const auto& [route, target] :
       {std::pair(Route::kEksSetting, "eks"), std::pair(Route::kAksObject, "aks"),
        std::pair(Route::kSchedulerFile, "upstream-1.37")}) {
    for (const char* device : {"", "nvidia.com/gpu", "amd.com/gpu"}) {
      for (const Candidate& candidate : candidates_of(today, route, device)) {
        const std::string text = files_of(candidate, today).front().text;
        EXPECT_FALSE(lint_configuration(text, {*parse_target(target), {}, {}}).refused()) << text;
      }
    }
  }
}

TEST(Candidates, RoutesAreThoseThatTheProviderAllows) {
  using enum Route;
  using Routes = std::vector<Route>;
  TodaysScheduler today;
  EXPECT_EQ(allowed_routes(Provider::kK3s, today), Routes{kFileOrChart});
  EXPECT_EQ(allowed_routes(Provider::kEks, today), (Routes{kEksSetting, kSecondScheduler}));
  EXPECT_EQ(allowed_routes(Provider::kAks, today, true), Routes{kAksObject});
  EXPECT_EQ(allowed_routes(Provider::kGke, today), (Routes{kPackingProfile, kSecondScheduler}));
  EXPECT_EQ(allowed_routes(Provider::kGkeAutopilot, today), Routes{});
  today.source = TodaysScheduler::Source::kPackingProfile;
  EXPECT_EQ(allowed_routes(Provider::kGke, today), Routes{});
  today.source = TodaysScheduler::Source::kRelease;
  today.release.emplace();
  EXPECT_EQ(allowed_routes(Provider::kEks, today), Routes{kRelease});
}

}  // namespace
}  // namespace tightfit
