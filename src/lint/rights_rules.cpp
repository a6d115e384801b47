// SPDX-License-Identifier: Apache-2.0
// Follows a ConfigMap to the pods that mount it, and their service account to its roles.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <deque>
#include <string>
#include <vector>

#include "lint/deployment_rules.hpp"

namespace tightfit {
namespace {

struct SchedulerRight {
  std::string_view group;
  std::string_view resource;
  std::string_view verb{};  // "": list and watch
  std::string_view name{};  // of the only object that is needed, so that a Role is enough
};

// A scheduler binds no pod until all its informers have listed their objects. Source: the informers
// of the default plugins in 1.34.
constexpr SchedulerRight kSchedulerRights[] = {{"", "nodes"},
                                               {"", "pods"},
                                               {"", "pods/binding", "create"},
                                               {"", "namespaces"},
                                               {"", "services"},
                                               {"", "replicationcontrollers"},
                                               {"", "persistentvolumes"},
                                               {"", "persistentvolumeclaims"},
                                               {"apps", "replicasets"},
                                               {"apps", "statefulsets"},
                                               {"policy", "poddisruptionbudgets"},
                                               {"storage.k8s.io", "storageclasses"},
                                               {"storage.k8s.io", "csinodes"},
                                               {"storage.k8s.io", "csidrivers"},
                                               {"storage.k8s.io", "csistoragecapacities"},
                                               {"storage.k8s.io", "volumeattachments"},
                                               {"resource.k8s.io", "deviceclasses"},
                                               {"resource.k8s.io", "resourceclaims"},
                                               {"resource.k8s.io", "resourceslices"}};

// Returns an empty value where the path ends early.
const Value& below(const Value* value, std::initializer_list<std::string_view> path) {
  static const Value kNothing;
  for (const std::string_view key : path) value = value == nullptr ? nullptr : value->find(key);
  return value == nullptr ? kNothing : *value;
}

bool role_grants(const Value* role, const SchedulerRight& right, std::string_view verb) {
  return std::ranges::any_of(below(role, {"rules"}).items, [&](const Value* rule) {
    const auto lists = [&](std::string_view key, std::string_view name) {
      return std::ranges::any_of(below(rule, {key}).items, [&](const Value* item) {
        return item->text == name || item->text == "*";
      });
    };
    return lists("apiGroups", right.group) && lists("resources", right.resource) &&
           lists("verbs", verb) &&
           (below(rule, {"resourceNames"}).items.empty() || lists("resourceNames", right.name));
  });
}

class SchedulerManifests {
 public:
  SchedulerManifests(std::string_view file, std::size_t offset_of_config) {
    for (const std::string_view text : split_documents(file)) {
      const Value* const root = documents_.emplace_back(parse_document(text)).root;
      if (root == nullptr) continue;
      const std::vector<const Value*>& items = below(root, {"items"}).items;
      for (const Value* object : items.empty() ? std::vector{root} : items) {
        objects_.push_back(object);
        if (text.data() + object->offset <= file.data() + offset_of_config) config_map_ = object;
      }
    }
  }

  // Returns "" if no workload of the file mounts the ConfigMap.
  std::string account() const {
    const std::string& name = below(config_map_, {"metadata", "name"}).text;
    for (const Value* object : objects_) {
      const Value& pod = below(object, {"spec", "template", "spec"});
      for (const Value* volume : below(&pod, {"volumes"}).items) {
        if (!name.empty() && below(volume, {"configMap", "name"}).text == name) {
          return below(&pod, {"serviceAccountName"}).text;
        }
      }
    }
    return "";
  }

  // Helm and kustomize fill in namespaces later, so the account's name alone counts.
  std::vector<std::string> roles_of(const std::string& account,
                                    std::string_view kind_ends_with) const {
    std::vector<std::string> roles;
    for (const Value* object : objects_) {
      if (!below(object, {"kind"}).text.ends_with(kind_ends_with)) continue;
      for (const Value* subject : below(object, {"subjects"}).items) {
        if (below(subject, {"name"}).text == account || below(subject, {"kind"}).text == "Group") {
          roles.push_back(below(object, {"roleRef", "name"}).text);
        }
      }
    }
    return roles;
  }

  // A role whose rules the file does not show may grant anything.
  bool may_grant(const std::string& role, const SchedulerRight& right,
                 std::string_view verb) const {
    const bool is_class = right.resource == "storageclasses";
    bool is_shown = false;
    for (const Value* object : objects_) {
      if (!below(object, {"kind"}).text.ends_with(right.name.empty() ? "ClusterRole" : "Role") ||
          below(object, {"metadata", "name"}).text != role) {
        continue;
      }
      if (object->find("aggregationRule") != nullptr || role_grants(object, right, verb)) {
        return true;
      }
      is_shown = true;
    }
    if (role == "system:kube-scheduler") return !is_class && right.name.empty();
    if (role == "system:volume-scheduler") {
      return is_class || right.resource.starts_with("persistentvolume");
    }
    return !is_shown && role != "system:auth-delegator" &&
           role != "extension-apiserver-authentication-reader";
  }

 private:
  std::deque<Document> documents_;
  std::vector<const Value*> objects_;
  const Value* config_map_ = nullptr;
};

// The role system:kube-scheduler covers only the default scheduler's Lease.
void lint_lease_right(const RuleInput& input, const SchedulerManifests& manifests,
                      const std::string& account) {
  const Value& lease = below(input.root(), {"leaderElection", "resourceName"});
  const Value& elects = below(input.root(), {"leaderElection", "leaderElect"});
  if (lease.text.empty() || lease.text == "kube-scheduler" ||
      (elects.kind == ValueKind::kBool && !elects.boolean)) {
    return;
  }
  const std::vector<std::string> roles = manifests.roles_of(account, "RoleBinding");
  const auto may = [&](std::string_view verb) {
    return std::ranges::any_of(roles, [&](const std::string& role) {
      return manifests.may_grant(role, {"coordination.k8s.io", "leases", verb, lease.text}, verb);
    });
  };
  if (may("get") && may("update")) return;
  input.problems.add(
      rules::kMissingRights, lease.offset, "leaderElection.resourceName",
      fmt::format("this file does not let the service account {} get and update the Lease {}, so "
                  "the scheduler may never lead; bind the account to a Role with these rights",
                  quoted(account), quoted(lease.text)));
}

}  // namespace

void lint_rights(const RuleInput& input, const EmbeddedConfig& embedded, std::string_view file) {
  // With a kubeconfig the scheduler does not act as its service account.
  if (file.find("ClusterRoleBinding") == file.npos ||
      !below(input.root(), {"clientConnection", "kubeconfig"}).text.empty()) {
    return;
  }
  const SchedulerManifests manifests(file, embedded.offsets[embedded.offsets.size() / 2]);
  const std::string account = manifests.account();
  const std::vector<std::string> roles = manifests.roles_of(account, "ClusterRoleBinding");
  // If the file binds the scheduler's role to another account, one of the two names is a slip.
  if (account.empty() || (roles.empty() && file.find("system:kube-scheduler") == file.npos)) return;
  if (file.find("--leader-elect=false") == file.npos &&
      file.find("--leader-elect-resource-name") == file.npos) {
    lint_lease_right(input, manifests, account);
  }
  std::vector<std::string> missing;
  for (const SchedulerRight& right : kSchedulerRights) {
    const auto may = [&](std::string_view verb) {
      return std::ranges::any_of(
          roles, [&](const std::string& role) { return manifests.may_grant(role, right, verb); });
    };
    if (right.verb.empty() ? may("list") && may("watch") : may(right.verb)) continue;
    missing.push_back(
        fmt::format("{}{}{}", right.resource, right.group.empty() ? "" : ".", right.group));
  }
  if (missing.empty()) return;
  input.problems.add(
      rules::kMissingRights, input.root()->offset, "",
      fmt::format("the ClusterRoles that this file gives the service account {} lack rights on {}, "
                  "so a scheduler of 1.34 or later may bind no pod; bind the account to "
                  "system:kube-scheduler and system:volume-scheduler",
                  quoted(account), fmt::join(missing, ", ")));
}

}  // namespace tightfit
