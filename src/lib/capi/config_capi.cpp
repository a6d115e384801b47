// SPDX-License-Identifier: Apache-2.0
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/text.hpp"
#include "capi/guard.hpp"
#include "capi/handles.hpp"
#include "config/scheduler_config.hpp"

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

// Adds the profile's policies: one for each rule, then that of all other pods.
tightfit_status read_policies(tightfit_semantics semantics, const char* text, size_t text_length,
                              const char* profile, size_t profile_length, Policies& policies,
                              tightfit_error* error) {
  const auto release = tightfit::capi::to_semantics(semantics);
  if (!release) return invalid_argument(error, "semantics is not a known release");
  if (!tightfit::capi::text_given(text, text_length)) {
    return invalid_argument(error, "text is NULL");
  }
  if (!tightfit::capi::text_given(profile, profile_length)) {
    return invalid_argument(error, "profile is NULL");
  }
  const tightfit::SchedulerConfig loaded =
      tightfit::load_scheduler_config(std::string_view(text, text_length), *release);
  if (!loaded.findings.empty()) {
    const tightfit::Finding& first = loaded.findings.front();
    return fail(error, StatusCode::kInvalidConfig, tightfit::to_string(first), first.place.line,
                first.place.column);
  }
  const Result<const tightfit::schedule::Profile*> chosen =
      choose(loaded, std::string_view(profile, profile_length));
  if (!chosen.ok()) return fail(error, chosen.status());
  const tightfit::schedule::Profile& found = *chosen.value();
  if (!score_weight(found, tightfit::schedule::Plugin::kNodeResourcesFit).has_value()) {
    return fail(error, StatusCode::kNotFound,
                "profile " + tightfit::quoted(found.scheduler_name) +
                    " does not score with NodeResourcesFit");
  }
  std::vector<tightfit::schedule::FitRule> all = found.fit_rules;
  all.push_back({{}, found.fit});
  for (tightfit::schedule::FitRule& each : all) {
    if (each.policy.resources.size() > tightfit::capi::kMaxResources) {
      return fail(error, StatusCode::kInvalidConfig,
                  "scoringStrategy.resources: expected at most 1024 resources, got " +
                      std::to_string(each.policy.resources.size()));
    }
    std::unique_ptr<tightfit_policy> policy(new tightfit_policy{.policy = std::move(each.policy),
                                                                .pods = std::move(each.pods),
                                                                .semantics = *release,
                                                                .live = {}});
    policies.push_back(std::move(policy));
  }
  return TIGHTFIT_OK;
}

}  // namespace

extern "C" {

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
    Policies policies;
    const tightfit_status status =
        read_policies(semantics, text, text_length, profile, profile_length, policies, error);
    if (status != TIGHTFIT_OK) return status;
    if (policies.size() > 1) {
      return fail(error, StatusCode::kInvalidConfig,
                  "rules: each has a policy of its own; tightfit_policy_new_all makes them all");
    }
    *out_policy = policies.front().release();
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
    Policies policies;
    const tightfit_status status =
        read_policies(semantics, text, text_length, profile, profile_length, policies, error);
    if (status != TIGHTFIT_OK) return status;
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
    const auto release = tightfit::capi::to_semantics(semantics);
    if (!release) return invalid_argument(error, "semantics is not a known release");
    if (!tightfit::capi::text_given(text, text_length)) {
      return invalid_argument(error, "text is NULL");
    }
    if (out_count == nullptr) return invalid_argument(error, "out_count is NULL");
    const tightfit::SchedulerConfig loaded =
        tightfit::load_scheduler_config(std::string_view(text, text_length), *release);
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

}  // extern "C"
