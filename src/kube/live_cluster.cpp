// SPDX-License-Identifier: Apache-2.0
#include "kube/live_cluster.hpp"

#include <algorithm>
#include <cstdio>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kube/byte_source.hpp"
#include "kube/cluster_release.hpp"
#include "kube/input_gaps.hpp"
#include "kube/kubectl_errors.hpp"
#include "kube/object_reader.hpp"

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
  const std::string failure =
      run_kubectl(inputs, {"get", std::string(kClusterKinds), "--all-namespaces", "--output=json"},
                  errors, progress, [&](ByteSource& source) { reader.read(source, "kubectl"); });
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
  // Quotas do not change where a pod goes, and roles that were written for tightfit may lack them.
  if (errors.forbidden() == std::vector<std::string>{"resourcequotas"}) {
    snapshot.warnings.push_back(
        {FilePosition{"kubectl", 0, 0}, failure + ": ResourceQuotas are not considered"});
    return true;
  }
  add_gap(snapshot.record,
          {GapReason::kForbiddenKinds, failure, "ask an administrator for access"});
  return false;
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
