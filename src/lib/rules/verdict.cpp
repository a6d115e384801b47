// SPDX-License-Identifier: Apache-2.0
#include "rules/verdict.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "config/named_policy.hpp"
#include "rules/rules.hpp"
#include "rules/templates.hpp"

namespace tightfit {
namespace {

// Finds all errors beyond those of loading, and the entries that have no effect.
void apply_rules(const RuleInput& input) {
  lint_startup(input);
  lint_plugin_names(input);
  lint_disabled_plugins(input);
  lint_scored_twice(input);
  lint_bind_order(input);
  lint_plugin_args(input);
  lint_resources(input);
  if (input.options.target.kind == TargetKind::kEks) lint_eks(input);
  if (input.options.target.kind == TargetKind::kAks) lint_aks(input);
}

LintReport judge_text(std::string_view file, const EmbeddedConfig* embedded,
                      const LintOptions& options, MoreRules* more) {
  const std::string_view text = embedded != nullptr ? std::string_view(embedded->text) : file;
  CheckedConfig config = has_plugin(options, kTightFit)
                             ? check_scheduler_config(text, options.target.semantics, true)
                             : check_stock_scheduler_config(text, options.target.semantics);
  Problems problems(text);
  const RuleInput input{text, config, options, problems};
  lint_verdict(input, config.findings.take());
  // For load_scheduler_config an empty text means no configuration, but kube-scheduler refuses an
  // empty file.
  if (text.empty()) problems.add(rules::kObjectKind, 0, "kind", "the file is empty");
  if (config.decoded) apply_rules(input);
  if (config.decoded && more != nullptr) more(input, embedded, file);
  lint_later_documents(input);
  LintReport report;
  report.problems = problems.take();
  report.silenced = apply_ignores(input, report.problems);
  if (more != nullptr) std::ranges::move(problems.take(), std::back_inserter(report.problems));
  if (config.expanded != nullptr) {
    std::erase_if(report.problems, [&](const Finding& problem) {
      return policy_silences(text.substr(std::min(problem.offset, text.size())),
                             problem.rule->name);
    });
    // An edit could be meant for a value of the policy, which is not in the text.
    for (Finding& problem : report.problems) problem.fix.clear();
  }
  return report;
}

}  // namespace

bool LintReport::refused() const { return count(Severity::kError) > 0; }

std::size_t LintReport::count(Severity severity) const {
  return static_cast<std::size_t>(
      std::count_if(problems.begin(), problems.end(),
                    [severity](const Finding& p) { return p.rule->severity == severity; }));
}

void place_in_file(const EmbeddedConfig& config, const TextLines& file, Finding& finding) {
  finding.offset = config.offsets[std::min(finding.offset, config.text.size())];
  file.locate(finding);
  constexpr std::string_view kFirstArgs = "profiles[0].pluginConfig[0].args";
  if (config.origin == EmbeddedConfig::Origin::kEks && finding.field.starts_with(kFirstArgs)) {
    finding.field.replace(0, kFirstArgs.size(), "nodeResourcesFit");
  }
  finding.field =
      config.field + (config.field.empty() || finding.field.empty() ? "" : ".") + finding.field;
  finding.fix.clear();  // its edits are for the text alone
}

LintReport judge_configuration(std::string_view text, const LintOptions& options, MoreRules* more) {
  const std::vector<EmbeddedConfig> embedded = find_embedded_configs(text);
  LintReport report = embedded.empty() ? judge_text(text, nullptr, options, more) : LintReport();
  const TextLines lines(text);
  for (const EmbeddedConfig& config : embedded) {
    LintOptions own = options;
    if (config.origin == EmbeddedConfig::Origin::kEks) own.target.kind = TargetKind::kEks;
    LintReport found = judge_text(text, &config, own, more);
    for (Finding& problem : found.problems) {
      place_in_file(config, lines, problem);
      report.problems.push_back(std::move(problem));
    }
    report.silenced += found.silenced;
  }
  std::stable_sort(report.problems.begin(), report.problems.end(),
                   [](const Finding& a, const Finding& b) { return a.offset < b.offset; });
  // The file around a configuration may have such marks in other texts, so only one line counts
  // there.
  for (Finding& problem : report.problems) {
    if (problem.rule->severity != Severity::kError) continue;
    const std::string_view line = text.substr(text.substr(0, problem.offset).rfind('\n') + 1);
    const std::string_view advice =
        template_advice(embedded.empty() ? text : line.substr(0, line.find('\n')));
    if (advice.empty()) break;
    problem.message = problem.rule == &rules::kSyntax ? "not YAML" : problem.message;
    problem.message.append("; ").append(advice);
    problem.fix.clear();
    break;
  }
  return report;
}

}  // namespace tightfit
