// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/candidates.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "base/text.hpp"
#include "cluster/predicates.hpp"
#include "cluster/scheduler_names.hpp"
#include "cluster/unlisted_resources.hpp"
#include "lint/scoring_change.hpp"
#include "simulate/suggest/policy_variants.hpp"

namespace tightfit {
namespace {

Tree empty_configuration() {
  return {{"apiVersion", kGroupVersion}, {"kind", "KubeSchedulerConfiguration"}};
}

// Today's KubeSchedulerConfiguration, without what surrounds it in its file.
struct TodaysText {
  explicit TodaysText(const TodaysScheduler& today) {
    std::vector<EmbeddedConfig> found = find_embedded_configs(today.file);
    if (!found.empty()) embedded = std::move(found.front());
    text = embedded ? embedded->text : today.file;
    tree = read_tree(text);
    // The scoring is changed field by field, so a named policy must be written out.
    const CheckedConfig checked = check_scheduler_config(text);
    if (checked.expanded != nullptr) tree = tree_of(*checked.expanded);
    if (tree.is_null()) tree = empty_configuration();
    if (tree.value("kind", Tree()) != "KubeSchedulerConfiguration") wrap_arguments();
    // The text of an installer's file or of EKS's setting was put together by our reader.
    if (!today.has_file() || (embedded && text.starts_with("--- {"))) text = tree_yaml(tree);
    is_installers = embedded && embedded->origin == EmbeddedConfig::Origin::kInstaller;
    if (embedded && embedded->origin == EmbeddedConfig::Origin::kEks) embedded.reset();
  }

  void wrap_arguments() {
    const Tree args = std::exchange(tree, empty_configuration());
    Tree& profile = tree["profiles"][0];
    if (args.value("kind", Tree()) != "TightFitArgs") {
      plugin_args(profile, "NodeResourcesFit") = args;
      return;
    }
    profile = {{"plugins", read_tree(ready_policy("pack-jobs"))["profiles"][0]["plugins"]}};
    plugin_args(profile, "TightFit") = args;
  }

  std::optional<EmbeddedConfig> embedded;
  std::string text;
  Tree tree;
  bool is_installers = false;
};

// The value of EKS's kubeSchedulerConfig.
std::string eks_setting_of(const Tree& config) {
  const Tree profile = config.contains("profiles") ? config["profiles"][0] : Tree();
  const Tree& args = find_plugin_args(profile, "NodeResourcesFit");
  const Tree strategy = args.contains("scoringStrategy")
                            ? args["scoringStrategy"]
                            : read_tree(ready_policy("least-allocated"))["scoringStrategy"];
  return flow_text({{"nodeResourcesFit", {{"scoringStrategy", strategy}}}}, true) + "\n";
}

// Whether the two profiles admit the same pods to the same nodes, and bind them alike.
bool filter_alike(const schedule::Profile& a, const schedule::Profile& b) {
  return a.scheduler_name == b.scheduler_name && a.pre_filter == b.pre_filter &&
         a.filter == b.filter && a.extenders == b.extenders &&
         a.added_affinity.required == b.added_affinity.required &&
         a.fit.ignored_resources == b.fit.ignored_resources &&
         a.fit.ignored_resource_groups == b.fit.ignored_resource_groups &&
         a.preemption.enabled == b.preemption.enabled &&
         a.sets_deletion_cost == b.sets_deletion_cost;
}

bool names_own_host(std::string_view url) {
  if (const std::size_t scheme = url.find("://"); scheme != url.npos) url.remove_prefix(scheme + 3);
  url = url.substr(0, url.find('/'));
  url.remove_prefix(url.rfind('@') + 1);
  const std::string host = lower_case(url.substr(0, url.find(url.starts_with('[') ? ']' : ':')));
  return host.empty() || host.starts_with("127.") || host == "0.0.0.0" || host == "localhost" ||
         host.starts_with("localhost.") || host.ends_with(".localhost") || host == "[::1" ||
         host == "[::";
}

std::string text_member(const Tree& map, const char* key) {
  return map.contains(key) && map[key].is_string() ? map[key].get<std::string>() : "";
}

// Refers to its arguments.
class CandidateMaker {
 public:
  CandidateMaker(const Snapshot& snapshot, const PolicySuggestion& cluster,
                 const TodaysScheduler& today, Route route, Semantics semantics)
      : today_(today),
        route_(route),
        semantics_(semantics),
        old_(today),
        stock_rules_(stock_rules(cluster)),
        profiles_(load_scheduler_config(old_.text, semantics).profiles) {
    if (!profiles_.empty()) choose_profiles(snapshot);
  }

  // Returns nothing if the policy changes nothing.
  Result<std::optional<Candidate>, std::string> make(const PolicyVariant& variant) const {
    Candidate made{variant.policy, variant.addition, "", route_};
    if (profiles_.empty()) return refusal(made, "kube-scheduler would refuse that configuration");
    Tree wanted = old_.tree;
    if (route_ == Route::kPackingProfile) {
      wanted = variant.config;
    } else {
      change_scoring(wanted, places_, variant.config, stock_rules_, !old_.is_installers);
    }
    if (same_tree(wanted, old_.tree)) return std::optional<Candidate>();
    const std::optional<std::string> text =
        today_.has_file() ? rewrite_document(old_.text, wanted) : tree_yaml(wanted);
    if (!text) return refusal(made, "its anchors or its layout cannot be kept");
    SchedulerConfig loaded = load_scheduler_config(*text, semantics_);
    if (!loaded.findings.empty()) return refusal(made, field_and_message(loaded.findings.front()));
    if (route_ != Route::kPackingProfile &&
        !std::ranges::equal(loaded.profiles, profiles_, filter_alike)) {
      return refusal(made, "more than the scoring would change");
    }
    if (old_.embedded && route_ != Route::kPackingProfile) {
      const std::optional<std::string> outer = rewrite_embedded(today_.file, *old_.embedded, *text);
      if (!outer) return refusal(made, "the file around it cannot be kept");
      made.outer_file = *outer;
    }
    made.text = route_ == Route::kEksSetting ? eks_setting_of(wanted) : *text;
    set_profiles(loaded, wanted, made);
    // A second scheduler cannot serve the names that the first one serves.
    made.has_chart = route_ == Route::kRelease || route_ == Route::kSecondScheduler ||
                     (route_ == Route::kFileOrChart && profiles_.size() == 1 &&
                      why_no_chart(today_, semantics_).empty());
    if (!today_.has_file() && route_ != Route::kEksSetting && route_ != Route::kPackingProfile &&
        route_ != Route::kSecondScheduler) {
      wanted.erase("apiVersion");
      wanted.erase("kind");
      made.lines_to_add = tree_yaml(wanted);
    }
    return std::optional(std::move(made));
  }

 private:
  std::string refusal(const Candidate& candidate, const std::string& why) const {
    return fmt::format("cannot change the scoring of {} to {}: {}", today_.configuration.name,
                       candidate.name(), why);
  }

  void choose_profiles(const Snapshot& snapshot) {
    const auto rank = [&](const schedule::Profile& profile) {
      const auto pods = std::ranges::count_if(snapshot.pods, [&](const SnapshotPod& pod) {
        return is_reschedulable(pod) && pod.scheduler_name == profile.scheduler_name;
      });
      return std::pair(pods > 0 && profile.scheduler_name == kDefaultScheduler, pods);
    };
    const auto main =
        static_cast<std::size_t>(std::ranges::max_element(profiles_, {}, rank) - profiles_.begin());
    places_ = {main};
    const bool takes_one = route_ == Route::kSecondScheduler || route_ == Route::kEksSetting ||
                           route_ == Route::kPackingProfile;
    for (std::size_t i = 0; i < profiles_.size() && !takes_one; ++i) {
      if (i != main &&
          score_resources_alike(old_.tree["profiles"][i], old_.tree["profiles"][main])) {
        places_.push_back(i);
      }
    }
  }

  // Today's Configuration may have more profiles than its text: those of other schedulers.
  void set_profiles(const SchedulerConfig& loaded, const Tree& config, Candidate& made) const {
    made.configuration = today_.configuration;
    made.configuration.name = made.name();
    made.configuration.fingerprint = loaded.fingerprint;
    std::vector<schedule::Profile>& forecast = made.configuration.profiles;
    for (const std::size_t place : places_) {
      const std::string& name = profiles_[place].scheduler_name;
      const std::size_t from = route_ == Route::kPackingProfile ? 0 : place;
      auto same = std::ranges::find(forecast, name, &schedule::Profile::scheduler_name);
      if (same == forecast.end()) same = forecast.begin();
      const std::string own_name = same->scheduler_name;
      *same = loaded.profiles[from];
      same->scheduler_name = own_name;
      made.changed_profiles.push_back(name);
      made.needs_plugin |= scores_with_tightfit(config["profiles"][from]);
    }
    // Routing takes no pod from another scheduler, so these pods go on being placed as today.
    if (route_ == Route::kSecondScheduler && made.configuration.takes_all &&
        !made.configuration.others.empty() &&
        forecast.front().scheduler_name == kDefaultScheduler) {
      made.configuration.takes_all = false;
      forecast.push_back(today_.configuration.profiles.front());
    }
    ignore_unlisted_resources(made.configuration);
    for (std::size_t i = 0; i < profiles_.size(); ++i) {
      if (std::ranges::count(places_, i) == 0) {
        made.kept_profiles.push_back(profiles_[i].scheduler_name);
      }
    }
  }

  const TodaysScheduler& today_;
  Route route_;
  Semantics semantics_;
  TodaysText old_;
  Tree stock_rules_;
  std::vector<schedule::Profile> profiles_;  // of old_.text
  std::vector<std::size_t> places_;          // of the profiles that change, the main one first
};

}  // namespace

schedule::Profile packing_profile(const Snapshot& snapshot, Provider provider,
                                  Semantics semantics) {
  const Tree config = packing_profile_config(suggest_policy(snapshot), provider);
  return load_scheduler_config(tree_yaml(config), semantics).profiles.front();
}

std::vector<Route> allowed_routes(Provider provider, const TodaysScheduler& today,
                                  bool only_in_tree) {
  using enum TodaysScheduler::Source;
  if (today.source == kReleaseAssumed) return {};
  if (today.release) return {Route::kRelease};
  const ProviderRules& rules = provider_rules(provider);
  std::vector<Route> routes;
  switch (rules.scheduler) {
    case SchedulerAccess::kFile:
      return {only_in_tree ? Route::kSchedulerFile : Route::kFileOrChart};
    case SchedulerAccess::kEksSetting:
      routes.push_back(Route::kEksSetting);
      break;
    case SchedulerAccess::kAksObject:
      routes.push_back(Route::kAksObject);
      break;
    case SchedulerAccess::kPackingProfile:
      if (today.source != kPackingProfile) routes.push_back(Route::kPackingProfile);
      break;
    case SchedulerAccess::kNone:
      break;
  }
  // The chart routes only pods that name default-scheduler, and under GKE's profile none does.
  const bool gets_pods = today.source != kPackingProfile;
  if (rules.allows_second_scheduler && gets_pods && !only_in_tree) {
    routes.push_back(Route::kSecondScheduler);
  }
  return routes;
}

std::string why_no_chart(const TodaysScheduler& today, Semantics semantics) {
  if (today.source != TodaysScheduler::Source::kFile) return "";
  const TodaysText old(today);
  for (const Tree& extender : old.tree.value("extenders", Tree())) {
    const std::string url = text_member(extender, "urlPrefix");
    if (names_own_host(url)) return "the chart's pod cannot reach the extender at " + url;
    for (const char* key : {"certFile", "keyFile", "caFile"}) {
      const std::string file = text_member(extender.value("tlsConfig", Tree()), key);
      if (!file.empty()) return fmt::format("the chart's pod lacks the extender's file {}", file);
    }
  }
  LintOptions options;
  options.target.semantics = semantics;
  for (const Finding& each : judge_configuration(old.text, options).problems) {
    if (each.rule == &rules::kUnknownPlugin) {
      return "the chart's image lacks the plugin at " + each.field;
    }
  }
  return "";
}

Candidate unchanged_candidate(const TodaysScheduler& today, Route route) {
  const TodaysText old(today);
  Candidate made{today.configuration.name, "",
                 route == Route::kEksSetting ? eks_setting_of(old.tree) : old.text, route};
  made.configuration = today.configuration;
  if (old.embedded) made.outer_file = today.file;
  return made;
}

std::string todays_policy(const Snapshot& snapshot, const PolicySuggestion& suggestion,
                          const TodaysScheduler& today, Semantics semantics) {
  const CandidateMaker maker(snapshot, suggestion, today, Route::kRelease, semantics);
  // A later policy may be an earlier one with further settings.
  std::string policy;
  for (const auto& variants : policy_variants(suggestion, {}, Route::kRelease, today.provider)) {
    const auto made = maker.make(variants.front());
    if (made.ok() && !made.value() && variants.front().policy != "default") {
      policy = variants.front().policy;
    }
  }
  return policy;
}

Result<std::vector<std::vector<Candidate>>, std::string> make_candidates(
    const Snapshot& snapshot, const PolicySuggestion& suggestion,
    const std::vector<RequiredNodes>& sets, const TodaysScheduler& today, Route route,
    Semantics semantics) {
  if (route == Route::kSecondScheduler) {
    if (std::string problem = why_no_chart(today, semantics); !problem.empty()) return problem;
  }
  const CandidateMaker maker(snapshot, suggestion, today, route, semantics);
  std::vector<std::vector<Candidate>> all;
  for (const auto& variants : policy_variants(suggestion, sets, route, today.provider)) {
    std::vector<Candidate> list;
    for (const PolicyVariant& variant : variants) {
      auto made = maker.make(variant);
      if (!made.ok()) return made.status();
      if (made.value()) list.push_back(std::move(*made.value()));
    }
    if (!list.empty()) all.push_back(std::move(list));
  }
  return all;
}

std::optional<Candidate> find_candidate(const Snapshot& snapshot, std::string_view name,
                                        Semantics semantics) {
  TodaysScheduler today;
  today.configuration.profiles =
      load_scheduler_config(tree_yaml(empty_configuration()), semantics).profiles;
  const PolicySuggestion cluster = suggest_policy(snapshot);
  SceneOptions afresh;
  afresh.from_empty = true;
  const std::vector<RequiredNodes> sets = find_required_nodes(Scene(snapshot, afresh));
  for (const auto& [route, provider] : {std::pair(Route::kFileOrChart, Provider::kSelfManaged),
                                        std::pair(Route::kPackingProfile, Provider::kGke),
                                        std::pair(Route::kPackingProfile, Provider::kOpenShift)}) {
    today.provider = provider;
    const auto all = make_candidates(snapshot, cluster, sets, today, route, semantics);
    if (!all.ok()) continue;
    for (const std::vector<Candidate>& variants : all.value()) {
      const auto found = std::ranges::find(variants, name, &Candidate::name);
      if (found != variants.end()) return *found;
    }
  }
  return std::nullopt;
}

}  // namespace tightfit
