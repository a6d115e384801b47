// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <cstdint>
#include <limits>
#include <memory>
#include <string_view>
#include <utility>

#include "capi/guard.hpp"
#include "capi/handles.hpp"
#include "schedule/capi/cycle.h"
#include "schedule/capi/flat_values.hpp"
#include "schedule/capi/mirror.hpp"

namespace tightfit::capi {
struct CycleLibrary;
}  // namespace tightfit::capi

struct tightfit_cycle {
  explicit tightfit_cycle(tightfit::schedule::Profile profile) : mirror(std::move(profile)) {}
  tightfit::capi::Mirror mirror;
  tightfit::capi::LiveHandle<tightfit::capi::CycleLibrary> live;
};

namespace {

using namespace tightfit;
using capi::FlatReader;

FlatReader reader_of(tightfit_flat flat) { return FlatReader({flat.bytes, flat.length}); }

// Applies the changes, and empties the cluster if they or `answer` fail.
template <typename Answer>
tightfit_status after(tightfit_cycle* cycle, tightfit_flat changes, tightfit_error* error,
                      const Answer& answer) noexcept {
  const tightfit_status status = capi::guarded(error, [&] {
    FlatReader reader = reader_of(changes);
    const std::string_view problem = cycle->mirror.change(reader);
    return problem.empty() ? answer() : capi::invalid_argument(error, problem);
  });
  if (status == TIGHTFIT_OK) return status;
  const tightfit_status cleared = tightfit_cycle_clear(cycle, error);
  return cleared == TIGHTFIT_OK ? status : cleared;
}

// The same for an answer about a pod.
template <typename Answer>
tightfit_status about(tightfit_cycle* cycle, tightfit_flat changes, tightfit_flat pod,
                      tightfit_error* error, const Answer& answer) noexcept {
  return after(cycle, changes, error, [&] {
    FlatReader reader = reader_of(pod);
    const schedule::Pod asking = capi::read_asking_pod(reader);
    if (!reader.ok() || !reader.at_end()) {
      return capi::invalid_argument(error, "the pod cannot be read");
    }
    answer(asking);
    return TIGHTFIT_OK;
  });
}

}  // namespace

tightfit_status tightfit_cycle_new(tightfit_flat profile, const tightfit_policy* const* policies,
                                   size_t policy_count, tightfit_cycle** out,
                                   tightfit_error* error) {
  return capi::guarded(error, [&] {
    FlatReader reader = reader_of(profile);
    const auto semantics = capi::to_semantics(reader.int32());
    schedule::Profile made = capi::read_profile(reader);
    if (!semantics || !reader.ok() || !reader.at_end() ||
        policy_count != made.fit_rules.size() + 1) {
      return capi::invalid_argument(error, "the profile cannot be read");
    }
    made.semantics = *semantics;
    made.fit.resources = policies[0]->policy.resources;
    made.fit.rounding = policies[0]->policy.rounding;
    made.fit.pairs = policies[0]->policy.pairs;
    for (std::size_t i = 1; i < policy_count; ++i)
      made.fit_rules[i - 1].policy = policies[i]->policy;
    *out = std::make_unique<tightfit_cycle>(std::move(made)).release();
    return TIGHTFIT_OK;
  });
}

void tightfit_cycle_free(tightfit_cycle* cycle) { delete cycle; }

int64_t tightfit_cycle_count(void) { return capi::LiveHandle<capi::CycleLibrary>::count; }

tightfit_status tightfit_cycle_clear(tightfit_cycle* cycle, tightfit_error* error) {
  return capi::guarded(error, [&] {
    cycle->mirror.clear();
    return TIGHTFIT_OK;
  });
}

tightfit_status tightfit_cycle_change(tightfit_cycle* cycle, tightfit_flat changes,
                                      tightfit_error* error) {
  return after(cycle, changes, error, [] { return TIGHTFIT_OK; });
}

tightfit_status tightfit_cycle_choose(tightfit_cycle* cycle, tightfit_flat changes,
                                      tightfit_flat pod, tightfit_choice* out,
                                      tightfit_error* error) {
  return about(cycle, changes, pod, error, [&](const schedule::Pod& asking) {
    const schedule::Decision decision = cycle->mirror.choose(asking);
    *out = {decision.node, decision.outcome == schedule::Outcome::kScheduled ? 1u : 0u,
            static_cast<std::uint32_t>(decision.feasible_nodes),
            static_cast<std::uint32_t>(decision.tied_nodes)};
  });
}

tightfit_status tightfit_cycle_filter(tightfit_cycle* cycle, tightfit_flat changes,
                                      tightfit_flat pod, uint32_t* nodes, size_t* count,
                                      tightfit_error* error) {
  return about(cycle, changes, pod, error, [&](const schedule::Pod& asking) {
    *count = cycle->mirror.filter(asking, {nodes, *count});
  });
}

tightfit_status tightfit_cycle_score(tightfit_cycle* cycle, tightfit_flat changes,
                                     tightfit_flat pod, int64_t* out, size_t node_count,
                                     size_t columns, uint32_t* keeps_order, tightfit_error* error) {
  return about(cycle, changes, pod, error, [&](const schedule::Pod& asking) {
    std::fill_n(out, columns * node_count, std::numeric_limits<std::int64_t>::min());
    const capi::Mirror::Scores scores = cycle->mirror.score(asking);
    *keeps_order = scores.keeps_order ? 1 : 0;
    for (std::size_t column = 0; column < std::min(columns, scores.columns.size()); ++column) {
      for (std::size_t i = 0; i < scores.columns[column].size(); ++i) {
        const std::uint32_t node = scores.nodes[i];
        if (node < node_count) out[column * node_count + node] = scores.columns[column][i];
      }
    }
  });
}

tightfit_status tightfit_cycle_diagnose(tightfit_cycle* cycle, tightfit_flat changes,
                                        tightfit_flat pod, uint32_t* out, size_t node_count,
                                        uint32_t* reasons, tightfit_error* error) {
  return about(cycle, changes, pod, error, [&](const schedule::Pod& asking) {
    *reasons = cycle->mirror.diagnose(asking, {out, node_count});
  });
}
