// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

// Kubernetes' kinds of names.

namespace tightfit {

bool is_dns_label(std::string_view name);      // at most 63 bytes: a-z, 0-9 and inner '-'
bool is_dns_subdomain(std::string_view name);  // such parts joined by dots, at most 253 bytes

// [group/]version. Either part may be empty, and so may the whole text.
bool is_group_version(std::string_view text);
// The group of an apiVersion; "" for the core group, which metrics APIs also write as "/v1".
std::string_view api_group(std::string_view api_version);

// Says what is wrong with `name` as a Kubernetes qualified name (the key of a label):
// [prefix/]name, where the prefix is a DNS subdomain of at most 253 bytes and the name has at most
// 63 characters of A-Z a-z 0-9 - _ . and begins and ends with a letter or digit. Empty if nothing
// is wrong.
// Source: IsQualifiedName of k8s.io/apimachinery pkg/util/validation.
std::string qualified_name_problem(std::string_view name);

// Says what is wrong with `value` as the value of a label, which is empty or a name as above
// without a prefix. Returns an empty text if nothing is wrong.
// Source: IsValidLabelValue of k8s.io/apimachinery pkg/util/validation.
std::string label_value_problem(std::string_view value);

// Whether the resource has a domain other than kubernetes.io, such as nvidia.com/gpu.
// Source: IsExtendedResourceName of k8s.io/component-helpers and pkg/apis/core/v1/helper.
bool is_extended_resource_name(std::string_view name);

// Whether the resource is one that a node lists by name, besides cpu, memory, ephemeral-storage and
// pods: extended resources, hugepages-*, attachable-volumes-* and every name that contains
// "kubernetes.io/".
// Source: IsScalarResourceName of pkg/scheduler/util and pkg/apis/core/v1/helper.
bool is_scalar_resource_name(std::string_view name);

// Whether the name equals the pattern or, if the pattern ends in *, begins with the part before it.
bool matches_name(std::string_view pattern, std::string_view name) noexcept;

// The candidate that `name` was probably meant to be: the one with the fewest changed, missing,
// added or swapped characters, ignoring case. At most three characters, and at most a third of the
// name, may differ. Empty if there is no such candidate.
std::string_view nearest_name(std::string_view name,
                              const std::vector<std::string_view>& candidates);

// The candidate that begins or ends with the words of `written`, or the other way round, ignoring
// case: "name" for "resourceName", "scoringStrategy" for "strategy". If `written` contains several
// candidates, the longest one wins. Empty if there is no candidate, or if several contain
// `written`.
std::string_view related_name(std::string_view written,
                              const std::vector<std::string_view>& candidates);

// How many characters are changed, missing, added or swapped, ignoring case. Names of more than 100
// characters are not compared: they get the largest distance.
std::size_t name_distance(std::string_view a, std::string_view b);

}  // namespace tightfit
