// SPDX-License-Identifier: Apache-2.0
#include "kube/source/live_cluster.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdio>
#include <deque>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kube/objects/cluster_release.hpp"
#include "kube/source/byte_source.hpp"
#include "kube/source/input_gaps.hpp"
#include "kube/source/kubectl_errors.hpp"
#include "kube/source/object_reader.hpp"

namespace tightfit {
namespace {

// Lets `read` take kubectl's output. Returns why kubectl failed, or "".
template <typename Read>
std::string run_kubectl(const SnapshotInputs& inputs, const std::vector<std::string>& words,
                        KubectlErrors& errors, Progress* progress, Read read) {
  std::vector<std::string> command = {"kubectl"};
  const auto hand_on = [&](const char* flag, const std::string& value) {
    if (!value.empty()) command.push_back(flag + value);
  };
  hand_on("--kubeconfig=", inputs.kubeconfig);
  hand_on("--context=", inputs.context);
  hand_on("--request-timeout=", inputs.request_timeout);
  command.insert(command.end(), words.begin(), words.end());
  const auto show = [](const std::string& text) { std::fputs(text.c_str(), stderr); };
  CommandSource source(
      std::move(command), [&](std::string_view piece) { show(errors.add(piece)); }, progress);
  read(source);
  // If kubectl is still running, it is not the reason why its output cannot be read.
  std::string failure = source.ended() ? source.finish() : "";
  show(errors.finish());
  return failure.empty() || errors.summary().empty() ? failure : errors.summary();
}

bool is_forbidden(const KubectlErrors& errors, std::string_view resource) {
  return std::count(errors.forbidden().begin(), errors.forbidden().end(), resource) != 0;
}

// Asks again for what was forbidden, in the namespace of -n or of kubectl's context.
void read_own_namespace(const SnapshotInputs& inputs, const KubectlErrors& errors,
                        ObjectReader& reader, Progress* progress) {
  std::string kinds = "pods";
  for (const char* resource :
       {"services", "replicasets.apps", "statefulsets.apps", "replicationcontrollers",
        "poddisruptionbudgets.policy", "limitranges", "resourcequotas", "persistentvolumeclaims"}) {
    if (is_forbidden(errors, resource)) kinds.append(",").append(resource);
  }
  std::vector<std::string> words = {"get", kinds, "--output=json"};
  if (!inputs.namespace_name.empty()) words.push_back("--namespace=" + inputs.namespace_name);
  read_kubectl(inputs, words, reader, progress);
}

// Whether pods have claims, or request extended resources, which DeviceClasses may provide.
bool may_use_devices(const std::deque<SnapshotPod>& pods) {
  const auto is_extended = [](const ResourceList::Entry& entry) {
    return entry.first.find('/') != std::string::npos;
  };
  const auto requests = [&](const Container& container) {
    return std::any_of(container.requests.begin(), container.requests.end(), is_extended) ||
           std::any_of(container.limits.begin(), container.limits.end(), is_extended);
  };
  return std::any_of(pods.begin(), pods.end(), [&](const SnapshotPod& pod) {
    const std::vector<Container>& containers = pod.pod.containers;
    return !pod.resource_claims.empty() ||
           std::any_of(containers.begin(), containers.end(), requests);
  });
}

// What is lost if a kind is forbidden that does not change where a pod goes; "" for other kinds.
// Roles that were written for an earlier tightfit lack these.
std::string_view optional_kind(std::string_view resource) {
  if (resource == "resourcequotas") return "ResourceQuotas";
  if (resource == "deployments.apps") return "update strategies of Deployments";
  return resource == "daemonsets.apps" ? "update strategies of DaemonSets" : "";
}

}  // namespace

std::string read_kubectl(const SnapshotInputs& inputs, const std::vector<std::string>& words,
                         ObjectReader& reader, Progress* progress) {
  KubectlErrors errors;
  return run_kubectl(inputs, words, errors, progress,
                     [&](ByteSource& source) { reader.read(source, "kubectl"); });
}

void add_kubectl_failure(const std::string& failure, bool enough, Snapshot& snapshot) {
  if (failure.empty()) return;
  if (enough && snapshot.errors.empty()) {
    add_gap(snapshot.record, {GapReason::kListingFailed, "kubectl: " + failure, ""});
  } else {
    // If the command failed, that explains why its output cannot be read.
    snapshot.errors = {{FilePosition{"kubectl", 0, 0}, failure}};
  }
}

bool read_live_cluster(const SnapshotInputs& inputs, ObjectReader& reader, Snapshot& snapshot,
                       Progress* progress) {
  KubectlErrors errors;
  std::vector<std::string> words = {"get", std::string(kClusterKinds), "--all-namespaces",
                                    "--output=json"};
  if (inputs.managed_fields) words.emplace_back("--show-managed-fields");
  const std::string failure = run_kubectl(
      inputs, words, errors, progress, [&](ByteSource& source) { reader.read(source, "kubectl"); });
  if (!failure.empty() && !errors.only_forbidden()) {
    add_kubectl_failure(failure, !snapshot.nodes.empty(), snapshot);
    return false;
  }
  if (is_forbidden(errors, "pods") || is_forbidden(errors, "nodes")) {
    add_gap(snapshot.record, {GapReason::kForbidden, failure + " at the cluster scope",
                              "ask an administrator for access or for a tightfit snapshot"});
    if (is_forbidden(errors, "pods")) read_own_namespace(inputs, errors, reader, progress);
    return false;
  }
  snapshot.record.listed_pods =
      std::count_if(snapshot.pods.begin(), snapshot.pods.end(),
                    [](const SnapshotPod& pod) { return pod.state != PodState::kTemplate; });
  if (failure.empty()) return true;
  std::vector<std::string_view> lost(errors.forbidden().size());
  std::transform(errors.forbidden().begin(), errors.forbidden().end(), lost.begin(), optional_kind);
  // A quota decides whether the pods of a manifest are created at all.
  const bool needs_quotas = !inputs.manifests.empty() && is_forbidden(errors, "resourcequotas");
  if (!needs_quotas && std::count(lost.begin(), lost.end(), "") == 0) {
    snapshot.warnings.push_back(
        {FilePosition{"kubectl", 0, 0},
         fmt::format("{}: {} are not considered", failure, fmt::join(lost, ", "))});
    return true;
  }
  add_gap(snapshot.record,
          {GapReason::kForbiddenKinds, failure, "ask an administrator for access"});
  return false;
}

void read_live_devices(const SnapshotInputs& inputs, ObjectReader& reader, Snapshot& snapshot,
                       Progress* progress) {
  // For one kind that the API server lacks, kubectl prints none.
  KubectlErrors errors;
  std::string served;
  std::string failure =
      run_kubectl(inputs, {"get", "--raw", "/apis/resource.k8s.io/v1"}, errors, nullptr,
                  [&](ByteSource& source) { served = TextWindow(source).text(); });
  if (failure.find("(NotFound)") != std::string::npos) return;
  if (failure.empty()) {
    if (served.find("\"resourceslices\"") == std::string::npos) return;
    const bool has_rules = served.find("\"devicetaintrules\"") != std::string::npos;
    const std::string kinds = "deviceclasses,resourceslices,resourceclaims,resourceclaimtemplates";
    failure = read_kubectl(inputs,
                           {"get", kinds + (has_rules ? ",devicetaintrules" : ""),
                            "--all-namespaces", "--output=json"},
                           reader, progress);
    if (failure.empty() && !snapshot.errors.empty()) failure = snapshot.errors.front().message;
    // Before 1.37 they are in another version, if the cluster has enabled them.
    if (failure.empty() && !has_rules) {
      failure =
          read_kubectl(inputs, {"get", "devicetaintrules", "--output=json"}, reader, progress);
      if (failure.find("doesn't have a resource type") != std::string::npos) failure.clear();
    }
    snapshot.errors.clear();
  }
  snapshot.record.listed_devices = failure.empty();
  if (!failure.empty() && may_use_devices(snapshot.pods)) {
    snapshot.warnings.push_back(
        {FilePosition{"kubectl", 0, 0}, failure + ": DRA devices are not considered"});
  }
}

void read_server_release(const SnapshotInputs& inputs, InputRecord& record) {
  KubectlErrors errors;
  std::string release;
  run_kubectl(inputs, {"get", "--raw", "/version"}, errors, nullptr, [&](ByteSource& source) {
    release = server_release(TextWindow(source).text());  // which holds more than this answer
  });
  if (release.empty()) return;
  record.version = release;
  record.version_source = "server";
}

}  // namespace tightfit
