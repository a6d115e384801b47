// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/text.hpp"
#include "document/findings.hpp"
#include "document/scalar_parsers.hpp"
#include "rules/rules.hpp"
#include "rules/verdict.hpp"

// Comments: # tightfit: ignore RULE[, RULE] -- reason

namespace tightfit {

namespace {

constexpr std::string_view kMark = "tightfit:";
constexpr std::string_view kIgnore = "ignore";
constexpr std::string_view kIgnoreFile = "ignore-file";
constexpr const char* kForm = "write \"# tightfit: ignore RULE -- reason\"";

// One rule of one comment.
struct Ignore {
  std::size_t offset = 0;             // of the rule's name
  std::optional<std::uint32_t> line;  // the line that it applies to; empty: the whole text
  const Rule* rule = nullptr;
  bool used = false;
};

class Reader {
 public:
  explicit Reader(const RuleInput& input) : input_(input) {}

  std::vector<Ignore> read() {
    const auto& comments = input_.config.document.comments;
    const std::vector<std::uint32_t> lines = lines_of(comments);
    for (std::size_t i = 0; i < comments.size(); ++i) read_comment(comments[i], lines[i]);
    return std::move(ignores_);
  }

 private:
  // The line that each comment applies to: its own line, or the next line that is not a comment if
  // it stands alone. Goes backwards, because comments in a row all apply to the same line.
  std::vector<std::uint32_t> lines_of(const std::vector<Comment>& comments) const {
    const TextLines& text_lines = input_.problems.lines();
    std::vector<std::uint32_t> lines(comments.size());
    for (std::size_t i = comments.size(); i-- > 0;) {
      const std::uint32_t own = text_lines.position(comments[i].offset).line;
      const std::size_t begin = text_lines.line_start(own);
      const std::size_t next = input_.text.find_first_not_of(" \t\r\n", comments[i].end);
      if (!trimmed(input_.text.substr(begin, comments[i].offset - begin)).empty()) {
        lines[i] = own;
      } else if (i + 1 < comments.size() && next == comments[i + 1].offset) {
        lines[i] = lines[i + 1];
      } else {
        lines[i] = text_lines.position(std::min(next, input_.text.size())).line;
      }
    }
    return lines;
  }

  void read_comment(const Comment& comment, std::uint32_t line) {
    const std::string_view text = input_.text;
    std::string_view rest =
        trimmed(text.substr(comment.offset + 1, comment.end - comment.offset - 1));
    if (rest.substr(0, kMark.size()) != kMark) return;
    rest = trimmed(rest.substr(kMark.size()));
    const std::string_view verb = rest.substr(0, rest.find_first_of(" \t"));
    rest = trimmed(rest.substr(verb.size()));
    if (verb != kIgnore && verb != kIgnoreFile) {
      return malformed(comment, quoted(verb) + " is neither ignore nor ignore-file");
    }
    const std::size_t dashes = rest.find("--");
    const std::string_view names = trimmed(rest.substr(0, dashes));
    if (names.empty()) return malformed(comment, "no rule is named");
    if (dashes == rest.npos || trimmed(rest.substr(dashes + 2)).empty()) {
      return malformed(comment, "there is no reason");
    }
    const auto scope = verb == kIgnore ? std::optional<std::uint32_t>(line) : std::nullopt;
    read_names(names, scope);
  }

  void read_names(std::string_view names, std::optional<std::uint32_t> line) {
    while (!names.empty()) {
      const std::size_t comma = names.find(',');
      add(trimmed(names.substr(0, comma)), line);
      if (comma == names.npos) return;
      names = names.substr(comma + 1);
    }
  }

  void add(std::string_view name, std::optional<std::uint32_t> line) {
    const auto offset = static_cast<std::size_t>(name.data() - input_.text.data());
    const Rule* rule = find_rule(name);
    if (rule == nullptr) {
      input_.problems.add(rules::kIgnoreUnknown, offset, "", "there is no rule " + quoted(name));
    } else if (rule->severity == Severity::kError) {
      input_.problems.add(rules::kIgnoreMalformed, offset, "",
                          quoted(name) + " is an error, which cannot be silenced");
    } else {
      ignores_.push_back({offset, line, rule, false});
    }
  }

  void malformed(const Comment& comment, const std::string& why) {
    input_.problems.add(rules::kIgnoreMalformed, comment.offset, "", why + "; " + kForm);
  }

  const RuleInput& input_;
  std::vector<Ignore> ignores_;
};

bool silences(const Ignore& ignore, const Finding& problem) {
  return ignore.rule->name == problem.rule->name &&
         (!ignore.line || *ignore.line == problem.place.line);
}

}  // namespace

std::size_t apply_ignores(const RuleInput& input, std::vector<Finding>& problems) {
  std::vector<Ignore> ignores = Reader(input).read();
  const std::size_t before = problems.size();
  std::erase_if(problems, [&](const Finding& problem) {
    bool silenced = false;
    for (Ignore& ignore : ignores) {
      if (!silences(ignore, problem)) continue;
      ignore.used = true;
      silenced = true;
    }
    return silenced;
  });
  for (const Ignore& ignore : ignores) {
    // Release 0.2 needed this comment for such a profile, and the file must still pass --strict.
    const bool was_needed =
        ignore.rule == &rules::kPackingOutvoted &&
        std::ranges::any_of(input.config.profiles, [&](const DecodedProfile& profile) {
          return default_spreading(profile, input.findings()) == DefaultSpreading::kOverZones;
        });
    if (ignore.used || was_needed) continue;
    input.problems.add(rules::kIgnoreUnused, ignore.offset, "",
                       "there is no " + quoted(ignore.rule->name) + " to silence " +
                           (ignore.line ? "on its line" : "in this file"));
  }
  return before - problems.size();
}

// Configurations that kube-scheduler reads, but that keep it from starting. Sources:
// NewLeaderElector of client-go's leaderelection, TLSConfigFor of its transport, and makeTransport
// and buildExtenders of pkg/scheduler.

namespace {

void check_leader_election(const RuleInput& input) {
  constexpr std::int64_t kSecond = 1'000'000'000;
  constexpr double kJitter = 1.2;
  const Value* election = field(input.root(), "leaderElection", input.findings());
  if (election == nullptr) return;
  if (!bool_field(election, "leaderElect", true, input.findings()).value_or(false)) return;
  const auto renew = duration_field(election, "renewDeadline", 10 * kSecond, input.findings());
  const auto retry = duration_field(election, "retryPeriod", 2 * kSecond, input.findings());
  if (!renew || !retry || *renew <= 0 || *retry <= 0) return;  // reported already
  if (static_cast<double>(*renew) > kJitter * static_cast<double>(*retry)) return;
  const FieldPath top;
  const FieldPath path = top.child("leaderElection");
  // One of them is not the default, so the file sets it.
  const bool by_retry = *retry != 2 * kSecond;
  const std::string_view name = by_retry ? "retryPeriod" : "renewDeadline";
  const Value& place = *election->find(name);
  input.problems.add(rules::kStartUp, place, path.child(name),
                     (by_retry ? "1.2 times this must be less than renewDeadline, got "
                               : "must be more than 1.2 times retryPeriod, got ") +
                         quoted(place.text));
}

class TlsChecker {
 public:
  TlsChecker(const RuleInput& input, const Value& tls, const FieldPath& path)
      : input_(input), tls_(tls), path_(path) {}

  void check() {
    const bool authority = has("caFile") || has("caData");
    if (authority && bool_field(&tls_, "insecure", false, input_.findings()).value_or(false)) {
      report("insecure", "must not be true where there is a caFile or caData");
    }
    check_block("caData", "CERTIFICATE");
    const bool certified =
        (has("certFile") || has("certData")) && (has("keyFile") || has("keyData"));
    if (!certified) return;  // then neither is read
    check_block("certData", "CERTIFICATE");
    check_block("keyData", "PRIVATE KEY");
  }

 private:
  bool has(std::string_view name) const {
    const Value* value = field(&tls_, name, input_.findings());
    return value != nullptr && (!value->text.empty() || !value->items.empty());
  }

  void report(std::string_view name, std::string message) {
    input_.problems.add(rules::kStartUp, field_offset(tls_, name), path_.child(name).str(),
                        std::move(message));
  }

  // The content of files that are named here is unknown.
  void check_block(std::string_view name, std::string_view block) {
    const Value* value = field(&tls_, name, input_.findings());
    if (value == nullptr || value->kind != ValueKind::kString || value->text.empty()) return;
    const auto bytes = decode_base64(value->text);
    if (bytes && bytes->find(std::string(block) + "-----") != std::string::npos) return;
    report(name, "must be the base64 of PEM that holds a " + std::string(block));
  }

  const RuleInput& input_;
  const Value& tls_;
  const FieldPath& path_;
};

// kube-scheduler adds resources that only an extender checks to the arguments of NodeResourcesFit.
// A profile has these if it enables the plugin or lists it in pluginConfig.
void check_ignored(const RuleInput& input, const Value& ignored, const FieldPath& path) {
  for (const DecodedProfile& profile : input.config.profiles) {
    if (profile.args_of(kFit) != nullptr || profile.plugins.enables(kFit)) continue;
    input.problems.add(rules::kStartUp, ignored, path,
                       "must be false where a profile has no NodeResourcesFit, as " +
                           quoted(profile.name) + ": its arguments are to name the resource");
    return;
  }
}

void check_extender(const RuleInput& input, const Value* extender, const FieldPath& path) {
  if (const Value* tls = field(extender, "tlsConfig", input.findings())) {
    TlsChecker(input, *tls, path.child("tlsConfig")).check();
  }
  const FieldPath list = path.child("managedResources");
  const auto& resources = list_field(extender, "managedResources", input.findings());
  for (std::size_t i = 0; i < resources.size(); ++i) {
    const Value* ignored = field(resources[i], "ignoredByScheduler", input.findings());
    if (ignored == nullptr || !ignored->boolean) continue;
    const FieldPath at = list.index(i);
    return check_ignored(input, *ignored, at.child("ignoredByScheduler"));
  }
}

}  // namespace

void lint_startup(const RuleInput& input) {
  if (input.config.bare_args) return;
  check_leader_election(input);
  const FieldPath top;
  const FieldPath list = top.child("extenders");
  const auto& extenders = list_field(input.root(), "extenders", input.findings());
  for (std::size_t i = 0; i < extenders.size(); ++i) {
    check_extender(input, extenders[i], list.index(i));
  }
}

namespace {

// A line that is empty, a comment or the mark of a document's beginning or end.
bool says_nothing(std::string_view line) {
  const std::size_t begin = line.find_first_not_of(" \t\r");
  if (begin == line.npos || line[begin] == '#') return true;
  const std::string_view mark = line.substr(0, 3);
  return (mark == "---" || mark == "...") && says_nothing(line.substr(3));
}

}  // namespace

void lint_later_documents(const RuleInput& input) {
  const std::size_t end = input.config.document.end;
  if (input.root() == nullptr || input.config.document.json) return;
  for (std::size_t at = end; at < input.text.size();) {
    const std::size_t line_end = std::min(input.text.find('\n', at), input.text.size());
    if (!says_nothing(input.text.substr(at, line_end - at))) {
      input.problems.add(
          rules::kLaterDocument, end, "",
          "kube-scheduler reads only the first document of a file and ignores this one");
      return;
    }
    at = line_end + 1;
  }
}

}  // namespace tightfit
