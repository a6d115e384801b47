// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/model.hpp"
#include "api/object_fields.hpp"
#include "api/pod.hpp"
#include "api/request_schema.hpp"
#include "api/scheduling_schema.hpp"
#include "kube/objects/admission.hpp"
#include "kube/objects/claim_templates.hpp"
#include "kube/objects/snapshot.hpp"
#include "kube/schema/disruption_schema.hpp"
#include "kube/schema/running_schema.hpp"

namespace tightfit {

// Reads the spec and the status of a v1.Pod, and the spec of a template.
template <typename Node, typename Report>
class PodSchema {
 public:
  using Fields = ObjectFields<Node, Report>;

  explicit PodSchema(Fields& fields) : fields_(fields), scheduling_(fields), disruption_(fields) {}

  // The pod's labels must be set already.
  void read_spec(const Node& node, const FieldPath& path, SnapshotPod& pod,
                 AdmissionFields& admission) {
    const auto [containers, init_containers, overhead, resources, node_name, scheduler, priority,
                priority_class, preemption, gates, tolerations, node_selector, affinity, spreading,
                host_network, host_users, volumes, runtime_class, claims, group, workload, deadline,
                grace, network, security] =
        fields_.template members<25>(node, path,
                                     {"containers",
                                      "initContainers",
                                      "overhead",
                                      "resources",
                                      "nodeName",
                                      "schedulerName",
                                      "priority",
                                      "priorityClassName",
                                      "preemptionPolicy",
                                      "schedulingGates",
                                      "tolerations",
                                      "nodeSelector",
                                      "affinity",
                                      "topologySpreadConstraints",
                                      "hostNetwork",
                                      "hostUsers",
                                      "volumes",
                                      "runtimeClassName",
                                      "resourceClaims",
                                      "schedulingGroup",
                                      "workloadRef",
                                      "activeDeadlineSeconds",
                                      "terminationGracePeriodSeconds",
                                      "podNetwork",
                                      "securityContext"});
    const bool on_host = fields_.flag(host_network, path.child("hostNetwork"));
    read_containers(init_containers, path.child("initContainers"), on_host, true,
                    pod.pod.init_containers, pod);
    read_containers(containers, path.child("containers"), on_host, false, pod.pod.containers, pod);
    RequestSchema(fields_).read_whole(overhead, resources, path, pod.pod);

    pod.node_name = fields_.name(node_name, path.child("nodeName"));
    pod.scheduler_name = fields_.text(scheduler, path.child("schedulerName"));
    if (pod.scheduler_name.empty()) pod.scheduler_name = "default-scheduler";
    admission.priority_class = fields_.text(priority_class, path.child("priorityClassName"));
    pod.priority_class = admission.priority_class;
    if (grace.kind() == ValueKind::kNumber) pod.grace_seconds = grace.integer().value_or(0);
    pod.has_deadline = deadline.kind() == ValueKind::kNumber;
    const std::optional<std::int64_t> own_priority =
        fields_.count(priority, path.child("priority"));
    admission.has_priority = own_priority.has_value();
    pod.priority = static_cast<std::int32_t>(own_priority.value_or(0));
    const std::string_view policy = fields_.text(preemption, path.child("preemptionPolicy"));
    pod.never_preempts = policy == "Never";
    admission.has_preemption_policy = !policy.empty();
    fields_.items(gates, path.child("schedulingGates"), [&](const Node& gate, const FieldPath& at) {
      pod.gated = true;
      const std::string_view name = disruption_.word(disruption_.member(gate, at, "name"));
      if (!name.empty()) pod.gates.emplace_back(name);
    });

    pod.tolerations = scheduling_.tolerations(tolerations, path.child("tolerations"));
    pod.node_selector = fields_.labels(node_selector, path.child("nodeSelector"));
    read_affinity(affinity, path.child("affinity"), pod);
    pod.spread_constraints = scheduling_.spread_constraints(
        spreading, path.child("topologySpreadConstraints"), pod.labels);
    admission.host_network = on_host;
    const bool own_users = host_users.kind() == ValueKind::kBool && !host_users.boolean();
    if (on_host && own_users) require(pod, "UserNamespacesHostNetworkSupport");
    if (disruption_.word(network) == "Isolated") require(pod, "NetworkIsolatedPods");
    if (pod.pod.limits.find("pids") != nullptr) require(pod, "PerPodPIDLimit");
    read_security_features(security, path.child("securityContext"), pod);
    read_volumes(volumes, path.child("volumes"), pod);
    admission.runtime_class = fields_.text(runtime_class, path.child("runtimeClassName"));
    fields_.items(claims, path.child("resourceClaims"), [&](const Node& item, const FieldPath& at) {
      const auto [name, claim, claim_template] = fields_.template members<3>(
          item, at, {"name", "resourceClaimName", "resourceClaimTemplateName"});
      pod.resource_claims.push_back(
          {std::string(fields_.name(name, at.child("name"))),
           std::string(fields_.name(claim, at.child("resourceClaimName"))),
           std::string(fields_.name(claim_template, at.child("resourceClaimTemplateName")))});
      // Until resolve_devices() finds its objects.
      add_unmodelled(pod, "DynamicResources", "resourceClaim", pod.resource_claims.back().name);
    });
    // Without gang scheduling the API server drops these fields; the second is that of 1.35
    // and 1.36.
    if (group.kind() == ValueKind::kMap || workload.kind() == ValueKind::kMap) {
      pod.in_pod_group = true;
    }
    if (pod.in_pod_group) add_unmodelled(pod, "GangScheduling", "the other pods of its group", "");
    pod.pod.refused_fields = fields_.take_refused();
  }

  // Call it after read_spec().
  void read_claim_statuses(const Node& status, const FieldPath& path, SnapshotPod& pod) {
    if (status.kind() != ValueKind::kMap) return;
    const auto [generated, extended] = fields_.template members<2>(
        status, path, {"resourceClaimStatuses", "extendedResourceClaimStatus"});
    fields_.items(
        generated, path.child("resourceClaimStatuses"), [&](const Node& item, const FieldPath& at) {
          const auto [name, claim] =
              fields_.template members<2>(item, at, {"name", "resourceClaimName"});
          const std::string_view entry = fields_.name(name, at.child("name"));
          const std::string_view made = fields_.name(claim, at.child("resourceClaimName"));
          for (PodResourceClaim& each : pod.resource_claims) {
            if (each.name == entry) each.generated = made;
          }
        });
    const FieldPath within = path.child("extendedResourceClaimStatus");
    const auto [claim] = fields_.template members<1>(extended, within, {"resourceClaimName"});
    pod.extended_claim = fields_.name(claim, within.child("resourceClaimName"));
  }

 private:
  static void require(schedule::Pod& pod, std::string_view feature) {
    auto& features = pod.required_features;
    if (std::find(features.begin(), features.end(), feature) == features.end()) {
      features.emplace_back(feature);
    }
  }

  static void add_unmodelled(schedule::Pod& pod, std::string_view plugin, std::string_view what,
                             std::string_view name) {
    pod.unmodelled.push_back({std::string(plugin), std::string(what)});
    if (!name.empty()) pod.unmodelled.back().what.append(" ").append(name);
  }

  void read_containers(const Node& list, const FieldPath& path, bool host_network, bool init,
                       std::vector<Container>& containers, SnapshotPod& pod) {
    fields_.items(list, path, [&](const Node& item, const FieldPath& at) {
      const auto [name, restart, resources, image, ports, rules, mounts, security, cgroups] =
          fields_.template members<9>(
              item, at,
              {"name", "restartPolicy", "resources", "image", "ports", "restartPolicyRules",
               "volumeMounts", "securityContext", "hostCgroupNamespace"});
      Container& container = containers.emplace_back();
      RequestSchema(fields_).read_container(name, restart, resources, at, container);
      pod.images.emplace_back(fields_.text(image, at.child("image")));
      if (!init) disruption_.read_autoscaler(item, at, container.name, pod.images.back(), pod);
      if (container.name == "kube-scheduler") {
        RunningSchema<Node, Report>(fields_).read_scheduler(item, at, pod);
      }
      // An init container that ends frees its ports.
      if (!init || container.restartable) {
        read_ports(ports, at.child("ports"), host_network, pod.host_ports);
      }
      read_features(rules, mounts, at, pod);
      read_security_features(security, at.child("securityContext"), pod);
      if (cgroups.kind() == ValueKind::kBool) require(pod, "CgroupNamespacesSupport");
    });
  }

  void read_ports(const Node& list, const FieldPath& path, bool host_network,
                  std::vector<schedule::HostPort>& ports) {
    fields_.items(list, path, [&](const Node& item, const FieldPath& at) {
      const auto [host, container, protocol, ip] = fields_.template members<4>(
          item, at, {"hostPort", "containerPort", "protocol", "hostIP"});
      std::int64_t number = fields_.count(host, at.child("hostPort")).value_or(0);
      const std::int64_t inner = fields_.count(container, at.child("containerPort")).value_or(0);
      if (number == 0 && host_network) number = inner;
      if (number <= 0) return;
      schedule::HostPort& port = ports.emplace_back();
      port.port = static_cast<std::int32_t>(number);
      port.ip = fields_.text(ip, at.child("hostIP"));
      const std::string_view name = fields_.text(protocol, at.child("protocol"));
      if (!name.empty()) port.protocol = name;
    });
  }

  // Source: InferForScheduling of component-helpers/nodedeclaredfeatures.
  void read_features(const Node& rules, const Node& mounts, const FieldPath& path,
                     schedule::Pod& pod) {
    fields_.items(rules, path.child("restartPolicyRules"),
                  [&](const Node& item, const FieldPath& at) {
                    const auto [action] = fields_.template members<1>(item, at, {"action"});
                    if (fields_.text(action, at.child("action")) == "RestartAllContainers") {
                      require(pod, "RestartAllContainersOnContainerExits");
                    }
                  });
    fields_.items(mounts, path.child("volumeMounts"), [&](const Node& item, const FieldPath& at) {
      const auto [options] = fields_.template members<1>(item, at, {"bindMountOptions"});
      fields_.items(options, at.child("bindMountOptions"),
                    [&](const Node& /*option*/, const FieldPath& /*at*/) {
                      require(pod, "VolumeBindMountOptions");
                    });
    });
  }

  // The same for the securityContext of a pod or a container.
  void read_security_features(const Node& node, const FieldPath& path, schedule::Pod& pod) {
    fields_.if_it_matters(node, [&](const Node& context) {
      const auto word = [&](std::string_view outer, std::string_view inner) {
        const Node within = disruption_.member(context, path, outer);
        return disruption_.word(disruption_.member(within, path.child(outer), inner));
      };
      const bool from_image = word("seccompProfile", "type") == "OCI";
      const bool mounts_cgroups = !word("cgroupOptions", "mountMode").empty();
      if (from_image) require(pod, "SecurityProfileOCI");
      if (mounts_cgroups) require(pod, "CgroupOptions");
      return from_image || mounts_cgroups;
    });
  }

  // The same for a projected volume.
  void read_certificate_features(const Node& node, const FieldPath& path, schedule::Pod& pod) {
    fields_.if_it_matters(node, [&](const Node& projected) {
      bool found = false;
      const auto read = [&](const Node& source, const FieldPath& at) {
        const Node certificate = disruption_.member(source, at, "podCertificate");
        const std::string_view type = disruption_.word(
            disruption_.member(certificate, at.child("podCertificate"), "keyType"));
        const bool is_mldsa = type == "MLDSA44" || type == "MLDSA65" || type == "MLDSA87";
        found = found || is_mldsa;
        return is_mldsa;
      };
      fields_.some_items(disruption_.member(projected, path, "sources"), path.child("sources"),
                         read);
      if (found) require(pod, "PodCertificateMLDSA");
      return found;
    });
  }

  void read_affinity(const Node& node, const FieldPath& path, schedule::Pod& pod) {
    const auto [to_nodes, to_pods, away] =
        fields_.template members<3>(node, path, {"nodeAffinity", "podAffinity", "podAntiAffinity"});
    pod.node_affinity = scheduling_.node_affinity(to_nodes, path.child("nodeAffinity"));
    pod.pod_affinity = scheduling_.pod_affinity(to_pods, path.child("podAffinity"), pod.labels);
    pod.pod_anti_affinity =
        scheduling_.pod_affinity(away, path.child("podAntiAffinity"), pod.labels);
  }

  // The first plugin that handles volumes of this kind, which have no claim; "" if there is none.
  static std::string_view volume_plugin(std::string_view kind) {
    for (const std::string_view restricted :
         {"gcePersistentDisk", "awsElasticBlockStore", "rbd", "iscsi"}) {
      if (kind == restricted) return "VolumeRestrictions";
    }
    for (const std::string_view counted :
         {"azureDisk", "azureFile", "cinder", "vsphereVolume", "portworxVolume"}) {
      if (kind == counted) return "NodeVolumeLimits";
    }
    return "";
  }

  void read_volumes(const Node& list, const FieldPath& path, SnapshotPod& pod) {
    fields_.items(list, path, [&](const Node& item, const FieldPath& at) {
      std::string_view other;
      const auto [name, claim, ephemeral, image, empty, host, projected] =
          fields_.template members<7>(item, at,
                                      {"name", "persistentVolumeClaim", "ephemeral", "image",
                                       "emptyDir", "hostPath", "projected"},
                                      [&](std::string_view field) {
                                        if (!volume_plugin(field).empty()) other = field;
                                      });
      const std::string_view own_name = fields_.name(name, at.child("name"));
      if (is_replaced_by_claim(pod, own_name)) return;
      if (image.kind() == ValueKind::kMap) {
        const FieldPath within = at.child("image");
        const auto [reference] = fields_.template members<1>(image, within, {"reference"});
        pod.volume_images.emplace_back(fields_.text(reference, within.child("reference")));
      }
      if (empty.kind() == ValueKind::kMap) pod.empty_dirs.emplace_back(own_name);
      if (disruption_.word(disruption_.member(empty, at, "medium")) == "Memory") {
        pod.memory_dirs.emplace_back(own_name);
      }
      if (host.kind() == ValueKind::kMap) pod.host_paths.emplace_back(own_name);
      read_certificate_features(projected, at.child("projected"), pod);
      if (claim.kind() == ValueKind::kMap) {
        const FieldPath within = at.child("persistentVolumeClaim");
        const auto [claim_name] = fields_.template members<1>(claim, within, {"claimName"});
        pod.claims.push_back(
            {std::string(fields_.name(claim_name, within.child("claimName"))), false});
      }
      // A controller creates this claim once the pod exists.
      if (ephemeral.kind() == ValueKind::kMap) {
        pod.claims.push_back({pod.name + "-" + std::string(own_name), true});
      }
      if (!other.empty()) add_unmodelled(pod, volume_plugin(other), other, own_name);
    });
  }

  Fields& fields_;
  SchedulingSchema<Node, Report> scheduling_;
  DisruptionSchema<Node, Report> disruption_;
};

}  // namespace tightfit
