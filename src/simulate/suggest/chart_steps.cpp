// SPDX-License-Identifier: Apache-2.0
// The steps that put a configuration into the cluster with the chart, and that take it out again.
#include <fmt/format.h>

#include <set>

#include "base/require.hpp"
#include "base/version.hpp"
#include "explain/phrases.hpp"
#include "simulate/suggest/scheduler_steps.hpp"

namespace tightfit {
namespace {

using ToolArguments = std::vector<ToolArgument>;

std::string listed_set(const std::set<std::string>& names) {
  return listed_names(std::vector<std::string>(names.begin(), names.end()));
}

ToolCall helm_upgrade(const ChartPlan& plan, ToolArguments more) {
  more.insert(more.begin(), {"upgrade", plan.name, path_argument(kChartFolder), "-n",
                             plan.namespace_name, "--reuse-values"});
  return {Tool::kHelm, std::move(more)};
}

ToolArgument own_repository() { return {ToolArgument::Kind::kImage, "image.repository="}; }

UserStep build_image(const ChartPlan& plan) {
  return {
      fmt::format(
          "Build the image with our plugin, and push it. Do this on Linux for {}. First set SOURCE "
          "to a clone of tightfit {}, and REGISTRY to a registry that your nodes can pull from.",
          plan.architecture.empty() ? "amd64" : plan.architecture, kVersion),
      {{Tool::kImageScript, {{ToolArgument::Kind::kImage, ""}, plan.minor}}}};
}

// Returns sentences, each after a space.
std::string explain_unrouted(const UnroutedPods& unrouted) {
  std::string text;
  if (!unrouted.schedulers.empty()) {
    std::string pods;
    if (!unrouted.resources.empty()) pods = "that request " + listed_set(unrouted.resources);
    if (!unrouted.namespaces.empty()) {
      pods += fmt::format("{}in {}", pods.empty() ? "" : ", and those ",
                          listed_set(unrouted.namespaces));
    }
    text += fmt::format(
        " Routing comes before a webhook that gives pods to {}. So the values leave out "
        "the pods {}. Two schedulers can overfill the nodes that they share.",
        listed_set(unrouted.schedulers), pods);
  }
  if (unrouted.bystanders > 0) {
    text +=
        fmt::format(" That also leaves out {} of the cluster's scheduler, so they are not packed.",
                    counted(static_cast<std::int64_t>(unrouted.bystanders), "pod"));
  }
  if (!unrouted.doubtful.empty()) {
    text += fmt::format(
        " Warning: if a webhook gives pods to {}, routing takes them away from it. Then add their "
        "namespaces to routing.exceptNamespaces in the values.",
        listed_set(unrouted.doubtful));
  }
  return text;
}

UserStep uninstall_release(const ChartPlan& plan) {
  return {
      "Stop routing, and remove the scheduler. The script replaces the waiting pods of "
      "Deployments, StatefulSets and DaemonSets. It keeps the scheduler while any other pod waits "
      "for it, such as a Job's or one without a controller. Then run it again later.",
      {helm_upgrade(plan, {"--set", "routing.pods=none"}),
       {Tool::kUnrouter, {"--uninstall", plan.namespace_name + "/" + plan.name}}}};
}

void install_release(const ChartPlan& plan, const ToolArgument& values, Procedure& out) {
  ToolArguments words = {"install", plan.name, path_argument(kChartFolder), "-n",
                         plan.namespace_name};
  if (plan.namespace_name != "kube-system") {
    words.emplace_back("--create-namespace");
    out.undo.insert(
        out.undo.begin(),
        {fmt::format("Delete the namespace {} if Helm has created it.", plan.namespace_name)});
  }
  words.insert(words.end(), {"-f", values});
  if (plan.needs_build) words.insert(words.end(), {"--set", own_repository()});
  words.emplace_back("--wait");
  out.change({fmt::format("Install the chart.{}{} Routing includes the pods of DaemonSets, because "
                          "otherwise kubelets can kill running pods during their updates. {}{}",
                          plan.is_stock ? " It runs Kubernetes' own kube-scheduler image." : "",
                          plan.routes ? " While a replica is Ready, it gets the new pods." : "",
                          kRiskOfTwoSchedulers, explain_unrouted(plan.unrouted)),
              {{Tool::kHelm, words}}},
             uninstall_release(plan));
  if (plan.routes) return;
  out.change({"Route the new pods to it. Before Kubernetes 1.36, this needs the feature gate "
              "MutatingAdmissionPolicy and its beta API. If the command fails, route with Kyverno "
              "before you go on.",
              {helm_upgrade(plan, {"--set", "routing.pods=all"})},
              "",
              kDeployPage},
             {"If you route with Kyverno, delete that policy."});
}

void upgrade_release(const ChartPlan& plan, const ToolArgument& values, Procedure& out) {
  ToolArguments words = {"-f", values};
  if (plan.needs_build) {
    words.insert(words.end(),
                 {"--set", own_repository(), "--set",
                  "stockImage.enabled=false,image.tag=,image.kubernetes=" + plan.minor});
  }
  if (!plan.architecture.empty()) {
    words.insert(words.end(), {"--set", "nodeSelector.kubernetes\\.io/arch=" + plan.architecture});
  }
  if (!plan.kept_tag.empty()) {
    words.insert(words.end(), {"--set-string", "image.tag=" + plan.kept_tag});
  }
  words.emplace_back("--wait");
  // Without a number, Helm rolls back to the previous revision, even if that one has failed.
  out.steps.push_back({"For the undo, note the revision whose status is deployed.",
                       {{Tool::kHelm, {"history", plan.name, "-n", plan.namespace_name}}}});
  out.change(
      {fmt::format("Change the scoring of the Helm release, and keep its {}other values.{}",
                   plan.needs_build ? "" : "image and its ",
                   plan.needs_plugin && !plan.kept_tag.empty()
                       ? fmt::format(" That image must be of tightfit {} or later.", kVersion)
                       : ""),
       {helm_upgrade(plan, words)}},
      {"Return to the REVISION that you have noted.",
       {{Tool::kHelm, {"rollback", plan.name, "REVISION", "-n", plan.namespace_name, "--wait"}}}});
}

}  // namespace

void add_chart_steps(const SuggestedFiles& made, Procedure& out) {
  TIGHTFIT_REQUIRE(made.chart.has_value());
  const ChartPlan& plan = *made.chart;
  if (plan.is_too_old) {
    out.steps.push_back(
        {fmt::format("The chart needs Kubernetes {} or later, so upgrade the cluster first.",
                     kFirstReleaseOfChart)});
  }
  if (plan.needs_build) out.steps.push_back(build_image(plan));
  const ToolArgument values = path_argument(made.files.back().name);
  if (plan.is_upgrade) return upgrade_release(plan, values, out);
  install_release(plan, values, out);
}

}  // namespace tightfit
