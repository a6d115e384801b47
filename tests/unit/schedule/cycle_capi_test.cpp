// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstring>
#include <functional>
#include <limits>
#include <random>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "schedule/capi/cycle.h"
#include "schedule/capi/mirror.hpp"

namespace {

// Writes values as plugins/internal/engine does.
class Flat {
 public:
  template <typename Value>
  Flat& fixed(Value value) {
    const auto* const from = reinterpret_cast<const std::uint8_t*>(&value);
    bytes.insert(bytes.end(), from, from + sizeof value);
    return *this;
  }
  Flat& byte(std::uint8_t value) { return fixed(value); }
  Flat& number(std::uint32_t value) { return fixed(value); }
  Flat& int64(std::int64_t value) { return fixed(value); }
  Flat& text(std::string_view text) {
    number(static_cast<std::uint32_t>(text.size()));
    bytes.insert(bytes.end(), text.begin(), text.end());
    return *this;
  }
  Flat& texts(const std::vector<std::string_view>& all) {
    number(static_cast<std::uint32_t>(all.size()));
    for (const std::string_view each : all) text(each);
    return *this;
  }
  Flat& add(const Flat& other) {
    bytes.insert(bytes.end(), other.bytes.begin(), other.bytes.end());
    return *this;
  }
  tightfit_flat view() const { return {bytes.data(), bytes.size()}; }

  std::vector<std::uint8_t> bytes;
};

Flat resources(std::int64_t milli_cpu) {
  return Flat().int64(milli_cpu).int64(1 << 30).int64(0).number(1).text("example.com/gpu").int64(2);
}

Flat set_node(std::uint32_t node, std::string_view name, std::int64_t milli_cpu,
              std::string_view image = "web:v1") {
  Flat flat;
  flat.byte(0).number(node).text(name);
  flat.texts({}).number(1).text("spot").text("").byte(2);  // a label less, a taint
  flat.byte(0).add(resources(milli_cpu)).int64(110);
  return flat.number(1).texts({image}).int64(1 << 30).texts({}).number(0);
}

Flat no_affinity() { return Flat().number(0).number(0); }

// With affinity to pods of its app.
Flat placed_pod(std::int64_t milli_cpu) {
  Flat flat;
  flat.text("default").number(1).text("app").text("web").byte(0);
  flat.add(resources(milli_cpu)).int64(milli_cpu).int64(1 << 20);
  flat.number(1).text("").text("TCP").number(8080);
  flat.number(0).number(1).number(10);  // a preferred term
  flat.byte(1).number(1).text("app").text("web").number(0).texts({}).byte(0).text("zone");
  return flat.add(no_affinity());
}

Flat owner(std::string_view kind, std::string_view name) {
  return Flat().byte(1).text(kind).text(name).byte(0).byte(0).byte(0);
}

Flat asking_pod() {
  Flat flat = placed_pod(500);
  flat.add(resources(500)).add(resources(500));
  flat.number(1).text("spot").byte(1).text("").byte(0);
  flat.number(0).byte(0).number(0);  // no selector of nodes and no affinity to them
  flat.number(0).byte(1).number(0).number(1).text("app").byte(0).texts({"web"});
  flat.texts({"web:v1"}).texts({}).texts({}).text("").number(0);
  flat.int64(0).int64(0).int64(0).number(0);  // no shares of devices
  return flat.add(owner("Job", ""));
}

Flat profile() {
  const std::vector<std::string_view> filters = {"TaintToleration", "NodePorts", "NodeResourcesFit",
                                                 "PodTopologySpread", "InterPodAffinity"};
  const std::vector<std::string_view> scorers = {
      "TaintToleration",  "NodeResourcesFit", "PodTopologySpread",
      "InterPodAffinity", "ImageLocality",    "NodeResourcesBalancedAllocation"};
  Flat flat;
  flat.number(0).texts(filters).texts(filters).texts(scorers).texts(scorers);
  for (std::size_t i = 0; i < scorers.size(); ++i) flat.int64(1);
  flat.texts({}).texts({}).number(0).texts({"cpu", "memory"});
  flat.byte(0).number(0).byte(1).number(0).number(1).byte(0).number(0).texts({});
  return flat.number(0).byte(0).byte(0).byte(0).texts({}).text("");  // nothing more of TightFitArgs
}

struct Policy {
  Policy() {
    tightfit_resource resource{};
    resource.weight = 1;
    resource.strategy = TIGHTFIT_LEAST_ALLOCATED;
    resource.name_length = 3;
    tightfit_policy_new_from(0, "cpu", 3, &resource, 1, nullptr, 0, &pointer, nullptr);
  }
  ~Policy() { tightfit_policy_free(pointer); }
  tightfit_policy* pointer = nullptr;
};

class CycleCapi : public testing::Test {
 protected:
  CycleCapi() {
    const Policy policy;
    tightfit_error error{};
    EXPECT_EQ(tightfit_cycle_new(profile().view(), &policy.pointer, 1, &cycle_, &error), 0)
        << error.message;
    cluster_.add(set_node(0, "small", 4000)).add(set_node(1, "large", 8000));
    cluster_.byte(2).number(0).number(0).add(placed_pod(1000));
  }
  ~CycleCapi() override { tightfit_cycle_free(cycle_); }

  bool choose(const Flat& changes, const Flat& pod, tightfit_choice& choice) {
    return tightfit_cycle_choose(cycle_, changes.view(), pod.view(), &choice, nullptr) == 0;
  }
  // Removes everything by an error.
  void clear() {
    EXPECT_NE(tightfit_cycle_change(cycle_, Flat().byte(99).view(), nullptr), TIGHTFIT_OK);
  }
  void expect_large(const Flat& changes) {
    tightfit_choice choice{};
    ASSERT_TRUE(choose(changes, asking_pod(), choice));
    EXPECT_EQ(choice.found, 1u);
    EXPECT_EQ(choice.node, 1u);
    EXPECT_EQ(choice.feasible, 1u);  // the other node's port is taken
  }

  tightfit_cycle* cycle_ = nullptr;
  Flat cluster_;
};

TEST_F(CycleCapi, ChoosesAndScores) {
  expect_large(cluster_);
  const Flat removal = Flat().byte(3).number(0);
  std::array<std::int64_t, 3> scores{};
  std::uint32_t keeps_order = 0;
  ASSERT_EQ(tightfit_cycle_score(cycle_, removal.view(), asking_pod().view(), scores.data(),
                                 scores.size(), 1, &keeps_order, nullptr),
            TIGHTFIT_OK);
  EXPECT_GT(scores[1], scores[0]);
  EXPECT_GT(scores[0], 0);
  EXPECT_EQ(scores[2], std::numeric_limits<std::int64_t>::min());
}

TEST_F(CycleCapi, FiltersTheListedNodes) {
  std::array<std::uint32_t, 3> nodes{0, 7, 1};  // the port of 0 is taken, and 7 does not exist
  std::size_t count = nodes.size();
  ASSERT_EQ(tightfit_cycle_filter(cycle_, cluster_.view(), asking_pod().view(), nodes.data(),
                                  &count, nullptr),
            TIGHTFIT_OK);
  EXPECT_EQ(count, 1u);
  EXPECT_EQ(nodes[0], 1u);
}

// A pod that fails on one of them must not come back to it again and again.
TEST_F(CycleCapi, TakesEqualNodesInTurn) {
  Flat changes;
  for (std::uint32_t i = 0; i < 4; ++i) changes.add(set_node(i, std::to_string(i), 8000));
  std::array<int, 4> chosen{};
  for (int i = 0; i < 12; ++i) {
    tightfit_choice choice{};
    ASSERT_TRUE(choose(std::exchange(changes, {}), asking_pod(), choice));
    ASSERT_EQ(choice.tied, 4u);
    ++chosen[choice.node];
  }
  EXPECT_EQ(chosen, (std::array<int, 4>{3, 3, 3, 3}));
}

// Zones take turns in the list of nodes, and every third pod would open a node.
TEST_F(CycleCapi, TiesAfterEvenStepsReachAllZones) {
  Flat changes;
  for (std::uint32_t i = 0; i < 36; ++i) changes.add(set_node(i, std::to_string(i), 8000));
  std::array<int, 3> zones{};
  for (int i = 0; i < 3 * 300; ++i) {
    tightfit_choice choice{};
    ASSERT_TRUE(choose(changes, asking_pod(), choice));
    if (i % 3 == 0) ++zones[choice.node % 3];
    changes = Flat().byte(2).number(0).number(choice.node).add(placed_pod(1)).byte(3).number(0);
  }
  for (const int pods : zones) EXPECT_GT(pods, 70);
}

TEST(Mirror, EndsWhenItRemembersTooManyControllers) {
  tightfit::schedule::Profile protecting;
  protecting.protects_replicas = true;
  tightfit::capi::Mirror mirror(protecting, {.kinds = 10});
  Flat changes = set_node(0, "node", 4000);
  int rounds = 0;
  for (; rounds < 1000; ++rounds) {
    tightfit::capi::FlatReader reader({changes.bytes.data(), changes.bytes.size()});
    if (!mirror.change(reader).empty()) break;
    changes = Flat().byte(2).number(0).number(0).add(placed_pod(1));
    changes.add(owner("StatefulSet", std::to_string(rounds))).byte(3).number(0);
  }
  EXPECT_EQ(rounds, 10);
}

TEST_F(CycleCapi, FollowsTheImagesOfNodes) {
  for (std::uint32_t i = 0; i < 6; ++i) {
    Flat changes = set_node(0, "a", 8000, i % 2 == 0 ? "web:v1" : "other:v1");
    changes.add(set_node(1, "b", 8000, i % 2 == 0 ? "other:v1" : "web:v1"));
    tightfit_choice choice{};
    ASSERT_TRUE(choose(changes, asking_pod(), choice));
    EXPECT_EQ(choice.tied, 1u);
    EXPECT_EQ(choice.node, i % 2);
  }
}

TEST_F(CycleCapi, CountsWhatIsNotFreed) {
  EXPECT_EQ(tightfit_cycle_count(), 1);
  tightfit_cycle_free(cycle_);
  cycle_ = nullptr;
  EXPECT_EQ(tightfit_cycle_count(), 0);
}

TEST_F(CycleCapi, ACutTextIsAnError) {
  tightfit_choice choice{};
  const Flat pod = asking_pod();
  for (std::size_t length = 0; length < pod.bytes.size(); ++length) {
    Flat cut;
    cut.bytes.assign(pod.bytes.begin(), pod.bytes.begin() + static_cast<std::ptrdiff_t>(length));
    EXPECT_FALSE(choose({}, cut, choice)) << length;
  }
  const std::size_t ends[] = {0, set_node(0, "small", 4000).bytes.size(),
                              2 * set_node(0, "small", 4000).bytes.size(), cluster_.bytes.size()};
  for (std::size_t length = 0; length <= cluster_.bytes.size(); ++length) {
    Flat cut;
    cut.bytes.assign(cluster_.bytes.begin(),
                     cluster_.bytes.begin() + static_cast<std::ptrdiff_t>(length));
    const bool whole = std::find(std::begin(ends), std::end(ends), length) != std::end(ends);
    EXPECT_EQ(tightfit_cycle_change(cycle_, cut.view(), nullptr) == TIGHTFIT_OK, whole) << length;
    clear();
  }
  const Policy policy;
  const Flat whole = profile();
  for (std::size_t length = 0; length < whole.bytes.size(); ++length) {
    tightfit_cycle* made = nullptr;
    EXPECT_NE(tightfit_cycle_new({whole.bytes.data(), length}, &policy.pointer, 1, &made, nullptr),
              TIGHTFIT_OK);
  }
  expect_large(cluster_);
}

TEST_F(CycleCapi, RefusesImpossibleChanges) {
  const auto refuses = [&](const Flat& change) {
    Flat changes = cluster_;
    changes.add(change);
    const bool refused = tightfit_cycle_change(cycle_, changes.view(), nullptr) != TIGHTFIT_OK;
    if (!refused) clear();
    return refused;
  };
  EXPECT_TRUE(refuses(set_node(2, "small", 1)));       // a second number
  EXPECT_TRUE(refuses(set_node(0, "other", 1)));       // a second name
  EXPECT_TRUE(refuses(set_node(1u << 31, "far", 1)));  // far from the others
  EXPECT_TRUE(refuses(Flat().byte(1).number(0)));      // it has a pod
  EXPECT_TRUE(refuses(Flat().byte(1).number(7)));      // no such node
  EXPECT_TRUE(refuses(Flat().byte(3).number(7)));      // no such pod
  EXPECT_TRUE(refuses(Flat().byte(2).number(0).number(1).add(placed_pod(1))));  // a known number
  EXPECT_TRUE(refuses(Flat().byte(2).number(5).number(7).add(placed_pod(1))));  // no such node
  EXPECT_FALSE(refuses(Flat().byte(3).number(0).byte(1).number(0).add(set_node(0, "other", 1))));
  expect_large(cluster_);
}

// Bytes that are wrong give an error or another answer, but nothing else happens.
TEST_F(CycleCapi, SurvivesWrongBytes) {
  std::mt19937 random(1);
  const Flat asking = asking_pod();
  tightfit_choice choice{};
  for (int round = 0; round < 2'000; ++round) {
    Flat changes = cluster_;
    Flat pod = asking;
    for (Flat* flat : {&changes, &pod}) {
      for (std::uint32_t i = random() % 4; i > 0; --i) {
        flat->bytes[random() % flat->bytes.size()] = static_cast<std::uint8_t>(random());
      }
    }
    choose(changes, pod, choice);
    clear();
  }
  for (int round = 0; round < 2'000; ++round) {
    Flat noise;
    for (std::uint32_t i = random() % 64; i > 0; --i) {
      noise.byte(static_cast<std::uint8_t>(random() % (random() % 2 == 0 ? 5 : 256)));
    }
    choose(noise, noise, choice);
    clear();
  }
  expect_large(cluster_);
}

// Otherwise memory would grow for as long as a scheduler runs.
TEST(Mirror, EndsWhenItRemembersTooMuch) {
  // A pod that comes and goes, with these labels and requests.
  const auto pod = [](int label, int request) {
    Flat flat;
    flat.byte(2).number(0).number(0);
    flat.text("default").number(1).text("job").text(std::to_string(label)).byte(0);
    flat.add(resources(request)).int64(1).int64(1).number(0).add(no_affinity()).add(no_affinity());
    return flat.byte(3).number(0);
  };
  const std::vector<std::function<Flat(int)>> changing = {
      [&](int i) { return pod(i, 1); },
      [&](int i) { return pod(1, i); },
      [&](int i) { return set_node(1, std::to_string(i), 1).byte(1).number(1); },
  };
  for (const auto& next : changing) {
    tightfit::capi::Mirror mirror({}, {.kinds = 10, .texts = 100});
    Flat changes = set_node(0, "node", 4000);
    const auto change = [&] {
      tightfit::capi::FlatReader reader({changes.bytes.data(), changes.bytes.size()});
      return mirror.change(reader);
    };
    int rounds = 0;
    for (; rounds < 1000 && change().empty(); ++rounds) changes = next(rounds);
    EXPECT_GT(rounds, 5);
    EXPECT_LT(rounds, 500);
    mirror.clear();
    changes = pod(1, 1);
    EXPECT_NE(change(), "");  // the node is gone
  }
}

}  // namespace
