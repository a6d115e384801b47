// SPDX-License-Identifier: Apache-2.0
#include "config/config_schema.hpp"

#include <string>
#include <utility>

namespace tightfit {

namespace {

constexpr Type kFloat32Type{TypeKind::kFloat32};
constexpr Type kDurationType{TypeKind::kDuration};
constexpr Type kBase64Type{TypeKind::kBase64};
constexpr Type kAnythingType{TypeKind::kAnything};

constexpr Field kLeaderElection[] = {
    {"leaderElect", &kBoolType},         {"leaseDuration", &kDurationType},
    {"renewDeadline", &kDurationType},   {"retryPeriod", &kDurationType},
    {"resourceLock", &kStringType},      {"resourceName", &kStringType},
    {"resourceNamespace", &kStringType},
};
constexpr Type kLeaderElectionType = struct_of(kLeaderElection);

constexpr Field kClientConnection[] = {
    {"kubeconfig", &kStringType},  {"acceptContentTypes", &kStringType},
    {"contentType", &kStringType}, {"qps", &kFloat32Type},
    {"burst", &kInt32Type},
};
constexpr Type kClientConnectionType = struct_of(kClientConnection);

constexpr Field kPlugin[] = {{"name", &kStringType}, {"weight", &kInt32Type}};
constexpr Type kPluginType = struct_of(kPlugin);
constexpr Type kPluginListType = list_of(kPluginType);

constexpr Field kPluginSet[] = {{"enabled", &kPluginListType}, {"disabled", &kPluginListType}};
constexpr Type kPluginSetType = struct_of(kPluginSet);

constexpr Field kPluginsFields[] = {
    {"preEnqueue", &kPluginSetType},
    {"queueSort", &kPluginSetType},
    {"preFilter", &kPluginSetType},
    {"filter", &kPluginSetType},
    {"postFilter", &kPluginSetType},
    {"preScore", &kPluginSetType},
    {"score", &kPluginSetType},
    {"reserve", &kPluginSetType},
    {"permit", &kPluginSetType},
    {"preBind", &kPluginSetType},
    {"bind", &kPluginSetType},
    {"postBind", &kPluginSetType},
    {"multiPoint", &kPluginSetType},
    {"placementGenerate", &kPluginSetType, Semantics::k136},
    {"placementScore", &kPluginSetType, Semantics::k136},
    {"podGroupPostFilter", &kPluginSetType, Semantics::k137},
    {"placementFeasible", &kPluginSetType, Semantics::k138},
};
constexpr Type kPluginsType = struct_of(kPluginsFields);

constexpr Field kPluginConfig[] = {{"name", &kStringType}, {"args", &kAnythingType}};
constexpr Type kPluginConfigType = struct_of(kPluginConfig);
constexpr Type kPluginConfigListType = list_of(kPluginConfigType);

constexpr Field kProfile[] = {
    {"schedulerName", &kStringType},
    {"percentageOfNodesToScore", &kInt32Type},
    {"percentageOfPlacementsToScore", &kInt32Type, Semantics::k138},
    {"plugins", &kPluginsType},
    {"pluginConfig", &kPluginConfigListType},
};
constexpr Type kProfileType = struct_of(kProfile);
constexpr Type kProfileListType = list_of(kProfileType);

constexpr Field kManagedResource[] = {{"name", &kStringType}, {"ignoredByScheduler", &kBoolType}};
constexpr Type kManagedResourceType = struct_of(kManagedResource);
constexpr Type kManagedResourceListType = list_of(kManagedResourceType);

constexpr Field kTls[] = {
    {"insecure", &kBoolType},  {"serverName", &kStringType}, {"certFile", &kStringType},
    {"keyFile", &kStringType}, {"caFile", &kStringType},     {"certData", &kBase64Type},
    {"keyData", &kBase64Type}, {"caData", &kBase64Type},
};
constexpr Type kTlsType = struct_of(kTls);

constexpr Field kExtender[] = {
    {"urlPrefix", &kStringType},
    {"filterVerb", &kStringType},
    {"preemptVerb", &kStringType},
    {"prioritizeVerb", &kStringType},
    {"weight", &kInt64Type},
    {"bindVerb", &kStringType},
    {"enableHTTPS", &kBoolType},
    {"tlsConfig", &kTlsType},
    {"httpTimeout", &kDurationType},
    {"nodeCacheCapable", &kBoolType},
    {"managedResources", &kManagedResourceListType},
    {"ignorable", &kBoolType},
};
constexpr Type kExtenderType = struct_of(kExtender);
constexpr Type kExtenderListType = list_of(kExtenderType);

constexpr Field kConfiguration[] = {
    {"kind", &kStringType},
    {"apiVersion", &kStringType},
    {"parallelism", &kInt32Type},
    {"leaderElection", &kLeaderElectionType},
    {"clientConnection", &kClientConnectionType},
    {"enableProfiling", &kBoolType},
    {"enableContentionProfiling", &kBoolType},
    {"percentageOfNodesToScore", &kInt32Type},
    {"percentageOfPlacementsToScore", &kInt32Type, Semantics::k138},
    {"podInitialBackoffSeconds", &kInt64Type},
    {"podMaxBackoffSeconds", &kInt64Type},
    {"profiles", &kProfileListType},
    {"extenders", &kExtenderListType},
    {"delayCacheUntilActive", &kBoolType},
};

}  // namespace

const Type kConfigurationType = struct_of(kConfiguration);

namespace {

constexpr Type kOptionalDurationType{TypeKind::kOptionalDuration};
constexpr Type kStringMapType{TypeKind::kStringMap};

constexpr Field kResourceSpec[] = {{"name", &kStringType}, {"weight", &kInt64Type}};
constexpr Type kResourceSpecType = struct_of(kResourceSpec);
constexpr Type kResourceSpecListType = list_of(kResourceSpecType);

constexpr Field kShapePoint[] = {{"utilization", &kInt32Type}, {"score", &kInt32Type}};
constexpr Type kShapePointType = struct_of(kShapePoint);
constexpr Type kShapeType = list_of(kShapePointType);

constexpr Field kRequestedToCapacityRatio[] = {{"shape", &kShapeType}};
constexpr Type kRequestedToCapacityRatioType = struct_of(kRequestedToCapacityRatio);

constexpr Field kScoringStrategy[] = {
    {"type", &kStringType},
    {"resources", &kResourceSpecListType},
    {"requestedToCapacityRatio", &kRequestedToCapacityRatioType},
};
constexpr Type kScoringStrategyType = struct_of(kScoringStrategy);

constexpr Field kFit[] = {
    {"kind", &kStringType},
    {"apiVersion", &kStringType},
    {"ignoredResources", &kStringListType},
    {"ignoredResourceGroups", &kStringListType},
    {"scoringStrategy", &kScoringStrategyType},
};
constexpr Type kFitType = struct_of(kFit);

constexpr Field kOwnResource[] = {
    {"name", &kStringType}, {"weight", &kInt64Type},         {"type", &kStringType},
    {"shape", &kShapeType}, {"largestNode", &kAnythingType},  // a quantity
};
constexpr Type kOwnResourceType = struct_of(kOwnResource);
constexpr Type kOwnResourceListType = list_of(kOwnResourceType);

constexpr Field kOwnStrategy[] = {
    {"type", &kStringType},
    {"resources", &kOwnResourceListType},
    {"requestedToCapacityRatio", &kRequestedToCapacityRatioType},
};
constexpr Type kOwnStrategyType = struct_of(kOwnStrategy);

constexpr Field kRequirement[] = {
    {"key", &kStringType}, {"operator", &kStringType}, {"values", &kStringListType}};
constexpr Type kRequirementType = struct_of(kRequirement);
constexpr Type kRequirementListType = list_of(kRequirementType);

constexpr Field kLabelSelector[] = {{"matchLabels", &kStringMapType},
                                    {"matchExpressions", &kRequirementListType}};
constexpr Type kLabelSelectorType = struct_of(kLabelSelector);

constexpr Field kRule[] = {
    {"requests", &kStringType},
    {"annotation", &kStringType},
    {"namespace", &kStringType},
    {"labelSelector", &kLabelSelectorType},
    {"ownerKind", &kStringType},
    {"scoringStrategy", &kOwnStrategyType},
    {"scarceResources", &kResourceSpecListType},
};
constexpr Type kRuleType = struct_of(kRule);
constexpr Type kRuleListType = list_of(kRuleType);

constexpr Field kDeviceClass[] = {{"name", &kStringType}, {"resource", &kStringType}};
constexpr Type kDeviceClassType = struct_of(kDeviceClass);
constexpr Type kDeviceClassListType = list_of(kDeviceClassType);

constexpr Field kReplicaLimit[] = {{"topologyKey", &kStringType}, {"maxPercent", &kInt32Type}};
constexpr Type kReplicaLimitType = struct_of(kReplicaLimit);
constexpr Type kReplicaLimitListType = list_of(kReplicaLimitType);

constexpr Field kScarceResource[] = {
    {"name", &kStringType}, {"weight", &kInt64Type}, {"avoidNodes", &kBoolType}};
constexpr Type kScarceResourceType = struct_of(kScarceResource);
constexpr Type kScarceResourceListType = list_of(kScarceResourceType);

constexpr Field kPackDomains[] = {{"topologyKey", &kStringType}};
constexpr Type kPackDomainsType = struct_of(kPackDomains);

constexpr Field kTightFitFields[] = {
    {"kind", &kStringType},
    {"apiVersion", &kStringType},
    {"ignoredResources", &kStringListType},
    {"ignoredResourceGroups", &kStringListType},
    {"scoringStrategy", &kOwnStrategyType},
    {"scarceResources", &kScarceResourceListType},
    {"rules", &kRuleListType},
    {"deviceClasses", &kDeviceClassListType},
    {"scarceNodeLabels", &kStringListType},
    {"replicaLimits", &kReplicaLimitListType},
    {"ignoreAbsentResources", &kBoolType},
    {"ignoreUnusableNodes", &kBoolType},
    {"protectReplicas", &kBoolType},
    {"packDomains", &kPackDomainsType},
    {"policy", &kStringType},
};

constexpr Field kBalanced[] = {
    {"kind", &kStringType},
    {"apiVersion", &kStringType},
    {"resources", &kResourceSpecListType},
};
constexpr Type kBalancedType = struct_of(kBalanced);

constexpr Field kDefaultPreemption[] = {
    {"kind", &kStringType},
    {"apiVersion", &kStringType},
    {"minCandidateNodesPercentage", &kInt32Type},
    {"minCandidateNodesAbsolute", &kInt32Type},
};
constexpr Type kDefaultPreemptionType = struct_of(kDefaultPreemption);

constexpr Field kInterPodAffinity[] = {
    {"kind", &kStringType},
    {"apiVersion", &kStringType},
    {"hardPodAffinityWeight", &kInt32Type},
    {"ignorePreferredTermsOfExistingPods", &kBoolType},
};
constexpr Type kInterPodAffinityType = struct_of(kInterPodAffinity);

constexpr Field kVolumeBinding[] = {
    {"kind", &kStringType},
    {"apiVersion", &kStringType},
    {"bindTimeoutSeconds", &kInt64Type},
    {"shape", &kShapeType},
};
constexpr Type kVolumeBindingType = struct_of(kVolumeBinding);

constexpr Field kDynamicResources[] = {
    {"kind", &kStringType},
    {"apiVersion", &kStringType},
    {"filterTimeout", &kOptionalDurationType},
    {"bindingTimeout", &kOptionalDurationType, Semantics::k135},
};
constexpr Type kDynamicResourcesType = struct_of(kDynamicResources);

// Label and node selectors: both have requirements of the same three fields.
constexpr Field kSpreadConstraint[] = {
    {"maxSkew", &kInt32Type},
    {"topologyKey", &kStringType},
    {"whenUnsatisfiable", &kStringType},
    {"labelSelector", &kLabelSelectorType},
    {"minDomains", &kInt32Type},
    {"nodeAffinityPolicy", &kStringType},
    {"nodeTaintsPolicy", &kStringType},
    {"matchLabelKeys", &kStringListType},
};
constexpr Type kSpreadConstraintType = struct_of(kSpreadConstraint);
constexpr Type kSpreadConstraintListType = list_of(kSpreadConstraintType);

constexpr Field kPodTopologySpread[] = {
    {"kind", &kStringType},
    {"apiVersion", &kStringType},
    {"defaultConstraints", &kSpreadConstraintListType},
    {"defaultingType", &kStringType},
};
constexpr Type kPodTopologySpreadType = struct_of(kPodTopologySpread);

constexpr Field kNodeSelectorTerm[] = {{"matchExpressions", &kRequirementListType},
                                       {"matchFields", &kRequirementListType}};
constexpr Type kNodeSelectorTermType = struct_of(kNodeSelectorTerm);
constexpr Type kNodeSelectorTermListType = list_of(kNodeSelectorTermType);

constexpr Field kNodeSelector[] = {{"nodeSelectorTerms", &kNodeSelectorTermListType}};
constexpr Type kNodeSelectorType = struct_of(kNodeSelector);

constexpr Field kPreferredTerm[] = {{"weight", &kInt32Type},
                                    {"preference", &kNodeSelectorTermType}};
constexpr Type kPreferredTermType = struct_of(kPreferredTerm);
constexpr Type kPreferredTermListType = list_of(kPreferredTermType);

constexpr Field kAddedAffinity[] = {
    {"requiredDuringSchedulingIgnoredDuringExecution", &kNodeSelectorType},
    {"preferredDuringSchedulingIgnoredDuringExecution", &kPreferredTermListType},
};
constexpr Type kAddedAffinityType = struct_of(kAddedAffinity);

constexpr Field kNodeAffinity[] = {
    {"kind", &kStringType},
    {"apiVersion", &kStringType},
    {"addedAffinity", &kAddedAffinityType},
};
constexpr Type kNodeAffinityType = struct_of(kNodeAffinity);

constexpr Field kArgsByPlugin[] = {
    {"DefaultPreemption", &kDefaultPreemptionType},
    {"DynamicResources", &kDynamicResourcesType},
    {"InterPodAffinity", &kInterPodAffinityType},
    {"NodeAffinity", &kNodeAffinityType},
    {"NodeResourcesBalancedAllocation", &kBalancedType},
    {"NodeResourcesFit", &kFitType},
    {"PodTopologySpread", &kPodTopologySpreadType},
    {"TightFit", &kFitType},
    {"VolumeBinding", &kVolumeBindingType},
};

}  // namespace

const Type kTightFitArgsType = struct_of(kTightFitFields);

const Type* plugin_args_type(std::string_view plugin) {
  for (const Field& entry : kArgsByPlugin) {
    if (entry.name == plugin) return entry.type;
  }
  return nullptr;
}

std::vector<std::string_view> plugins_with_args() {
  std::vector<std::string_view> plugins;
  for (const Field& entry : kArgsByPlugin) plugins.push_back(entry.name);
  return plugins;
}

namespace {

// The fields of metav1.TypeMeta, which have JSON names in the internal types, too.
bool is_identity(std::string_view name) { return name == "kind" || name == "apiVersion"; }

// The values of these fields have types of the core API, whose field names are always the same.
bool is_core(std::string_view name) {
  return name == "addedAffinity" || name == "defaultConstraints";
}

std::string go_name(std::string_view name) {
  std::string result(name);
  if (!is_identity(name)) result.front() = static_cast<char>(result.front() - 'a' + 'A');
  return result;
}

class Renamer {
 public:
  Renamer(std::deque<Value>& store, Findings& findings) : store_(store), findings_(findings) {}

  Value& rename_map(const Value& value, const Type& type, const FieldPath& path) {
    Value& result = store_.emplace_back(value);
    result.members.clear();
    for (const Member& entry : value.members) {
      const FieldPath at = path.child(entry.key);
      const Field* const field = find_field(type, entry.key);
      if (field == nullptr) {
        report_unknown(entry, type, at);
        continue;
      }
      // For Go a null field is a missing one. Repeated fields stay, because check_type refuses
      // them.
      if (entry.value->kind == ValueKind::kNull && !entry.repeated) continue;
      Member& renamed = result.members.emplace_back(entry);
      renamed.key = field->name;
      if (!is_core(field->name)) renamed.value = &rename(*entry.value, *field->type, at);
    }
    return result;
  }

 private:
  const Value& rename(const Value& value, const Type& type, const FieldPath& path) {
    if (type.kind == TypeKind::kStruct && value.kind == ValueKind::kMap) {
      return rename_map(value, type, path);
    }
    if (type.kind != TypeKind::kList || value.kind != ValueKind::kList) return value;
    Value& result = store_.emplace_back(value);
    for (std::size_t i = 0; i < value.items.size(); ++i) {
      result.items[i] = &rename(*value.items[i], *type.element, path.index(i));
    }
    return result;
  }

  static const Field* find_field(const Type& type, std::string_view name) {
    for (std::size_t i = 0; i < type.field_count; ++i) {
      if (go_name(type.fields[i].name) == name) return &type.fields[i];
    }
    return nullptr;
  }

  void report_unknown(const Member& entry, const Type& type, const FieldPath& path) {
    std::string known;
    for (std::size_t i = 0; i < type.field_count; ++i) {
      known += (known.empty() ? "" : ", ") + go_name(type.fields[i].name);
    }
    findings_.add(entry.offset, path, Stage::kStrict, Kind::kUnknown,
                  "unknown field; with this apiVersion known here: " + known);
  }

  std::deque<Value>& store_;
  Findings& findings_;
};

}  // namespace

bool is_internal_version(std::string_view api_version) {
  return api_version == "kubescheduler.config.k8s.io/__internal";
}

bool has_defaults(const Value* args) {
  const Value* const version = args == nullptr ? nullptr : args->find("apiVersion");
  return version == nullptr || !is_internal_version(version->text);
}

const Value& with_v1_names(const Value& args, const Type& type, const FieldPath& path,
                           std::deque<Value>& store, Findings& findings) {
  Value& result = Renamer(store, findings).rename_map(args, type, path);
  for (std::size_t i = 0; i < type.field_count; ++i) {
    const Field& field = type.fields[i];
    const bool number =
        field.type->kind == TypeKind::kInt32 || field.type->kind == TypeKind::kInt64;
    if (!number || result.find(field.name) != nullptr) continue;
    Value& zero = store.emplace_back();
    zero.kind = ValueKind::kNumber;
    zero.integral = true;
    zero.offset = args.offset;
    zero.end = args.end;
    zero.text = "0";
    Member& entry = result.members.emplace_back();
    entry.key = field.name;
    entry.offset = args.offset;
    entry.value = &zero;
  }
  return result;
}

}  // namespace tightfit
