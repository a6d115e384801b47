// SPDX-License-Identifier: Apache-2.0
// The handles behind the C ABI's opaque types.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>

#include "api/pod_choice.hpp"
#include "api/profile.hpp"
#include "core/policy.hpp"
#include "core/semantics.hpp"
#include "table/node_table.hpp"
#include "tightfit/tightfit.h"

namespace tightfit::capi {

// Counts a handle while it exists. Each library has a counter of its own.
template <typename Library>
class LiveHandle {
 public:
  LiveHandle() noexcept { count.fetch_add(1, std::memory_order_relaxed); }
  ~LiveHandle() { count.fetch_sub(1, std::memory_order_relaxed); }
  LiveHandle(const LiveHandle&) = delete;
  LiveHandle& operator=(const LiveHandle&) = delete;

  static inline std::atomic<std::int64_t> count{0};
};

struct ScoringLibrary;

enum class HandleKind : std::uint64_t {
  kFreed = 0,
  kPolicy = 0x7469676874506f6c,
  kTable = 0x7469676874546162,
  kPod = 0x7469676874506f64,
  kNode = 0x74696768744e6f64,
  kScorer = 0x746967687453636f,
  kNodes = 0x74696768744e6473,
  kManifests = 0x74696768744d616e,
  kHpaFleet = 0x7469676874487061,
};

// The first member of every handle. It tells a handle of another kind, or one that was freed.
class HandleMark {
 public:
  explicit HandleMark(HandleKind kind) noexcept : kind_(kind) {}
  ~HandleMark() { kind_ = HandleKind::kFreed; }
  HandleMark(const HandleMark&) = delete;
  HandleMark& operator=(const HandleMark&) = delete;

  bool is(HandleKind kind) const noexcept { return kind_ == kind; }

 private:
  // Volatile: compilers drop writes to an object that is about to end.
  volatile HandleKind kind_;
};

}  // namespace tightfit::capi

struct tightfit_policy {
  tightfit::capi::HandleMark mark{tightfit::capi::HandleKind::kPolicy};
  tightfit::Policy policy;
  tightfit::PodChoice pods{};  // of the rule that the policy is from; else empty, for all pods
  tightfit::Semantics semantics = tightfit::kDefaultSemantics;
  tightfit_parts left_out = 0;  // of the profile that the policy is from, but not its largest nodes
  bool needs_cluster = false;
  // If this is set, `policy` only names the columns: see joined_rules.hpp.
  std::shared_ptr<const tightfit::schedule::Profile> joined{};
  tightfit::capi::LiveHandle<tightfit::capi::ScoringLibrary> live;
};

struct tightfit_table {
  tightfit::capi::HandleMark mark{tightfit::capi::HandleKind::kTable};
  tightfit::NodeTable table;
  tightfit::capi::LiveHandle<tightfit::capi::ScoringLibrary> live;
};

namespace tightfit::capi {

inline bool is_policy(const tightfit_policy* handle) noexcept {
  return handle != nullptr && handle->mark.is(HandleKind::kPolicy);
}

inline bool is_table(const tightfit_table* handle) noexcept {
  return handle != nullptr && handle->mark.is(HandleKind::kTable);
}

}  // namespace tightfit::capi
