// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "lint/lint.hpp"
#include "report/render/document_text.hpp"

// The output of `tightfit validate` and `tightfit hpa lint`. All texts end with a line break or are
// empty.

namespace tightfit {

struct LintedFile {
  std::string name;  // as given; "-" for standard input
  std::string text;  // empty if it is not kept: then SARIF's columns count bytes, too
  LintReport report;
};

// The command that found the problems.
struct Linter {
  std::string_view command;
  const std::vector<const Rule*>& rules;
};

// `tightfit validate`.
const Linter& configuration_linter();

// FILE:LINE:COLUMN: LEVEL: FIELD: MESSAGE [RULE], one line each. The column counts bytes. What
// is wider than a terminal of `width` columns (0: none) continues below its place, wrapped.
std::string lint_as_text(const std::vector<LintedFile>& files, bool color, int width = 0);

// kind ValidationReport, see configs/schema/validationreport.schema.json.
Json lint_document(const std::vector<LintedFile>& files);

// SARIF 2.1.0; its columns count characters.
std::string lint_as_sarif(const std::vector<LintedFile>& files, std::string_view version,
                          const Linter& linter = configuration_linter());

// JUnit's XML. Errors are failures, and with `strict` warnings are, too.
std::string lint_as_junit(const std::vector<LintedFile>& files, bool strict,
                          const Linter& linter = configuration_linter());

// Annotations of GitHub's workflows.
std::string lint_as_github(const std::vector<LintedFile>& files);

}  // namespace tightfit
