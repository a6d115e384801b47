// SPDX-License-Identifier: Apache-2.0
// Checks the promise of pack-gpus-spread-cpu in an invented cluster. TIGHTFIT_ORDERS is the number
// of random orders.
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <iterator>
#include <queue>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "config/scheduler_config.hpp"
#include "schedule/cycle/scheduler.hpp"
#include "support/repository.hpp"

namespace tightfit::policies_test {
namespace {

constexpr char kGpu[] = "nvidia.com/gpu";
constexpr std::int64_t kGi = std::int64_t{1} << 30;

// `name` is below configs/; "" is kube-scheduler's default.
schedule::Profile read_profile(const std::string& name) {
  std::string text;
  if (!name.empty()) {
    std::ifstream file(testing::repository() / "configs" / name);
    text.assign(std::istreambuf_iterator<char>(file), {});
    EXPECT_FALSE(text.empty()) << name;
  }
  const SchedulerConfig loaded = load_scheduler_config(text);
  for (const Finding& finding : loaded.findings) ADD_FAILURE() << name << to_string(finding);
  return loaded.profiles.at(0);
}

int orders() {
  const char* const wanted = std::getenv("TIGHTFIT_ORDERS");
  return wanted == nullptr ? 1 : std::max(std::atoi(wanted), 1);
}

// The median of a figure over the orders, which is printed with its range.
double median(const std::string& what, std::vector<double> values) {
  std::sort(values.begin(), values.end());
  const double middle = (values[(values.size() - 1) / 2] + values[values.size() / 2]) / 2;
  std::cout << what << ": " << middle << " % [" << values.front() << " to " << values.back()
            << "]\n";
  return middle;
}

std::string title(const std::string& name) {
  return " with " + (name.empty() ? "kube-scheduler's default" : name);
}

// Nodes with and without GPUs, without taints. Web pods take 65 to 85 % of the CPU nodes' cores,
// by the time of day; jobs of 1 to 8 GPUs would take 80 % of the GPUs. A job that fits nowhere is
// refused for good.
class MixedCluster {
 public:
  MixedCluster(const schedule::Profile& profile, std::uint64_t seed)
      : random_(seed), scheduler_(cluster_, profile) {
    for (int i = 0; i < kCpuNodes + kGpuNodes; ++i) {
      schedule::Node node;
      const bool has_gpus = i % 13 >= 10;
      node.name = "node-" + std::to_string(i);
      node.labels = {{"kubernetes.io/hostname", node.name}};
      node.allocatable = has_gpus ? schedule::Resources{96'000, 768 * kGi, 0, {{kGpu, 8}}}
                                  : schedule::Resources{32'000, 128 * kGi, 0, {}};
      node.allowed_pods = 110;
      cluster_.set_node(node);
    }
  }

  // Percent of the GPU-hours asked for in five days that are refused.
  double refused_hours() {
    constexpr double kStep = 0.1;  // hours
    double next_job = 0;
    for (double now = 0; now < 24 * 5; now += kStep) {
      for (; !running_.empty() && running_.top().end <= now; running_.pop()) end(running_.top());
      const double share = 0.75 + 0.1 * std::sin(now / 24 * 6.2832);
      while (web_cores_ < share * 32 * kCpuNodes) {
        const int cores = 1 << draw(0, 3);
        start(now, "web", cores, 4 * cores, 0, 8);
      }
      for (; next_job <= now;
           next_job += std::exponential_distribution<>(jobs_an_hour())(random_)) {
        const int gpus = 1 << draw(0, 3);
        start(now, "train", 10 * gpus, 80 * gpus, gpus, kJobHours);
      }
    }
    return 100 * refused_ / asked_;
  }

 private:
  static constexpr int kCpuNodes = 200;
  static constexpr int kGpuNodes = 60;
  static constexpr double kJobHours = 6;  // on average
  struct Running {
    double end;
    schedule::PodId pod;
    int web_cores;
    bool operator<(const Running& other) const { return end > other.end; }  // the next one first
  };

  int draw(int low, int high) { return std::uniform_int_distribution<>(low, high)(random_); }
  double jobs_an_hour() const { return 0.8 * 8 * kGpuNodes / (kJobHours * (1 + 2 + 4 + 8) / 4); }

  void start(double now, const std::string& app, int cores, int gibibytes, int gpus, double hours) {
    schedule::Pod pod;
    pod.namespace_name = "default";
    pod.name = app;
    pod.labels = {{"app", app + std::to_string(cores)}};
    pod.filter_request = {cores * 1000, gibibytes * kGi, 0, {}};
    if (gpus > 0) pod.filter_request.scalars = {{kGpu, gpus}};
    pod.score_request = pod.node_request = pod.filter_request;
    pod.non_zero_milli_cpu = pod.filter_request.milli_cpu;
    pod.non_zero_memory = pod.filter_request.memory;
    const double length = std::exponential_distribution<>(1 / hours)(random_);
    const schedule::Decision decision = scheduler_.decide(pod);
    const bool placed = decision.outcome == schedule::Outcome::kScheduled;
    asked_ += gpus * length;
    if (!placed) refused_ += gpus * length;
    // Web pods that find no node are not retried either: they count as running.
    const schedule::PodId id =
        placed ? cluster_.add_pod(pod, cluster_.node_name(decision.node)) : kNowhere;
    const int web_cores = gpus > 0 ? 0 : cores;
    web_cores_ += web_cores;
    if (placed || web_cores > 0) running_.push({now + length, id, web_cores});
  }

  void end(const Running& ended) {
    if (ended.pod != kNowhere) cluster_.remove_pod(ended.pod);
    web_cores_ -= ended.web_cores;
  }

  static constexpr schedule::PodId kNowhere = ~schedule::PodId{0};
  std::mt19937_64 random_;
  schedule::Cluster cluster_;
  schedule::Scheduler scheduler_;
  std::priority_queue<Running> running_;
  double web_cores_ = 0;
  double asked_ = 0;
  double refused_ = 0;
};

double refused_hours(const std::string& name) {
  std::vector<double> shares;
  for (int order = 0; order < orders(); ++order) {
    const auto seed = static_cast<std::uint64_t>(order) + 1;
    shares.push_back(MixedCluster(read_profile(name), seed).refused_hours());
  }
  return median("GPU-hours refused" + title(name), std::move(shares));
}

TEST(ReadyMadePolicies, KeepGpusForThoseWhoWantThem) {
  const double spread = refused_hours("");
  const double most = refused_hours("examples/policies/most-allocated-gpus.yaml");
  const double policy = refused_hours("policies/pack-gpus-spread-cpu.yaml");
  EXPECT_GT(spread, 45);
  EXPECT_GT(most, 5);
  EXPECT_LT(policy, 4);
}

}  // namespace
}  // namespace tightfit::policies_test
