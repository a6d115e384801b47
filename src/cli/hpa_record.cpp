// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <map>
#include <set>

#include "base/text.hpp"
#include "base/time.hpp"
#include "cli/command.hpp"
#include "cli/hpa_inputs.hpp"
#include "cli/log.hpp"
#include "cli/text_file.hpp"
#include "hpa/record_replay.hpp"
#include "kube/source/byte_source.hpp"
#include "report/hpa_report.hpp"
#include "report/render/table.hpp"

namespace tightfit::cli {
namespace {

constexpr std::size_t kMaxRecordBytes = std::size_t{1} << 30;

// Decides the record's syncs again, and logs what is odd about it.
template <typename Visit>
std::optional<Failure> read_record(const std::string& path, const HpaInputs& inputs,
                                   Semantics semantics, const Visit& visit) {
  const FileText file = read_file(path, kMaxRecordBytes);
  if (!file.problem.empty()) return Failure{ExitCode::kUnreadable, {file.problem}};
  const hpa::RecordSummary summary =
      hpa::replay_record(file.text, inputs.config(semantics), semantics, visit);
  if (!summary.problem.empty())
    return Failure{ExitCode::kUnreadable, {path + ": " + summary.problem}};
  if (summary.skipped > 0) {
    log_warning(path + ": " + std::to_string(summary.skipped) +
                " lines are left out: their autoscaler's object is not in the file, or they are "
                "cut off");
  }
  if (summary.different > 0) {
    log_warning(path + ": " + std::to_string(summary.different) + " of " +
                std::to_string(summary.syncs) +
                " decisions differ from the recorded ones: other flags, another version, or lines "
                "are missing");
  }
  return std::nullopt;
}

}  // namespace

void HpaRecord::define(CLI::App& app) {
  filled(app.add_option("--record", path_,
                        "Read the decisions that tightfit-autoscaler recorded, instead of objects "
                        "and metrics.")
             ->type_name("FILE")
             ->group("Input"));
}

Outcome HpaRecord::replay(Invocation& invocation, const HpaInputs& inputs) const {
  const OutputStyle& style = invocation.style;

  Table table({{.heading = "TIME", .whole = true},
               {.heading = "AUTOSCALER"},
               {.heading = "FROM", .right = true},
               {.heading = "TO", .right = true},
               {.heading = "CAUSE"},
               {.heading = "METRIC", .hide_empty = true}});
  std::string lines;
  std::set<std::string> named;
  const auto visit = [&](const hpa::RecordedSync& sync) {
    const hpa::LiveAutoscaler& autoscaler = sync.autoscaler;
    if (!inputs.selects(autoscaler.name, autoscaler.spec.scale_target)) return;
    if (style.format == OutputFormat::kJson) {
      lines += sync.decision + '\n';
      return;
    }
    if (style.format == OutputFormat::kYaml) {
      lines += "---\n" + document_text(Json::parse(sync.decision), style.format);
      return;
    }
    if (style.format == OutputFormat::kName) {
      if (named.insert(autoscaler.name).second) lines += autoscaler_line(autoscaler.name);
      return;
    }
    const hpa::Decision& decision = autoscaler.decision;
    if (!decision.rescale || decision.error == hpa::SyncError::kScaleWriteFailed) return;
    const bool by_metric = decision.cause == hpa::Cause::kMetricAboveTarget;
    table.add({{time_text(decision.at)},
               {autoscaler.name},
               {std::to_string(decision.current_replicas)},
               {std::to_string(decision.desired_replicas)},
               {std::string(hpa::cause_name(decision.cause))},
               {by_metric ? decision.metrics[decision.winner].shown() : ""}});
  };
  RETURN_IF_FAILED(read_record(path_, inputs, invocation.semantics, visit));
  return style.is_document() || style.format == OutputFormat::kName
             ? Answer{.file = std::move(lines)}
             : Answer::of(std::move(table));
}

Outcome HpaRecord::explain(Invocation& invocation, const HpaInputs& inputs,
                           const std::string& at) const {
  const auto until = at.empty() ? std::optional<hpa::Millis>() : parse_time(at);
  std::map<std::string, hpa::Explanation> last;
  hpa::Millis now = 0;
  const auto visit = [&](const hpa::RecordedSync& sync) {
    const hpa::LiveAutoscaler& autoscaler = sync.autoscaler;
    const hpa::Decision& decision = autoscaler.decision;
    if (until && decision.at > *until) return;
    if (!inputs.selects(autoscaler.name, autoscaler.spec.scale_target)) return;
    now = std::max(now, decision.at);
    hpa::Explanation& explanation = last[autoscaler.name];
    explanation.autoscaler = autoscaler.name;
    explanation.decision = decision;
    explanation.conditions = autoscaler.status.conditions;
  };
  RETURN_IF_FAILED(read_record(path_, inputs, invocation.semantics, visit));
  if (last.empty()) {
    return Failure{ExitCode::kUnreadable, {path_ + ": has no decision on such an autoscaler"}};
  }
  std::vector<hpa::Explanation> explanations;
  for (auto& [name, explanation] : last) explanations.push_back(std::move(explanation));
  return hpa_explanation_report(explanations, now, invocation.style);
}

}  // namespace tightfit::cli
