// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "document/findings.hpp"
#include "lint/lint.hpp"

namespace tightfit {

// A change to a file, or something its author has to change by hand.
struct ChangeNote {
  TextPosition position;  // in the old text
  std::string message;
};

// Sorted by position.
std::vector<ChangeNote> in_order(std::vector<ChangeNote> notes);

struct Migration {
  // The result. The old text if there was nothing to change or if the result would be refused.
  std::string text;
  bool changed = false;
  std::vector<ChangeNote> done;  // what was rewritten
  // What the author has to do by hand.
  std::vector<ChangeNote> left;
  // The problems in the result. If it would be refused, with their places in the old text.
  LintReport report;
};

/*
 * Rewrites a KubeSchedulerConfiguration of an older API version, or with plugins of older releases,
 * for kubescheduler.config.k8s.io/v1: versions, plugins that became strategies of NodeResourcesFit,
 * plugins and fields that are gone. Only these places change. Thread-safe.
 */
Migration migrate_configuration(std::string_view text, const LintOptions& options);

struct FixResult {
  std::string text;
  std::vector<ChangeNote> done;  // every place that changed
  LintReport report;             // on `text`
};

// Fixes the problems that have a safe fix. Only their places in the text change. The result is
// never refused if the text was not, and can be read if the text could. Thread-safe.
FixResult fix_configuration(std::string_view text, const LintOptions& options);

}  // namespace tightfit
