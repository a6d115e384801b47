// SPDX-License-Identifier: Apache-2.0

// clang-format off
//go:build !tightfit_archive

// clang-format on

// The scorer in one piece: the sources of src/ that it needs, and nothing of anybody else's. One
// that is missing here is an undefined symbol when an executable is linked.
#include "api/model.cpp"
#include "api/profile.cpp"
#include "api/workload_kind.cpp"
#include "base/names.cpp"
#include "base/text.cpp"
#include "capi/cluster_capi.cpp"
#include "capi/guard.cpp"
#include "capi/joined_rules.cpp"
#include "capi/json_text.cpp"
#include "capi/library_capi.cpp"
#include "capi/policy_capi.cpp"
#include "capi/score_capi.cpp"
#include "choice/domain_column.cpp"
#include "choice/fit_columns.cpp"
#include "choice/preferences.cpp"
#include "choice/ranking.cpp"
#include "choice/workload_rows.cpp"
#include "core/domain_rule.cpp"
#include "core/node_score.cpp"
#include "core/policy.cpp"
#include "core/replica_limits.cpp"
#include "core/replica_rule.cpp"
#include "kernels/kernel.cpp"
#include "kernels/portable.cpp"
#include "table/node_table.cpp"
#if defined(__aarch64__)
#include "kernels/neon.cpp"
#endif
