// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "base/text.hpp"
#include "lint/migrate.hpp"
#include "rules/edits.hpp"
#include "rules/problems.hpp"

namespace tightfit {

namespace {

// One fix may reveal another problem: a text without apiVersion is not checked any further.
constexpr std::size_t kMaxRounds = 10;

struct Round {
  std::string text;  // before the edits
  std::vector<Edit> edits;
};

std::size_t count_duplicates(const LintReport& report) {
  return static_cast<std::size_t>(
      std::count_if(report.problems.begin(), report.problems.end(), [](const Finding& problem) {
        return problem.rule == &rules::kDuplicate || problem.rule == &rules::kDuplicateKey;
      }));
}

// Whether the fixes made the text worse. If `errors` were fixed, errors that they hid may appear,
// but no new duplicates. Otherwise there must be no new error.
bool is_worse(const LintReport& now, const LintReport& before, bool errors) {
  const auto has = [](const LintReport& report, const Rule& rule) {
    return std::any_of(report.problems.begin(), report.problems.end(),
                       [&](const Finding& problem) { return problem.rule == &rule; });
  };
  if (has(now, rules::kSyntax)) return true;
  if (!errors) return now.count(Severity::kError) > before.count(Severity::kError);
  const bool hid_all = has(before, rules::kApiVersion) || has(before, rules::kObjectKind);
  return !hid_all && count_duplicates(now) > count_duplicates(before);
}

// Whether a problem that the round should have fixed is still there.
bool leaves_one(const Round& round, const LintReport& now,
                const std::vector<const Finding*>& fixed) {
  std::set<std::pair<const Rule*, std::size_t>> places;
  for (const Finding* problem : fixed) places.emplace(problem->rule, problem->offset);
  return std::any_of(now.problems.begin(), now.problems.end(), [&](const Finding& problem) {
    return places.contains({problem.rule, offset_before_edits(round.edits, problem.offset)});
  });
}

// Fixes these problems of round.text and stores the outcome in `round` and `result`. Returns false
// and changes nothing if that makes the text worse. The problems are errors if the last one is.
bool fix_all(const std::vector<const Finding*>& problems, const LintOptions& options, Round& round,
             FixResult& result) {
  std::vector<Edit> edits;
  for (const Finding* problem : problems) {
    edits.insert(edits.end(), problem->fix.begin(), problem->fix.end());
  }
  Round tried{round.text, applicable_edits(round.text, std::move(edits))};
  std::string now = apply_edits(tried.text, tried.edits);
  if (now == result.text) return false;
  LintReport report = lint_configuration(now, options);
  const bool errors = problems.back()->rule->severity == Severity::kError;
  if (is_worse(report, result.report, errors) || leaves_one(tried, report, problems)) return false;
  round = std::move(tried);
  result.text = std::move(now);
  result.report = std::move(report);
  return true;
}

// Fixes as many of the problems as possible without making the text worse, and adds them to
// `fixed`. The problems are all errors, or none is. Checking a result is slow, so many are tried
// together, and fewer only if that fails.
void fix_harmless(std::span<const Finding* const> problems, const LintOptions& options,
                  std::vector<const Finding*>& fixed, Round& round, FixResult& result) {
  for (std::size_t count = problems.size(); !problems.empty();) {
    count = std::min(count, problems.size());
    const auto tried = problems.first(count);
    fixed.insert(fixed.end(), tried.begin(), tried.end());
    const bool good = fix_all(fixed, options, round, result);
    if (!good) fixed.resize(fixed.size() - count);
    if (good || count == 1) problems = problems.subspan(count);
    count = good ? count * 2 : std::max<std::size_t>(count / 2, 1);
  }
}

// Fixes the errors. Fixes the other problems if there are no errors, or if some errors cannot be
// fixed.
Round fix_round(FixResult& result, const LintOptions& options) {
  Round round{result.text, {}};
  const std::vector<Finding> problems = result.report.problems;
  std::vector<const Finding*> errors;
  std::vector<const Finding*> others;
  for (const Finding& problem : problems) {
    if (problem.fix.empty()) continue;
    (problem.rule->severity == Severity::kError ? errors : others).push_back(&problem);
  }
  std::vector<const Finding*> fixed;
  fix_harmless(errors, options, fixed, round, result);
  if (errors.empty() || fixed.size() < errors.size()) {
    fix_harmless(others, options, fixed, round, result);
  }
  return round;
}

std::string describe(std::string_view text, const Edit& edit) {
  constexpr std::string_view kBetween = " \t\r\n,";
  const std::string was(trimmed(text.substr(edit.begin, edit.end - edit.begin), kBetween));
  const std::string now(trimmed(edit.text, kBetween));
  if (was.empty()) return now + " is new";
  return now.empty() ? was + " is gone" : was + " is now " + now;
}

std::vector<ChangeNote> describe(const std::vector<Round>& rounds, std::string_view text) {
  const TextLines lines(text);
  std::vector<ChangeNote> notes;
  for (std::size_t i = 0; i < rounds.size(); ++i) {
    for (const Edit& edit : rounds[i].edits) {
      std::size_t offset = edit.begin;
      for (std::size_t j = i; j-- > 0;) {
        offset = offset_before_edits(rounds[j].edits, offset);
      }
      notes.push_back({lines.position(offset), describe(rounds[i].text, edit)});
    }
  }
  return in_order(std::move(notes));
}

}  // namespace

FixResult fix_configuration(std::string_view text, const LintOptions& options) {
  FixResult result{std::string(text), {}, lint_configuration(text, options)};
  std::vector<Round> rounds;
  while (rounds.size() < kMaxRounds) {
    Round round = fix_round(result, options);
    if (round.edits.empty()) break;
    rounds.push_back(std::move(round));
  }
  result.done = describe(rounds, text);
  return result;
}

}  // namespace tightfit
