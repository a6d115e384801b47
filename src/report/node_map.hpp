// SPDX-License-Identifier: Apache-2.0
// The map of nodes on a page. It has a picture of the cluster as it is, and one of each outcome.
// A node is a square, which has the same place in all pictures.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "report/render/answer.hpp"
#include "simulate/measures.hpp"

namespace tightfit {

struct MapPicture {
  std::string name;
  // This is indexed like NodeMap::nodes. A node that the cluster lacks has no value, or no entry.
  std::vector<std::optional<NodeFill>> fill;
  std::string remark{};  // It follows the counts in the caption.
};

struct NodeMap {
  // Adds a picture of the nodes that exist. The first one is of the cluster as it is.
  void add(std::string name, const std::vector<NodeFill>& fill, std::string caption = "");

  std::vector<NodeFill> nodes;  // as they first appear
  std::vector<MapPicture> pictures;
  bool by_zone = false;          // Otherwise the nodes are grouped by their instance type.
  std::string gone = "removed";  // This word says what happened to a node that is missing.
  std::string remark;            // It follows the sentences that explain the map.
};

// Adds the map to the picture of the page, and a table of all nodes to the end of its details.
void add_node_map(const NodeMap& map, Answer& out);

}  // namespace tightfit
