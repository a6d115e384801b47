// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/files.hpp"

#include <fmt/format.h>

#include <string_view>

namespace tightfit {
namespace {

std::string indented_lines(std::string_view lines, std::size_t spaces) {
  std::string text;
  for (const char c : lines) {
    if (text.empty() || text.back() == '\n') text.append(spaces, ' ');
    text += c;
  }
  return text;
}

std::string chart_values(std::string config, Semantics semantics, const Snapshot& snapshot) {
  constexpr std::string_view kProfile = "\nprofiles:\n  - ";
  config.insert(config.find(kProfile) + kProfile.size(), "schedulerName: tightfit\n    ");
  return fmt::format(
      "# Values for configs/deploy/chart. Its README says what routing risks.\n"
      "{}clusterSize:\n  nodes: {}\n  pods: {}\nconfig:\n{}",
      can_route(semantics)
          ? "routing:\n  pods: all\n"
          : "# Before Kubernetes 1.36, route pods with Kyverno, or by their schedulerName.\n",
      snapshot.nodes.size(), snapshot.pods.size(), indented_lines(config, 2));
}

}  // namespace

bool needs_plugin(const Candidate& candidate) {
  return candidate.text.find("name: TightFit\n") != std::string::npos;
}

std::vector<SuggestedFile> suggested_files(const Candidate& candidate, Target target,
                                           const Snapshot& snapshot) {
  if (target.kind == TargetKind::kEks) return {{"eks.json", candidate.text}};
  const std::string head = fmt::format("# {}, by tightfit suggest.\n", candidate.name());
  if (target.kind == TargetKind::kAks) {
    return {{"aks.yaml", head +
                             "apiVersion: aks.azure.com/v1alpha1\nkind: SchedulerConfiguration\n"
                             "metadata:\n  name: upstream\nspec:\n  rawConfig: |\n" +
                             indented_lines(candidate.text, 4)}};
  }
  std::vector<SuggestedFile> files = {{"scheduler.yaml", head + candidate.text}};
  if (target.kind == TargetKind::kTightFit) {
    files.push_back(
        {"values.yaml", head + chart_values(candidate.text, target.semantics, snapshot)});
  }
  return files;
}

}  // namespace tightfit
