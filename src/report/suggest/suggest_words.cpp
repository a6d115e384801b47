// SPDX-License-Identifier: Apache-2.0
// The verdict, and the sentences that explain the table of options.
#include "report/suggest/suggest_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "base/shell_word.hpp"
#include "base/time.hpp"
#include "report/crowding_text.hpp"
#include "report/explain_words.hpp"
#include "report/forecast/job_words.hpp"
#include "report/forecast/karpenter_words.hpp"
#include "report/forecast/recommendation_words.hpp"
#include "report/scale_down_report.hpp"

namespace tightfit {
namespace {

using Source = TodaysScheduler::Source;

std::string counted_size(std::size_t count, const std::string& one) {
  return counted(static_cast<std::int64_t>(count), one);
}

std::string provider_sentence(const SuggestView& view) {
  const ProviderRules& rules = view.provider();
  std::string text =
      view.provider_evidence.empty()
          ? "The nodes show no provider, so this assumes a self-managed cluster (see --target)."
          : fmt::format("This is advice for {}, because {}.", rules.title, view.provider_evidence);
  if (view.has_options() && view.period() && !rules.allows_threshold &&
      !view.options.has_karpenter()) {
    text += fmt::format(" {} does not let you set the autoscaler's threshold.", rules.title);
  }
  if (is_too_old_for_configuration(view.input.scene.snapshot(), rules.provider)) {
    text += fmt::format(" AKS takes a scheduler configuration only from Kubernetes {} on.",
                        kFirstConfigurableAks);
  }
  return text;
}

// Returns "" if no node group is at its least size.
std::string minimum_sentence(const SuggestView& view) {
  const loop::ClusterState& state = view.input.cluster.state;
  std::map<std::string, std::int64_t> sizes;
  for (schedule::NodeId id = 0; id < state.nodes().size(); ++id) {
    ++sizes[view.input.groups.group_of(id, state.nodes()[id])];
  }
  std::vector<std::string> groups;
  for (const auto& [group, least] : view.options.autoscaling.flags.min_sizes) {
    if (least > 1 && sizes[group] > 0 && sizes[group] <= least) {
      groups.push_back(fmt::format("{} ({} nodes)", group, least));
    }
  }
  if (groups.empty() || !view.period()) return "";
  return fmt::format(
      "No option can shrink a node group that is at its minimum: {}. --autoscaler-flag "
      "nodes=MIN:MAX:GROUP tries a lower one.",
      listed_names(groups));
}

void withhold_saving(const SuggestView& view, SuggestWords& words) {
  if (view.lacks_most_pods) {
    words.headline = "No saving can be given, because the input lacks most of the cluster's pods.";
    words.qualifiers = {"Nodes whose pods are missing look empty, so any figure would be too high.",
                        "If no pod is missing, pass --assume-complete."};
    return;
  }
  if (view.suggestion.needs_history) {
    words.headline = "No saving can be given without a history of the jobs.";
    words.qualifiers = {
        "Packing usually pays in such a cluster, because nodes then run empty as their jobs end."};
    return;
  }
  words.headline = fmt::format(
      "No saving can be given, because {} bills pods by their requests, and not by their nodes.",
      view.provider().title);
  words.qualifiers = {
      "Fewer nodes would not lower that bill, but lower requests would.",
      "Pods that select their own hardware are billed by node, and were not judged."};
  words.details = {provider_sentence(view)};
}

// Whether a gain rests only on the pods that today's scheduler would lose if all were placed
// afresh.
bool only_keeps_todays_pods(const PlacementVerdict& placement) {
  constexpr double kHalf = 0.5;
  return placement.places_more() &&
         (!placement.devices || placement.devices->after < placement.devices->today + kHalf) &&
         (!placement.pending || placement.pending->after > placement.pending->today - kHalf);
}

// Fills in the words of an answer that has options. Refers to its arguments.
class OptionWriter {
 public:
  OptionWriter(const SuggestView& view, SuggestWords& words)
      : view_(view), suggestion_(view.suggestion), choice_(suggestion_.choice), words_(words) {}

  void write() {
    words_.rows = option_rows(view_);
    words_.baseline_cost = shown_saving(view_, {1, 1, 1}, suggestion_.baseline_monthly);
    write_headline();
    if (view_.release) words_.qualifiers.push_back(release_sentences(view_));
    write_job_wait();
    for (const ExceededLimit& limit : suggestion_.limits) {
      words_.qualifiers.push_back("Pods stay Pending because of a limit. " + limit_text(limit));
    }
    write_margins();
    if (choice_.chosen != 0) write_alternative();
    write_baseline();
    for (std::size_t option = 0; option < words_.rows.size(); ++option) {
      words_.row_details.push_back(option == 0 ? "" : row_detail(option));
      const bool is_offered =
          option != 0 && (option == choice_.chosen || option == choice_.alternative);
      words_.risks.push_back(is_offered ? risk_sentences(view_, view_.option(option))
                                        : std::vector<std::string>());
    }
    write_details();
    write_bounds();
    write_assumptions();
  }

 private:
  const OptionRow& row(std::size_t option) const { return words_.rows[option]; }
  std::string named(std::size_t option) const {
    return fmt::format("option \"{}\"", row(option).name);
  }
  std::string span() const { return rough_period(view_.period()->duration); }
  bool only_places_more(std::size_t option) const {
    return view_.option(option).verdict.reason == Recommendation::Reason::kPlacesMore;
  }
  bool runs_disagree(std::size_t option) const {
    return view_.option(option).verdict.reason == Recommendation::Reason::kUnclear;
  }
  bool only_evicts_fewer(std::size_t option) const {
    return view_.option(option).verdict.reason == Recommendation::Reason::kEvictsFewer;
  }
  std::string gain(std::size_t option) const {
    if (only_evicts_fewer(option)) {
      return fewer_evictions_text(*row(0).evictions, *row(option).evictions,
                                  view_.period()->duration);
    }
    return only_places_more(option) ? gain_text(view_.tried(view_.option(option)).placement)
                                    : "this saves about " + row(option).saving.with_money();
  }

  std::string unjudged_scheduler() const;
  void write_headline();
  void write_job_wait();
  void write_margins();
  void write_alternative();
  void write_baseline();
  std::string row_detail(std::size_t option) const;
  std::string candidate_detail(std::size_t option) const;
  void write_details();
  void write_bounds();
  void write_assumptions();

  const SuggestView& view_;
  const Suggestion& suggestion_;
  const OptionChoice& choice_;
  SuggestWords& words_;
};

// Says which scheduler configuration could not be judged although it might pay; "" if there is no
// such gap.
std::string OptionWriter::unjudged_scheduler() const {
  if (!suggestion_.scheduler_problem.empty()) {
    return fmt::format("Another scheduler configuration could not be judged: {}.",
                       suggestion_.scheduler_problem);
  }
  if (suggestion_.profile_to_try != 0) {
    return fmt::format(
        "Try the profile {} of GKE first: it is one setting, and may save up to {}. It could not "
        "be judged, because Google does not publish its threshold.",
        view_.provider().packing_profile, percent_text(suggestion_.profile_with_threshold->mean));
  }
  if (view_.options.today.source != Source::kReleaseAssumed) return "";
  return "Another scheduler configuration could not be judged, because the input lacks today's.";
}

void OptionWriter::write_headline() {
  const std::size_t chosen = choice_.chosen;
  const std::string nothing_pays =
      fmt::format("no option clearly saves {} or more{}", percent_text(kWorthwhile),
                  std::ranges::any_of(suggestion_.options,
                                      [](const Option& each) { return each.verdict.is_harmful(); })
                      ? " without doing harm"
                      : "");
  const std::string unjudged = unjudged_scheduler();
  if (!is_certain(view_.caveats)) {
    const bool is_one = std::ranges::count_if(view_.caveats, &Caveat::decides) == 1;
    words_.outcome = chosen != 0 ? SuggestOutcome::kNotSure : SuggestOutcome::kNotJudged;
    words_.headline =
        fmt::format("{}, because the {} above could reverse the result.",
                    chosen != 0 ? "No option is recommended" : "The options could not be judged",
                    is_one ? "doubt" : "doubts");
    words_.qualifiers.push_back(chosen != 0
                                    ? fmt::format("In the forecast, the best choice is to {}: {}.",
                                                  row(chosen).action, gain(chosen))
                                    : fmt::format("In the forecast, {}.", nothing_pays));
  } else if (chosen != 0) {
    words_.outcome = SuggestOutcome::kChange;
    Statement advice = with_clause(with_capital(row(chosen).action), gain(chosen));
    // An action can name many NodePools.
    if (!is_short(advice.sentence)) {
      advice = {.sentence = fmt::format("Take the {}.", named(chosen)), .rest = advice.text()};
    }
    words_.headline = advice.sentence;
    if (!advice.rest.empty()) words_.qualifiers.push_back(advice.rest);
  } else if (!unjudged.empty() || (runs_disagree(choice_.marginal) &&
                                   row(choice_.marginal).saving.percent >= kWorthwhile * 100)) {
    words_.headline = "No option is recommended, but not all options could be judged.";
  } else if (view_.options.today.source == Source::kPackingProfile && words_.rows.size() == 1) {
    words_.outcome = SuggestOutcome::kChangeNothing;
    words_.headline =
        fmt::format("Change nothing: the profile {} is on, and {} allows no other option.",
                    view_.provider().packing_profile, view_.provider().title);
  } else {
    words_.outcome = SuggestOutcome::kChangeNothing;
    words_.headline = fmt::format("Change nothing: {}.", nothing_pays);
  }
  if (!unjudged.empty()) words_.qualifiers.push_back(unjudged);
}

void OptionWriter::write_job_wait() {
  const std::optional<JobWait>& then = suggestion_.chosen().job_wait;
  if (choice_.chosen == 0 || !then) return;
  words_.qualifiers.push_back(
      fmt::format("With this change, {}.", wait_change_text(*view_.option(0).job_wait, *then)));
}

void OptionWriter::write_margins() {
  const std::size_t marginal = choice_.marginal;
  words_.is_marginal = marginal != 0 || choice_.close_rival != 0;
  if (runs_disagree(marginal)) {
    words_.qualifiers.push_back(
        fmt::format("The result for the {} is marginal, because the runs disagree: it saves {}. "
                    "--runs makes more runs.",
                    named(marginal), row(marginal).saving.with_range()));
  } else if (marginal != 0) {
    words_.qualifiers.push_back(fmt::format(
        "The saving of the {} is marginal: it is {}, and a change is worth making from {} on.",
        named(marginal), row(marginal).saving.with_range(), percent_text(kWorthwhile)));
  }
  if (only_keeps_todays_pods(view_.tried(suggestion_.chosen()).placement)) {
    words_.qualifiers.emplace_back(
        "The gain in placed pods is marginal, because the cluster has placed as many today.");
    words_.is_marginal = true;
  }
  if (const std::size_t rival = choice_.close_rival; rival != 0) {
    words_.qualifiers.push_back(
        fmt::format("The choice between this and the {}, which saves {}, is marginal.",
                    named(rival), row(rival).saving.percent_text()));
  }
}

void OptionWriter::write_alternative() {
  const std::size_t other = choice_.alternative;
  if (other == 0 || !view_.option(other).is_as_good) return;
  const Option& option = view_.option(other);
  std::string text =
      fmt::format("Another option is as good{}: {}.",
                  option.effort > suggestion_.chosen().effort ? ", but takes more effort" : "",
                  row(other).action);
  if (!only_places_more(other) && !only_evicts_fewer(other) && other != choice_.close_rival) {
    text += fmt::format(" It saves about {}.", row(other).saving.percent_text());
  }
  if (option.evicts_fewer) {
    text += fmt::format(" It evicts fewer pods: {} instead of {} in {}.", *row(other).evictions,
                        *row(choice_.chosen).evictions, span());
  }
  if (option.exposes_fewer) text += " It leaves fewer workloads with all replicas on one node.";
  words_.qualifiers.push_back(std::move(text));
}

void OptionWriter::write_baseline() {
  const Estimate& drift = suggestion_.with_todays_settings;
  if (suggestion_.baseline == Baseline::kTodaysNodes || std::abs(drift.mean) < kWorthwhile) return;
  if (view_.options.trace) {
    words_.baseline = fmt::format(
        "If you change nothing, the cluster has {} nodes on average during the trace. Today it has "
        "{}. All savings are measured from that average.",
        row(0).nodes_text(), view_.input.scene.node_count());
    return;
  }
  const bool grows = drift.mean < 0;
  const std::int64_t pending = view_.input.cluster.state.counts().waiting;
  const std::string does = !grows        ? view_.options.has_karpenter()
                                               ? "should still remove or replace nodes"
                                               : "should still remove nodes"
                           : pending > 0 ? "adds nodes for " + counted(pending, "Pending pod")
                                         : "adds nodes for rollouts";
  const double share = std::abs(drift.mean);
  words_.baseline = fmt::format(
      "Even if you change nothing, {} {}. The cluster then has {} nodes on average instead of "
      "today's {}, and costs {} {} than today. All savings are measured from there.",
      node_autoscaler_name(view_), does, row(0).nodes_text(), view_.input.scene.node_count(),
      shown_saving(view_, {share, share, share}, static_cast<double>(suggestion_.monthly))
          .with_money(),
      grows ? "more" : "less");
  if (grows) return;
  words_.baseline +=
      fmt::format(" If the nodes stay, `{} explain node/NAME` says why.", view_.program);
}

// What the user has to know about the scheduler configuration of an option that is offered.
std::string OptionWriter::candidate_detail(std::size_t option) const {
  const TriedCandidate& tried = view_.tried(view_.option(option));
  const Candidate& candidate = tried.candidate;
  const std::string policy = policy_name(candidate);
  std::vector<std::string> sentences;
  if (candidate.needs_plugin) {
    sentences.push_back(fmt::format("{} needs our plugin, which tightfit-scheduler has.", policy));
  }
  if (tried.placement.places_more() && !(option == choice_.chosen && only_places_more(option))) {
    sentences.push_back(
        fmt::format("{} also places more pods: {}.", policy, gain_text(tried.placement)));
  }
  if (!candidate.addition.empty() && candidate.policy != "default") {
    sentences.push_back(fmt::format(
        "{} comes with {}, which keeps other pods off the nodes that some pods require.", policy,
        candidate.addition));
  }
  for (const TriedCandidate& plain : suggestion_.tried) {
    if (plain.candidate.name() != candidate.policy || !plain.placement.loses_pods) continue;
    sentences.push_back(
        fmt::format("Without {} it {}.", candidate.addition, loss_text(plain.placement)));
  }
  if (candidate.changed_profiles.size() + candidate.kept_profiles.size() > 1) {
    const std::string kept =
        candidate.kept_profiles.empty()
            ? ""
            : ", and stays as it is for " + listed_names(candidate.kept_profiles);
    sentences.push_back(fmt::format("The scoring changes for {}{}.",
                                    listed_names(candidate.changed_profiles), kept));
  }
  return fmt::format("{}", fmt::join(sentences, " "));
}

std::string OptionWriter::row_detail(std::size_t option) const {
  const Option& own = view_.option(option);
  if (own.verdict.is_harmful()) {
    return fmt::format("The {} is ruled out, because it does harm: {}.", named(option),
                       harm_text(own.verdict));
  }
  if (own.changes.candidate == 0) return "";
  const bool is_offered = option == choice_.chosen || (option == choice_.alternative &&
                                                       own.changes.candidate != suggestion_.best);
  std::string text = is_offered ? candidate_detail(option) : "";
  const Candidate& candidate = view_.tried(own).candidate;
  if (candidate.route != Route::kPackingProfile || own.changes.tunes_autoscaler) return text;
  if (!text.empty()) text += ' ';
  if (view_.options.provider == Provider::kOpenShift) {
    return fmt::format("{}The input does not show whether {} is on. If it is, pass -c pack-nodes.",
                       text, candidate.policy);
  }
  text += fmt::format("Google does not publish how {} scores, so MostAllocated stands in for it.",
                      candidate.policy);
  if (!suggestion_.profile_with_threshold) return text;
  return fmt::format(
      "{} That profile also removes nodes sooner, which the "
      "table leaves out. With a threshold of {} the profile would save {}.",
      text, kHigherThreshold, percent_text(suggestion_.profile_with_threshold->mean));
}

void OptionWriter::write_details() {
  std::vector<std::string>& details = words_.details;
  details = node_pool_sentences(view_);
  details.insert(details.end(), {minimum_sentence(view_), provider_sentence(view_)});
  const TodaysScheduler& today = view_.options.today;
  if (today.source == Source::kAssumed && view_.options.provider != Provider::kGke) {
    details.emplace_back(
        "This assumes that the scheduler has its default configuration. If yours has another, "
        "pass it with -c.");
  }
  if (const std::string sign =
          packing_profile_evidence(view_.input.scene.snapshot(), view_.options.provider);
      !sign.empty()) {
    details.push_back(
        fmt::format("The profile {} is on already: {}.", view_.provider().packing_profile, sign));
  }
  if (view_.period() && !view_.options.trace && suggestion_.baseline != Baseline::kAutoscaler) {
    details.push_back(fmt::format(
        "The input shows no node autoscaler{}. If your provider runs one, pass --autoscaler "
        "cluster-autoscaler. If none can run, pass --fixed-nodes.",
        suggestion_.baseline == Baseline::kTodaysNodes ? ", so you have to start one to save"
                                                       : ""));
  }
  details.insert(details.end(), words_.row_details.begin(), words_.row_details.end());
  for (const std::size_t lead : suggestion_.leads) details.push_back(why_no_option(view_, lead));
  std::erase(details, "");
}

void OptionWriter::write_bounds() {
  constexpr std::size_t kNamed = 3;
  const auto nodes = static_cast<double>(view_.input.scene.node_count());
  const auto today = static_cast<double>(suggestion_.monthly);
  const double left = (today > 0 ? suggestion_.baseline_monthly / today : 1) *
                      (1 - suggestion_.chosen().verdict.saving.share.mean);
  // One node has to stay.
  const auto bound = [&](double share) {
    const double most = std::max(0.0, std::min(share, left - 1 / nodes));
    return shown_saving(view_, {most, 0, most}, today);
  };
  const BlockedNodes& blocked = view_.blocked;
  if (!blocked.workloads.empty()) {
    std::vector<std::string> names;
    names.reserve(blocked.workloads.size());
    for (const BlockingWorkload& each : blocked.workloads) {
      names.push_back(fmt::format("{} ({}, {})", each.name, counted_size(each.nodes.size(), "node"),
                                  each.example.rule));
    }
    const ShownSaving saving = bound(blocked.share);
    words_.bounds.push_back(
        {"BlockingWorkloads", "unblock " + counted_size(names.size(), "workload"), saving,
         fmt::format("Workloads keep the autoscaler from removing {}: {}. To unblock them saves up "
                     "to {} of today's cost. `{} explain {}` has the remedy.",
                     counted_size(blocked.nodes, "node"), listed_names(names, kNamed),
                     saving.with_money(), view_.program,
                     shell_word("node/" + blocked.workloads.front().nodes.front()->name))});
  }
  const IdleRequests& idle = view_.idle;
  if (idle.workloads.empty()) return;
  const ShownSaving saving = bound(left * idle.share);
  words_.bounds.push_back(
      {"IdleRequests", "lower idle requests", saving,
       fmt::format(
           "{} of all requests lie above the usage plus {}%{}. To lower them saves up to {} "
           "of today's cost. One sample shows no peak, so no option includes this.",
           percent_text(idle.share), kUsageMargin,
           idle.sampled_pods < idle.running_pods
               ? fmt::format(" ({} of {} pods have metrics)", idle.sampled_pods, idle.running_pods)
               : "",
           saving.with_money())});
}

void OptionWriter::write_assumptions() {
  const auto [fewest, most] = std::ranges::minmax(
      suggestion_.options, {}, [](const Option& each) { return each.costs.size(); });
  std::string runs = counted_size(most.costs.size(), "run");
  if (fewest.costs.size() < most.costs.size()) {
    runs = fmt::format("{} to {}", fewest.costs.size(), runs);
  }
  const std::optional<Period>& period = view_.period();
  words_.basis = fmt::format(
      "Each option is a whole plan, and its saving is a share of the {} of the first row. The "
      "figures are means of {}. A range is the 90% interval of such a mean, and the model's own "
      "error comes on top.",
      view_.prices().empty() ? "capacity (a core counts as 7.5 GiB, a GPU as 30 cores)" : "cost",
      period ? fmt::format("{} of {}, in which each workload rolls out every {}", runs, span(),
                           spelled_period(period->rollout_interval))
             : fmt::format("{}, in which all workloads restart {} times without a node autoscaler",
                           runs, suggestion_.forecaster->scenario().restarts.rounds));
  std::vector<std::string>& all = words_.assumptions;
  all = {
      words_.basis,
      fmt::format("An option is worth a change if it saves {} or more, or places more pods. The "
                  "one with the least effort is chosen, unless the best one is clearly better.",
                  percent_text(kWorthwhile)),
      fmt::format("Today's scheduler configuration is {}.", view_.options.today.configuration.name),
      view_.options.trace && period->history() == nullptr
          ? "Replicas follow the trace, and requests stay as they are."
          : "Replicas and requests stay as they are."};
  if (!period) return;
  for (std::string& each : job_assumptions(view_.input.scene.snapshot(), *period)) {
    (period->history() != nullptr ? words_.details : all).push_back(std::move(each));
  }
  if (period->autoscaling.has(NodeAutoscaler::kClusterAutoscaler)) {
    const bool has_limits = !period->autoscaling.flags.max_sizes.empty();
    all.push_back(fmt::format(
        "Node groups {}. A node boots in {}.",
        has_limits ? "keep their known limits" : "may shrink to 0 and grow without limit",
        spelled_period(period->boot)));
  }
  if (period->autoscaling.has(NodeAutoscaler::kKarpenter)) {
    for (std::string& each : karpenter_assumptions(*period)) all.push_back(std::move(each));
  }
  if (!view_.prices().empty()) {
    all.push_back(fmt::format("A month is 730 hours at the mean rate of the first {}.", span()));
  }
}

void describe_idle_requests(const IdleRequests& idle, SuggestWords& words) {
  for (const IdleWorkload& each : idle.workloads) {
    if (!each.scale_out) continue;
    const ScaleOut& out = *each.scale_out;
    words.scale_outs.push_back(fmt::format(
        "The HPA of {} would scale out: {} would be at {}% of a {}% target. Request {} or more.",
        each.title, out.resource, out.then, out.target,
        amount_text(out.resource, out.safe_request)));
  }
  if (!idle.unavailable.empty()) {
    words.idle_notes.push_back(idle.unavailable);
  } else if (idle.sampled_pods == 0) {
    words.idle_notes.emplace_back("With PodMetrics, this also shows idle requests.");
  }
  if (idle.placeholders.empty() || idle.sampled_pods == 0) return;
  words.idle_notes.push_back(fmt::format(
      "The pods of {} are placeholders. They hold spare room on purpose, so they do not count as "
      "idle.",
      listed_names(idle.placeholders)));
}

}  // namespace

std::string why_no_option(const SuggestView& view, std::size_t candidate) {
  if (view.suggestion.find(candidate, false) != nullptr) return "";
  const TriedCandidate& tried = view.suggestion.tried[candidate];
  const PlacementVerdict& placement = tried.placement;
  const std::string reason =
      placement.loses_pods ? loss_text(placement)
      : placement.device.empty()
          ? "frees no node, not even if all pods are placed again"
          : fmt::format("frees no node and allocates no more {} to today's pods", placement.device);
  return fmt::format("{} is no option, because it {}.", policy_name(tried.candidate), reason);
}

SuggestWords::SuggestWords(const SuggestView& view) {
  if (view.has_options()) {
    OptionWriter(view, *this).write();
  } else {
    withhold_saving(view, *this);
  }
  if (!view.lacks_most_pods) describe_idle_requests(view.idle, *this);
  add_next_steps(view, *this);
  const loop::LoadedCluster& cluster = view.input.cluster;
  facts = fmt::format("{} and {}", counted_size(cluster.state.nodes().size(), "node"),
                      counted_size(cluster.state.pods().size(), "pod"));
  if (cluster.taken > 0) facts += ", as of " + time_text(cluster.taken * 1000).substr(0, 10);
}

std::string SuggestWords::verdict() const {
  return fmt::format("{}{}{}", headline, qualifiers.empty() ? "" : " ", fmt::join(qualifiers, " "));
}

}  // namespace tightfit
