// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/options.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <tuple>
#include <utility>

#include "cluster/predicates.hpp"
#include "simulate/suggest/room_gain.hpp"

namespace tightfit {
namespace {

bool has_less(const Plan& option, const Plan& than, MeasureId id) {
  return option.forecaster->find(id) && has_clearly_less(option.values(id), than.values(id));
}

}  // namespace

bool is_marginal(const Estimate& saving) {
  return (saving.low < kWorthwhile && kWorthwhile <= saving.high) ||
         std::abs(saving.mean - kWorthwhile) < kWorthwhile / 2;
}

OptionJudge::OptionJudge(Plans& plans, Horizons& horizons, const Baselines& baselines,
                         Placing placing)
    : plans_(plans),
      horizons_(horizons),
      unchanged_(baselines.unchanged),
      reference_(baselines.reference),
      removal_(baselines.removal),
      todays_cost_(baselines.todays_cost),
      ignores_savings_(baselines.ignores_savings),
      device_(baselines.device),
      placing_(std::move(placing)),
      options_(1),
      plans_of_{&unchanged_} {}

void OptionJudge::add(const OptionChanges& changes, Plan& plan) {
  if (std::find(plans_of_.begin() + 1, plans_of_.end(), &plan) != plans_of_.end()) return;
  options_.push_back({changes});
  plans_of_.push_back(&plan);
}

void OptionJudge::extend_all(std::size_t runs) { plans_.extend(plans_of_, runs); }

// Replaces the saving of the search by the one that the user would get.
void OptionJudge::weigh_over_time(Option& own, Plan& plan) {
  const Saving searched = own.verdict.saving;
  if (Plan& first = horizons_.first(plan); &first != &plan) {
    own.verdict.saving = todays_cost_ ? plans_.weigh(*todays_cost_, first)
                                      : plans_.weigh(horizons_.first(reference_), first);
  }
  own.first_saving = own.verdict.saving.share;
  const std::optional<Saving> lasting =
      own.verdict.is_harmful()
          ? std::nullopt
          : horizons_.lasting(searched, todays_cost_ ? nullptr : &reference_, plan, true);
  own.is_lasting = lasting.has_value();
  if (lasting) own.verdict.saving = *lasting;
}

void OptionJudge::assess(std::size_t option) {
  using enum Recommendation::Reason;
  Option& own = options_[option];
  Plan& plan = *plans_of_[option];
  const std::size_t candidate = own.changes.candidate();
  const PlacementVerdict placement = candidate == 0 ? PlacementVerdict() : placing_(0, candidate);
  const bool is_baseline = &plan == &reference_ || &plan == &unchanged_;
  own.verdict = is_baseline ? Recommendation() : plans_.judge(reference_, plan, placement);
  own.scheduler_pays =
      candidate != 0 && !own.changes.has(ChangeRole::kTuning) && own.verdict.is_chosen();
  bool places_more =
      placement.places_more() && (todays_cost_ ? own.scheduler_pays : own.verdict.is_chosen());
  if (todays_cost_) {
    if (&plan != &unchanged_ && own.verdict.reason != kCrowdsOut) {
      own.verdict = plans_.judge(unchanged_, plan, placement);
    }
    own.verdict.saving = plans_.weigh(*todays_cost_, plan);
    own.changes = own.changes.with(removal_);
  }
  if (ignores_savings_) own.verdict.saving = {.runs = plan.runs()};
  weigh_over_time(own, plan);
  if (own.verdict.is_harmful()) return;

  const Plan& before = horizons_.first(unchanged_);
  const Plan& after = horizons_.first(plan);
  own.room = find_room_gain(before, after, device_);
  places_more = places_more || own.room.exists();
  const Saving& saving = own.verdict.saving;
  const bool evicts_fewer = !todays_cost_ && saving.share.mean > -kWorthwhile &&
                            spares_evictions(*before.forecaster, before.made, after.made);
  own.verdict.reason = saving.verdict == Saving::Verdict::kSaves     ? kSaves
                       : places_more                                 ? kPlacesMore
                       : saving.verdict == Saving::Verdict::kUnclear ? kUnclear
                       : evicts_fewer                                ? kEvictsFewer
                                                                     : kNoGain;
  if (own.verdict.reason != kPlacesMore || !todays_cost_) return;
  // More pods fit on today's nodes, so nobody has to remove any.
  own.changes = own.changes.without(ChangeRole::kRemoval);
  own.verdict.saving = {.runs = plan.runs()};
  own.first_saving = {};
}

// Returns a harmful option that the cluster is in after some but not all of the changes, or 0.
std::size_t OptionJudge::harmful_start(const OptionChanges& changes) const {
  OptionChanges done;
  for (const PlannedChange* each : changes.list) {
    done.list.push_back(each);
    for (std::size_t part = 1; part < options_.size() && !done.is_like(changes); ++part) {
      if (options_[part].changes.is_like(done) && options_[part].verdict.is_harmful()) return part;
    }
  }
  return 0;
}

// The user may stop after any change, and the undo passes through the same states.
void OptionJudge::order_changes(Option& option) {
  option.harmful_part = 0;
  if (option.verdict.is_harmful()) return;
  const OptionChanges free = option.changes.without(ChangeRole::kRemoval);
  std::vector<std::size_t> order(free.list.size());
  std::iota(order.begin(), order.end(), 0);
  do {
    OptionChanges tried;
    for (const std::size_t each : order) tried.list.push_back(free.list[each]);
    tried = tried.with(option.changes.find(ChangeRole::kRemoval));
    if (harmful_start(tried) != 0) continue;
    option.changes = tried;
    return;
  } while (std::ranges::next_permutation(order).found);
  option.harmful_part = harmful_start(option.changes);
  option.verdict.reason = Recommendation::Reason::kHarms;
}

void OptionJudge::measure(std::size_t option) {
  Option& own = options_[option];
  const Plan& plan = horizons_.first(*plans_of_[option]);
  if (option != 0 || !todays_cost_) own.end = plan.end;
  own.pending = mean_of(plan.values(MeasureId::kPodsWaiting));
  if (const auto usable = usable_devices(plan, device_); !usable.empty()) {
    own.usable_devices = mean_of(usable);
  }
  if (todays_cost_ && !own.changes.has(ChangeRole::kRemoval)) {
    own.costs.assign(plan.runs(), *todays_cost_);
    own.nodes = static_cast<double>(plan.forecaster->measurer().scene().node_count());
    own.evictions = 0;
    return;
  }
  own.costs = plan.costs();
  const std::optional<Period>& period = plan.forecaster->scenario().period;
  if (!period) {
    own.nodes = mean_of(plan.values(MeasureId::kNodesUsed));
    return;
  }
  own.nodes = mean_of(plan.values(MeasureId::kNodeHours)) * loop::kHour /
              static_cast<double>(period->duration);
  own.evictions = mean_of(plan.values(MeasureId::kEvictions));
  if (period->history() == nullptr) return;
  own.job_wait = job_wait_of(*plan.forecaster, plan.made);
  const auto stays_pending = [](const loop::LivePod& pod) {
    return pod.is_waiting() && !ends_by_itself(*pod.source);
  };
  own.unplaced_jobs = std::ranges::min(plan.values(MeasureId::kPodsWaiting)) -
                      std::ranges::count_if(plan.forecaster->cluster().state.pods(), stays_pending);
}

bool OptionJudge::places_more(std::size_t option, std::size_t than) const {
  // What the steps bring about counts before what a placement of all pods afresh would.
  const auto has_more_room = [&](std::size_t one, std::size_t another) {
    const RoomGain gain = find_room_gain(plan(another), plan(one), device_);
    // Devices that no pod waits for are not worth a further effort once the Pending pods start.
    return options_[one].room.exists() && (gain.pending || gain.wait_minutes ||
                                           (gain.exists() && !options_[another].room.pending));
  };
  // A start that is sure is worth more effort than one that needs luck.
  constexpr double kQuarterOfRuns = 0.25;
  const auto& left = options_[option].room.pending;
  const auto& left_by_other = options_[than].room.pending;
  if (left && left_by_other && left->after == 0 && left_by_other->after >= kQuarterOfRuns) {
    return true;
  }
  if (has_more_room(option, than)) return true;
  if (options_[than].room.exists()) return false;
  const std::size_t own = options_[option].changes.candidate();
  const std::size_t other = options_[than].changes.candidate();
  return own != 0 && own != other && placing_(0, own).places_more() &&
         placing_(other, own).places_more();
}

Saving OptionJudge::saving_between(std::size_t before, std::size_t after) {
  const auto keeps_nodes = [&](std::size_t option) {
    return todays_cost_ && !options_[option].changes.has(ChangeRole::kRemoval);
  };
  if (ignores_savings_ || keeps_nodes(after)) return {};
  if (keeps_nodes(before)) return options_[after].verdict.saving;
  const Saving searched = plans_.weigh(plan(before), plan(after));
  if (const auto lasting = horizons_.lasting(searched, &plan(before), plan(after), false)) {
    return *lasting;
  }
  return plans_.weigh(horizons_.first(plan(before)), horizons_.first(plan(after)));
}

// To give more pods a node counts before any saving.
std::size_t OptionJudge::find_best() const {
  std::size_t best = 0;
  for (std::size_t option = 1; option < options_.size(); ++option) {
    if (!options_[option].verdict.is_chosen()) continue;
    const auto rank = [&](std::size_t own, std::size_t other) {
      return std::pair(places_more(own, other), options_[own].verdict.saving.share.mean);
    };
    if (best == 0 || rank(option, best) > rank(best, option)) best = option;
  }
  return best;
}

bool OptionJudge::is_clearly_better(std::size_t option, std::size_t than) {
  return places_more(option, than) ||
         saving_between(than, option).verdict == Saving::Verdict::kSaves;
}

// Runs that scatter widely hide every difference. So if the best option beats the same changes
// without another scheduler configuration, this option has to beat them too.
bool OptionJudge::keeps_up(std::size_t option, std::size_t best) {
  if (is_clearly_better(best, option)) return false;
  const OptionChanges& changes = options_[option].changes;
  for (std::size_t part = 1; part < options_.size() && changes.candidate() != 0; ++part) {
    if (!options_[part].changes.is_like(changes.without(ChangeRole::kPlacement)) || part == best ||
        options_[part].verdict.is_harmful()) {
      continue;
    }
    if (is_clearly_better(best, part) && !is_clearly_better(option, part)) return false;
  }
  return true;
}

// For an option with our image, returns the easiest one without it that does as well; else 0.
std::size_t OptionJudge::stock_equal(std::size_t option) {
  const auto needs_image = [&](std::size_t each) {
    const PlannedChange* const placement = options_[each].changes.find(ChangeRole::kPlacement);
    return placement != nullptr && placement->traits.needs_image;
  };
  std::size_t found = 0;
  for (std::size_t stock = 1; stock < options_.size() && needs_image(option); ++stock) {
    if (needs_image(stock) || !options_[stock].verdict.is_chosen() ||
        is_clearly_better(option, stock)) {
      continue;
    }
    if (found == 0 || options_[stock].changes.effort() < options_[found].changes.effort()) {
      found = stock;
    }
  }
  return found;
}

void OptionJudge::compare_with_chosen(OptionChoice& choice) {
  const Option& chosen = options_[choice.chosen];
  const auto rank = [&](std::size_t option) {
    const Option& own = options_[option];
    return std::tuple(!own.is_as_good, own.changes.includes(chosen.changes), own.changes.effort());
  };
  for (std::size_t option = 1; option < options_.size(); ++option) {
    Option& own = options_[option];
    if (option == choice.chosen || !own.verdict.is_chosen() || stock_equal(option) != 0) continue;
    own.evicts_fewer = has_less(horizons_.first(plan(option)), horizons_.first(plan(choice.chosen)),
                                MeasureId::kEvictions);
    own.exposes_fewer = has_less(plan(option), plan(choice.chosen), MeasureId::kDownIfNodeFails);
    // To do the same and more is an alternative only if it is better at something.
    const bool has_a_use =
        own.changes.includes(chosen.changes)
            ? own.is_as_good && (own.evicts_fewer || own.exposes_fewer)
            : own.is_as_good || (own.scheduler_pays && !chosen.changes.includes(own.changes) &&
                                 (chosen.changes.candidate() == 0 ||
                                  own.changes.effort() < chosen.changes.effort()));
    if (has_a_use && (choice.alternative == 0 || rank(option) < rank(choice.alternative))) {
      choice.alternative = option;
    }
  }
}

void OptionJudge::find_margins(std::size_t best, OptionChoice& choice) {
  const Option& chosen = options_[choice.chosen];
  const auto share = [&](std::size_t option) { return options_[option].verdict.saving.share; };
  if (chosen.verdict.reason == Recommendation::Reason::kSaves &&
      is_marginal(share(choice.chosen))) {
    choice.marginal = choice.chosen;
  }
  for (std::size_t option = 1; option < options_.size(); ++option) {
    const Option& own = options_[option];
    if (option == choice.chosen || own.verdict.is_harmful()) continue;
    if (choice.chosen == 0) {
      const bool is_close =
          is_marginal(share(option)) || own.verdict.reason == Recommendation::Reason::kUnclear;
      if (is_close && (choice.marginal == 0 || share(option).mean > share(choice.marginal).mean)) {
        choice.marginal = option;
      }
    } else if (choice.close_rival == 0 && own.changes.effort() <= chosen.changes.effort() &&
               option != best && !places_more(best, option)) {
      // With a little more saving, this option would have been as good as the best.
      const Saving lead = saving_between(option, best);
      const bool may_be_worth_it = own.verdict.is_chosen() || is_marginal(share(option));
      const bool may_keep_up = is_marginal(lead.share) || lead.verdict != Saving::Verdict::kSaves;
      if (may_be_worth_it && may_keep_up && !own.is_as_good) choice.close_rival = option;
    }
  }
  if (choice.chosen == 0 || choice.chosen == best || choice.close_rival != 0) return;
  const Saving lead = saving_between(choice.chosen, best);
  if (is_marginal(lead.share) || lead.verdict == Saving::Verdict::kUnclear) {
    choice.close_rival = best;
  }
}

OptionChoice OptionJudge::choose_once() {
  for (std::size_t option = 1; option < options_.size(); ++option) assess(option);
  for (Option& option : options_) order_changes(option);
  const std::size_t best = find_best();
  OptionChoice choice;
  for (std::size_t option = 1; option < options_.size(); ++option) {
    Option& own = options_[option];
    own.is_as_good = own.verdict.is_chosen() && (option == best || keeps_up(option, best));
    if (own.is_as_good &&
        (choice.chosen == 0 || own.changes.effort() < options_[choice.chosen].changes.effort())) {
      choice.chosen = option;
    }
  }
  if (const std::size_t stock = stock_equal(choice.chosen); stock != 0) {
    choice.chosen = stock;
    options_[stock].is_as_good = true;
  }
  if (choice.chosen != 0) compare_with_chosen(choice);
  find_margins(best, choice);
  return choice;
}

OptionChoice OptionJudge::choose() {
  // A run that one comparison asks for also sharpens the others.
  for (;;) {
    const std::size_t runs = plans_.runs_made();
    const OptionChoice choice = choose_once();
    if (plans_.runs_made() != runs) continue;
    for (std::size_t option = 0; option < options_.size(); ++option) measure(option);
    return choice;
  }
}

}  // namespace tightfit
