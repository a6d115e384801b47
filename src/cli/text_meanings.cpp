// SPDX-License-Identifier: Apache-2.0
#include "cli/text_meanings.hpp"

#include <fmt/format.h>

#include <cstdint>

#include "cluster/control_plane.hpp"
#include "cluster/placeholders.hpp"
#include "cluster/provider.hpp"
#include "cluster/taints.hpp"
#include "disruption/autoscaler/group_names.hpp"
#include "disruption/autoscaler/karpenter_shapes.hpp"
#include "explain/device_offers.hpp"
#include "explain/idle_scheduler.hpp"
#include "kube/redact/well_known.hpp"

namespace tightfit::cli {
namespace {

template <typename... Classes>
std::string as_meaning(Classes... classes) {
  if (((static_cast<std::int64_t>(classes) == 0) && ...)) return "";
  return (fmt::format("{},", static_cast<std::int64_t>(classes)) + ...);
}

bool is_zonal_key(std::string_view key) {
  schedule::NodeSelectorTerm term;
  term.match_expressions.emplace_back().key = key;
  return schedule::is_zonal_affinity({term});
}

}  // namespace

std::string meaning_for_rules(std::string_view text) {
  const auto gpu = form_of_gpu(text);
  const CloudGroupName group = read_cloud_group(text);
  return as_meaning(taint_kind(text), is_startup_taint(text), may_mark_add_on(text),
                    is_pause_image(text), is_placeholder_class(text), is_etcd_name(text),
                    is_zonal_key(text), tells_of_scheduler(text),
                    gpu ? 1 + static_cast<int>(*gpu) : 0, karpenter::is_set_by_cloud(text),
                    karpenter::cores_by_name(text), group.form,
                    // The label of a group that is named "spot" stays, so --nodes has to keep it.
                    group.group != text && is_well_known(group.group));
}

}  // namespace tightfit::cli
