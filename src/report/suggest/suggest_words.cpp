// SPDX-License-Identifier: Apache-2.0
// The verdict, and the sentences that explain the table of options.
#include "report/suggest/suggest_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/shell_word.hpp"
#include "base/time.hpp"
#include "report/crowding_text.hpp"
#include "report/explain_words.hpp"
#include "report/render/amount_text.hpp"
#include "report/saving_words.hpp"
#include "report/scale_down_report.hpp"

namespace tightfit {
namespace {

using Source = TodaysScheduler::Source;

std::string provider_sentence(const SuggestView& view) {
  const ProviderRules& rules = view.provider();
  std::string text =
      view.provider_evidence.empty()
          ? "The nodes show no provider, so this assumes a self-managed cluster (see --target)."
          : fmt::format("This is advice for {}, because {}.", rules.title, view.provider_evidence);
  if (view.has_options() && view.period() && !rules.allows_threshold &&
      view.cluster().autoscaling.has_threshold()) {
    text += fmt::format(" {} does not let you set the autoscaler's threshold.", rules.title);
  }
  if (is_too_old_for_configuration(*view.cluster().snapshot, rules.provider)) {
    text += fmt::format(" AKS takes a scheduler configuration only from Kubernetes {} on.",
                        kFirstConfigurableAks);
  }
  return text;
}

// Returns "" if no node group is at its least size.
std::string minimum_sentence(const SuggestView& view) {
  const auto groups = mapped(view.suggestion.at_minimum, [](const auto& group) {
    return fmt::format("{} ({} nodes)", group.first, group.second);
  });
  if (groups.empty()) return "";
  return fmt::format(
      "No option can shrink a node group that is at its minimum: {}. --autoscaler-flag "
      "nodes=MIN:MAX:GROUP tries a lower one.",
      listed_names(groups));
}

void withhold_saving(const SuggestView& view, SuggestWords& words) {
  if (view.suggestion.withheld == Withheld::kLacksPods) {
    words.headline = "No saving can be given, because the input lacks most of the cluster's pods.";
    words.qualifiers = {"Nodes whose pods are missing look empty, so any figure would be too high.",
                        "If no pod is missing, pass --assume-complete."};
    return;
  }
  if (view.suggestion.withheld == Withheld::kNeedsHistory) {
    words.headline = "No saving can be given without a history of the jobs.";
    words.qualifiers = {
        "Packing usually pays in such a cluster, because nodes then run empty as their jobs end."};
    append(words.qualifiers, gain_qualifiers(view, words.rows));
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

std::string release_sentences(const SuggestView& view) {
  const ChartRelease& release = *view.cluster().today.release;
  const auto& [state, policy] = *view.advice.release;
  const std::string runs = !state.is_ready  ? "has no Ready replica"
                           : policy.empty() ? "runs already"
                                            : "runs the policy " + policy;
  return fmt::format(
      "Our Helm release {} in the namespace {} {}. It has placed {} of {} so far. The baseline "
      "includes it.",
      release.name, release.namespace_name, runs, state.placed_pods, counted(state.pods, "pod"));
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
    append(words_.qualifiers, gain_qualifiers(view_, words_.rows));
    if (view_.advice.release) words_.qualifiers.push_back(release_sentences(view_));
    write_job_wait();
    for (const ExceededLimit& limit : suggestion_.limits) {
      words_.qualifiers.push_back("Pods stay Pending because of a limit. " + limit_text(limit));
    }
    write_left_out();
    write_margins();
    if (choice_.chosen != 0) write_alternative();
    words_.baseline = baseline_sentences(view_, row(0));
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
  bool only_evicts_fewer(std::size_t option) const {
    return view_.option(option).verdict.reason == Recommendation::Reason::kEvictsFewer;
  }
  std::string gain(std::size_t option) const { return option_gain(view_, words_.rows, option); }

  std::string unjudged_scheduler() const;
  void write_headline();
  void write_job_wait();
  void write_left_out();
  void write_margins();
  void write_alternative();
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
  if (view_.advice.unjudged == Unjudged::kSchedulerProblem) {
    return fmt::format("Another scheduler configuration could not be judged: {}.",
                       suggestion_.scheduler_problem);
  }
  if (view_.advice.unjudged == Unjudged::kProviderProfile) {
    return fmt::format(
        "Try the profile {} of GKE first: it is one setting, and may save up to {}. It could not "
        "be judged, because Google does not publish its threshold.",
        view_.provider().packing_profile,
        percent_text(std::max(suggestion_.profile_with_threshold->mean,
                              row(suggestion_.profile_to_try).saving.percent / 100)));
  }
  if (view_.advice.unjudged != Unjudged::kUnknownRelease) return "";
  return "Another scheduler configuration could not be judged, because the input lacks today's.";
}

void OptionWriter::write_headline() {
  const std::size_t chosen = choice_.chosen;
  const std::string nothing_pays =
      fmt::format("no option clearly {}{}",
                  view_.period() && !suggestion_.autoscales()
                      ? "shortens the waits"
                      : fmt::format("saves {} or more", percent_text(kWorthwhile)),
                  std::ranges::any_of(suggestion_.options,
                                      [](const Option& each) { return each.verdict.is_harmful(); })
                      ? " without doing harm"
                      : "");
  if (!is_certain(view_.advice.caveats) && !view_.advice.recommends()) {
    const bool is_one = std::ranges::count_if(view_.advice.caveats, &Caveat::decides) == 1;
    words_.headline =
        fmt::format("{}, because the {} above could reverse the result.",
                    chosen != 0 ? "No option is recommended" : "The options could not be judged",
                    is_one ? "doubt" : "doubts");
    words_.qualifiers.push_back(chosen != 0
                                    ? fmt::format("In the forecast, the best choice is to {}: {}.",
                                                  row(chosen).action, gain(chosen))
                                    : fmt::format("In the forecast, {}.", nothing_pays));
  } else if (view_.advice.outcome == SuggestOutcome::kChange) {
    Statement advice = with_clause(with_capital(row(chosen).action), gain(chosen));
    // An action can name many NodePools.
    if (!is_short(advice.sentence)) {
      advice = {.sentence = fmt::format("Take the {}.", named(chosen)), .rest = advice.text()};
    }
    words_.headline = advice.sentence;
    if (!advice.rest.empty()) words_.qualifiers.push_back(advice.rest);
  } else if (view_.advice.outcome == SuggestOutcome::kNotJudged) {
    words_.headline = "No option is recommended, but not all options could be judged.";
  } else if (view_.cluster().today.source == Source::kPackingProfile && words_.rows.size() == 1) {
    words_.headline =
        fmt::format("Change nothing: the profile {} is on, and {} allows no other option.",
                    view_.provider().packing_profile, view_.provider().title);
  } else {
    words_.headline = fmt::format("Change nothing: {}.", nothing_pays);
  }
  words_.qualifiers.push_back(unjudged_scheduler());
}

void OptionWriter::write_job_wait() {
  const std::optional<JobWait>& then = suggestion_.chosen().job_wait;
  if (choice_.chosen == 0 || !then) return;
  words_.qualifiers.push_back(
      fmt::format("With this change, {}.", wait_change_text(*view_.option(0).job_wait, *then)));
}

void OptionWriter::write_left_out() {
  const auto titles = mapped(left_out_workloads(view_), &ListedWorkload::title);
  if (titles.empty()) return;
  const std::string workloads =
      fmt::format("{} that cannot be restarted safely: {}", counted(titles.size(), "workload"),
                  listed_names(titles, 2));
  if (!view_.period()) {
    words_.qualifiers.push_back(
        fmt::format("No option moves {}. `{} compare` moves all workloads, so it may promise more.",
                    workloads, view_.question.program));
  } else if (suggestion_.without_left_out) {
    words_.qualifiers.push_back(fmt::format("The saving falls to {} without rollouts of {}.",
                                            percent_text(suggestion_.without_left_out->mean),
                                            workloads));
  } else {
    words_.left_out = fmt::format("The steps leave out {}.", workloads);
  }
}

void OptionWriter::write_margins() {
  const std::size_t marginal = choice_.marginal;
  if (view_.option(marginal).verdict.reason == Recommendation::Reason::kUnclear) {
    words_.qualifiers.push_back(
        fmt::format("The result for the {} is marginal, because the runs disagree: it saves {}. "
                    "--runs makes more runs.",
                    named(marginal), row(marginal).saving.with_range()));
  } else if (marginal != 0) {
    words_.qualifiers.push_back(fmt::format(
        "The saving of the {} is marginal: it is {}, and a change is worth making from {} on.",
        named(marginal), row(marginal).saving.with_range(), percent_text(kWorthwhile)));
  }
  if (view_.advice.only_keeps_todays_pods) {
    words_.qualifiers.emplace_back(
        "The gain in placed pods is marginal, because the cluster has placed as many today.");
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
  std::string text = fmt::format("Another option is as good{}: {}.",
                                 option.changes.effort() > suggestion_.chosen().changes.effort()
                                     ? ", but takes more effort"
                                     : "",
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

// What the user has to know about the scheduler configuration of an option that is offered.
std::string OptionWriter::candidate_detail(std::size_t option) const {
  const TriedCandidate& tried = view_.tried(view_.option(option));
  const Candidate& candidate = tried.candidate;
  const std::string policy = candidate.short_name();
  std::vector<std::string> sentences;
  if (candidate.needs_plugin) {
    sentences.push_back(fmt::format("{} needs our plugin, which tightfit-scheduler has.", policy));
  }
  if (tried.placement.places_more() && !view_.option(option).room.exists() &&
      !(option == choice_.chosen && only_places_more(option))) {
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
  return joined(sentences);
}

std::string OptionWriter::row_detail(std::size_t option) const {
  const Option& own = view_.option(option);
  if (own.harmful_part != 0) {
    return fmt::format("The {} is ruled out, because its steps lead through the {}.", named(option),
                       named(own.harmful_part));
  }
  if (own.verdict.is_harmful()) {
    return fmt::format("The {} is ruled out, because it does harm: {}.{}", named(option),
                       harm_text(own.verdict),
                       own.verdict.risks_quorums() ? " " + quorum_remedy(own) : "");
  }
  if (own.changes.candidate() == 0) return "";
  const bool is_offered = option == choice_.chosen || (option == choice_.alternative &&
                                                       own.changes.candidate() != suggestion_.best);
  std::string text = is_offered ? candidate_detail(option) : "";
  const Candidate& candidate = view_.tried(own).candidate;
  if (candidate.route != Route::kPackingProfile || own.changes.has(ChangeRole::kTuning)) {
    return text;
  }
  if (!text.empty()) text += ' ';
  if (view_.cluster().provider == Provider::kOpenShift) {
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
  // The short answer shows the first ones.
  const auto add_non_options = [&](bool loses_pods) {
    for (const std::size_t lead : suggestion_.leads) {
      if (suggestion_.tried[lead].placement.loses_pods != loses_pods) continue;
      details.push_back(why_no_option(view_, lead));
    }
  };
  add_non_options(true);
  for (const bool harms : {true, false}) {
    for (std::size_t option = 0; option < words_.rows.size(); ++option) {
      if (view_.option(option).verdict.is_harmful() != harms) continue;
      details.push_back(words_.row_details[option]);
    }
    if (harms) words_.refusals = details;
  }
  if (!view_.advice.chart_problem.empty()) {
    details.push_back(
        fmt::format("A second scheduler is no option, because {}.", view_.advice.chart_problem));
  }
  details.push_back(words_.left_out);
  if (!suggestion_.stalled_anyway.empty()) {
    details.push_back(fmt::format("Rollouts of {} stall even if you change nothing.",
                                  listed_names(suggestion_.stalled_anyway, 3)));
  }
  append(details, node_pool_sentences(view_));
  details.insert(details.end(), {minimum_sentence(view_), provider_sentence(view_)});
  const TodaysScheduler& today = view_.cluster().today;
  if (today.source == Source::kAssumed && view_.cluster().provider != Provider::kGke) {
    details.emplace_back(
        "This assumes that the scheduler has its default configuration. If yours has another, "
        "pass it with -c.");
  }
  if (const std::string sign =
          packing_profile_evidence(*view_.cluster().snapshot, view_.cluster().provider);
      !sign.empty()) {
    details.push_back(
        fmt::format("The profile {} is on already: {}.", view_.provider().packing_profile, sign));
  }
  if (view_.period() && !view_.period()->has_trace &&
      suggestion_.baseline != Baseline::kAutoscaler) {
    details.push_back(fmt::format(
        "The input shows no node autoscaler{}. If your provider runs one, pass --autoscaler "
        "cluster-autoscaler. If none can run, pass --fixed-nodes.",
        suggestion_.baseline == Baseline::kTodaysNodes ? ", so you have to start one to save"
                                                       : ""));
  }
  add_non_options(false);
  std::erase(details, "");
}

void OptionWriter::write_bounds() {
  constexpr std::size_t kNamed = 3;
  const auto bound = [&](double most) {
    return shown_saving(view_, {most, 0, most}, static_cast<double>(suggestion_.monthly));
  };
  const BlockedNodes& blocked = view_.suggestion.blocked;
  if (!blocked.workloads.empty()) {
    const auto names = mapped(blocked.workloads, [](const BlockingWorkload& each) {
      return fmt::format("{} ({}, {})", each.name, counted(each.nodes.size(), "node"),
                         each.example.rule->name);
    });
    const ShownSaving saving = bound(view_.advice.by_unblocking);
    words_.bounds.push_back(
        {"BlockingWorkloads", "unblock " + counted(names.size(), "workload"), saving,
         fmt::format("Workloads keep the autoscaler from removing {}: {}. To unblock them saves up "
                     "to {} of today's cost. `{} explain {}` has the remedy.",
                     counted(blocked.nodes, "node"), listed_names(names, kNamed),
                     saving.with_money(), view_.question.program,
                     shell_word("node/" + blocked.workloads.front().nodes.front()->name))});
  }
  const IdleRequests& idle = view_.idle;
  if (idle.workloads.empty()) return;
  const ShownSaving saving = bound(view_.advice.by_lower_requests);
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
  std::string runs = counted(most.costs.size(), "run");
  if (fewest.costs.size() < most.costs.size()) {
    runs = fmt::format("{} to {}", fewest.costs.size(), runs);
  }
  const std::optional<ForecastSpan>& period = view_.period();
  words_.basis = fmt::format(
      "Each option is a whole plan, and its saving is a share of the {} of the first row. The "
      "figures are means of {}. A range is the 90% interval of such a mean, and the model's own "
      "error comes on top.",
      view_.prices.empty() ? "capacity (a core counts as 7.5 GiB, a GPU as 30 cores)" : "cost",
      !period ? fmt::format("{}, in which workloads restart {} times without a node autoscaler",
                            runs, kRestartRounds)
      : period->rollout_interval == 0
          ? fmt::format("{} of {}, without rollouts", runs, span())
          : fmt::format("{} of {}, in which each workload rolls out every {} (--rollout-interval)",
                        runs, span(), spelled_period(period->rollout_interval)));
  std::vector<std::string>& all = words_.assumptions;
  all = {words_.basis,
         fmt::format("An option is worth a change if it saves {} or more, or places more pods. The "
                     "one with the least effort is chosen, unless the best one is clearly better.",
                     percent_text(kWorthwhile)),
         fmt::format("Today's scheduler configuration is {}.",
                     view_.cluster().today.configuration.name),
         period && period->has_trace && !period->has_history
             ? "Replicas follow the trace, and requests stay as they are."
             : "Replicas and requests stay as they are."};
  if (!period) return;
  append(period->has_history ? words_.details : all, view_.job_assumptions);
  all.insert(all.end(), view_.autoscaler_assumptions.begin(), view_.autoscaler_assumptions.end());
  if (std::ranges::any_of(suggestion_.options, &Option::is_lasting)) {
    all.push_back(fmt::format(
        "The lasting saving is that of the second half of {}, in fewer runs. It is not forecast "
        "for an option that does harm or saves nothing. All other figures are of the first {}.",
        rough_period(period->long_duration), span()));
  }
  if (period->searched_interval != period->rollout_interval) {
    all.push_back(fmt::format(
        "Harm and risks are judged with a rollout every {}, so that each workload has some.",
        spelled_period(period->searched_interval)));
  }
  if (!view_.prices.empty()) all.emplace_back("A month is 730 hours.");
}

void describe_idle_requests(const IdleRequests& idle, SuggestWords& words) {
  for (const IdleWorkload& each : idle.workloads) {
    if (!each.scale_out) continue;
    const ScaleOut& out = *each.scale_out;
    words.scale_outs.push_back(fmt::format(
        "The HPA of {} would scale out: {} would be at {}% of a {}% target. Request {} or more.",
        each.title, out.resource, out.then, out.target,
        out.resource == kCpu ? quantity_text(kCpu, out.safe_request)
                             : amount_text(out.resource, out.safe_request)));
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

std::vector<const ListedWorkload*> left_out_workloads(const SuggestView& view) {
  std::vector<const ListedWorkload*> all;
  if (!view.has_options() || (view.period() && view.suggestion.best == 0)) return all;
  // Every cluster has workloads of the system, so they are named only if they may be the cause.
  const bool all_matter = view.suggestion.without_left_out || view.suggestion.choice.chosen == 0;
  for (const ListedWorkload& each : view.suggestion.tried[view.suggestion.best].restarts) {
    if (each.is_left_out() || (all_matter && !each.hazard.empty())) all.push_back(&each);
  }
  return all;
}

std::string why_no_option(const SuggestView& view, std::size_t candidate) {
  if (view.suggestion.find(candidate) != nullptr) return "";
  const TriedCandidate& tried = view.suggestion.tried[candidate];
  const PlacementVerdict& placement = tried.placement;
  const std::string reason =
      placement.loses_pods ? loss_text(placement)
      : placement.may_place_more
          ? "frees no node, and its gain in placed pods is too small to tell from chance"
      : placement.device.empty()
          ? "frees no node, not even if all pods are placed again"
          : fmt::format("frees no node and allocates no more {} to today's pods", placement.device);
  return fmt::format("{} is no option, because it {}.",
                     tried.candidate.route == Route::kTaint ? "A taint on the GPU nodes"
                                                            : tried.candidate.short_name(),
                     reason);
}

SuggestWords::SuggestWords(const SuggestView& view) {
  if (view.has_options()) {
    OptionWriter(view, *this).write();
  } else {
    withhold_saving(view, *this);
  }
  if (!view.cluster().lacks_most_pods) describe_idle_requests(view.idle, *this);
  const Suggestion& found = view.suggestion;
  facts = fmt::format("{} and {}", counted(found.nodes, "node"), counted(found.pods, "pod"));
  if (found.taken > 0) facts += ", as of " + time_text(found.taken * 1000).substr(0, 10);
}

std::string SuggestWords::verdict() const { return joined({headline, joined(qualifiers)}); }

}  // namespace tightfit
