// SPDX-License-Identifier: Apache-2.0
#include "cli/suggest_options.hpp"

#include "cli/log.hpp"
#include "cli/scheduler_choice.hpp"
#include "cli/simulate_options.hpp"

namespace tightfit::cli {

void SuggestOptions::choose_release(Invocation& invocation) const {
  if (target.empty()) return;
  invocation.semantics = parse_target(target)->semantics;
  invocation.semantics_chosen = true;
}

Result<const SuggestionRun*, Failure> SuggestOptions::search(const Snapshot& snapshot,
                                                             const Prices& prices,
                                                             Invocation& invocation) const {
  const Semantics semantics = invocation.semantics;
  SuggestionRun& run = keep_until_exit(SuggestionRun());
  run.input = std::make_unique<SuggestionInput>(snapshot, prices, semantics);
  const Scene& scene = run.input->scene;
  warn_of_lost_pods(scene.lost_pods());
  warn_of_unpriced(scene, prices, invocation);
  doubt_device_counts(snapshot, invocation);

  ASSIGN_OR_RETURN(configuration, load_configuration(today, "", semantics));
  if (today.empty()) configuration.name = "default";
  adopt_all_pods(snapshot, {&configuration, 1});
  adopt_pods(snapshot, configuration);
  ASSIGN_OR_RETURN(autoscaling, autoscaler.find(snapshot, semantics, run.input->groups.names()));
  ProgressLine line("simulating", false);
  run.options = {{target.empty() ? TargetKind::kTightFit : parse_target(target)->kind, semantics},
                 std::move(configuration),
                 std::move(autoscaling),
                 has_fixed_nodes,
                 keeps_threshold,
                 static_cast<std::size_t>(orders),
                 line.counter()};
  auto made = make_suggestion(*run.input, run.options);
  run.options.progress = nullptr;
  if (!made.ok()) return Failure{ExitCode::kUnreadable, {made.status()}};
  run.suggestion = std::move(made.value());
  return &run;
}

}  // namespace tightfit::cli
