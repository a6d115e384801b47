// SPDX-License-Identifier: Apache-2.0
// The handles of the calls that take amounts by name. They stand apart from handles.hpp, because
// the plugin needs none of them.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "api/profile.hpp"
#include "api/single_node.hpp"
#include "capi/handles.hpp"
#include "choice/node_set.hpp"
#include "document/findings.hpp"

struct tightfit_pod {
  tightfit::capi::HandleMark mark{tightfit::capi::HandleKind::kPod};
  tightfit::SinglePod pod;
  tightfit::capi::LiveHandle<tightfit::capi::ScoringLibrary> live{};
};

struct tightfit_node {
  tightfit::capi::HandleMark mark{tightfit::capi::HandleKind::kNode};
  tightfit::SingleNode node;
  tightfit::capi::LiveHandle<tightfit::capi::ScoringLibrary> live{};
};

struct tightfit_scorer {
  tightfit::capi::HandleMark mark{tightfit::capi::HandleKind::kScorer};
  std::shared_ptr<const tightfit::schedule::Profile> profile;
  std::vector<std::string> warnings;
  std::vector<std::string> warnings_of_source;  // those that no cluster changes
  // In a scorer for a cluster: the profile as it was read, from which to start for another cluster.
  std::shared_ptr<const tightfit::schedule::Profile> as_read{};
  tightfit_parts left_out = 0;
  tightfit::capi::LiveHandle<tightfit::capi::ScoringLibrary> live{};
};

struct tightfit_nodes {
  tightfit::capi::HandleMark mark{tightfit::capi::HandleKind::kNodes};
  tightfit::NodeSet set;
  tightfit_parts left_out;  // by the scorer
  tightfit::capi::LiveHandle<tightfit::capi::ScoringLibrary> live{};
};

namespace tightfit::capi {

// REQUIRES: no policy of the profile has more than kMaxResources. Throws only std::bad_alloc.
tightfit_scorer* new_scorer(schedule::Profile profile, std::vector<std::string> of_source);

void write_finding(const Finding& finding, tightfit_finding& out) noexcept;

inline bool is_pod(const tightfit_pod* handle) noexcept {
  return handle != nullptr && handle->mark.is(HandleKind::kPod);
}

inline bool is_node(const tightfit_node* handle) noexcept {
  return handle != nullptr && handle->mark.is(HandleKind::kNode);
}

inline bool is_scorer(const tightfit_scorer* handle) noexcept {
  return handle != nullptr && handle->mark.is(HandleKind::kScorer);
}

inline bool is_nodes(const tightfit_nodes* handle) noexcept {
  return handle != nullptr && handle->mark.is(HandleKind::kNodes);
}

}  // namespace tightfit::capi
