// SPDX-License-Identifier: Apache-2.0
#include <iostream>
#include <tightfit/tightfit.hpp>

int main() {
  const auto cluster = tightfit::Manifests::from_file("two-nodes.yaml");
  tightfit::NodeTable table(tightfit::Scorer::from_file("bin-packing.yaml"));
  for (const auto& [name, node] : cluster.nodes) table.insert_or_assign(name, node);
  for (const auto& [name, score] : table.rank(cluster.pods.back().pod)) {
    std::cout << name << ' ' << score << '\n';
  }
}
