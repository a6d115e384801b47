// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>
#include <vector>

#include "config/profile_reader.hpp"
#include "document/document.hpp"
#include "document/findings.hpp"
#include "document/schema.hpp"

// What kube-scheduler refuses after decoding: first in ValidateKubeSchedulerConfiguration, then
// when it creates the framework of each profile. Releases 1.34 to 1.38. Values that already have a
// finding are skipped.

namespace tightfit {

// Runs all checks below. `root` is null without a configuration.
void validate_configuration(const Value* root, const std::vector<DecodedProfile>& profiles,
                            const Source& source, Findings& findings);

// Checks the fields outside of profiles.
void validate_general(const Value& root, Semantics semantics, Findings& findings);
void validate_extenders(const Value& root, Findings& findings);
// `owner` is the configuration or a profile.
void validate_percentage_of_placements(const Value* owner, const FieldPath& path,
                                       Semantics semantics, Findings& findings);

// Checks names, removed plugins and pluginConfig.
void validate_profiles(const std::vector<DecodedProfile>& profiles, Findings& findings);

// Checks the arguments of plugins other than NodeResourcesFit.
void validate_plugin_args(std::string_view plugin, const Value& args, const FieldPath& path,
                          Semantics semantics, Findings& findings);
void validate_added_affinity(const Value& affinity, const FieldPath& path, Findings& findings);

// Checks that all profiles sort the queue in the same way.
void validate_queue_sort(const std::vector<DecodedProfile>& profiles, const Source& source,
                         Findings& findings);

// Checks whether the framework of a profile can be created.
void validate_plugin_init(const DecodedProfile& profile, const FieldPath& path, Findings& findings);

}  // namespace tightfit
