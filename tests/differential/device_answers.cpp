// SPDX-License-Identifier: Apache-2.0
// Evaluates selectors and allocates devices for plugins/test/differential/devices, which compares
// that with upstream.
// stdin:  Lists of objects in JSON, each behind its length in 4 bytes, the lowest first.
// stdout: a line of JSON for each:
//   classes  by name, a letter for each device: t(rue), f(alse), e(rror), or ? for not sure
//   sure     false if the answer for the first pod has a doubt
//   nodes    for that pod on each node: the verdict, the devices, and where each claim is available
#include <cstddef>
#include <iostream>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "differential/read_text.hpp"
#include "schedule/devices/allocator.hpp"
#include "schedule/plugins/plugins.hpp"
#include "support/snapshot_text.hpp"

namespace {

namespace schedule = tightfit::schedule;
using Json = nlohmann::json;

Json class_matches(const schedule::Devices& devices) {
  constexpr std::string_view kLetters = "fte?";
  Json all = Json::object();
  for (const auto& [name, device_class] : devices.classes) {
    std::string letters;
    for (const schedule::DeviceMatch match : devices.matches[device_class.matches]) {
      letters += kLetters[static_cast<std::size_t>(match)];
    }
    all[name] = letters;
  }
  return all;
}

// "REQUEST DRIVER/POOL/DEVICE" for each device, with " CAPACITY=THOUSANDTHS" for what it consumes
// of a shared one, and then the names of nodes, claim by claim.
Json allocations(const schedule::Cycle& cycle, schedule::NodeId node) {
  schedule::Cluster& cluster = cycle.cluster;
  const schedule::DeviceUse& use = cluster.devices();
  const schedule::DeviceNeeds& needs = *device_needs(cluster, cycle.pod);
  std::vector<schedule::WantedRequest> wanted;
  use.find_wanted(needs, *cluster.node(node).devices, /*own=*/true, wanted);
  schedule::DeviceAllocator allocator(*use.objects(), use.tally());
  allocator.search(*cluster.node(node).devices, wanted);
  std::vector<std::vector<std::string>> claims(needs.claims.size());
  for (const schedule::DeviceAllocator::Pick& pick : allocator.picks()) {
    const schedule::WantedRequest& request = wanted[pick.request];
    const schedule::Devices& devices = *use.objects();
    const schedule::DeviceChoice& choice = request.request->choices[pick.choice];
    const schedule::Device& device = devices.devices[pick.device];
    std::map<std::string, std::int64_t> consumed;
    const schedule::DeviceShare* const share = devices.share_of(choice, device);
    for (std::size_t i = 0; share != nullptr && i < share->amounts.size(); ++i) {
      consumed[devices.models[device.model][i].name] = share->amounts[i];
    }
    std::string& words = claims[request.claim].emplace_back(choice.name);
    words.append(" ").append(devices.title(pick.device));
    for (const auto& [name, amount] : consumed) {
      words.append(" ").append(name).append("=").append(std::to_string(amount));
    }
  }
  for (std::size_t i = 0; i < claims.size(); ++i) {
    const schedule::RequiredNodeAffinity place({}, {allocator.allocation(i).nodes, {}},
                                               cluster.facts().texts());
    for (schedule::NodeId other = 0; other < cluster.nodes().size(); ++other) {
      if (place.matches(cluster.node(other), cycle.texts())) {
        claims[i].emplace_back(cluster.node_name(other));
      }
    }
  }
  return claims;
}

Json answer(const tightfit::Snapshot& snapshot) {
  const schedule::Devices& devices = *snapshot.surroundings.devices;
  Json json = {{"classes", class_matches(devices)}};
  if (snapshot.pods.empty()) return json;
  schedule::Cluster cluster(snapshot.surroundings);
  for (const tightfit::SnapshotNode& node : snapshot.nodes) cluster.set_node(node);
  const schedule::Profile profile;
  const schedule::Cycle cycle{cluster, profile, snapshot.pods.front(), {}};
  const schedule::FilterPlan plan = filter_dynamic_resources(cycle);
  for (schedule::NodeId node = 0; node < snapshot.nodes.size(); ++node) {
    const schedule::Verdict verdict = plan.filter->filter(node);
    if (verdict.ok()) {
      json["nodes"].push_back({{"verdict", "allocated"}, {"claims", allocations(cycle, node)}});
    } else {
      const bool fails = verdict.code == schedule::Code::kError;
      json["nodes"].push_back({{"verdict", fails ? "error" : plan.filter->messages(node).front()}});
    }
  }
  json["sure"] =
      devices.needs[cycle.pod.devices].doubts.empty() && !devices.gave_up[cycle.pod.devices];
  return json;
}

}  // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): the test fails either way
int main(int argc, char** argv) {
  const auto semantics = tightfit::parse_semantics(argc == 2 ? argv[1] : "");
  if (!semantics) {
    std::cerr << "usage: device_answers SEMANTICS\n";
    return 2;
  }
  std::ios::sync_with_stdio(false);
  std::cin.tie(nullptr);
  for (std::string text; read_text(text);) {
    const tightfit::Snapshot snapshot = tightfit::testing::read_text(text, *semantics);
    if (snapshot.surroundings.devices == nullptr) {
      std::cerr << "no devices were read\n"
                << tightfit::testing::lines(snapshot.errors)
                << tightfit::testing::lines(snapshot.warnings) << '\n';
      return 1;
    }
    std::cout << answer(snapshot).dump() << '\n';
  }
  return 0;
}
