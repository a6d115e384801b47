// SPDX-License-Identifier: Apache-2.0

// clang-format off
//go:build !tightfit_archive

// clang-format on

// The sources that read and score pods and nodes.
// NOLINTBEGIN(bugprone-suspicious-include)
#include "api/label_selector.cpp"
#include "api/pod.cpp"
#include "api/pod_request.cpp"
#include "api/quantity.cpp"
#include "api/resource_list.cpp"
#include "api/single_node.cpp"
#include "base/time.cpp"
#include "capi/amounts_capi.cpp"
#include "capi/config_capi.cpp"
#include "capi/manifests_capi.cpp"
#include "capi/nodes_capi.cpp"
#include "capi/scorer_capi.cpp"
#include "choice/node_set.cpp"
#include "manifest/api_types.cpp"
#include "manifest/field_check.cpp"
#include "manifest/pods_and_nodes.cpp"
// NOLINTEND(bugprone-suspicious-include)
