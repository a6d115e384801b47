// SPDX-License-Identifier: Apache-2.0
#include "lint/deployment_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>

namespace tightfit {

namespace {

std::size_t offset_or_kind(const RuleInput& input, std::string_view key) {
  const Member* member = input.root()->member(key);
  return member != nullptr ? member->offset : field_offset(*input.root(), "kind");
}

// A static pod cannot mount a ConfigMap. cloud-init, Cluster API and Butane write files to hosts.
bool may_be_on_a_host(const EmbeddedConfig* embedded) {
  return embedded == nullptr || embedded->field.ends_with(".content") ||
         embedded->field.ends_with(".contents.inline");
}

struct Installer {
  std::string_view name;
  std::string_view in_version;  // of its kubelets
  std::string_view kubeconfig;
};

// The last one leaves no mark, so it stands for all others.
constexpr Installer kInstallers[] = {
    {"k3s", "+k3s", "/var/lib/rancher/k3s/server/cred/scheduler.kubeconfig"},
    {"RKE2", "+rke2", "/var/lib/rancher/rke2/server/cred/scheduler.kubeconfig"},
    {"k0s", "+k0s", "/var/lib/k0s/pki/scheduler.conf"},
    {"kubeadm", "", "/etc/kubernetes/scheduler.conf"}};

// Source: Options.ApplyTo of cmd/kube-scheduler applies deprecated flags only without --config.
void lint_kubeconfig(const RuleInput& input, const EmbeddedConfig* embedded) {
  if (!may_be_on_a_host(embedded)) return;
  const std::string version = input.options.cluster ? input.options.cluster->kubelet_version : "";
  const Installer& own = *std::ranges::find_if(kInstallers, [&](const Installer& each) {
    return version.find(each.in_version) != version.npos;
  });
  const Value* connection = input.root()->find("clientConnection");
  const Value* path = connection == nullptr ? nullptr : connection->find("kubeconfig");
  if (path == nullptr) {
    input.problems.add(
        rules::kNoKubeconfig, offset_or_kind(input, "clientConnection"),
        "clientConnection.kubeconfig",
        fmt::format("not set, and --kubeconfig is ignored with --config; {} needs it ({}: {}), a "
                    "Deployment does not",
                    own.in_version.empty() ? "a static pod" : "the cluster's own scheduler",
                    own.name, own.kubeconfig));
    return;
  }
  const Installer* const named = std::ranges::find(kInstallers, path->text, &Installer::kubeconfig);
  // A redacted snapshot has only the minor, so it shows no installer.
  if (std::ranges::count(version, '.') < 2 || named == std::end(kInstallers) || named == &own) {
    return;
  }
  input.problems.add(rules::kForeignKubeconfig, path->offset, "clientConnection.kubeconfig",
                     fmt::format("this is the path of {}, but the nodes run {}, and the scheduler "
                                 "does not start without the file; {} has it at {}",
                                 named->name, visible_text(version), own.name, own.kubeconfig));
}

enum class LeaseUse : std::uint8_t { kNone, kOfCluster, kOwn };

// Source: SetDefaults_KubeSchedulerConfiguration. The --leader-elect flags override the file.
LeaseUse lease_use(const RuleInput& input) {
  const Value* election = field(input.root(), "leaderElection", input.findings());
  const auto is_default = [&](std::string_view key, std::string_view usual) {
    const std::string_view value = string_field(election, key, "", input.findings()).value_or("");
    return value.empty() || value == usual;
  };
  if (!bool_field(election, "leaderElect", true, input.findings()).value_or(false)) {
    return LeaseUse::kNone;
  }
  return is_default("resourceName", "kube-scheduler") &&
                 is_default("resourceNamespace", "kube-system")
             ? LeaseUse::kOfCluster
             : LeaseUse::kOwn;
}

// The only scheduler of a small cluster often runs without leader election, from a file on a host.
void lint_second_default(const RuleInput& input, const EmbeddedConfig* embedded, LeaseUse lease) {
  if (lease == LeaseUse::kOfCluster || (lease == LeaseUse::kNone && may_be_on_a_host(embedded))) {
    return;
  }
  input.problems.add(
      rules::kSecondDefaultScheduler, offset_or_kind(input, "profiles"), "profiles",
      std::string("a profile is default-scheduler, and this scheduler ") +
          (lease == LeaseUse::kNone ? "runs without leader election" : "has a Lease of its own") +
          "; beside the cluster's scheduler, both would bind the same pods and may overfill nodes; "
          "give the profile another schedulerName");
}

void lint_lease(const RuleInput& input) {
  input.problems.add(
      rules::kSharedLease, offset_or_kind(input, "leaderElection"), "leaderElection.resourceName",
      "no profile is default-scheduler, but the Lease is kube-system/kube-scheduler, so only one "
      "of the two schedulers would run; name a Lease of its own");
}

}  // namespace

void lint_deployment(const RuleInput& input, const EmbeddedConfig* embedded,
                     std::string_view file) {
  using Origin = EmbeddedConfig::Origin;
  const TargetKind target = input.options.target.kind;
  if (input.root() == nullptr || input.config.bare_args || target == TargetKind::kEks ||
      target == TargetKind::kAks) {
    return;
  }
  LeaseUse lease = lease_use(input);
  bool flags_name_lease = false;
  if (embedded != nullptr) {
    if (embedded->origin == Origin::kInstaller || embedded->origin == Origin::kHelmValues ||
        embedded->field.ends_with("rawConfig")) {
      return;
    }
    if (embedded->origin == Origin::kLaterDocument) {
      input.problems.add(rules::kLaterDocument, input.root()->offset, "",
                         "kube-scheduler reads only the first document of a file; give it this one "
                         "in a file of its own");
    }
    lint_rights(input, *embedded, file);
    if (file.find("--leader-elect=false") != file.npos) {
      lease = LeaseUse::kNone;
    } else if (file.find("--leader-elect-resource-name") != file.npos) {
      flags_name_lease = true;
    }
  }
  const auto& profiles = input.config.profiles;
  if (std::any_of(profiles.begin(), profiles.end(), [](const DecodedProfile& profile) {
        return profile.name == "default-scheduler";
      })) {
    lint_kubeconfig(input, embedded);
    if (!flags_name_lease) lint_second_default(input, embedded, lease);
  } else if (!flags_name_lease && lease == LeaseUse::kOfCluster) {
    lint_lease(input);
  }
}

}  // namespace tightfit
