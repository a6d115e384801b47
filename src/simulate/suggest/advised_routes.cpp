// SPDX-License-Identifier: Apache-2.0
// The steps and the files of the options that `suggest` offers.
#include <fmt/format.h>

#include <algorithm>

#include "simulate/suggest/advice.hpp"

namespace tightfit {
namespace {

std::vector<UserStep> requests_for_input(const Suggestion& suggestion, const Advice& advice) {
  std::vector<UserStep> steps;
  const auto has = [&](CaveatId id) {
    return std::ranges::count(advice.caveats, id, &Caveat::id) > 0;
  };
  if (std::ranges::any_of(advice.caveats, [](const Caveat& each) {
        return each.decides() &&
               (each.kind == CaveatKind::kIncompleteInput || each.kind == CaveatKind::kNotInInput);
      })) {
    steps.push_back({"Make a complete dump and ask again.", {{Tool::kDump}}});
    if (suggestion.withheld != Withheld::kLacksPods) {
      steps.back().text += " If nothing is missing, pass --assume-complete.";
    }
  }
  if (has(CaveatId::kMissingNodePools)) {
    steps.push_back({"Save Karpenter's objects, and ask again with -f karpenter.json as well.",
                     {{.arguments = {"get", "nodepools,nodeclaims", "-o", "json"},
                       .output = "karpenter.json"}}});
  }
  if (has(CaveatId::kJobsWithoutHistory)) {
    steps.push_back(
        {"Record the pods. This command ends by itself after a day.", {{Tool::kRecorder}}});
    steps.push_back({"Then ask again.", {{Tool::kSuggest, {"--trace", "day.json"}}}});
  }
  if (advice.unjudged == Unjudged::kUnknownRelease) {
    const ChartRelease& release = *suggestion.situation->today.release;
    steps.push_back(
        {"Save the configuration of the Helm release, and ask again with -c today.yaml.",
         {{.arguments = {"get", "configmap", "-n", release.namespace_name, release.name + "-config",
                         "-o", "yaml"},
           .output = "today.yaml"}}});
  }
  return steps;
}

SuggestedFiles files_of_option(const Suggestion& suggestion, const Option& option) {
  const Situation& cluster = *suggestion.situation;
  const TriedCandidate& tried = suggestion.tried_of(option);
  SuggestedFiles made;
  if (option.changes.candidate() != 0) {
    made = suggested_files(tried.candidate, cluster.today, cluster.semantics, *cluster.snapshot);
  }
  if (option.changes.has(ChangeRole::kPlacement)) {
    add_restart_files(tried.restarts, made);
  }
  return made;
}

// Returns the subfolder that the files need, because another option has other ones of their names.
std::string merge_files(const SuggestedFiles& made, std::size_t option, SuggestedFiles& all) {
  constexpr std::array kLists = {&SuggestedFiles::files, &SuggestedFiles::tools};
  std::string subfolder;
  for (const auto list : kLists) {
    for (const SuggestedFile& file : made.*list) {
      const auto same = std::ranges::find(all.*list, file.name, &SuggestedFile::name);
      if (same != (all.*list).end() && same->text != file.text) {
        subfolder = fmt::format("option-{}/", option);
      }
    }
  }
  for (const auto list : kLists) {
    for (const SuggestedFile& file : made.*list) {
      if (std::ranges::count(all.*list, subfolder + file.name, &SuggestedFile::name) > 0) continue;
      (all.*list).push_back({subfolder + file.name, file.text});
    }
  }
  return subfolder;
}

}  // namespace

void add_routes(const Suggestion& suggestion, Advice& advice) {
  using enum AdvisedRoute::Means;
  const Situation& cluster = *suggestion.situation;
  advice.requests = requests_for_input(suggestion, advice);
  for (const std::size_t place : suggestion.offered()) {
    const Option& option = suggestion.options[place];
    const SuggestedFiles made = files_of_option(suggestion, option);
    const std::string subfolder = merge_files(made, place, advice.files);
    std::vector all = {kOnly};
    if (option.changes.candidate() != 0 &&
        suggestion.tried_of(option).candidate.route == Route::kFileOrChart) {
      advice.chart_problem = why_no_chart(cluster.today, cluster.semantics);
      if (made.chart) all = {kChart, kOwnScheduler};
      // One scheduler cannot collide with itself. Whoever passes its file can also change its
      // image.
      if (cluster.today.has_file() || !suggestion.tried_of(option).candidate.needs_plugin) {
        std::ranges::reverse(all);
      }
    }
    for (const AdvisedRoute::Means means : all) {
      AdvisedRoute& route = advice.routes.emplace_back(AdvisedRoute{place, means, subfolder});
      const StepContext context{suggestion, option, made, made.chart && means != kOwnScheduler};
      for (const PlannedChange* each : option.changes.list) {
        each->add_steps(context, route.procedure);
      }
    }
  }
}

}  // namespace tightfit
