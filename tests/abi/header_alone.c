/* SPDX-License-Identifier: Apache-2.0 */
/* Includes the header first and twice. Checks the layout that consumers are compiled with: an array
 * has the size -1 if it has changed. */
#include <tightfit/tightfit.h>

#ifdef TIGHTFIT_NOEXCEPT
#error "the header leaves TIGHTFIT_NOEXCEPT behind"
#endif

#define PIN(name, condition) typedef char pin_##name[(condition) ? 1 : -1]

PIN(status_size, sizeof(tightfit_status) == 4);
PIN(error_size, sizeof(tightfit_error) == 512);
PIN(error_status, offsetof(tightfit_error, status) == 0);
PIN(error_line, offsetof(tightfit_error, line) == 4);
PIN(error_column, offsetof(tightfit_error, column) == 8);
PIN(error_message, offsetof(tightfit_error, message) == 12);
PIN(message_size, sizeof(((tightfit_error*)0)->message) == 500);
PIN(version, TIGHTFIT_ABI_VERSION == 0x00000009);
PIN(ok, TIGHTFIT_OK == 0);
PIN(invalid_argument, TIGHTFIT_INVALID_ARGUMENT == 1);
PIN(invalid_config, TIGHTFIT_INVALID_CONFIG == 2);
PIN(not_found, TIGHTFIT_NOT_FOUND == 3);
PIN(out_of_memory, TIGHTFIT_OUT_OF_MEMORY == 4);
PIN(internal, TIGHTFIT_INTERNAL == 5);
PIN(semantics_size, sizeof(tightfit_semantics) == 4);
PIN(semantics_default, TIGHTFIT_SEMANTICS_DEFAULT == 0);
PIN(semantics_first, TIGHTFIT_SEMANTICS_K8S_1_34 == 1);
PIN(semantics_last, TIGHTFIT_SEMANTICS_K8S_1_38 == 5);
PIN(strategy_size, sizeof(tightfit_strategy) == 4);
PIN(strategy_last_upstream, TIGHTFIT_REQUESTED_TO_CAPACITY_RATIO == 2);
PIN(strategy_last, TIGHTFIT_SCARCE == 5);
PIN(resource_size, sizeof(tightfit_resource) == 32);
PIN(resource_largest_node, offsetof(tightfit_resource, largest_node) == 8);
PIN(resource_strategy, offsetof(tightfit_resource, strategy) == 16);
PIN(resource_name_length, offsetof(tightfit_resource, name_length) == 20);
PIN(resource_point_count, offsetof(tightfit_resource, point_count) == 24);
PIN(name_size, TIGHTFIT_NAME_SIZE == 320);
PIN(problem_size, sizeof(tightfit_problem) == 896);
PIN(ranked_row_size, sizeof(tightfit_ranked_row) == 8);
PIN(finding_size, sizeof(tightfit_finding) == 828);
PIN(finding_message, offsetof(tightfit_finding, message) == 328);
PIN(amount_quantity, offsetof(tightfit_amount, quantity) == sizeof(char*));
PIN(part_sidecar, TIGHTFIT_SIDECAR == 2);
PIN(part_last, TIGHTFIT_POD_REQUESTS == 4);
PIN(insufficient_size, sizeof(tightfit_insufficient_resource) == 344);
PIN(insufficient_pod_request, offsetof(tightfit_insufficient_resource, pod_request) == 16);
PIN(explanation_size, sizeof(tightfit_explanation) == 24);
PIN(explanation_rule, offsetof(tightfit_explanation, rule) == 20);
PIN(resource_score_size, sizeof(tightfit_resource_score) == 520);
PIN(resource_score_score, offsetof(tightfit_resource_score, score) == 28);
PIN(resource_score_left_out, offsetof(tightfit_resource_score, left_out) == 392);
PIN(point_size, sizeof(tightfit_shape_point) == 8);
PIN(point_score, offsetof(tightfit_shape_point, score) == 4);
PIN(replica_size, sizeof(tightfit_replica) == 12);
PIN(replica_zones, offsetof(tightfit_replica, spreads_over_zones) == 10);
PIN(replica_node_size, sizeof(tightfit_replica_node) == 12);
PIN(replica_node_empty, offsetof(tightfit_replica_node, is_empty) == 10);
