// SPDX-License-Identifier: Apache-2.0
#include "cli/suggest_options.hpp"

#include "base/require.hpp"
#include "cli/log.hpp"
#include "cli/simulate_options.hpp"
#include "cli/todays_scheduler.hpp"
#include "kube/source/input_gaps.hpp"

namespace tightfit::cli {
namespace {

bool names_a_release(const std::string& target) {
  return !target.empty() && !parse_provider(target);
}

DetectedProvider choose_provider(const std::string& target, const Snapshot& snapshot) {
  DetectedProvider shown = detect_provider(snapshot);
  if (target.empty()) return shown;
  // Whoever names a release of kube-scheduler runs that scheduler.
  const Provider named = parse_provider(target).value_or(Provider::kSelfManaged);
  if (named == Provider::kGke && shown.provider == Provider::kGkeAutopilot) return shown;
  return {named, "--target says so"};
}

std::vector<Route> choose_routes(const SuggestOptions& flags, const Situation& cluster,
                                 const Snapshot& snapshot) {
  std::vector<Route> routes =
      allowed_routes(cluster.provider, cluster.today, names_a_release(flags.target));
  if (flags.wants_one_file && routes.size() > 1) routes.resize(1);
  if (!flags.wants_one_file && is_too_old_for_configuration(snapshot, cluster.provider)) {
    std::erase(routes, Route::kAksObject);
  }
  return routes;
}

}  // namespace

void SuggestOptions::choose_release(Invocation& invocation) const {
  if (!names_a_release(target)) return;
  invocation.semantics = parse_target(target)->semantics;
  invocation.semantics_chosen = true;
}

Result<const SuggestionRun*, Failure> SuggestOptions::search(const Snapshot& snapshot,
                                                             const Prices& prices,
                                                             Invocation& invocation) const {
  TIGHTFIT_REQUIRE(!snapshot.nodes.empty());
  const Semantics semantics = invocation.semantics;
  SuggestionRun& run = keep_until_exit(SuggestionRun());
  run.input = std::make_unique<SuggestionInput>(snapshot, prices, semantics);
  const Scene& scene = run.input->scene;
  warn_of_lost_pods(scene.lost_pods());
  warn_of_unpriced(scene, prices, invocation);
  doubt_device_counts(snapshot, invocation);

  const auto [provider, evidence] = choose_provider(target, snapshot);
  run.provider_evidence = evidence;
  ASSIGN_OR_RETURN(scheduler,
                   load_todays_scheduler(today, snapshot, provider, semantics, wants_one_file));
  ASSIGN_OR_RETURN(autoscaling, autoscaler.find(snapshot, semantics, run.input->groups.names()));
  run.options = {.situation = {.snapshot = &snapshot,
                               .provider = provider,
                               .semantics = semantics,
                               .today = std::move(scheduler),
                               .autoscaling = std::move(autoscaling),
                               .keeps_threshold = keeps_threshold,
                               .lacks_most_pods = gap_of_most_pods(invocation.input) != nullptr},
                 .rollout_interval = rollout_interval,
                 .pod_stop = pod_stop,
                 .has_fixed_nodes = has_fixed_nodes,
                 .loses_empty_dirs = loses_empty_dirs,
                 .wants_one_file = wants_one_file,
                 .runs = static_cast<std::size_t>(orders)};
  ASSIGN_OR_RETURN(traced, trace.read(snapshot));
  run.trace = std::move(traced);
  if (run.trace) {
    ASSIGN_OR_RETURN(matched, trace.match(run.input->cluster, *run.trace));
    run.options.trace = std::move(matched);
  }
  run.options.routes = choose_routes(*this, run.options.situation, snapshot);
  ProgressLine line("simulating runs", false);
  run.options.progress = line.counter();
  auto made = make_suggestion(*run.input, run.options);
  run.options.progress = nullptr;
  if (!made.ok()) return Failure{ExitCode::kUnreadable, {made.status()}};
  run.suggestion = std::move(made.value());
  return &run;
}

}  // namespace tightfit::cli
