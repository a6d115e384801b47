// SPDX-License-Identifier: Apache-2.0
// Reads Pod and Node manifests for callers of the library. These functions are thread-safe.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "api/single_node.hpp"
#include "base/status.hpp"
#include "document/findings.hpp"

namespace tightfit {

inline constexpr DocumentLimits kManifestLimits{.text_bytes = std::size_t{16} << 20,
                                                .values = 1'000'000};

struct PodsAndNodes {
  struct NamedNode {
    std::string name;
    SingleNode node;  // with the pods of the text that are bound to it
  };
  std::vector<SinglePod> pods;
  std::vector<NamedNode> nodes;
};

// Reads YAML documents or JSON, with or without lists, and passes over objects of other kinds. With
// `are_stored`, the objects get no defaults and their spelling is not checked. Returns the first
// error, with its place.
Result<PodsAndNodes, Finding> read_pods_and_nodes(std::string_view text, Semantics semantics,
                                                  bool are_stored);

// Reads one object that has no text, so an error has only its field.
Result<PodsAndNodes, Finding> read_pod_or_node(const Value& object, Semantics semantics,
                                               bool is_stored);

}  // namespace tightfit
