// SPDX-License-Identifier: Apache-2.0
// Scores a table of 5,000 nodes through tightfit.hpp, and by position through tightfit_score_rows,
// after checking that both give the same scores. Names: header/POLICY and c/POLICY.
#include <benchmark/benchmark.h>

#include <cstdint>
#include <fstream>
#include <iostream>
#include <iterator>
#include <memory>
#include <random>
#include <string>
#include <tightfit/tightfit.hpp>
#include <vector>

namespace {

using tightfit::Quantity;

constexpr std::uint32_t kRows = 5000;

tightfit::Node random_node(std::mt19937_64& random) {
  const auto below = [&](std::int64_t bound) {
    return static_cast<std::int64_t>(random() % bound);
  };
  const std::int64_t milli_cpu = 3920 + 4000 * below(24);
  const std::int64_t memory = milli_cpu * 4'100'000;
  const std::int64_t gpus = 8 * below(2);
  return tightfit::Node(tightfit::Allocatable{{"cpu", Quantity::milli(milli_cpu)},
                                              {"memory", Quantity::whole(memory)},
                                              {"nvidia.com/gpu", Quantity::whole(gpus)}},
                        tightfit::Requested{{"cpu", Quantity::milli(below(milli_cpu))},
                                            {"memory", Quantity::whole(below(memory))},
                                            {"nvidia.com/gpu", Quantity::whole(below(gpus + 1))}});
}

// The same nodes and the same pod in both forms.
struct Sides {
  explicit Sides(const std::string& text) : by_name(tightfit::Scorer::from_text(text)) {
    tightfit_policy_new(text.data(), text.size(), nullptr, 0, &policy, nullptr);
    std::vector<const char*> columns;
    while (const char* const name = tightfit_policy_resource_name(policy, columns.size())) {
      columns.push_back(name);
      request.push_back(pod.request(name));
    }
    tightfit_table_new(columns.size(), &by_position, nullptr);
    tightfit_table_resize(by_position, kRows, nullptr);
    std::mt19937_64 random(1);
    for (std::uint32_t row = 0; row < kRows; ++row) {
      const tightfit::Node node = random_node(random);
      by_name.insert_or_assign("node-" + std::to_string(row), node);
      std::vector<std::int64_t> allocatable;
      std::vector<std::int64_t> requested;
      for (const char* const name : columns) {
        allocatable.push_back(node.allocatable(name));
        requested.push_back(node.requested(name));
      }
      tightfit_table_set(by_position, &row, 1, allocatable.data(), requested.data(), columns.size(),
                         nullptr);
    }
  }
  Sides(const Sides&) = delete;
  Sides& operator=(const Sides&) = delete;
  ~Sides() {
    tightfit_table_free(by_position);
    tightfit_policy_free(policy);
  }

  tightfit_status score_in_c() {
    return tightfit_score_rows(policy, by_position, request.data(), request.size(), nullptr, kRows,
                               scores.data(), nullptr);
  }

  bool agree() { return score_in_c() == TIGHTFIT_OK && by_name.scores_unfiltered(pod) == scores; }

  const tightfit::Pod pod{{"cpu", "1500m"}, {"memory", "3Gi"}, {"nvidia.com/gpu", "1"}};
  tightfit::NodeTable by_name;
  tightfit_policy* policy = nullptr;
  tightfit_table* by_position = nullptr;
  std::vector<std::int64_t> request;
  std::vector<std::uint8_t> scores = std::vector<std::uint8_t>(kRows);
};

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): the library owns what it registers.
template <typename Call>
void add(const std::string& name, const Call& call) {
  benchmark::RegisterBenchmark(name.c_str(), [call](benchmark::State& state) {
    while (state.KeepRunning()) benchmark::DoNotOptimize(call());
    state.counters["rows"] = kRows;
  });
}

}  // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): an error of the library should end the benchmark.
int main(int argc, char** argv) {
  // The calls by position take no policy with pod rules, which the current pack-gpus has.
  for (const std::string name :
       {"most-allocated", "requested-to-capacity-ratio", "pack-gpus-0.2"}) {
    std::ifstream file("configs/policies/" + name + ".yaml");
    const std::string text(std::istreambuf_iterator<char>(file), {});
    const auto sides = std::make_shared<Sides>(text);
    if (text.empty() || !sides->agree()) {
      std::cerr << name << ": the scores differ, or the folder is not the repository's root\n";
      return 1;
    }
    add("header/" + name, [sides] { return sides->by_name.scores_unfiltered(sides->pod); });
    add("c/" + name, [sides] { return sides->score_in_c(); });
  }
  benchmark::Initialize(&argc, argv);
  if (benchmark::ReportUnrecognizedArguments(argc, argv)) return 1;
  benchmark::RunSpecifiedBenchmarks();
  benchmark::Shutdown();
  return 0;
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)
