// SPDX-License-Identifier: Apache-2.0
// What the API server requires of a pod's spec, as far as no feature gate decides. Enums and types
// are checked by check_fields(), amounts by request_notes(), and some of the scheduler's fields
// while they are read. Source: pkg/apis/core/validation.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <variant>

#include "api/quantity.hpp"
#include "base/text.hpp"
#include "kube/schema/field_rules.hpp"
#include "manifest/api_types.hpp"

namespace tightfit::validation {
namespace {

constexpr Check kPort = range<1, 65535>;
constexpr Check kPortOrNone = range<0, 65535>;
constexpr Check kUserId = range<0, std::numeric_limits<std::int32_t>::max()>;

void file_mode(const Spot& mode) {
  mode.refuse_if(mode.number() < 0 || mode.number() > 0777,
                 "must be from 0 to 0777; without a leading 0 a number is decimal");
}

void no_step_up(const Spot& spot) {
  std::string_view path = spot.text();
  while (!path.empty()) spot.refuse_if(take_until(path, '/') == "..", "may not contain ..");
}

void inner_path(const Spot& spot) {
  spot.refuse_if(spot.text().starts_with('/'), "must be a relative path");
  no_step_up(spot);
}

void header_name(const Spot& spot) {
  spot.refuse_if(
      lower_case(spot.text()).find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") !=
          std::string::npos,
      "may have only letters, digits and -");
}

void action(const Spot& handler) {
  handler.apply({{"exec.command!"},
                 {"httpGet|tcpSocket.port!", port_number_or_name},
                 {"httpGet.httpHeaders[].name!", header_name},
                 {"grpc.port!", kPort}});
}

void probe(const Spot& spot) {
  spot.one_of({"exec", "httpGet", "tcpSocket", "grpc"});
  action(spot);
  spot.apply({{"initialDelaySeconds|timeoutSeconds|periodSeconds|successThreshold|failureThreshold",
               range<0>},
              {"terminationGracePeriodSeconds", range<1>}});
}

void hook(const Spot& spot) {
  spot.one_of({"exec", "httpGet", "tcpSocket", "sleep"});
  action(spot);
}

void downward_field(const Spot& spot) {
  constexpr std::string_view kFields[] = {
      "metadata.name", "metadata.namespace",     "metadata.uid",   "spec.nodeName",
      "spec.host",     "status.hostIP",          "status.hostIPs", "status.podIP",
      "status.podIPs", "spec.serviceAccountName"};
  const std::string_view path = spot.text();
  const bool is_entry =
      path.starts_with("metadata.labels['") || path.starts_with("metadata.annotations['");
  if (std::ranges::count(kFields, path) > 0 || (is_entry && path.ends_with("']"))) return;
  spot.refuse(fmt::format("{} is no field that env can take", tightfit::quoted(path)));
}

void resource_field(const Spot& spot) {
  std::string_view name = spot["resource"].text();
  const std::string_view list = take_until(name, '.');
  spot["resource"].refuse_if(
      (list != "limits" && list != "requests") ||
          (name != "cpu" && name != "memory" && name != "ephemeral-storage" &&
           !name.starts_with("hugepages-")),
      "must be limits. or requests. with cpu, memory, ephemeral-storage or hugepages-SIZE");
  const auto parsed = parse_quantity(trimmed(spot["divisor"].text("0")), kDefaultSemantics);
  const auto* const divisor = std::get_if<Quantity>(&parsed);
  if (divisor == nullptr || divisor->milli_value() == 0) return;
  const std::int64_t milli = divisor->milli_value();
  if (name == "cpu") {
    return spot["divisor"].refuse_if(milli != 1 && milli != 1000, "must be 1 or 1m");
  }
  std::int64_t rest = milli < 1000 ? -1 : divisor->value();
  const std::int64_t base = rest % 1000 == 0 ? 1000 : 1024;
  while (rest % base == 0) rest /= base;
  spot["divisor"].refuse_if(rest != 1, "must be 1 or one unit, such as 1Mi");
}

void variable(const Spot& spot) {
  const Spot name = spot["name"];
  name.refuse_if(name.is_empty(), "required");
  name.refuse_if(std::ranges::any_of(name.text(),
                                     [](unsigned char c) { return c == '=' || c < 32 || c > 126; }),
                 "must be printable ASCII without =");
  const Spot source = spot["valueFrom"];
  if (!source) return;
  source.refuse_if(!spot["value"].is_empty(), "may not be set together with a value");
  source.one_of({"fieldRef", "resourceFieldRef", "configMapKeyRef", "secretKeyRef", "fileKeyRef"});
  source.apply({{"fieldRef.fieldPath!", downward_field},
                {"resourceFieldRef", resource_field},
                {"configMapKeyRef|secretKeyRef.name!", dns_subdomain},
                {"configMapKeyRef|secretKeyRef.key!",
                 [](const Spot& key) { key.refuse(data_key_problem(key.text())); }}});
}

void security_context(const Spot& spot) {
  spot.apply({{"runAsUser|runAsGroup|fsGroup", kUserId},
              {"supplementalGroups[]", kUserId},
              {"sysctls[].name!"},
              {"seccompProfile|appArmorProfile.type!"},
              {"seccompProfile|appArmorProfile", [](const Spot& profile) {
                 const Spot file = profile["localhostProfile"];
                 file.refuse_if((profile["type"].text() == "Localhost") == !file,
                                "goes with the type Localhost, and with no other");
               }}});
  unique(spot["sysctls"].items(), "name");
  const Spot escalation = spot["allowPrivilegeEscalation"];
  escalation.refuse_if(escalation && !escalation.is_true() && spot["privileged"].is_true(),
                       "may not be false in a privileged container");
}

void container(const Spot& spot) {
  spot.apply({
      {"name!", dns_label},
      {"image!"},
      {"ports[].name", port_name},
      {"ports[].containerPort!", kPort},
      {"ports[].hostPort", kPortOrNone},
      {"env[]", variable},
      {"envFrom[]",
       [](const Spot& from) {
         from.one_of({"configMapRef", "secretRef"});
       }},
      {"envFrom[].configMapRef|secretRef.name!"},
      {"volumeMounts[].name|mountPath!"},
      {"volumeMounts[].subPath|subPathExpr", inner_path},
      {"livenessProbe|readinessProbe|startupProbe", probe},
      {"livenessProbe|startupProbe.successThreshold",
       [](const Spot& count) { count.refuse_if(count.number() > 1, "must be 1"); }},
      {"readinessProbe.terminationGracePeriodSeconds",
       [](const Spot& seconds) { seconds.refuse("may not be set in a readinessProbe"); }},
      {"lifecycle.postStart|preStop", hook},
      {"securityContext", security_context},
      {"resizePolicy[].resourceName!",
       [](const Spot& name) {
         name.refuse_if(name.text() != "cpu" && name.text() != "memory", "must be cpu or memory");
       }},
  });
  unique(spot["ports"].items(), "name");
  unique(spot["resizePolicy"].items(), "resourceName");
  unique(spot["resources"]["claims"].items(), "name", {"request"});
  const std::vector<Spot> mounts = spot["volumeMounts"].items();
  unique(mounts, "mountPath");
  for (const Spot& mount : mounts) {
    mount["subPathExpr"].refuse_if(!mount["subPath"].is_empty() && !mount["subPathExpr"].is_empty(),
                                   "may not be set together with subPath");
    mount["mountPropagation"].refuse_if(mount["mountPropagation"].text() == "Bidirectional" &&
                                            !spot["securityContext"]["privileged"].is_true(),
                                        "Bidirectional needs a privileged container");
  }
}

void init_container(const Spot& spot) {
  if (spot["restartPolicy"].text() == "Always") return;
  spot.apply({{"lifecycle|livenessProbe|readinessProbe|startupProbe", [](const Spot& each) {
                 each.refuse("needs restartPolicy: Always in an init container");
               }}});
}

// What a volume and a source of a projected one share.
void volume_files(const Spot& spot) {
  spot.apply({{"configMap|secret.items[].key!"},
              {"configMap|secret|downwardAPI.items[].path!", inner_path},
              {"configMap|secret|downwardAPI.items[].mode", file_mode},
              {"downwardAPI.items[]",
               [](const Spot& item) {
                 item.one_of({"fieldRef", "resourceFieldRef"});
               }},
              {"downwardAPI.items[].resourceFieldRef", resource_field},
              {"downwardAPI.items[].resourceFieldRef.containerName!"}});
}

void projection(const Spot& spot) {
  spot.one_of({"configMap", "secret", "downwardAPI", "serviceAccountToken"}, /*or_none=*/true);
  spot.apply({{"configMap|secret.name!"},
              {"serviceAccountToken.path!"},
              {"serviceAccountToken.expirationSeconds", range<600, std::int64_t{1} << 32>}});
  volume_files(spot);
}

// A volume without a source is an emptyDir.
void volume(const Spot& spot) {
  std::vector<std::string_view> sources;
  for (const Spot& entry : spot.entries()) {
    if (entry && entry.key() != "name") sources.push_back(entry.key());
  }
  spot.refuse_if(sources.size() > 1,
                 fmt::format("may have only one of {}", fmt::join(sources, " and ")));
  spot.apply({{"name!", dns_label},
              {"configMap.name!"},
              {"secret.secretName!"},
              {"persistentVolumeClaim.claimName!"},
              {"hostPath.path!", no_step_up},
              {"nfs.server!"},
              {"nfs.path!",
               [](const Spot& path) {
                 path.refuse_if(!path.text().starts_with('/'), "must be an absolute path");
               }},
              {"csi.driver!"},
              {"ephemeral.volumeClaimTemplate!.spec!", claim_spec},
              {"configMap|secret|projected|downwardAPI.defaultMode", file_mode},
              {"projected.sources[]", projection}});
  volume_files(spot);
}

void toleration(const Spot& spot) {
  const std::string_view op = spot["operator"].text("Equal");
  label_key(spot["key"]);
  if (op == "Equal") label_value(spot["value"]);
  spot["operator"].refuse_if(spot["key"].is_empty() && op != "Exists",
                             "must be Exists if there is no key");
  spot["effect"].refuse_if(spot["tolerationSeconds"] && spot["effect"].text() != "NoExecute",
                           "must be NoExecute with tolerationSeconds");
}

// What a spread constraint and a term of pod affinity share.
void selected_pods(const Spot& spot) {
  spot.apply({{"labelSelector|namespaceSelector", label_selector},
              {"matchLabelKeys|mismatchLabelKeys[]", label_key}});
  spot["labelSelector"].refuse_if(!spot["labelSelector"] && !spot["matchLabelKeys"].is_empty(),
                                  "required with matchLabelKeys");
}

void spread_constraint(const Spot& spot) {
  spot.apply({{"maxSkew|topologyKey|whenUnsatisfiable!"}, {"minDomains", range<1>}});
  spot["minDomains"].refuse_if(
      spot["minDomains"] && spot["whenUnsatisfiable"].text() == "ScheduleAnyway",
      "needs whenUnsatisfiable: DoNotSchedule");
  selected_pods(spot);
}

void pod_term(const Spot& spot) {
  spot.apply({{"topologyKey!", label_key}, {"namespaces[]", dns_label}});
  selected_pods(spot);
}

void affinity(const Spot& spot) {
  constexpr std::string_view kRequired = "requiredDuringSchedulingIgnoredDuringExecution";
  constexpr std::string_view kPreferred = "preferredDuringSchedulingIgnoredDuringExecution";
  if (const Spot nodes = spot["nodeAffinity"][kRequired]) {
    nodes.apply({{"nodeSelectorTerms[]!.matchExpressions[]", requirement},
                 {"nodeSelectorTerms[].matchExpressions[].values[]", label_value},
                 {"nodeSelectorTerms[].matchFields[].key!", [](const Spot& key) {
                    key.refuse_if(key.text() != "metadata.name", "must be metadata.name");
                  }}});
  }
  for (const Spot& term : spot["nodeAffinity"][kPreferred].items()) {
    term.apply({{"preference.matchExpressions[]", requirement}});
  }
  for (const std::string_view kind : {"podAffinity", "podAntiAffinity"}) {
    for (const Spot& term : spot[kind][kRequired].items()) pod_term(term);
    for (const Spot& term : spot[kind][kPreferred].items()) pod_term(term["podAffinityTerm"]);
  }
}

bool has_own_users(const Spot& spec) { return spec["hostUsers"] && !spec["hostUsers"].is_true(); }

void host_namespaces(const Spot& spec) {
  spec["shareProcessNamespace"].refuse_if(
      spec["shareProcessNamespace"].is_true() && spec["hostPID"].is_true(),
      "may not be true together with hostPID");
  for (const std::string_view field : {"hostPID", "hostIPC"}) {
    spec[field].refuse_if(spec[field].is_true() && has_own_users(spec),
                          "may not be true with hostUsers: false");
  }
}

void windows_pod(const Spot& spec) {
  constexpr Check kLinuxOnly = [](const Spot& each) {
    each.refuse("may not be set with os.name: windows");
  };
  spec.apply(
      {{"hostUsers|shareProcessNamespace", kLinuxOnly},
       {"securityContext.appArmorProfile|seLinuxOptions|seccompProfile|fsGroup|fsGroupChangePolicy|"
        "runAsUser|runAsGroup",
        kLinuxOnly},
       {"initContainers|containers[].securityContext.appArmorProfile|seLinuxOptions|seccompProfile|"
        "capabilities|readOnlyRootFilesystem|privileged|allowPrivilegeEscalation|procMount|"
        "runAsUser|runAsGroup",
        kLinuxOnly}});
}

// The rules that relate a container to the rest of its pod.
void container_in_pod(const Spot& spot, const Spot& spec,
                      const std::set<std::string_view>& volumes) {
  for (const std::string_view list : {"volumeMounts", "volumeDevices"}) {
    for (const Spot& mount : spot[list].items()) {
      const std::string_view name = mount["name"].text();
      if (volumes.contains(name)) continue;
      mount["name"].refuse("the pod has no volume " + tightfit::quoted(name));
    }
  }
  const std::vector<Spot> claims = spec["resourceClaims"].items();
  for (const Spot& claim : spot["resources"]["claims"].items()) {
    const std::string_view name = claim["name"].text();
    if (std::ranges::none_of(claims,
                             [&](const Spot& each) { return each["name"].text() == name; })) {
      claim["name"].refuse("the pod's resourceClaims have no " + tightfit::quoted(name));
    }
  }
  for (const Spot& policy : spot["resizePolicy"].items()) {
    policy["restartPolicy"].refuse_if(spec["restartPolicy"].text() == "Never" &&
                                          policy["restartPolicy"].text() == "RestartContainer",
                                      "must be NotRequired in a pod with restartPolicy: Never");
  }
  const Spot proc = spot["securityContext"]["procMount"];
  proc.refuse_if(proc.text() == "Unmasked" && !has_own_users(spec),
                 "Unmasked needs hostUsers: false");
  const std::int64_t grace = spec["terminationGracePeriodSeconds"].number(30);
  for (const std::string_view when : {"postStart", "preStop"}) {
    const Spot seconds = spot["lifecycle"][when]["sleep"]["seconds"];
    seconds.refuse_if(seconds.number() < 0 || (grace >= 0 && seconds.number() > grace),
                      fmt::format("must be from 0 to terminationGracePeriodSeconds, {}", grace));
  }
}

void host_ports(const Spot& spec) {
  std::vector<Spot> ports;
  for (const Spot& each : spec["containers"].items()) {
    std::ranges::move(each["ports"].items(), std::back_inserter(ports));
  }
  unique(ports, "hostPort", {"protocol", "hostIP"});
  for (const Spot& port : ports) {
    const std::int64_t number = port["hostPort"].number();
    port["hostPort"].refuse_if(
        spec["hostNetwork"].is_true() && number != 0 && number != port["containerPort"].number(),
        "must equal containerPort with hostNetwork");
  }
}

}  // namespace

void claim_spec(const Spot& spec) {
  spec.apply({{"accessModes!"},
              {"resources!.requests!.storage!"},
              {"storageClassName", dns_subdomain},
              {"selector", label_selector}});
  std::set<std::string_view> modes;
  for (const Spot& mode : spec["accessModes"].items()) modes.insert(mode.text());
  spec["accessModes"].refuse_if(modes.size() > 1 && modes.contains("ReadWriteOncePod"),
                                "may have no other mode beside ReadWriteOncePod");
}

void pod_spec(const Spot& spec, const std::vector<Spot>& claim_templates) {
  spec.apply({
      {"initContainers|containers[]", container},
      {"initContainers[]", init_container},
      {"volumes[]", volume},
      {"nodeSelector", labels},
      {"tolerations[]", toleration},
      {"topologySpreadConstraints[]", spread_constraint},
      {"affinity", affinity},
      {"securityContext", security_context},
      {"serviceAccountName|nodeName|priorityClassName|runtimeClassName", dns_subdomain},
      {"runtimeClassName",
       [](const Spot& name) { name.refuse_if(name.is_empty(), "may be left out, but not empty"); }},
      {"activeDeadlineSeconds", range<1, std::numeric_limits<std::int32_t>::max()>},
      {"readinessGates[].conditionType!", label_key},
      {"hostname|subdomain", dns_label},
      {"hostAliases[].ip!", ip_address},
      {"hostAliases[].hostnames[]", dns_subdomain},
      {"dnsConfig.nameservers",
       [](const Spot& all) { all.refuse_if(all.items().size() > 3, "may have at most 3"); }},
      {"dnsConfig.nameservers[]", ip_address},
      {"dnsConfig.options[].name!"},
      {"schedulingGates[].name!", label_key},
      {"resourceClaims[].name!", dns_label},
      {"resourceClaims[]",
       [](const Spot& claim) {
         claim.one_of({"resourceClaimName", "resourceClaimTemplateName"});
       }},
      {"resourceClaims[].resourceClaimName|resourceClaimTemplateName", dns_subdomain},
  });
  if (spec["os"]["name"].text() == "windows") windows_pod(spec);
  if (spec["dnsPolicy"].text() == "None") spec.apply({{"dnsConfig!.nameservers!"}});
  unique(spec["topologySpreadConstraints"].items(), "topologyKey", {"whenUnsatisfiable"});
  for (const std::string_view list : {"volumes", "schedulingGates", "resourceClaims"}) {
    unique(spec[list].items(), "name");
  }
  host_ports(spec);
  host_namespaces(spec);

  std::set<std::string_view> volumes;
  for (const Spot& each : spec["volumes"].items()) volumes.insert(each["name"].text());
  for (const Spot& each : claim_templates) volumes.insert(each["metadata"]["name"].text());
  std::vector<Spot> containers = spec["containers"].items();
  std::ranges::move(spec["initContainers"].items(), std::back_inserter(containers));
  unique(containers, "name");
  for (const Spot& each : containers) container_in_pod(each, spec, volumes);
}

}  // namespace tightfit::validation
