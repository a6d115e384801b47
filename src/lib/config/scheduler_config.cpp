// SPDX-License-Identifier: Apache-2.0
#include "config/scheduler_config.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "api/object_fields.hpp"
#include "api/scheduling_schema.hpp"
#include "base/hash.hpp"
#include "config/config_schema.hpp"
#include "config/fit_args.hpp"
#include "config/named_policy.hpp"
#include "config/profile_reader.hpp"
#include "config/validation.hpp"
#include "document/findings.hpp"

namespace tightfit {

namespace {

using schedule::Plugin;
using schedule::PreemptionSettings;

constexpr std::string_view kTightFit = "TightFit";

// For a text that has been checked already.
struct NoReport {
  void wrong(const ValueNode& /*node*/, const FieldPath& /*path*/, std::string_view /*expected*/) {}
  void repeated(const ValueNode& /*node*/, const FieldPath& /*path*/) {}
};

// `args` are TightFitArgs or NodeResourcesFitArgs, or null for the defaults.
void set_scoring(schedule::Profile& profile, const Value* args, const Findings& findings) {
  if (args == nullptr || !is_tightfit_args(*args)) {
    profile.fit = read_fit_args(args, findings);
    return;
  }
  TightFitScoring scoring = read_tightfit_args(*args, profile.semantics, findings);
  profile.fit = std::move(scoring.policy);
  profile.fit_rules = std::move(scoring.rules);
  profile.device_classes = std::move(scoring.device_classes);
  profile.scarce_node_labels = std::move(scoring.scarce_node_labels);
  profile.replica_limits = std::move(scoring.replica_limits);
  profile.ignores_absent = scoring.ignores_absent;
  profile.ignores_unusable = scoring.ignores_unusable;
  profile.protects_replicas = scoring.protects_replicas;
  profile.domain_key = std::move(scoring.domain_key);
  profile.avoided_resources = std::move(scoring.avoided_resources);
}

// A file need not name TightFitReplicas, so that a scheduler without that plugin can read it too.
// Source: RewriteReplicas of plugins/dropin.
void add_replicas_plugin(schedule::Profile& profile, const ProfilePlugins& plugins) {
  const auto disables = [](const PluginSet& set) {
    return std::ranges::count(set.disabled, kReplicasPlugin) > 0;
  };
  if (!profile.protects_replicas || plugins.enables(kReplicasPlugin) ||
      disables(plugins.multi_point) || std::ranges::any_of(plugins.at, disables)) {
    return;
  }
  const std::int64_t weight = 100 * score_weight(profile, Plugin::kNodeResourcesFit).value_or(0);
  profile.pre_score.push_back(Plugin::kTightFitReplicas);
  profile.score.push_back(
      {Plugin::kTightFitReplicas, std::clamp<std::int64_t>(weight, 2000, INT32_MAX)});
}

// Makes a schedule::Profile from a decoded profile.
class ProfileMaker {
 public:
  ProfileMaker(const DecodedProfile& from, const Value* root, const Findings& findings)
      : from_(from), root_(root), findings_(findings) {}

  schedule::Profile make() {
    to_.scheduler_name = from_.name;
    to_.semantics = from_.plugins.semantics;
    to_.pre_filter = plugins(ExtensionPoint::kPreFilter);
    to_.filter = plugins(ExtensionPoint::kFilter);
    to_.pre_score = plugins(ExtensionPoint::kPreScore);
    read_scores();
    read_preemption();
    to_.sets_deletion_cost = sets_deletion_cost(from_.plugins);
    read_unknown_plugins();
    // The profile's own percentage takes precedence even if it is 0.
    constexpr std::string_view kPercentage = "percentageOfNodesToScore";
    const bool own = field(from_.value, kPercentage, findings_) != nullptr;
    to_.percentage_of_nodes_to_score = static_cast<std::int32_t>(
        int_field(own ? from_.value : root_, kPercentage, 0, findings_).value_or(0));
    if (cycle_mode(from_) == "native") to_.percentage_of_nodes_to_score = 100;
    read_args();
    add_replicas_plugin(to_, from_.plugins);
    read_extenders();
    return std::move(to_);
  }

 private:
  // TightFit scores as NodeResourcesFit does.
  static std::optional<Plugin> known(std::string_view name) {
    return name == kTightFit ? Plugin::kNodeResourcesFit : schedule::parse_plugin(name);
  }

  std::vector<Plugin> plugins(ExtensionPoint point) const {
    std::vector<Plugin> result;
    for (const EnabledPlugin& enabled : plugins_at(from_.plugins, point)) {
      const std::optional<Plugin> plugin = known(enabled.name);
      const bool is_new =
          plugin && std::find(result.begin(), result.end(), *plugin) == result.end();
      if (is_new) result.push_back(*plugin);
    }
    return result;
  }

  void read_scores() {
    const auto enabled = plugins_at(from_.plugins, ExtensionPoint::kScore);
    tight_fit_ = std::any_of(enabled.begin(), enabled.end(),
                             [](const EnabledPlugin& each) { return each.name == kTightFit; });
    for (const EnabledPlugin& each : enabled) {
      const std::optional<Plugin> plugin = known(each.name);
      if (!plugin) continue;
      if (tight_fit_ && each.name == "NodeResourcesFit") {
        add_unmodelled("NodeResourcesFit beside TightFit", true);
      } else {
        to_.score.push_back({*plugin, each.weight == 0 ? 1 : each.weight});
      }
    }
  }

  void read_preemption() {
    constexpr std::string_view kName = "DefaultPreemption";
    PreemptionSettings& preemption = to_.preemption;
    preemption.enabled = from_.plugins.enables_at(kName, ExtensionPoint::kPostFilter);
    const auto read = [&](std::string_view name, std::int32_t& value) {
      value = static_cast<std::int32_t>(int_field(args(kName), name, value, findings_).value_or(0));
    };
    read("minCandidateNodesPercentage", preemption.least_percentage);
    read("minCandidateNodesAbsolute", preemption.least_nodes);
  }

  void add_unmodelled(std::string name, bool scores) {
    auto& names = to_.unmodelled;
    if (std::find(names.begin(), names.end(), name) == names.end()) {
      names.push_back(std::move(name));
    }
    to_.unmodelled_scores = to_.unmodelled_scores || scores;
  }

  // For a plugin that somebody built into the scheduler it is not known what it does when
  // multiPoint enables it.
  void read_unknown_plugins() {
    const auto add = [&](const PluginSet& set, bool scores) {
      for (const EnabledPlugin& each : set.enabled) {
        if (is_known_plugin(each.name, to_.semantics)) continue;
        add_unmodelled(std::string(each.name), scores);
      }
    };
    add(from_.plugins.multi_point, true);
    for (std::size_t i = 0; i < kExtensionPointCount; ++i) {
      add(from_.plugins.at[i], static_cast<ExtensionPoint>(i) == ExtensionPoint::kScore);
    }
  }

  const Value* args(std::string_view plugin) const {
    const PluginArgs* const found = from_.args_of(plugin);
    return found == nullptr ? nullptr : found->args;
  }

  void read_args() {
    const Policy own = read_fit_args(args("NodeResourcesFit"), findings_);
    if (tight_fit_) {
      set_scoring(to_, args(kTightFit), findings_);
    } else {
      to_.fit = own;
    }
    to_.fit.ignored_resources = own.ignored_resources;
    to_.fit.ignored_resource_groups = own.ignored_resource_groups;

    const Value* const balanced = args("NodeResourcesBalancedAllocation");
    for (const Value* item : list_field(balanced, "resources", findings_)) {
      to_.balanced_resources.emplace_back(string_field(item, "name", "", findings_).value_or(""));
    }
    if (to_.balanced_resources.empty() && has_defaults(balanced)) {
      to_.balanced_resources = {"cpu", "memory"};
    }

    const Value* const pods = args("InterPodAffinity");
    to_.hard_pod_affinity_weight = static_cast<std::int32_t>(
        int_field(pods, "hardPodAffinityWeight", 1, findings_).value_or(1));
    to_.ignore_preferred_terms_of_existing_pods =
        bool_field(pods, "ignorePreferredTermsOfExistingPods", false, findings_).value_or(false);

    NoReport report;
    ObjectFields<ValueNode, NoReport> fields(to_.semantics, report);
    SchedulingSchema<ValueNode, NoReport> schema(fields);
    const auto node = [&](const Value* value, std::string_view name) {
      return ValueNode(field(value, name, findings_), true);
    };
    const FieldPath path;
    to_.added_affinity = schema.node_affinity(node(args("NodeAffinity"), "addedAffinity"), path);
    const Value* const spread = args("PodTopologySpread");
    to_.spread.system = string_field(spread, "defaultingType", "System", findings_) != "List";
    to_.spread.constraints =
        schema.spread_constraints(node(spread, "defaultConstraints"), path, {});

    std::vector<UtilizationShapePoint> shape = read_shape(args("VolumeBinding"), findings_);
    if (!shape.empty()) to_.volume_shape = std::move(shape);
  }

  void read_extenders() {
    std::vector<std::string> ignored;
    for (const Value* extender : list_field(root_, "extenders", findings_)) {
      const auto text = [&](std::string_view name) {
        return string_field(extender, name, "", findings_).value_or("");
      };
      schedule::Extender known{std::string(text("urlPrefix")), {}};
      for (const Value* resource : list_field(extender, "managedResources", findings_)) {
        const std::string& name = known.managed_resources.emplace_back(
            string_field(resource, "name", "", findings_).value_or(""));
        if (bool_field(resource, "ignoredByScheduler", false, findings_).value_or(false)) {
          ignored.push_back(name);
        }
      }
      const bool scores = !text("prioritizeVerb").empty();
      to_.unmodelled_scores = to_.unmodelled_scores || scores;
      if (scores || !text("filterVerb").empty()) to_.extenders.push_back(std::move(known));
    }
    // They replace the ignored resources of the profile.
    // Source: buildExtenders of pkg/scheduler.
    if (!ignored.empty()) to_.fit.ignored_resources = std::move(ignored);
  }

  const DecodedProfile& from_;
  const Value* root_;
  const Findings& findings_;
  schedule::Profile to_;
  bool tight_fit_ = false;
};

// The default profile with these arguments.
schedule::Profile make_bare_profile(const Value& args, Semantics semantics,
                                    const Findings& findings) {
  DecodedProfile defaults;
  defaults.plugins = merge_plugins(nullptr, semantics, findings);
  schedule::Profile profile = ProfileMaker(defaults, nullptr, findings).make();
  set_scoring(profile, &args, findings);
  add_replicas_plugin(profile, defaults.plugins);
  return profile;
}

}  // namespace

SchedulerConfig load_scheduler_config(std::string_view text, Semantics semantics) {
  CheckedConfig checked = check_scheduler_config(text, semantics);
  SchedulerConfig config;
  if (checked.findings.empty()) {
    config.bare_args = checked.bare_args;
    config.fingerprint = static_cast<std::uint64_t>(semantics);
    for (const char c : text) {
      config.fingerprint = schedule::mix(config.fingerprint, static_cast<unsigned char>(c));
    }
    const Value* const root = checked.document.root;
    for (const DecodedProfile& profile : checked.profiles) {
      config.profiles.push_back(ProfileMaker(profile, root, checked.findings).make());
    }
    if (checked.bare_args && checked.expanded != nullptr) {
      const Source source{text, checked.document.json, semantics, false};
      DecodedProfile profile =
          read_profiles(checked.expanded, source, checked.document.values, checked.findings)
              .front();
      profile.name.clear();
      config.profiles.push_back(ProfileMaker(profile, checked.expanded, checked.findings).make());
    } else if (checked.bare_args) {
      config.profiles.push_back(make_bare_profile(*root, semantics, checked.findings));
    }
  }
  config.findings = checked.findings.take();
  return config;
}

namespace {

constexpr std::string_view kConfigurationKind = "KubeSchedulerConfiguration";
constexpr std::string_view kFitArgsKind = "NodeResourcesFitArgs";
constexpr std::string_view kFitArgsFields[] = {"scoringStrategy", "ignoredResources",
                                               "ignoredResourceGroups"};

// Whether a text contains only the arguments of a plugin: by its kind or, if it has no kind, by a
// field of NodeResourcesFitArgs.
bool is_bare_args(const Value& root, const Identity& identity) {
  if (!identity.kind.empty()) {
    return identity.kind == kFitArgsKind || identity.kind == kTightFitArgsKind;
  }
  return std::any_of(std::begin(kFitArgsFields), std::end(kFitArgsFields),
                     [&](std::string_view name) { return root.member(name) != nullptr; });
}

void check_identity(const Value& root, std::string_view name, std::string_view expected,
                    std::string_view actual, const Value* value, Findings& findings) {
  if (actual == expected) return;
  const FieldPath top;
  findings.add(value == nullptr ? root.offset : value->offset, top.child(name), Stage::kDecode,
               Kind::kDecode,
               "must be " + quoted(expected) + ", got " +
                   (value == nullptr ? std::string("nothing") : quoted(actual)) +
                   (is_internal_version(actual)
                        ? ", in which NodeResourcesFit cannot have the arguments that it needs"
                        : ""),
               {name == "kind" ? FindingCode::kObjectKind : FindingCode::kApiVersion, {}});
}

void check_bare_args(const Value& root, const Source& source, CheckedConfig& config) {
  config.bare_args = true;
  const FieldPath top;
  Document& document = config.document;
  const Value* const args =
      check_plugin_args(is_tightfit_args(root) ? "TightFit" : "NodeResourcesFit", root, top, source,
                        document.values, config.findings);
  config.decoded = args != nullptr;
  if (!config.decoded) return;
  document.root = args;
  config.expanded = expand_bare_policy(*args, document.values, config.findings);
  if (config.expanded != nullptr) {
    document.root =
        config.expanded->find("profiles")->items[0]->find("pluginConfig")->items[0]->find("args");
  }
  validate_scoring_args(*document.root, top, source.semantics, config.findings);
}

// `root` is null when nothing is configured.
void check_configuration(const Value* root, const Source& source, CheckedConfig& config) {
  config.decoded = true;
  const FieldPath top;
  if (root != nullptr) check_type(*root, kConfigurationType, top, source, config.findings);
  config.profiles = read_profiles(root, source, config.document.values, config.findings);
  validate_configuration(root, config.profiles, source, config.findings);
}

CheckedConfig check_text(std::string_view text, Semantics semantics, bool past_versions,
                         bool expands) {
  CheckedConfig config(text);
  if (text.empty()) {
    check_configuration(nullptr, {text, false, semantics, false}, config);
    return config;
  }
  config.document = parse_document(text);
  const Document& document = config.document;
  const Source source{text, document.json, semantics, past_versions};
  Findings& findings = config.findings;
  const FieldPath top;
  Identity identity;
  if (document.error) {
    findings.add(document.error_offset, top, Stage::kDecode, Kind::kDecode, *document.error,
                 {FindingCode::kSyntax, {}});
    return config;
  }
  const Value& root = *document.root;
  if (!read_identity(root, top, document.json, findings, identity)) return config;
  if (is_bare_args(root, identity)) {
    check_bare_args(root, source, config);
    return config;
  }
  check_identity(root, "kind", kConfigurationKind, identity.kind, identity.kind_value, findings);
  const bool go_on = findings.empty() && past_versions && is_old_version(identity.api_version);
  check_identity(root, "apiVersion", kGroupVersion, identity.api_version,
                 identity.api_version_value, findings);
  if (!findings.empty() && !go_on) return config;
  if (expands) config.expanded = expand_policies(root, config.document.values, findings);
  if (config.expanded != nullptr) config.document.root = config.expanded;
  check_configuration(document.root, source, config);
  return config;
}

}  // namespace

CheckedConfig check_scheduler_config(std::string_view text, Semantics semantics,
                                     bool past_versions) {
  return check_text(text, semantics, past_versions, /*expands=*/true);
}

CheckedConfig check_stock_scheduler_config(std::string_view text, Semantics semantics) {
  return check_text(text, semantics, /*past_versions=*/true, /*expands=*/false);
}

}  // namespace tightfit
