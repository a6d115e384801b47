// SPDX-License-Identifier: Apache-2.0
#include "cli/input_policy.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "cli/log.hpp"
#include "kube/objects/cluster_release.hpp"
#include "kube/source/input_gaps.hpp"
#include "report/input_notice.hpp"
#include "schedule/device_model.hpp"

namespace tightfit::cli {
namespace {

std::string way_out(const InputRecord& record) {
  return has_gap(record, GapLevel::kDropped) ? ""
                                             : "; if nothing is missing, use --assume-complete";
}

}  // namespace

std::optional<Failure> accept_input(const Snapshot& snapshot, Scope scope, Invocation& invocation) {
  InputRecord record = snapshot.record;
  if (invocation.assume_complete) {
    std::erase_if(record.gaps, [](const InputGap& gap) {
      return gap_traits(gap.reason).level == GapLevel::kProbable;
    });
  }
  const bool nothing =
      has_gap(record, GapReason::kForbidden) && snapshot.pods.empty() && snapshot.nodes.empty();
  if ((scope >= Scope::kNewPods || nothing) && has_gap(record, GapLevel::kProvable)) {
    return Failure{ExitCode::kUnreadable, {gaps_text(record)}};
  }
  if (scope != Scope::kObjects && !invocation.assume_complete &&
      !has_gap(record, GapLevel::kProvable)) {
    if (std::optional<InputGap> guess = guess_missing_pods(snapshot)) {
      if (!record.gaps.empty()) guess->remedy.clear();  // that gap is the likely cause
      const bool may_be_empty = scope == Scope::kNewPods && guess->reason == GapReason::kNoPods;
      if (!may_be_empty) add_gap(record, std::move(*guess));
    }
  }

  if (invocation.semantics_chosen) record.version.clear();
  if (const std::optional<Semantics> own = nearest_semantics(record.version)) {
    invocation.semantics = *own;
    log_info(1, fmt::format("release version={} from={} semantics={}", record.version,
                            record.version_source, semantics_name(*own)));
  }
  invocation.input = std::move(record);
  invocation.devices = snapshot.surroundings.devices;
  return std::nullopt;
}

Outcome qualify_outcome(Outcome outcome, const CLI::App& app, Invocation& invocation) {
  const InputRecord& record = invocation.input;
  if (!outcome.ok()) {
    // It may be why a pod or a node was not found.
    if (!record.gaps.empty()) log_warning(gaps_text(record));
    return outcome;
  }
  if (!record.gaps.empty() && invocation.gated && outcome.value().status == ExitCode::kFine) {
    return Failure{ExitCode::kUnreadable,
                   {"--fail-on cannot pass: " + gaps_text(record) + way_out(record)}};
  }
  if (!invocation.unpriced.empty() && invocation.gated &&
      outcome.value().status == ExitCode::kFine) {
    for (const std::string& condition : app.get_option("--fail-on")->results()) {
      if (condition.find("Price") == condition.npos) continue;
      return Failure{ExitCode::kUnreadable, {"--fail-on cannot pass: " + invocation.unpriced}};
    }
  }
  std::string notice = input_notice(record, invocation.semantics);
  if (!record.gaps.empty() && app.get_name() == "drain" &&
      outcome.value().status != ExitCode::kFine) {
    notice += way_out(record);
  }
  // This shows only while pods are placed, when an answer may have listed its doubts already.
  if (invocation.devices != nullptr && std::count(invocation.devices->gave_up.begin(),
                                                  invocation.devices->gave_up.end(), true) > 0) {
    invocation.caveats.emplace_back(
        "a search for devices was given up, where kube-scheduler may go on or time out");
  }
  for (const std::string& caveat : invocation.caveats) {
    notice.append(notice.empty() ? "" : "; ").append(caveat);
  }
  add_input_notice(record, notice, outcome.value());
  return outcome;
}

bool withhold_if_incomplete(const Invocation& invocation, Answer& answer) {
  if (invocation.input.gaps.empty()) return false;
  if (invocation.style.format == OutputFormat::kName) {
    answer.blocks.clear();
    log_warning("-o name lists nothing for an incomplete input" + way_out(invocation.input));
  }
  return true;
}

}  // namespace tightfit::cli
