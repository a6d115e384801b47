// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/scheduler_steps.hpp"

#include <fmt/format.h>

#include "base/require.hpp"
#include "base/text.hpp"
#include "simulate/suggest/device_taint.hpp"
#include "simulate/suggest/suggestion.hpp"

namespace tightfit {
namespace {

// gcloud waits for its update by itself.
std::vector<ToolCall> set_provider_profile(Provider provider, std::string_view profile) {
  if (provider == Provider::kGke) {
    return {{Tool::kGcloud,
             {"container", "clusters", "update", "CLUSTER", "--location", "LOCATION",
              "--autoscaling-profile", std::string(profile)}}};
  }
  return {{Tool::kOc,
           {"patch", "scheduler", "cluster", "--type", "merge", "-p",
            fmt::format(R"({{"spec":{{"profile":"{}"}}}})", profile)}},
          {Tool::kSleep, {"60"}},  // The operator must first notice the change.
          {Tool::kOc,
           {"wait", "clusteroperator/kube-scheduler", "--for", "condition=Progressing=False",
            "--timeout", "30m"}}};
}

void change_provider_profile(const ProviderRules& rules, Procedure& out) {
  out.change({fmt::format("Let {} pack.", rules.title),
              set_provider_profile(rules.provider, rules.packing_profile)},
             {fmt::format("Give {} its default profile again.", rules.title),
              set_provider_profile(rules.provider, rules.default_profile)});
}

void change_eks_setting(const TodaysScheduler& today, const std::string& file, Procedure& out) {
  const auto set = [](const ToolArgument& setting) {
    return ToolCall{Tool::kAws,
                    {"eks", "update-cluster-config", "--name", "CLUSTER", "--region", "REGION",
                     "--kube-scheduler-config", setting}};
  };
  // A cluster is also ACTIVE before an update and after a failed one, so only the update tells.
  const UserStep wait{
      "Wait for the update: repeat this command until it prints Successful. UPDATE is the id that "
      "the last command has printed.",
      {{Tool::kAws,
        {"eks", "describe-update", "--name", "CLUSTER", "--region", "REGION", "--update-id",
         "UPDATE", "--query", "update.status"}}}};
  const std::string former = unchanged_candidate(today, Route::kEksSetting).text;
  out.undo.insert(out.undo.begin(), wait);
  out.change({"Let EKS pack.", {set({ToolArgument::Kind::kContent, file})}},
             {"Give EKS its former scoring strategy.", {set(std::string(trimmed(former, "\n")))}});
  out.steps.push_back(wait);
}

void write_aks_object(const Candidate& candidate, const std::string& file, Procedure& out) {
  const auto kubectl = [](const char* verb, std::string_view name) {
    return ToolCall{Tool::kKubectl, {verb, "-f", path_argument(name)}};
  };
  const auto az = [](const char* verb) {
    return ToolCall{Tool::kAz,
                    {"aks", "update", "-g", "GROUP", "-n", "CLUSTER",
                     fmt::format("--{}-upstream-kubescheduler-user-configuration", verb)}};
  };
  // AKS takes a configuration already.
  if (candidate.lines_to_add.empty()) {
    return out.change(
        {"Apply the new scheduler configuration.", {kubectl("apply", file)}},
        {"Apply the former scheduler configuration.", {kubectl("apply", kTodaysAksObject)}});
  }
  out.change(
      {"Let AKS take a scheduler configuration. This needs Azure CLI 2.90, or the extension "
       "aks-preview.",
       {az("enable")}},
      {"Turn off scheduler configurations in AKS, unless they were on before.", {az("disable")}});
  // Unlike apply, create never replaces a configuration that we have not seen.
  out.change(
      {"Create the configuration. If the object exists already, add these lines to its rawConfig "
       "instead.",
       {kubectl("create", file)},
       candidate.lines_to_add},
      {"Delete the configuration. If you have only added lines to it, take those out instead.",
       {kubectl("delete", file)}});
}

void change_aks_object(const Candidate& candidate, const std::string& file, Procedure& out) {
  const UserStep wait{
      "Wait some minutes for AKS to reconfigure its scheduler. We know no command that tells when "
      "it is done."};
  out.undo.insert(out.undo.begin(), wait);
  write_aks_object(candidate, file, out);
  out.steps.push_back(wait);
}

void change_scheduler_file(const Candidate& candidate, const std::string& file, Procedure& out) {
  const UserStep back{
      fmt::format("Give the scheduler its former configuration{}.",
                  candidate.needs_plugin ? ", and only then its former image" : "")};
  if (candidate.lines_to_add.empty()) {
    out.steps.push_back({"The new file differs from today's only in the scoring. Check it.",
                         {{Tool::kValidate, {path_argument(file)}}}});
    return out.change(
        {.text = fmt::format("Give that file to {}.",
                             candidate.needs_plugin ? "tightfit-scheduler" : "kube-scheduler"),
         .page = kDeployPage},
        back);
  }
  out.change({fmt::format("Add these lines to the scheduler's configuration{}. "
                          "With -c and today's file, suggest makes the edit for you.",
                          candidate.needs_plugin ? ", and run tightfit-scheduler with it" : ""),
              {},
              candidate.lines_to_add,
              kDeployPage},
             back);
}

}  // namespace

void add_configuration_steps(const StepContext& context, Procedure& out) {
  TIGHTFIT_REQUIRE(context.option.changes.candidate() != 0);
  const Situation& cluster = *context.suggestion.situation;
  const Candidate& candidate = context.suggestion.tried_of(context.option).candidate;
  if (context.uses_chart) return add_chart_steps(context.files, out);
  if (candidate.route == Route::kTaint) {
    return add_taint_steps(candidate.taint, context.suggestion.autoscales(), out);
  }
  if (candidate.route == Route::kPackingProfile) {
    return change_provider_profile(provider_rules(cluster.provider), out);
  }
  const std::string& file = context.files.files.front().name;
  if (candidate.route == Route::kEksSetting) return change_eks_setting(cluster.today, file, out);
  if (candidate.route == Route::kAksObject) return change_aks_object(candidate, file, out);
  change_scheduler_file(candidate, file, out);
}

ToolCall question_afterwards(Tool tool, const StepContext& context) {
  const OptionChanges& changes = context.option.changes;
  ToolCall call{.tool = tool, .reads_live = changes.has(ChangeRole::kPlacement)};
  // Beside a new release, the cluster's own scheduler keeps its file.
  if (!context.suggestion.changes_scheduler(context.option) ||
      (context.uses_chart && !context.files.chart->is_upgrade)) {
    return call;
  }
  call.drops_configuration = true;
  if (context.uses_chart) return call;
  const std::vector<SuggestedFile>& files = context.files.files;
  call.arguments = {"-c", files.empty() ? "pack-nodes" : path_argument(files.front().name)};
  return call;
}

}  // namespace tightfit
