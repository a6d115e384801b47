// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <initializer_list>
#include <optional>
#include <string_view>

#include "api/object_fields.hpp"
#include "kube/objects/claim_templates.hpp"
#include "kube/objects/pod_security.hpp"
#include "kube/objects/snapshot.hpp"

namespace tightfit {

// Reads what decides whether a copy of a pod is admitted and starts, and is of no use to the
// scheduler. A value of a wrong type counts as absent, and a snapshot keeps only values that count.
template <typename Node, typename Report>
class CreationSchema {
 public:
  explicit CreationSchema(ObjectFields<Node, Report>& fields) : fields_(fields) {}

  // Call it once, after PodSchema::read_spec().
  void read_spec(const Node& spec, SnapshotPod& pod) {
    const Node context = member(spec, "securityContext");
    int defaults = 0;
    if (context.kind() == ValueKind::kMap) read_pod_context(context);
    each_member(spec, [&](std::string_view key, const Node& value) {
      if (key == "containers" || key == "initContainers") {
        each_item(value, [&](const Node& container) { read_container(container); });
      } else if (key == "volumes") {
        each_item(value, [&](const Node& volume) { read_volume(volume, pod); });
      } else if (key == "hostNetwork" || key == "hostPID" || key == "hostIPC") {
        note(security::kHostNamespace, flag(value) == true);
      } else if (key == "hostUsers") {
        note(security::kOwnUsers, flag(value) == false);
      } else if (key == "os") {
        pod.os = text(value, {"name"});
      } else if (key == "restartPolicy") {
        pod.runs_to_completion = fields_.if_it_matters(value, [&](const Node& policy) {
          return text(policy) == "Never" || text(policy) == "OnFailure";
        });
      } else if (key == "serviceAccountName") {
        pod.service_account = text(value);
      } else if (key == "readinessGates") {
        each_item(value, [&](const Node& gate) {
          pod.readiness_gates.emplace_back(text(gate, {"conditionType"}));
        });
      } else if (key == "schedulerName" || key == "terminationGracePeriodSeconds") {
        ++defaults;
      }
    });
    // The API server takes this older name if the newer one is not set.
    if (pod.service_account.empty()) pod.service_account = text(spec, {"serviceAccount"});
    note(security::kWindows, pod.os == "windows");
    note(security::kTrimmed, defaults == 2 && context.kind() == ValueKind::kNull);
    pod.security = traits_;
  }

  // Whether the status of a ReplicaSet or ReplicationController says that it cannot create pods.
  bool fails_to_create(const Node& status) {
    return any_item(member(status, "conditions"), [&](const Node& condition) {
      return text(condition, {"reason"}) == "FailedCreate" && text(condition, {"status"}) == "True";
    });
  }

 private:
  using Path = std::initializer_list<std::string_view>;

  template <typename F>
  static void each_member(const Node& map, F f) {
    if (map.kind() != ValueKind::kMap) return;
    map.each_member([&](std::string_view key, const Node& value, bool) { f(key, value); });
  }
  template <typename F>
  static void each_item(const Node& list, F f) {
    if (list.kind() == ValueKind::kList) list.each_item(f);
  }
  static Node member(const Node& map, std::string_view name) {
    Node found;
    each_member(map, [&](std::string_view key, const Node& value) {
      if (key == name) found = value;
    });
    return found;
  }

  // Whether there is a value at the path, and `counts` returns true for it.
  template <typename F>
  bool has(const Node& from, Path path, F counts) {
    return fields_.if_it_matters(from, [&](Node node) {
      for (const std::string_view name : path) node = member(node, name);
      return node.kind() != ValueKind::kNull && counts(node);
    });
  }
  template <typename F>
  bool any_item(const Node& list, F counts) {
    bool found = false;
    fields_.some_items(list, FieldPath(), [&](const Node& item, const FieldPath& /*at*/) {
      const bool own = counts(item);
      found = found || own;
      return own;
    });
    return found;
  }
  std::string_view text(const Node& from, Path path = {}) {
    std::string_view found;
    has(from, path, [&](const Node& node) {
      if (node.kind() == ValueKind::kString) found = node.string();
      return !found.empty();
    });
    return found;
  }
  std::optional<bool> flag(const Node& from, Path path = {}) {
    std::optional<bool> found;
    has(from, path, [&](const Node& node) {
      if (node.kind() == ValueKind::kBool) found = node.boolean();
      return found.has_value();
    });
    return found;
  }

  // Returns whether there was anything to add.
  bool note(SecurityTraits traits, bool applies = true) {
    if (applies) traits_ |= traits;
    return applies && traits != 0;
  }

  // What the securityContext of a pod or of a container rules out.
  struct Precautions {
    bool not_root = false;
    bool seccomp = false;
  };

  // Reads the fields that both kinds of securityContext have.
  Precautions read_shared(const Node& context) {
    note(security::kAppArmor, text(context, {"appArmorProfile", "type"}) == "Unconfined");
    note(security::kHostProcess, flag(context, {"windowsOptions", "hostProcess"}) == true);
    note(security::kRootUser, has(context, {"runAsUser"}, [](const Node& user) {
           return user.kind() == ValueKind::kNumber && user.integer() == 0;
         }));
    has(context, {"seLinuxOptions"}, [&](const Node& options) {
      const bool named = !text(options, {"user"}).empty() || !text(options, {"role"}).empty();
      return note(named ? security::kSeLinux : selinux_traits(text(options, {"type"})));
    });
    const std::optional<bool> not_root = flag(context, {"runAsNonRoot"});
    note(security::kMayBeRoot, not_root == false);
    const std::string_view seccomp = text(context, {"seccompProfile", "type"});
    note(security::kUnconfined, seccomp == "Unconfined");
    return {not_root == true, !seccomp.empty()};
  }

  void read_pod_context(const Node& context) {
    of_pod_ = read_shared(context);
    any_item(member(context, "sysctls"), [&](const Node& sysctl) {
      const std::string_view name = text(sysctl, {"name"});
      return note(sysctl_traits(name), !name.empty());
    });
  }

  void read_container_context(const Node& context) {
    const Precautions own = read_shared(context);
    note(security::kMayBeRoot, !own.not_root && !of_pod_.not_root);
    note(security::kNoSeccomp, !own.seccomp && !of_pod_.seccomp);
    note(security::kMayEscalate, flag(context, {"allowPrivilegeEscalation"}) != false);
    note(security::kPrivileged, flag(context, {"privileged"}) == true);
    note(security::kProcMount, text(context, {"procMount"}) == "Unmasked");
    has(context, {"capabilities", "add"}, [&](const Node& added) {
      return any_item(added, [&](const Node& name) { return note(capability_traits(text(name))); });
    });
    const bool drops_all = has(context, {"capabilities", "drop"}, [&](const Node& dropped) {
      return any_item(dropped, [&](const Node& name) { return text(name) == "ALL"; });
    });
    note(security::kKeepsCapabilities, !drops_all);
  }

  // Of a probe, or of a handler in `lifecycle`.
  bool read_hosts(const Node& handler) {
    return note(security::kHostProbe, !text(handler, {"httpGet", "host"}).empty() ||
                                          !text(handler, {"tcpSocket", "host"}).empty());
  }

  void read_container(const Node& container) {
    Node context;
    each_member(container, [&](std::string_view key, const Node& value) {
      if (key == "securityContext") {
        context = value;
      } else if (key == "livenessProbe" || key == "readinessProbe" || key == "startupProbe") {
        read_hosts(value);
      } else if (key == "lifecycle") {
        for (const std::string_view handler : {"postStart", "preStop"}) {
          has(value, {handler}, [&](const Node& each) { return read_hosts(each); });
        }
      } else if (key == "ports") {
        note(security::kHostPort, any_item(value, [&](const Node& port) {
               const Node number = member(port, "hostPort");
               return number.kind() == ValueKind::kNumber && number.integer() != 0;
             }));
      }
    });
    read_container_context(context);
  }

  void read_volume(const Node& volume, const SnapshotPod& pod) {
    if (!pod.claim_templates.empty() && is_replaced_by_claim(pod, text(volume, {"name"}))) return;
    each_member(volume, [&](std::string_view key, const Node& source) {
      const SecurityTraits traits = volume_traits(key);
      note(traits, traits != 0 && source.kind() == ValueKind::kMap);
    });
  }

  ObjectFields<Node, Report>& fields_;
  SecurityTraits traits_ = 0;
  Precautions of_pod_;
};

}  // namespace tightfit
