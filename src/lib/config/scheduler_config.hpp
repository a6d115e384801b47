// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "api/profile.hpp"
#include "config/profile_reader.hpp"
#include "core/semantics.hpp"
#include "document/document.hpp"
#include "document/findings.hpp"

namespace tightfit {

// A configuration and everything that kube-scheduler would refuse in it. Refers to the text.
struct CheckedConfig {
  explicit CheckedConfig(std::string_view text) : findings(text) {}

  Document document;                     // has no root if the text is empty or cannot be read
  bool decoded = false;                  // the text could be decoded; otherwise ignore the rest
  bool bare_args = false;                // it is NodeResourcesFitArgs; then there are no profiles
  std::vector<DecodedProfile> profiles;  // at least one
  // If the text names a policy, this is the whole configuration that it stands for. The document
  // then has values that are not in the text.
  const Value* expanded = nullptr;
  Findings findings;
};

// Does the checks of load_scheduler_config, see there. kube-scheduler stops at an old apiVersion;
// with `past_versions` the rest is checked as if it had the current one.
CheckedConfig check_scheduler_config(std::string_view text, Semantics semantics = kDefaultSemantics,
                                     bool past_versions = false);

// The same with `past_versions`, for a scheduler without TightFit. Such a scheduler expands no
// policy.
CheckedConfig check_stock_scheduler_config(std::string_view text, Semantics semantics);

struct SchedulerConfig {
  // Why kube-scheduler would refuse it, in the order of the text. If there are any, ignore the
  // rest.
  std::vector<Finding> findings;
  // At least one. The plugin TightFit appears as NodeResourcesFit with TightFit's strategy.
  std::vector<schedule::Profile> profiles;
  // The text was NodeResourcesFitArgs. Then there is one profile, without a name and otherwise with
  // the defaults.
  bool bare_args = false;
  // A hash of the text and of the Kubernetes release whose rules were used.
  std::uint64_t fingerprint = 0;
};

/*
 * Loads a KubeSchedulerConfiguration (kubescheduler.config.k8s.io/v1) or bare NodeResourcesFitArgs
 * (recognized by kind or by a field at the top), YAML or JSON, and finds everything that
 * kube-scheduler of the release `semantics` with default feature gates would refuse at its start.
 * An empty text gives kube-scheduler's defaults. A plugin named TightFit has NodeResourcesFit's
 * arguments, for preScore and score. Plugins that kube-scheduler does not know are assumed to be
 * built into the scheduler. Throws nothing but std::bad_alloc. Thread-safe.
 */
SchedulerConfig load_scheduler_config(std::string_view text,
                                      Semantics semantics = kDefaultSemantics);

}  // namespace tightfit
