// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/text.hpp"
#include "capi/guard.hpp"
#include "capi/handles.hpp"
#include "capi/joined_rules.hpp"
#include "capi/left_out.hpp"
#include "capi/named_handles.hpp"
#include "config/named_policy.hpp"
#include "config/scheduler_config.hpp"
#include "rules/verdict.hpp"

using tightfit::Result;
using tightfit::Status;
using tightfit::StatusCode;
using tightfit::capi::fail;
using tightfit::capi::guarded;
using tightfit::capi::invalid_argument;

namespace {

std::string names_of(const std::vector<tightfit::schedule::Profile>& profiles) {
  std::string names;
  for (const tightfit::schedule::Profile& profile : profiles) {
    if (!names.empty()) names += ", ";
    names += tightfit::quoted(profile.scheduler_name);
  }
  return names;
}

using Policies = std::vector<std::unique_ptr<tightfit_policy>>;

// The profile that the caller named or, without a name, the only one.
Result<const tightfit::schedule::Profile*> choose(const tightfit::SchedulerConfig& config,
                                                  std::string_view name) {
  const auto& profiles = config.profiles;
  if (name.empty()) {
    if (profiles.size() == 1) return &profiles.front();
    return Status{StatusCode::kNotFound, 0, 0,
                  "profile: expected one of " + names_of(profiles) + ", got none"};
  }
  if (config.bare_args) {
    return Status{StatusCode::kNotFound, 0, 0,
                  "profile: NodeResourcesFitArgs have no profiles, got " + tightfit::quoted(name)};
  }
  for (const tightfit::schedule::Profile& profile : profiles) {
    if (profile.scheduler_name == name) return &profile;
  }
  return Status{
      StatusCode::kNotFound, 0, 0,
      "profile: expected one of " + names_of(profiles) + ", got " + tightfit::quoted(name)};
}

static_assert(TIGHTFIT_MAX_CONFIG_BYTES == tightfit::kMaxTextBytes);

// kube-scheduler refuses a configuration within another object, and so do the functions that
// promise its verdict.
enum class Wrapper : std::uint8_t { kRefused, kOpened };

// Fails for wrong arguments only: what kube-scheduler would refuse is in the findings.
Result<tightfit::SchedulerConfig> load(tightfit_semantics semantics, const char* text,
                                       size_t text_length, Wrapper wrapper = Wrapper::kRefused) {
  const auto release = tightfit::capi::to_semantics(semantics);
  if (!release)
    return Status{StatusCode::kInvalidArgument, 0, 0,
                  "semantics is not a known Kubernetes version"};
  if (!tightfit::capi::text_given(text, text_length)) {
    return Status{StatusCode::kInvalidArgument, 0, 0, "text is NULL"};
  }
  const std::string_view file(text, text_length);
  tightfit::SchedulerConfig config = tightfit::load_scheduler_config(file, *release);
  if (config.findings.empty() || wrapper == Wrapper::kRefused) return config;
  const auto embedded = tightfit::find_embedded_configs(file);
  if (embedded.empty()) return config;
  const tightfit::EmbeddedConfig& last = embedded.back();
  config = tightfit::load_scheduler_config(last.text, *release);
  if (embedded.size() > 1) {
    config.findings = {
        {.message = "expected one configuration, got " + std::to_string(embedded.size())}};
  }
  const tightfit::TextLines lines(file);
  for (tightfit::Finding& finding : config.findings) place_in_file(last, lines, finding);
  return config;
}

bool is_error(const tightfit::Finding& finding) {
  return finding.rule->severity == tightfit::Severity::kError;
}

Status refusal(const tightfit::Finding& finding) {
  return {StatusCode::kInvalidConfig, finding.place.line, finding.place.column,
          tightfit::to_string(finding)};
}

// The errors and warnings of tightfit_config_validate. Fails for wrong arguments only.
Result<std::vector<tightfit::Finding>> judge(tightfit_semantics semantics, const char* text,
                                             size_t text_length, const char* plugins,
                                             size_t plugins_length) {
  const auto release = tightfit::capi::to_semantics(semantics);
  if (!release) {
    return Status{StatusCode::kInvalidArgument, 0, 0,
                  "semantics is not a known Kubernetes version"};
  }
  if (!tightfit::capi::text_given(text, text_length) ||
      !tightfit::capi::text_given(plugins, plugins_length)) {
    return Status{StatusCode::kInvalidArgument, 0, 0, "text or plugins is NULL"};
  }
  if (text_length == 0) return std::vector<tightfit::Finding>();
  tightfit::LintOptions options;
  options.target.semantics = *release;
  options.how_to_name_plugins = "pass its name as one of your own plugins";
  for (std::string_view rest(plugins, plugins_length); !rest.empty();) {
    const std::string_view name = rest.substr(0, rest.find('\n'));
    if (name == "*") {
      options.assumes_own_plugins = true;
    } else {
      options.plugins.emplace_back(name);
    }
    rest.remove_prefix(std::min(rest.size(), name.size() + 1));
  }
  auto findings = judge_configuration(std::string_view(text, text_length), options).problems;
  std::erase_if(findings, [](const tightfit::Finding& finding) {
    return finding.rule->severity == tightfit::Severity::kNote;
  });
  return findings;
}

// The named profile of a valid configuration, if the library can score with it.
Result<tightfit::schedule::Profile> read_scoring_profile(tightfit_semantics semantics,
                                                         const char* text, size_t text_length,
                                                         const char* profile, size_t profile_length,
                                                         Wrapper wrapper) {
  const auto loaded = load(semantics, text, text_length, wrapper);
  if (!loaded.ok()) return loaded.status();
  if (!tightfit::capi::text_given(profile, profile_length)) {
    return Status{StatusCode::kInvalidArgument, 0, 0, "profile is NULL"};
  }
  if (!loaded.value().findings.empty()) return refusal(loaded.value().findings.front());
  const Result<const tightfit::schedule::Profile*> chosen =
      choose(loaded.value(), std::string_view(profile, profile_length));
  if (!chosen.ok()) return chosen.status();
  const tightfit::schedule::Profile& found = *chosen.value();
  if (!score_weight(found, tightfit::schedule::Plugin::kNodeResourcesFit).has_value()) {
    return Status{StatusCode::kNotFound, 0, 0,
                  "profile " + tightfit::quoted(found.scheduler_name) +
                      " does not score with NodeResourcesFit"};
  }
  for (std::size_t number = 0; number <= found.fit_rules.size(); ++number) {
    const std::size_t resources = numbered_policy(found, number).resources.size();
    if (resources <= tightfit::capi::kMaxResources) continue;
    return Status{StatusCode::kInvalidConfig, 0, 0,
                  "scoringStrategy.resources: expected at most 1024 resources, got " +
                      std::to_string(resources)};
  }
  return found;
}

std::unique_ptr<tightfit_policy> policy_handle(const tightfit::schedule::Profile& profile,
                                               std::size_t number) {
  const tightfit::Policy& policy = numbered_policy(profile, number);
  return std::unique_ptr<tightfit_policy>(new tightfit_policy{
      .policy = policy,
      .pods = number < profile.fit_rules.size() ? profile.fit_rules[number].pods
                                                : tightfit::PodChoice(),
      .semantics = profile.semantics,
      .left_out = tightfit::capi::left_out_of_one_node(profile) & ~TIGHTFIT_LARGEST_NODES,
      .needs_cluster = depends_on_cluster(policy, profile.ignores_absent),
      .live = {}});
}

}  // namespace

extern "C" {

tightfit_status tightfit_scorer_new(tightfit_semantics semantics, const char* text,
                                    size_t text_length, const char* profile, size_t profile_length,
                                    tightfit_scorer** out_scorer, tightfit_error* error) noexcept {
  return tightfit_scorer_load(semantics, text, text_length, profile, profile_length, nullptr, 0, 0,
                              out_scorer, error);
}

tightfit_status tightfit_scorer_load(tightfit_semantics semantics, const char* text,
                                     size_t text_length, const char* profile, size_t profile_length,
                                     const char* plugins, size_t plugins_length, int32_t strict,
                                     tightfit_scorer** out_scorer, tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (out_scorer == nullptr) return invalid_argument(error, "out_scorer is NULL");
    auto found = read_scoring_profile(semantics, text, text_length, profile, profile_length,
                                      Wrapper::kOpened);
    if (!found.ok()) return fail(error, found.status());
    const auto findings = judge(semantics, text, text_length, plugins, plugins_length);
    if (!findings.ok()) return fail(error, findings.status());
    std::vector<std::string> warnings;
    for (const tightfit::Finding& finding : findings.value()) {
      if (strict != 0) return fail(error, refusal(finding));
      // Every scorer warns of such a resource, also one that is made without a text.
      if (finding.rule == &tightfit::rules::kUnmatchableResource) continue;
      warnings.push_back((is_error(finding) ? "A scheduler does not start, because of line "
                                            : "There is probably a mistake in line ") +
                         std::to_string(finding.place.line) + ": " + field_and_message(finding));
    }
    *out_scorer = tightfit::capi::new_scorer(std::move(found.value()), std::move(warnings));
    return TIGHTFIT_OK;
  });
}

tightfit_status tightfit_policy_new(const char* text, size_t text_length, const char* profile,
                                    size_t profile_length, tightfit_policy** out_policy,
                                    tightfit_error* error) noexcept {
  return tightfit_policy_new_for(TIGHTFIT_SEMANTICS_DEFAULT, text, text_length, profile,
                                 profile_length, out_policy, error);
}

tightfit_status tightfit_policy_new_for(tightfit_semantics semantics, const char* text,
                                        size_t text_length, const char* profile,
                                        size_t profile_length, tightfit_policy** out_policy,
                                        tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (out_policy == nullptr) return invalid_argument(error, "out_policy is NULL");
    const auto found = read_scoring_profile(semantics, text, text_length, profile, profile_length,
                                            Wrapper::kRefused);
    if (!found.ok()) return fail(error, found.status());
    const tightfit::schedule::Profile& whole = found.value();
    auto made = policy_handle(whole, whole.fit_rules.size());
    if (!whole.fit_rules.empty()) {
      const auto columns = tightfit::capi::joined_columns(whole);
      if (!columns) {
        return fail(error, StatusCode::kInvalidConfig,
                    "rules: each has a policy of its own; tightfit_policy_new_all makes them all");
      }
      made->policy = *columns;
      made->needs_cluster =
          (tightfit::capi::left_out_of_one_node(whole) & TIGHTFIT_LARGEST_NODES) != 0;
      made->joined = std::make_shared<const tightfit::schedule::Profile>(whole);
    }
    *out_policy = made.release();
    return TIGHTFIT_OK;
  });
}

tightfit_status tightfit_policy_new_all(tightfit_semantics semantics, const char* text,
                                        size_t text_length, const char* profile,
                                        size_t profile_length, tightfit_policy** out_policies,
                                        size_t capacity, size_t* out_count,
                                        tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (out_policies == nullptr && capacity > 0) {
      return invalid_argument(error, "out_policies is NULL");
    }
    if (out_count == nullptr) return invalid_argument(error, "out_count is NULL");
    const auto found = read_scoring_profile(semantics, text, text_length, profile, profile_length,
                                            Wrapper::kRefused);
    if (!found.ok()) return fail(error, found.status());
    Policies policies;
    for (std::size_t number = 0; number <= found.value().fit_rules.size(); ++number) {
      policies.push_back(policy_handle(found.value(), number));
    }
    *out_count = policies.size();
    if (policies.size() > capacity) return TIGHTFIT_OK;
    for (auto& policy : policies) *out_policies++ = policy.release();
    return TIGHTFIT_OK;
  });
}

}  // extern "C"

namespace {

void append_finding(std::string& out, const tightfit::Finding& finding) {
  out += "{\"line\":" + std::to_string(finding.place.line);
  out += ",\"column\":" + std::to_string(finding.place.column);
  out += ",\"field\":";
  tightfit::append_json_string(out, finding.field);
  out += ",\"stage\":";
  tightfit::append_json_string(out, tightfit::stage_name(finding.stage));
  out += ",\"kind\":";
  tightfit::append_json_string(out, tightfit::kind_name(finding.kind));
  out += ",\"message\":";
  tightfit::append_json_string(out, finding.message);
  out += '}';
}

}  // namespace

extern "C" {

tightfit_status tightfit_config_check(const char* text, size_t text_length, char* out,
                                      size_t capacity, size_t* out_length, size_t* out_count,
                                      tightfit_error* error) noexcept {
  return tightfit_config_check_for(TIGHTFIT_SEMANTICS_DEFAULT, text, text_length, out, capacity,
                                   out_length, out_count, error);
}

tightfit_status tightfit_config_check_for(tightfit_semantics semantics, const char* text,
                                          size_t text_length, char* out, size_t capacity,
                                          size_t* out_length, size_t* out_count,
                                          tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    const auto result = load(semantics, text, text_length);
    if (!result.ok()) return fail(error, result.status());
    if (out_count == nullptr) return invalid_argument(error, "out_count is NULL");
    const tightfit::SchedulerConfig& loaded = result.value();
    std::string json = "[";
    for (const tightfit::Finding& finding : loaded.findings) {
      if (json.size() > 1) json += ',';
      append_finding(json, finding);
    }
    json += ']';
    const tightfit_status status =
        tightfit::capi::write_text(json, out, capacity, out_length, error);
    if (status == TIGHTFIT_OK) *out_count = loaded.findings.size();
    return status;
  });
}

tightfit_status tightfit_config_expand(const char* text, size_t text_length, char* out,
                                       size_t capacity, size_t* out_length,
                                       tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!tightfit::capi::text_given(text, text_length))
      return invalid_argument(error, "text is NULL");
    const Result<std::string> json = tightfit::expanded_json({text, text_length});
    if (!json.ok()) return fail(error, json.status());
    return tightfit::capi::write_text(json.value(), out, capacity, out_length, error);
  });
}

tightfit_status tightfit_config_findings(tightfit_semantics semantics, const char* text,
                                         size_t text_length, tightfit_finding* out_findings,
                                         size_t capacity, size_t* out_count,
                                         tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    const tightfit_status status =
        tightfit::capi::check_array(out_findings, capacity, out_count, error);
    if (status != TIGHTFIT_OK) return status;
    const auto loaded = load(semantics, text, text_length);
    if (!loaded.ok()) return fail(error, loaded.status());
    const std::vector<tightfit::Finding>& findings = loaded.value().findings;
    *out_count = findings.size();
    if (findings.size() > capacity) return TIGHTFIT_OK;
    for (const tightfit::Finding& finding : findings) {
      tightfit::capi::write_finding(finding, *out_findings++);
    }
    return TIGHTFIT_OK;
  });
}

tightfit_status tightfit_config_validate(tightfit_semantics semantics, const char* text,
                                         size_t text_length, const char* plugins,
                                         size_t plugins_length, tightfit_problem* out_problems,
                                         size_t capacity, size_t* out_count,
                                         tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    const tightfit_status status =
        tightfit::capi::check_array(out_problems, capacity, out_count, error);
    if (status != TIGHTFIT_OK) return status;
    const auto findings = judge(semantics, text, text_length, plugins, plugins_length);
    if (!findings.ok()) return fail(error, findings.status());
    *out_count = findings.value().size();
    if (*out_count > capacity) return TIGHTFIT_OK;
    for (const tightfit::Finding& finding : findings.value()) {
      tightfit_problem& out = *out_problems++;
      tightfit::capi::write_finding(finding, out.finding);
      out.is_error = is_error(finding) ? 1 : 0;
      tightfit::capi::write_field(finding.rule->name, out.rule);
      tightfit::capi::write_field(is_error(finding) ? stage_name(finding.stage) : "", out.stage);
    }
    return TIGHTFIT_OK;
  });
}

}  // extern "C"

void tightfit::capi::write_finding(const Finding& finding, tightfit_finding& out) noexcept {
  out.line = finding.place.line;
  out.column = finding.place.column;
  write_field(finding.field, out.field);
  write_field(finding.message, out.message);
}
