// SPDX-License-Identifier: Apache-2.0
#include "cli/node_autoscaler_options.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <optional>

#include "base/text.hpp"

namespace tightfit::cli {

void NodeAutoscalerOptions::define(CLI::App& app) {
  constexpr const char* kGroup = "Node autoscaler";
  only(app.add_option("--autoscaler", name_,
                      "Assume this node autoscaler. Default: the one that the input shows.")
           ->type_name("NAME")
           ->group(kGroup),
       {"cluster-autoscaler", "karpenter"});
  filled(app.add_option(
                "--autoscaler-flag", flags_,
                "Set a flag of the node autoscaler, such as skip-nodes-with-local-storage=false. "
                "May be repeated. Default: the flags of the autoscaler's pod.")
             ->type_name("NAME=VALUE")
             ->allow_extra_args(false)
             ->group(kGroup));
}

Result<NodeAutoscaling, Failure> NodeAutoscalerOptions::find(
    const Snapshot& snapshot, Semantics semantics, const std::vector<std::string>& groups) const {
  const auto refuse = [](const std::string& problem) {
    return Failure{ExitCode::kUsage, {"--autoscaler-flag: " + problem}};
  };
  const bool karpenter = name_ == "karpenter";
  ClusterAutoscalerFlags own;
  for (const std::string& flag : flags_) {
    const bool is_karpenters = KarpenterFlags::has(flag);
    if (karpenter && !is_karpenters) {
      return refuse(
          "Karpenter takes its settings from NodePools; pass them with -f. Its flags are "
          "preference-policy, ignore-dra-requests and feature-gates");
    }
    const std::string problem = is_karpenters ? KarpenterFlags().set(flag) : own.set(flag);
    if (!problem.empty()) return refuse(problem);
  }
  for (const auto& [group, least] : own.min_sizes) {
    if (least < 0 || least > own.max_sizes.at(group)) {
      return refuse("nodes must be MIN:MAX:GROUP with 0 <= MIN <= MAX");
    }
  }
  const ClusterAutoscalerFlags of_pod = find_node_autoscaling(snapshot, semantics, {}, {}).flags;
  std::erase_if(own.min_sizes, [&](const auto& each) {
    return of_pod.min_sizes.contains(each.first) || !find_named_group(snapshot, each.first).empty();
  });
  for (const std::string& group : groups) own.min_sizes.erase(group);
  if (!own.min_sizes.empty() && !groups.empty()) {
    return refuse(fmt::format("there is no node group {}; the groups are: {}",
                              tightfit::quoted(own.min_sizes.begin()->first),
                              fmt::join(groups, ", ")));
  }
  if (!own.min_sizes.empty()) {
    return refuse("no node has the label of node group " +
                  tightfit::quoted(own.min_sizes.begin()->first));
  }
  const NodeAutoscaler* chosen = nullptr;
  if (!name_.empty()) {
    chosen = karpenter ? &kKarpenterKind : &kClusterAutoscalerKind;
  }
  return find_node_autoscaling(snapshot, semantics, chosen, flags_, groups);
}

}  // namespace tightfit::cli
