// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "base/shell_word.hpp"
#include "base/time.hpp"
#include "cluster/scheduler_names.hpp"
#include "cluster/workloads.hpp"
#include "report/crowding_text.hpp"
#include "report/explain_words.hpp"
#include "report/forecast/recommendation_words.hpp"
#include "report/suggest/suggest_report.hpp"

namespace tightfit {
namespace {

using StepKind = Step::Kind;

constexpr std::size_t kNamedWorkloads = 3;

std::string counted_size(std::size_t count, const std::string& one) {
  return counted(static_cast<std::int64_t>(count), one);
}

// Refers to its argument.
class Writer {
 public:
  explicit Writer(const SuggestView& view) : view_(view), suggestion_(view.suggestion) {}

  std::string verdict() const;
  std::vector<StepLine> steps() const;
  std::vector<std::string> risks() const;
  std::string basis() const;
  std::vector<std::string> assumptions() const;
  std::vector<std::string> next() const;

 private:
  const TriedCandidate& lead() const {
    return suggestion_.tried[std::max<std::size_t>(1, suggestion_.lead)];
  }
  std::string lead_name() const {
    return view_.is_gke ? "optimize-utilization" : lead().candidate.name();
  }
  bool is_karpenter() const { return view_.options.has_karpenter(); }
  std::string autoscaler() const { return is_karpenter() ? "Karpenter" : "cluster-autoscaler"; }
  std::string span() const { return period_text(view_.period()->duration); }
  bool changes_settings() const {
    return suggestion_.takes(StepKind::kScheduler) || suggestion_.takes(StepKind::kThreshold);
  }
  // Whether nodes have to be removed by something that is not there yet.
  bool adds_removal() const {
    return !suggestion_.has_autoscaler && suggestion_.steps.front().is_taken &&
           (suggestion_.steps.front().verdict.is_chosen() || !view_.period());
  }
  // The other steps save only if an autoscaler runs, which by itself saves nothing.
  bool assumes_autoscaler() const {
    return !suggestion_.has_autoscaler && suggestion_.steps.front().is_taken && !adds_removal();
  }
  std::string amount(const Estimate& share) const;
  std::string evictions(double mean) const { return counted(std::llround(mean), "pod"); }
  std::string path(std::size_t file) const {
    return shell_word((view_.folder.empty() ? "" : view_.folder + "/") + view_.files[file].name);
  }

  void describe_autoscaler(const Step& step, StepLine& line) const;
  void describe_scheduler(const Step& step, StepLine& line) const;
  void describe_threshold(const Step& step, StepLine& line) const;
  std::string refusal(const Step& step, const PlacementVerdict& placement) const;
  void add_bounds(std::vector<StepLine>& lines) const;
  std::string compare_command() const;
  void add_scheduler_commands(std::vector<std::string>& lines) const;

  const SuggestView& view_;
  const Suggestion& suggestion_;
};

// "about 34% (1200 USD a month)"
std::string Writer::amount(const Estimate& share) const {
  std::string percent = "about " + percent_text(share.mean);
  if (view_.prices().empty()) return percent;
  const double money = share.mean * static_cast<double>(suggestion_.monthly);
  return fmt::format("{} ({} a month)", percent, rough_money(money, view_.prices().currency));
}

std::string Writer::verdict() const {
  const Step& first = suggestion_.steps.front();
  std::vector<std::string> changes;
  if (adds_removal() && view_.period()) changes.emplace_back("run cluster-autoscaler");
  for (const Step& step : suggestion_.steps) {
    if (!step.is_taken || step.kind == StepKind::kAutoscaler) continue;
    changes.push_back(step.kind == StepKind::kScheduler
                          ? "schedule with " + lead_name()
                          : fmt::format("raise {} threshold to {}",
                                        adds_removal() ? "its" : "the autoscaler's",
                                        kHigherThreshold));
  }
  if (adds_removal() && !view_.period()) changes.emplace_back("remove the nodes that stay empty");
  if (changes.empty()) {
    std::string text = "Change nothing: no setting is worth it.";
    if (view_.period() && first.saving.mean <= -kWorthwhile) {
      return text + " The cluster lacks nodes for its Pending pods or its rollouts.";
    }
    if (!suggestion_.has_autoscaler && first.verdict.saving.verdict == Saving::Verdict::kUnclear) {
      return text + " The runs disagree about a node autoscaler; --orders makes more.";
    }
    if (!first.verdict.is_chosen()) return text;
    return fmt::format("{} {} should save {} by itself.", text, autoscaler(), amount(first.saving));
  }

  const Step& packing = *suggestion_.find(StepKind::kScheduler);
  const bool places_more = packing.is_taken && lead().placement.places_more();
  const Estimate& saving = adds_removal() ? suggestion_.total : suggestion_.of_settings;
  if (places_more && changes.size() == 1 &&
      packing.verdict.reason == Recommendation::Reason::kPlacesMore) {
    return fmt::format("Schedule with {}: {}.", lead_name(), gain_text(lead().placement));
  }
  if (changes.size() > 1) changes.back().insert(0, "and ");
  std::string text =
      fmt::format("{} {}: {}.", assumes_autoscaler() ? "If cluster-autoscaler runs, save" : "Save",
                  amount(saving), fmt::join(changes, ", "));
  if (adds_removal() && view_.period() && changes_settings() && first.verdict.is_chosen()) {
    text += fmt::format(" The autoscaler alone saves {}.", percent_text(first.saving.mean));
  }
  return text;
}

void Writer::describe_autoscaler(const Step& step, StepLine& line) const {
  line.kind = "NodeAutoscaler";
  if (!view_.period()) {
    line.name = "remove empty nodes";
    line.advice = adds_removal() ? "do" : "skip";
    return;
  }
  line.name = autoscaler();
  if (suggestion_.has_autoscaler) {
    line.name += ", as it is";
    line.advice = "runs";
    if (step.verdict.is_chosen()) {
      line.detail = fmt::format(
          "{} needs no change for its share. If the nodes stay, `{} explain node/NAME` says why.",
          autoscaler(), view_.program);
    }
  } else {
    if (assumes_autoscaler()) line.advice = "runs";
    line.detail =
        "The input shows no node autoscaler, so this assumes cluster-autoscaler's defaults. If "
        "your "
        "provider runs it, pass --autoscaler cluster-autoscaler; if none can, --fixed-nodes.";
  }
  if (step.saving.mean <= -kWorthwhile) {
    line.detail += fmt::format("{}{} adds nodes for Pending pods and rollouts.",
                               line.detail.empty() ? "" : " ", autoscaler());
  }
}

std::string Writer::refusal(const Step& step, const PlacementVerdict& placement) const {
  if (step.verdict.is_chosen()) return "is not needed: one of the two changes is enough";
  // The table has shares of today's cost.
  Recommendation verdict = step.verdict;
  verdict.saving.share = step.saving;
  return refusal_text(verdict, placement, !view_.period());
}

void Writer::describe_scheduler(const Step& step, StepLine& line) const {
  const TriedCandidate& tried = lead();
  line.kind = "Scheduler";
  line.name = lead_name();
  if (step.verdict.saving.runs == 0) {
    line.saving.reset();
    line.nodes.reset();
    line.evictions.reset();
    line.detail = fmt::format(
        "{} {}.", line.name,
        tried.placement.loses_pods ? loss_text(tried.placement) + ", and no variant avoids that"
        : tried.placement.device.empty()
            ? "frees no node, not even if all pods are placed afresh"
            : "frees no node and allocates no more " + tried.placement.device + " to today's pods");
    return;
  }
  if (!step.is_taken) {
    const bool is_second = suggestion_.takes(StepKind::kThreshold);
    line.detail = fmt::format("{}{} {}.", is_second ? "On top of that, " : "", line.name,
                              refusal(step, is_second ? PlacementVerdict() : tried.placement));
    if (suggestion_.without_threshold) {
      line.detail += fmt::format(" In place of the threshold it would save {}.",
                                 estimate_text(*suggestion_.without_threshold));
    }
    return;
  }
  line.detail =
      fmt::format("{} {}.", line.name,
                  needs_plugin(tried.candidate) ? "needs our plugin, which tightfit-scheduler has"
                                                : "needs no plugin of ours");
  const bool is_in_verdict = step.verdict.reason == Recommendation::Reason::kPlacesMore &&
                             !adds_removal() && !suggestion_.takes(StepKind::kThreshold);
  if (tried.placement.places_more() && !is_in_verdict) {
    line.detail += fmt::format(" And {}.", gain_text(tried.placement));
  }
  for (const TriedCandidate& plain : suggestion_.tried) {
    if (plain.candidate.name() != tried.candidate.policy || !plain.placement.loses_pods) continue;
    line.detail +=
        fmt::format(" Without {} it {}.", tried.candidate.addition, loss_text(plain.placement));
  }
}

void Writer::describe_threshold(const Step& step, StepLine& line) const {
  line.kind = "Threshold";
  line.name = fmt::format("threshold {} -> {}", view_.period()->autoscaling.flags.threshold,
                          kHigherThreshold);
  const std::string cost = fmt::format("evicts {} in {} instead of {}", evictions(step.evictions),
                                       span(), std::llround(step.evictions_before));
  line.detail = step.is_taken ? fmt::format("The higher threshold {}.", cost)
                              : fmt::format("A higher threshold {}.", refusal(step, {}));
}

void Writer::add_bounds(std::vector<StepLine>& lines) const {
  const auto nodes = static_cast<double>(view_.input.scene.node_count());
  const double left = 1 - (suggestion_.steps.front().is_taken ? suggestion_.total.mean : 0);
  // One node has to stay.
  const auto bound = [&](double share) {
    const double most = std::max(0.0, std::min(share, left - 1 / nodes));
    return Estimate{most, 0, most};
  };
  const BlockedNodes& blocked = view_.blocked;
  if (!blocked.workloads.empty()) {
    std::vector<std::string> names;
    names.reserve(blocked.workloads.size());
    for (const BlockingWorkload& each : blocked.workloads) {
      names.push_back(fmt::format("{} ({}, {})", each.name, counted_size(each.nodes.size(), "node"),
                                  each.example.rule));
    }
    lines.push_back({"BlockingWorkloads", "unblock " + counted_size(names.size(), "workload"),
                     "check", bound(blocked.share)});
    lines.back().detail = fmt::format(
        "Workloads keep {} from going now: {}. `{} explain {}` has the remedy.",
        counted_size(blocked.nodes, "node"), listed_names(names, kNamedWorkloads), view_.program,
        shell_word("node/" + blocked.workloads.front().nodes.front()->name));
  }
  const IdleRequests& idle = view_.idle;
  if (idle.workloads.empty()) return;
  lines.push_back({"IdleRequests", "lower idle requests", "check", bound(left * idle.share)});
  lines.back().detail = fmt::format(
      "{} of all requests lie above usage plus {}%{}. One sample is no history, so this is an "
      "upper "
      "bound, and in neither the verdict nor the files.",
      percent_text(idle.share), kUsageMargin,
      idle.sampled_pods < idle.running_pods
          ? fmt::format(" ({} of {} pods have metrics)", idle.sampled_pods, idle.running_pods)
          : "");
}

std::vector<StepLine> Writer::steps() const {
  std::vector<StepLine> lines;
  for (const Step& step : suggestion_.steps) {
    // Nobody is surprised that restarts alone empty no node.
    if (step.kind == StepKind::kAutoscaler && !view_.period() &&
        percent_text(step.saving.mean) == "0%") {
      continue;
    }
    StepLine line{
        .advice = step.is_taken ? "do" : "skip", .saving = step.saving, .nodes = step.nodes};
    if (view_.period()) line.evictions = step.evictions;
    if (step.kind == StepKind::kAutoscaler) describe_autoscaler(step, line);
    if (step.kind == StepKind::kScheduler) describe_scheduler(step, line);
    if (step.kind == StepKind::kThreshold) describe_threshold(step, line);
    lines.push_back(std::move(line));
  }
  add_bounds(lines);
  return lines;
}

std::vector<std::string> Writer::risks() const {
  std::vector<std::string> all;
  if (!adds_removal() && !changes_settings()) return all;
  if (suggestion_.best != 0 && lead().placement.loss.exists()) {
    all.push_back(fmt::format("{} {}.", lead_name(), loss_text(lead().placement)));
  }
  bool has_node_risk = false;
  for (const Risk& risk : suggestion_.risks) {
    using enum Risk::Kind;
    // Who may lose a node may lose a zone all the more, and one remedy serves both.
    if (risk.kind == kInOneZone && has_node_risk) continue;
    has_node_risk = risk.kind == kOnOneNode;
    const std::string workloads =
        (risk.most > 1 ? "up to " : "") + counted_size(risk.most, "workload");
    const std::string what = risk.kind == kShortOfPods ? "Pods of " + workloads + " stay Pending"
                             : risk.kind == kStalled
                                 ? "The rollout of " + workloads + " stalls"
                                 : fmt::format("All replicas of {} come to share one {}", workloads,
                                               risk.kind == kOnOneNode ? "node" : "zone");
    all.push_back(fmt::format("{} ({} of {}): {}.{}", what, risk.runs,
                              counted_size(suggestion_.runs, "run"),
                              listed_names(risk.workloads, kNamedWorkloads),
                              risk.kind >= kOnOneNode ? " Topology spread keeps them apart." : ""));
  }
  if (!view_.period()) return all;
  const std::vector<std::string>& single = suggestion_.single_replicas;
  if (!single.empty() && (adds_removal() || suggestion_.takes(StepKind::kThreshold))) {
    all.push_back(fmt::format("An eviction takes down {} with one replica: {}.",
                              counted_size(single.size(), "workload"),
                              listed_names(single, kNamedWorkloads)));
  }
  if (suggestion_.longest_wait >= 60) {
    all.push_back(
        fmt::format("With less room to spare, a new pod may wait for a node to boot ({}).",
                    period_text(view_.period()->boot)));
  }
  return all;
}

std::string Writer::basis() const {
  const std::string runs = counted_size(suggestion_.runs, "run");
  return fmt::format(
      "Percentages are of today's {}, {}. The range is the 90% interval of their mean; the model's "
      "own error comes on top.{}",
      view_.prices().empty() ? "capacity (a core counts as 7.5 GiB, a GPU as 30 cores)" : "cost",
      view_.period()
          ? fmt::format("over {} of {} in which each workload rolls out every {}", runs, span(),
                        period_text(view_.period()->rollout_interval))
          : fmt::format("in nodes left empty by {} of {} restarts of all workloads, without a node "
                        "autoscaler",
                        runs, suggestion_.forecaster->scenario().restarts.rounds),
      view_.idle.sampled_pods == 0 ? " With PodMetrics, this also shows idle requests." : "");
}

std::vector<std::string> Writer::assumptions() const {
  std::vector<std::string> all = {
      basis(),
      fmt::format("A change is suggested if it saves {} or more, or places more pods, with "
                  "the other changes in place.",
                  percent_text(kWorthwhile)),
      fmt::format("Today's scheduler configuration is {}.", view_.options.today.name),
      "Replicas and requests stay as they are, and Jobs never end."};
  if (!view_.period()) return all;
  const bool has_limits = !view_.period()->autoscaling.flags.max_sizes.empty();
  all.push_back(
      fmt::format("Node groups {}. A node boots in {}.",
                  has_limits ? "keep their known limits" : "may shrink to 0 and grow without limit",
                  period_text(view_.period()->boot)));
  if (!view_.prices().empty()) {
    all.push_back(fmt::format("A month is 730 hours at the mean rate of the first {}.", span()));
  }
  return all;
}

std::string Writer::compare_command() const {
  std::string command = fmt::format("{} compare {} {}{}", view_.program, view_.today,
                                    view_.is_gke ? "MostAllocated" : path(0), view_.flags);
  if (!view_.period()) {
    return fmt::format("{} --rollouts {}", command,
                       suggestion_.forecaster->scenario().restarts.rounds);
  }
  command += " --duration " + span();
  const bool raises = suggestion_.takes(StepKind::kThreshold) && suggestion_.best != 0;
  if (!is_karpenter() && !raises) return command;
  return fmt::format("{} --autoscaler-flag scale-down-utilization-threshold={}", command,
                     is_karpenter() ? 1 : kHigherThreshold);
}

void Writer::add_scheduler_commands(std::vector<std::string>& lines) const {
  const auto add = [&](std::initializer_list<std::string> more) {
    lines.insert(lines.end(), more);
  };
  if (view_.folder.empty() && !view_.is_gke) {
    add({"# Run this without --no-files to get the files."});
  }
  add({suggestion_.best != 0 ? "# See the runs of both configurations side by side."
                             : "# Or, in place of the threshold, pack. This shows the runs.",
       compare_command()});
  const Target target = view_.options.target;
  if (view_.is_gke) {
    add({"# Let GKE pack.",
         "gcloud container clusters update CLUSTER --autoscaling-profile optimize-utilization"});
  } else if (target.kind == TargetKind::kEks) {
    add({"# Let EKS pack.",
         fmt::format("aws eks update-cluster-config --name CLUSTER --kube-scheduler-config "
                     "\"$(cat {})\"",
                     path(0))});
  } else if (target.kind == TargetKind::kAks) {
    add({"# Needs az aks update --enable-upstream-kubescheduler-user-configuration.",
         "kubectl apply -f " + path(0)});
  } else {
    const char* const reader =
        needs_plugin(lead().candidate) ? "tightfit-scheduler" : "kube-scheduler";
    if (target.kind != TargetKind::kTightFit) {
      add({fmt::format("# Check the file, and give it to {}: docs/tasks/roll-out.md", reader),
           fmt::format("{} validate {}", view_.program, path(0))});
      return;
    }
    add({fmt::format("# Give that file to {} (docs/tasks/roll-out.md),", reader),
         can_route(target.semantics)
             ? "# or run a second scheduler that gets all new pods."
             : "# or run a second scheduler; before 1.36, Kyverno must route pods to it.",
         "helm install tightfit-scheduler configs/deploy/chart -n kube-system -f " + path(1) +
             " --set image.repository=REGISTRY/tightfit-scheduler"});
  }
}

std::vector<std::string> Writer::next() const {
  std::vector<std::string> lines;
  const bool raises = suggestion_.takes(StepKind::kThreshold);
  const std::string flag = fmt::format("scale-down-utilization-threshold={}", kHigherThreshold);
  if (raises && view_.options.target.kind == TargetKind::kAks) {
    lines.push_back("az aks update -g GROUP -n CLUSTER --cluster-autoscaler-profile " + flag);
  } else if (const SnapshotPod* const pod = view_.options.autoscaling.pod;
             raises && pod != nullptr && workload_name(*pod).kind == "Deployment") {
    lines.push_back(fmt::format("# Set --{}.", flag));
    lines.push_back(
        fmt::format("kubectl edit -n {} {}", shell_word(pod->namespace_name),
                    shell_word(fmt::format("deployment/{}", workload_name(*pod).name))));
  } else if (raises) {
    lines.push_back(fmt::format("# Start cluster-autoscaler with --{}.", flag));
  } else if (adds_removal() && view_.period()) {
    lines.emplace_back("# Start cluster-autoscaler, or switch on that of your provider.");
  }
  if (suggestion_.to_write() != 0) {
    add_scheduler_commands(lines);
  } else if (adds_removal()) {
    lines.emplace_back("# See which nodes could go right now.");
    lines.push_back(fmt::format("{} drain{}", view_.program, view_.flags));
  }
  return lines;
}

}  // namespace

SuggestWords::SuggestWords(const SuggestView& view) {
  const Writer writer(view);
  verdict = writer.verdict();
  steps = writer.steps();
  risks = writer.risks();
  basis = writer.basis();
  assumptions = writer.assumptions();
  next = writer.next();
  for (const IdleWorkload& each : view.idle.workloads) {
    if (!each.scale_out) continue;
    const ScaleOut& out = *each.scale_out;
    scale_outs.push_back(fmt::format(
        "The HPA of {} would scale out: {} would be at {}% of a {}% target. Request {} or more.",
        each.title, out.resource, out.then, out.target,
        amount_text(out.resource, out.safe_request)));
  }
  const loop::LoadedCluster& cluster = view.input.cluster;
  facts = fmt::format("{} and {}", counted_size(cluster.state.nodes().size(), "node"),
                      counted_size(cluster.state.pods().size(), "pod"));
  if (cluster.taken > 0) facts += ", as of " + time_text(cluster.taken * 1000).substr(0, 10);
}

Caveats suggest_caveats(const SuggestView& view) {
  const Suggestion& suggestion = view.suggestion;
  Caveats caveats =
      forecast_caveats(*suggestion.forecaster,
                       {view.options.today, suggestion.tried[suggestion.lead].configuration});
  // The step of the autoscaler says it if there is none.
  const NodeAutoscaling& autoscaling = view.options.autoscaling;
  if (suggestion.has_autoscaler && !view.options.has_karpenter()) {
    add_caveats(caveats, autoscaling.caveats);
  }
  if (!autoscaling.flags.scale_down_enabled) {
    caveats.push_back({CaveatKind::kNodeAutoscaler,
                       "cluster-autoscaler removes no node; --autoscaler-flag "
                       "scale-down-enabled=true shows what it would save",
                       kMayDiffer});
  }
  for (const Risk& risk : suggestion.risks) {
    if (risk.kind != Risk::Kind::kShortOfPods || 2 * risk.runs <= suggestion.runs) continue;
    caveats.push_back({CaveatKind::kAssumption,
                       "the figures count on the room of pods that stop running: " +
                           listed_names(risk.workloads, kNamedWorkloads),
                       kMayDiffer});
  }
  const Configuration& today = view.options.today;
  for (const SnapshotPod& pod : view.input.scene.snapshot().pods) {
    if (!today.takes_all || belongs_to_node(pod) || pod.scheduler_name == kDefaultScheduler ||
        !today.others.contains(pod.scheduler_name)) {
      continue;
    }
    add_caveats(caveats,
                {{CaveatKind::kAssumption,
                  fmt::format("{} may pack already; this assumes that it scores like {} (-c)",
                              pod.scheduler_name, today.name),
                  kMayDiffer}});
  }
  if (view.is_gke) {
    caveats.push_back({CaveatKind::kAssumption,
                       "GKE does not publish optimize-utilization; MostAllocated stands in for it",
                       kMayDiffer});
  }
  return caveats;
}

}  // namespace tightfit
