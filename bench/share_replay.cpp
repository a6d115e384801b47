// SPDX-License-Identifier: Apache-2.0
// Lets pods arrive and leave in the simulator's scheduler, for shares.py. A refused pod is dropped.
// usage:  share_replay OBJECTS CONFIG shares|whole
//         With `whole`, scores count a device that is partly in use as full, and a share as 1.
// stdin:  "+ N": a copy of the N-th pod of OBJECTS arrives. "- N": the N-th arrival leaves.
// stdout: a line for each arrival: its node and its devices, or nothing.
#include <cstddef>
#include <fstream>
#include <iostream>
#include <iterator>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "config/scheduler_config.hpp"
#include "schedule/cycle/scheduler.hpp"
#include "schedule/device_model.hpp"
#include "support/snapshot_text.hpp"

namespace {

namespace schedule = tightfit::schedule;

std::string file_text(const char* path) {
  std::ifstream file(path);
  return {std::istreambuf_iterator<char>(file), {}};
}

void replay(const tightfit::Snapshot& snapshot, const schedule::Profile& profile) {
  schedule::Cluster cluster(snapshot.surroundings);
  for (const tightfit::SnapshotNode& node : snapshot.nodes) cluster.set_node(node);
  schedule::Scheduler scheduler(cluster, profile);
  std::vector<std::optional<schedule::PodId>> arrivals;
  char event = 0;
  for (std::size_t number = 0; std::cin >> event >> number;) {
    if (event == '-') {
      if (const auto pod = arrivals.at(number)) cluster.remove_pod(*pod);
      continue;
    }
    const schedule::Pod& pod = snapshot.pods.at(number);
    const schedule::Decision decision = scheduler.decide(pod);
    if (decision.outcome != schedule::Outcome::kScheduled) {
      arrivals.emplace_back();
      std::cout << '\n';
      continue;
    }
    const schedule::PodId id = cluster.place_pod(pod, decision.node);
    arrivals.emplace_back(id);
    std::cout << cluster.node_name(decision.node);
    if (cluster.devices().has_pod(id)) {
      for (const schedule::HeldDevice& held : cluster.devices().pods().at(id).own) {
        std::cout << ' ' << snapshot.surroundings.devices->title(held.device);
      }
    }
    std::cout << '\n';
  }
}

}  // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): the benchmark fails either way
int main(int argc, char** argv) {
  if (argc != 4) {
    std::cerr << "usage: share_replay OBJECTS CONFIG shares|whole\n";
    return 2;
  }
  std::ios::sync_with_stdio(false);
  const tightfit::Snapshot snapshot = tightfit::testing::read_text(file_text(argv[1]));
  const tightfit::SchedulerConfig config = tightfit::load_scheduler_config(file_text(argv[2]));
  if (snapshot.surroundings.devices == nullptr || !config.findings.empty()) {
    std::cerr << "the objects have no devices, or the configuration is invalid\n"
              << tightfit::testing::lines(snapshot.errors) << '\n';
    return 1;
  }
  if (std::string_view(argv[3]) == "whole") {
    std::const_pointer_cast<schedule::Devices>(snapshot.surroundings.devices)->counts_shares =
        false;
  }
  replay(snapshot, config.profiles.front());
  return 0;
}
