// SPDX-License-Identifier: Apache-2.0
// What the API server requires of the objects that charts have, as far as no feature gate decides.
// Source: the validation packages of pkg/apis/apps, batch, core and policy.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <limits>
#include <optional>
#include <variant>

#include "api/label_selector.hpp"
#include "api/quantity.hpp"
#include "api/selector_reader.hpp"
#include "base/names.hpp"
#include "base/require.hpp"
#include "base/text.hpp"
#include "kube/objects/pod_security.hpp"
#include "kube/schema/field_rules.hpp"
#include "kube/schema/hooks.hpp"
#include "kube/schema/manifest_check.hpp"
#include "manifest/api_types.hpp"

namespace tightfit::validation {

std::optional<std::int64_t> whole_number(std::string_view text) {
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool is_whole = error == std::errc() && end == text.data() + text.size() && text[0] != '-';
  return is_whole ? std::optional(number) : std::nullopt;
}

namespace {

// Returns the number, or the percentage. `otherwise`: the default.
std::int64_t count_or_percent(const Spot& spot, std::int64_t otherwise, bool may_exceed = false) {
  if (!spot.is_string()) {
    spot.refuse_if(spot && !spot.value()->integral, "expected a number or a percentage");
    range<0>(spot);
    return spot.number(otherwise);
  }
  const std::string_view text = spot.text();
  const auto percent =
      text.ends_with('%') ? whole_number(text.substr(0, text.size() - 1)) : std::nullopt;
  spot.refuse_if(!percent, "a string must be a percentage; write a number without quotes");
  spot.refuse_if(!may_exceed && percent > 100, "may not be above 100%");
  return percent.value_or(-1);
}

void pod_template(const Spot& spec) {
  const Spot pod = spec["template"]["spec"];
  labels_and_annotations(spec["template"]["metadata"]);
  pod_spec(pod, spec["volumeClaimTemplates"].items());
  pod["ephemeralContainers"].refuse_if(!pod["ephemeralContainers"].is_empty(),
                                       "may not be set in a template");
}

void matches_template(const Spot& spec) {
  const Spot selector = spec["selector"];
  label_selector(selector);
  const auto wanted = selector ? read_label_selector(*selector.value()) : std::nullopt;
  if (!wanted || (wanted->match_labels.empty() && wanted->match_expressions.empty())) {
    return selector.refuse("required");
  }
  schedule::Labels own;
  for (const Spot& label : spec["template"]["metadata"]["labels"].entries()) {
    own.push_back({std::string(label.key()), std::string(label.text())});
  }
  std::ranges::sort(own, {}, &schedule::Label::key);
  for (const schedule::Label& label : wanted->match_labels) {
    selector.refuse_if(std::ranges::count(own, label) == 0,
                       "does not match the template's label " + tightfit::quoted(label.key));
  }
  selector.refuse_if(selector_problem(*wanted).empty() && !selects(*wanted, own),
                     "does not match the template's labels");
}

void long_running(const Spot& spec) {
  pod_template(spec);
  const Spot pod = spec["template"]["spec"];
  pod["restartPolicy"].refuse_if(pod["restartPolicy"].text("Always") != "Always", "must be Always");
  pod.apply({{"activeDeadlineSeconds",
              [](const Spot& seconds) { seconds.refuse("may be set only in Jobs and Pods"); }}});
}

}  // namespace

void replica_set(const Spot& spec) {
  matches_template(spec);
  long_running(spec);
}

void history_and_deadline(const Spot& spec) {
  range<0>(spec["revisionHistoryLimit"]);
  const Spot deadline = spec["progressDeadlineSeconds"];
  deadline.refuse_if(deadline.number(600) <= spec["minReadySeconds"].number(),
                     "must be above minReadySeconds, and is 600 by default");
}

void surge_limits(const Spot& limits, bool may_exceed) {
  const std::int64_t surge = count_or_percent(limits["maxSurge"], 25, /*may_exceed=*/true);
  const std::int64_t unavailable = count_or_percent(limits["maxUnavailable"], 25, may_exceed);
  limits["maxUnavailable"].refuse_if(surge == 0 && unavailable == 0,
                                     "may not be 0 if maxSurge is 0");
}

namespace {

// Returns whether the type is RollingUpdate.
bool rolls(const Spot& strategy) {
  const std::string_view type = strategy["type"].text("RollingUpdate");
  strategy["rollingUpdate"].refuse_if(strategy["rollingUpdate"] && type != "RollingUpdate",
                                      fmt::format("may not be set with the type {}", type));
  return type == "RollingUpdate";
}

void deployment(const Spot& spec) {
  replica_set(spec);
  history_and_deadline(spec);
  if (rolls(spec["strategy"])) surge_limits(spec["strategy"]["rollingUpdate"]);
}

// A feature gate decides whether its maxUnavailable is checked, or dropped.
void stateful_set(const Spot& spec) {
  replica_set(spec);
  rolls(spec["updateStrategy"]);
  spec.apply({{"serviceName", dns_label}, {"volumeClaimTemplates[].spec!", claim_spec}});
}

void daemon_set(const Spot& spec) {
  replica_set(spec);
  if (spec["updateStrategy"]["type"].text() == "OnDelete") return;
  const Spot rolling = spec["updateStrategy"]["rollingUpdate"];
  const std::int64_t surge = count_or_percent(rolling["maxSurge"], 0);
  const std::int64_t unavailable = count_or_percent(rolling["maxUnavailable"], 1);
  rolling["maxUnavailable"].refuse_if(surge == 0 && unavailable == 0,
                                      "may not be 0 if maxSurge is 0");
  rolling["maxUnavailable"].refuse_if(surge > 0 && unavailable > 0,
                                      "must be 0 with maxSurge, and is 1 by default");
}

void failure_rule(const Spot& rule) {
  rule.apply({{"action!"}, {"onExitCodes.operator|values!"}, {"onPodConditions[].type!"}});
  const Spot codes = rule["onExitCodes"];
  rule.refuse_if(!codes == rule["onPodConditions"].is_empty(),
                 "needs either onExitCodes or onPodConditions");
  std::int64_t before = std::numeric_limits<std::int64_t>::min();
  for (const Spot& code : codes["values"].items()) {
    code.refuse_if(code.number() == 0 && codes["operator"].text() == "In", "may not be 0 with In");
    code.refuse_if(code.number() <= before, "must be above the value before it");
    before = code.number();
  }
}

void job(const Spot& spec) {
  pod_template(spec);
  spec.apply({{"parallelism|completions|activeDeadlineSeconds|backoffLimit|ttlSecondsAfterFinished",
               range<0>},
              {"backoffLimitPerIndex|maxFailedIndexes", range<0>},
              {"podFailurePolicy.rules[]", failure_rule}});
  spec["podReplacementPolicy"].refuse_if(
      spec["podFailurePolicy"] && spec["podReplacementPolicy"].text("Failed") != "Failed",
      "must be Failed with a podFailurePolicy");
  spec["backoffLimitPerIndex"].refuse_if(spec["maxFailedIndexes"] && !spec["backoffLimitPerIndex"],
                                         "required with maxFailedIndexes");
  const Spot restart = spec["template"]["spec"]["restartPolicy"];
  restart.refuse_if(restart.text("Always") == "Always", "must be Never or OnFailure");
  restart.refuse_if(spec["podFailurePolicy"] && restart.text() != "Never",
                    "must be Never with a podFailurePolicy");
  const bool is_indexed = spec["completionMode"].text() == "Indexed";
  if (!is_indexed) {
    spec.apply({{"backoffLimitPerIndex|successPolicy",
                 [](const Spot& each) { each.refuse("needs completionMode: Indexed"); }}});
  }
  // Without both fields, both are 1.
  spec["completions"].refuse_if(is_indexed && spec["parallelism"] && !spec["completions"],
                                "required with completionMode: Indexed");
  if (spec["manualSelector"].is_true()) return matches_template(spec);
  for (const Spot& label : spec["selector"]["matchLabels"].entries()) {
    spec["selector"].refuse_if(
        !label.key().ends_with("controller-uid") && !label.key().ends_with("job-name"),
        "is generated; leave it out, or set manualSelector: true");
  }
}

// Checks one of the parts that commas separate, such as 1-5/2. `field` counts from 1.
void cron_part(const Spot& spot, std::size_t field, std::string_view part) {
  constexpr std::pair<int, int> kBounds[] = {{0, 59}, {0, 23}, {1, 31}, {1, 12}, {0, 6}};
  constexpr std::string_view kNames[] = {"", "", "",
                                         " jan feb mar apr may jun jul aug sep oct nov dec ",
                                         " sun mon tue wed thu fri sat "};
  const auto [least, most] = kBounds[field - 1];
  std::string_view span = take_until(part, '/');
  spot.refuse_if(whole_number(part) == 0, "a step may not be 0");
  if (span.starts_with('*') || span.starts_with('?')) return;
  for (std::int64_t before = least; !span.empty();) {
    const std::string_view word = take_until(span, '-');
    const std::size_t name = kNames[field - 1].find(fmt::format(" {} ", lower_case(word)));
    const std::int64_t number = name != word.npos ? least + static_cast<std::int64_t>(name / 4)
                                                  : whole_number(trimmed(word, "+")).value_or(-1);
    spot.refuse_if(
        number < least || number > most,
        fmt::format("field {} takes {} to {}, got {}", field, least, most, tightfit::quoted(word)));
    spot.refuse_if(number < before,
                   fmt::format("a range in field {} ends before it begins", field));
    before = number;
  }
}

void cron_schedule(const Spot& spot) {
  constexpr std::size_t kFields = 5;
  std::string text(spot.text());
  std::ranges::replace_if(
      text, [](char c) { return c == '\t' || c == '\n' || c == '\r'; }, ' ');
  spot.refuse_if(text.find("TZ") != text.npos, "may not have TZ or CRON_TZ; use spec.timeZone");
  if (text.starts_with('@')) {
    constexpr std::string_view kWords[] = {"@yearly", "@annually", "@monthly", "@weekly",
                                           "@daily",  "@midnight", "@hourly"};
    return spot.refuse_if(!text.starts_with("@every ") && std::ranges::count(kWords, text) == 0,
                          fmt::format("with @ it must be one of {}", fmt::join(kWords, ", ")));
  }
  std::vector<std::string_view> fields;
  for (std::string_view rest = text; !rest.empty();) {
    if (const std::string_view field = take_until(rest, ' '); !field.empty()) {
      fields.push_back(field);
    }
  }
  if (fields.size() != kFields) {
    return spot.refuse(fmt::format("needs 5 fields, got {}", fields.size()));
  }
  for (std::size_t i = 0; i < kFields; ++i) {
    while (!fields[i].empty()) cron_part(spot, i + 1, take_until(fields[i], ','));
  }
}

void time_zone(const Spot& zone) {
  zone.refuse_if(zone.is_empty() || lower_case(zone.text()) == "local" ||
                     zone.text().find_first_of(" :") != std::string_view::npos,
                 "must be a name such as Europe/Berlin, or left out");
}

void cron_job(const Spot& spec) {
  spec.apply(
      {{"schedule!", cron_schedule},
       {"timeZone", time_zone},
       {"startingDeadlineSeconds|successfulJobsHistoryLimit|failedJobsHistoryLimit", range<0>},
       {"jobTemplate!.spec!", job},
       {"jobTemplate.spec.selector",
        [](const Spot& selector) { selector.refuse("is generated; leave it out"); }}});
}

void bare_pod(const Spot& spec) { pod_spec(spec, {}); }

// The fields that only some types of Services may have.
void service_type(const Spot& spec, std::string_view type) {
  const Spot policy = spec["externalTrafficPolicy"];
  const bool is_external = type == "NodePort" || type == "LoadBalancer" ||
                           (type == "ClusterIP" && !spec["externalIPs"].is_empty());
  policy.refuse_if(!is_external && !policy.is_empty(),
                   "needs the type NodePort or LoadBalancer, or externalIPs");
  spec["healthCheckNodePort"].refuse_if(
      spec["healthCheckNodePort"].number() != 0 &&
          (type != "LoadBalancer" || policy.text() != "Local"),
      "needs the type LoadBalancer and externalTrafficPolicy: Local");
  if (type == "LoadBalancer") return;
  constexpr std::string_view kNeedsBalancer = "needs the type LoadBalancer";
  spec["loadBalancerSourceRanges"].refuse_if(!spec["loadBalancerSourceRanges"].is_empty(),
                                             kNeedsBalancer);
  for (const std::string_view field : {"loadBalancerClass", "allocateLoadBalancerNodePorts"}) {
    if (spec[field]) spec[field].refuse(std::string(kNeedsBalancer));
  }
}

void service(const Spot& spec) {
  const std::string_view type = spec["type"].text("ClusterIP");
  const std::vector<Spot> addresses = spec["clusterIPs"].items();
  const bool is_headless =
      spec["clusterIP"].text(addresses.empty() ? "" : addresses.front().text()) == "None";
  spec["clusterIP"].refuse_if(is_headless && type != "ClusterIP",
                              fmt::format("may not be None with the type {}", type));
  if (type == "ExternalName") {
    spec.apply({{"externalName!", [](const Spot& name) {
                   name.refuse_if(!is_dns_subdomain(trimmed(name.text(), ".")),
                                  "must be a host name in lower case, without scheme or port");
                 }}});
  } else if (!is_headless) {
    spec.apply({{"ports!"}});
  }
  spec.apply({{"selector", labels},
              {"externalIPs[]", ip_address},
              {"loadBalancerSourceRanges[]",
               [](const Spot& each) {
                 each.refuse_if(each.text().find('/') == std::string_view::npos,
                                "must be a CIDR, such as 10.0.0.1/32");
               }},
              {"ports[].name", dns_label},
              {"ports[].appProtocol", label_key},
              {"ports[].nodePort", range<0, 65535>},
              {"ports[].port!", range<1, 65535>},
              {"ports[].targetPort", [](const Spot& port) {
                 if (port.number(1) != 0) port_number_or_name(port);
               }}});
  const std::vector<Spot> ports = spec["ports"].items();
  unique(ports, "name");
  unique(ports, "port", {"protocol"});
  unique(ports, "nodePort", {"protocol"});
  for (const Spot& port : ports) {
    port["name"].refuse_if(ports.size() > 1 && port["name"].is_empty(),
                           "required if there are several ports");
    port["nodePort"].refuse_if(type == "ClusterIP" && port["nodePort"].number() != 0,
                               "may not be set with the type ClusterIP");
  }
  if (spec["sessionAffinity"].text() == "ClientIP") {
    spec.apply({{"sessionAffinityConfig.clientIP.timeoutSeconds", range<1, 86400>}});
  }
  service_type(spec, type);
}

void disruption_budget(const Spot& spec) {
  spec.one_of({"minAvailable", "maxUnavailable"}, /*or_none=*/true);
  spec.apply({{"minAvailable|maxUnavailable", [](const Spot& each) { count_or_percent(each, 0); }},
              {"selector", label_selector}});
}

// A key that is a slip away from one of these means nothing to those who read them.
void known_keys(const Spot& map, const std::vector<std::string_view>& keys) {
  for (const Spot& entry : map.entries()) {
    const std::string_view meant = nearest_name(entry.key(), keys);
    if (meant != entry.key() && name_distance(meant, entry.key()) <= 2 && !meant.empty()) {
      entry.misspelt("unknown key", meant);
    }
  }
}

void keda_annotations(const Spot& map) {
  constexpr std::string_view kReplicas = "autoscaling.keda.sh/paused-replicas";
  known_keys(map, {kReplicas, "autoscaling.keda.sh/paused", "autoscaling.keda.sh/paused-scale-in",
                   "autoscaling.keda.sh/paused-scale-out", "autoscaling.keda.sh/force-activation"});
  for (const Spot& entry : map.entries()) {
    entry.refuse_if(entry.key() == kReplicas && !whole_number(entry.text("0")), "must be a number");
  }
}

// Source: PolicyToEvaluate of k8s.io/pod-security-admission.
void security_labels(const Spot& map) {
  const std::vector<std::string_view> keys = {kEnforceLabel,
                                              kEnforceVersionLabel,
                                              "pod-security.kubernetes.io/audit",
                                              "pod-security.kubernetes.io/audit-version",
                                              "pod-security.kubernetes.io/warn",
                                              "pod-security.kubernetes.io/warn-version"};
  const std::vector<std::string_view> levels = {"privileged", "baseline", "restricted"};
  known_keys(map, keys);
  for (const Spot& label : map.entries()) {
    if (std::ranges::count(keys, label.key()) == 0) continue;
    const bool is_version = label.key().ends_with("-version");
    if (is_version ? is_security_version(label.text())
                   : std::ranges::count(levels, label.text()) > 0) {
      continue;
    }
    const std::string_view meant = is_version ? "" : nearest_name(label.text(), levels);
    const std::string_view hint =
        is_version ? "; use latest or such as v1.37" : "; use privileged, baseline or restricted";
    label.misspelt(fmt::format("unknown value {}{}", tightfit::quoted(label.text()),
                               meant.empty() ? hint : ""),
                   meant);
  }
}

// The values may be secret, so no message has them.
void stored_data(const Spot& map) {
  for (const Spot& entry : map.entries()) {
    entry.refuse(data_key_problem(entry.key()));
    entry.refuse_if(entry && !entry.is_string(), "expected a string; put the value in quotes");
  }
}

struct KindRules {
  std::string_view api_version;
  std::string_view kind;
  Check name = nullptr;
  Check spec = nullptr;
};

// The controllers append to these names, or make labels of them.
template <std::size_t kMost>
void short_name(const Spot& name) {
  dns_subdomain(name);
  name.refuse_if(name.text().size() > kMost, fmt::format("may have at most {} characters", kMost));
}

constexpr KindRules kKindRules[] = {
    {"apps/v1", "Deployment", dns_subdomain, deployment},
    {"apps/v1", "StatefulSet", dns_label, stateful_set},
    {"apps/v1", "DaemonSet", dns_subdomain, daemon_set},
    {"apps/v1", "ReplicaSet", dns_subdomain, replica_set},
    {"v1", "ReplicationController", dns_subdomain, long_running},
    {"batch/v1", "Job", dns_subdomain, job},
    {"batch/v1", "CronJob", short_name<52>, cron_job},
    {"v1", "Pod", dns_subdomain, bare_pod},
    {"v1", "Service", dns_label, service},
    {"v1", "PersistentVolumeClaim", dns_subdomain, claim_spec},
    {"policy/v1", "PodDisruptionBudget", nullptr, disruption_budget},
    {"karpenter.sh/v1", "NodePool", nullptr, node_pool},
    {"keda.sh/v1alpha1", "ScaledObject", dns_subdomain, scaled_object},
    {"argoproj.io/v1alpha1", "Rollout", dns_subdomain, rollout},
    {"v1", "Namespace", dns_label},
    {"v1", "ConfigMap", dns_subdomain},
    {"v1", "Secret", dns_subdomain},
    {"v1", "ServiceAccount", dns_subdomain},
    {"v1", "ResourceQuota", dns_subdomain},
    {"v1", "LimitRange", dns_subdomain},
};

std::string sorted_text(std::vector<std::string> words) {
  std::ranges::sort(words);
  return fmt::format("{}", fmt::join(words, ","));
}

void add_claim_template(const Spot& claim, FixedFields& fields) {
  // A snapshot has only the names.
  const Spot spec = claim["spec"];
  if (!spec) return;
  const std::string prefix =
      fmt::format("spec.volumeClaimTemplates[{}].", claim["metadata"]["name"].text());
  const auto size =
      parse_quantity(trimmed(spec["resources"]["requests"]["storage"].text()), kDefaultSemantics);
  if (const auto* const bytes = std::get_if<Quantity>(&size)) {
    fields[prefix + "spec.resources.requests.storage"] = fmt::format("{} bytes", bytes->value());
  }
  fields[prefix + "spec.storageClassName"] = spec["storageClassName"].text();
  std::vector<std::string> modes;
  for (const Spot& mode : spec["accessModes"].items()) modes.emplace_back(mode.text());
  fields[prefix + "spec.accessModes"] = sorted_text(std::move(modes));
  std::vector<std::string> own;
  for (const Spot& label : claim["metadata"]["labels"].entries()) {
    own.push_back(fmt::format("{}={}", label.key(), label.text()));
  }
  fields[prefix + "metadata.labels"] = sorted_text(std::move(own));
}

}  // namespace
}  // namespace tightfit::validation

namespace tightfit {

void check_rules(const Value& object, const FieldPath& path, std::string_view kind,
                 std::vector<ManifestError>& errors) {
  using validation::Spot;
  const Spot root(object, path.str(), errors);
  const Spot metadata = root["metadata"];
  kind = root["kind"].text(kind);
  validation::labels_and_annotations(metadata);
  validation::known_keys(metadata["annotations"], {kHelmHook, kArgoHook});
  const auto* const rules =
      std::ranges::find(validation::kKindRules, kind, &validation::KindRules::kind);
  if (rules == std::end(validation::kKindRules) ||
      root["apiVersion"].text(rules->api_version) != rules->api_version) {
    return;
  }
  if (rules->name != nullptr) rules->name(metadata["name"]);
  if (kind == "Job" && !root["spec"]["manualSelector"].is_true()) {
    validation::short_name<63>(metadata["name"]);
  }
  if (kind != "Namespace") validation::dns_label(metadata["namespace"]);
  if (rules->spec != nullptr) rules->spec(root["spec"]);
  if (kind == "Namespace") validation::security_labels(metadata["labels"]);
  if (kind == "ScaledObject") validation::keda_annotations(metadata["annotations"]);
  if (kind == "ConfigMap" || kind == "Secret") {
    root.apply({{"data|binaryData|stringData", validation::stored_data}});
  }
}

FixedFields fixed_fields(const Value& object, std::string_view kind) {
  TIGHTFIT_REQUIRE(kind == "StatefulSet" || kind == "Job");
  using validation::Spot;
  std::vector<ManifestError> unused;
  const Spot root(object, "", unused);
  const Spot spec = root["spec"];
  FixedFields fields;
  // Helm and Argo CD delete these before they create them again.
  const Spot notes = root["metadata"]["annotations"];
  const std::string_view options = notes["argocd.argoproj.io/sync-options"].text();
  if (notes[kHelmHook] || notes[kArgoHook] || options.find("Force=true") != options.npos ||
      options.find("Replace=true") != options.npos) {
    return fields;
  }
  for (const std::string_view name : {"serviceName", "podManagementPolicy", "completionMode"}) {
    if (!spec[name].is_empty()) fields[fmt::format("spec.{}", name)] = spec[name].text();
  }
  if (kind == "Job") {
    for (const Spot& each : spec["template"]["spec"]["containers"].items()) {
      if (each["image"].is_empty()) continue;
      fields[fmt::format("spec.template.spec.containers[{}].image", each["name"].text())] =
          each["image"].text();
    }
  } else if (spec["template"]) {
    std::vector<std::string> names;
    for (const Spot& claim : spec["volumeClaimTemplates"].items()) {
      names.emplace_back(claim["metadata"]["name"].text());
      validation::add_claim_template(claim, fields);
    }
    fields["spec.volumeClaimTemplates"] = validation::sorted_text(std::move(names));
  }
  return fields;
}

}  // namespace tightfit
