// SPDX-License-Identifier: Apache-2.0
// Replays arrivals and departures of pods with the simulator's scheduler, for ../policies.py.
// usage:  packing_replay CONFIG...
// stdin:  lines of these kinds, with cpu in milli-CPU, memory in MiB and times in seconds:
//   node CPU MEMORY GPUS [KEY VALUE]...
//   workload CPU MEMORY GPUS KIND [GPU_MODEL]...   KIND is ReplicaSet or Job; they count from 0
//   run WORKLOAD SECONDS    A pod arrives as soon as all pods request no more GPUs than there are.
//   scale WORKLOAD REPLICAS
//   roll WORKLOAD 0         A rolling update replaces a quarter of the pods at a time.
//   probe WORKLOAD PODS     Counts how many of these pods would stay Pending now.
//   wait 0 SECONDS
//   measure 0 0             Forgets what has been measured so far.
// stdout: for each configuration a line with the means of Measures, in the order of its members.
// It exits with 1 if a pod goes to a node that cannot hold it, or is refused although one can.
#include <algorithm>
#include <array>
#include <cstdint>
#include <fstream>
#include <iostream>
#include <iterator>
#include <map>
#include <random>
#include <set>
#include <span>
#include <sstream>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "config/scheduler_config.hpp"
#include "schedule/cycle/scheduler.hpp"

namespace {

namespace schedule = tightfit::schedule;
using schedule::kNoNode;
using schedule::NodeId;

constexpr const char* kModelLabel = "nvidia.com/gpu.product";
using Amounts = std::array<std::int64_t, 3>;  // cpu, memory and GPUs
constexpr std::size_t kGpus = 2;

struct Machine {
  Amounts size{};
  std::map<std::string, std::string> labels;
};
struct Workload {
  Amounts request{};
  std::string kind;
  std::vector<std::string> models;
};
struct Event {
  std::string what;
  std::size_t workload = 0;
  std::int64_t number = 0;
};
struct Script {
  std::vector<Machine> machines;
  std::vector<Workload> workloads;
  std::vector<Event> events;
};

Script read_script(std::istream& in) {
  Script script;
  for (std::string line, what; std::getline(in, line);) {
    std::istringstream words(line);
    words >> what;
    if (what == "node") {
      Machine& machine = script.machines.emplace_back();
      for (std::int64_t& amount : machine.size) words >> amount;
      for (std::string key; words >> key;) words >> machine.labels[key];
    } else if (what == "workload") {
      Workload& workload = script.workloads.emplace_back();
      for (std::int64_t& amount : workload.request) words >> amount;
      words >> workload.kind;
      workload.models.assign(std::istream_iterator<std::string>(words), {});
    } else {
      Event& event = script.events.emplace_back(Event{what});
      if (!(words >> event.workload >> event.number) || event.workload >= script.workloads.size()) {
        throw std::runtime_error("cannot read the line: " + line);
      }
    }
  }
  return script;
}

schedule::Resources resources_of(const Amounts& amounts) {
  schedule::Resources resources{amounts[0], amounts[1] << 20, 0, {}};
  if (amounts[kGpus] > 0) resources.scalars = {{"nvidia.com/gpu", amounts[kGpus]}};
  return resources;
}

// A workload has two templates, each with a controller of its own. Rolling updates take turns.
std::vector<schedule::Pod> templates_of(const Script& script) {
  std::vector<schedule::Pod> pods(2 * script.workloads.size());
  for (std::size_t i = 0; i < pods.size(); ++i) {
    const Workload& workload = script.workloads[i / 2];
    schedule::Pod& pod = pods[i];
    pod.namespace_name = "default";
    pod.name = std::to_string(i);
    pod.labels = {{"pod-template-hash", pod.name}};
    pod.controller = {workload.kind == "Job" ? "batch/v1" : "apps/v1", workload.kind, pod.name};
    pod.score_request = pod.node_request = pod.filter_request = resources_of(workload.request);
    pod.non_zero_milli_cpu = pod.node_request.milli_cpu;
    pod.non_zero_memory = pod.node_request.memory;
    if (workload.models.empty()) continue;
    pod.node_affinity.required.emplace(1).front().match_expressions = {
        {kModelLabel, schedule::SelectorOperator::kIn, workload.models}};
  }
  return pods;
}

schedule::Surroundings replica_sets_of(const std::vector<schedule::Pod>& templates) {
  schedule::Surroundings surroundings;
  for (const schedule::Pod& pod : templates) {
    if (pod.controller->kind != "ReplicaSet") continue;
    surroundings.controllers.push_back(
        {"default", *pod.controller, schedule::LabelSelector{pod.labels, {}}});
  }
  return surroundings;
}

struct Mean {
  double sum = 0;
  double weights = 0;

  void add(std::int64_t value, std::int64_t weight = 1) {
    sum += static_cast<double>(value) * static_cast<double>(weight);
    weights += static_cast<double>(weight);
  }
  double value() const { return weights > 0 ? sum / weights : 0; }
};

struct Measures {
  Mean gpus;         // allocated, over time
  Mean nodes;        // that have a pod, at each probe
  Mean pending;      // of the pods of a probe
  Mean on_one_node;  // in percent of the workloads with several replicas, at each probe
};

class Replay {
 public:
  Replay(const Script& script, const schedule::Profile& profile)
      : script_(script),
        templates_(templates_of(script)),
        cluster_(replica_sets_of(templates_)),
        scheduler_(cluster_, profile),
        replicas_(script.workloads.size()),
        revisions_(script.workloads.size()) {
    for (const Machine& machine : script.machines) {
      schedule::Node node;
      node.name = std::to_string(free_.size());
      node.labels = {{"kubernetes.io/hostname", node.name}};
      for (const auto& [key, value] : machine.labels) node.labels.push_back({key, value});
      node.allocatable = resources_of(machine.size);
      node.allowed_pods = 1000;
      cluster_.set_node(node);
      free_.push_back(machine.size);
      unrequested_gpus_ += machine.size[kGpus];
    }
  }

  Measures run() {
    for (const auto& [what, workload, number] : script_.events) {
      if (what == "run") {
        while (unrequested_gpus_ < script_.workloads[workload].request[kGpus] && !ends_.empty()) {
          wait_until(ends_.begin()->first);
        }
        create(workload, number);
      }
      if (what == "scale") scale(workload, number);
      if (what == "roll") roll(workload);
      if (what == "probe") probe(workload, number);
      if (what == "wait") wait_until(now_ + number);
      if (what == "measure") measures_ = {};
    }
    return measures_;
  }

 private:
  struct Pod {
    std::size_t from = 0;      // in templates_
    std::int64_t seconds = 0;  // 0: it runs until it is deleted
    NodeId node = kNoNode;
    schedule::PodId id = 0;
  };
  using Pods = std::vector<std::size_t>;  // in pods_, the oldest first

  const Workload& workload_of(const Pod& pod) const { return script_.workloads[pod.from / 2]; }

  // This does not ask the scheduler, so that it can check the scheduler's answers.
  bool fits(const Pod& pod, NodeId node) const {
    const Workload& workload = workload_of(pod);
    return std::ranges::equal(workload.request, free_[node], std::less_equal()) &&
           (workload.models.empty() ||
            std::ranges::count(workload.models, script_.machines[node].labels.at(kModelLabel)) > 0);
  }

  void count(const Pod& pod, int sign) {
    const Amounts& request = workload_of(pod).request;
    for (std::size_t i = 0; i < request.size(); ++i) free_[pod.node][i] -= sign * request[i];
    allocated_gpus_ += sign * request[kGpus];
  }

  bool place(std::size_t number) {
    Pod& pod = pods_[number];
    // A fixed order among equal nodes would pack by itself, and a real scheduler has none.
    scheduler_.memory().next_start = ties_() % free_.size();
    pod.node = scheduler_.decide(templates_[pod.from]).node;
    if (pod.node == kNoNode) {
      for (NodeId node = 0; node < free_.size(); ++node) {
        if (fits(pod, node)) throw std::runtime_error("a pod is Pending although it fits");
      }
      return false;
    }
    if (!fits(pod, pod.node)) throw std::runtime_error("a pod does not fit on its node");
    pod.id = cluster_.place_pod(templates_[pod.from], pod.node);
    count(pod, 1);
    if (pod.seconds > 0) ends_.emplace(now_ + pod.seconds, number);
    return true;
  }

  std::size_t create(std::size_t workload, std::int64_t seconds = 0) {
    const std::size_t number = pods_.size();
    pods_.push_back({2 * workload + revisions_[workload] % 2, seconds});
    unrequested_gpus_ -= workload_of(pods_.back()).request[kGpus];
    if (!place(number)) pending_.push_back(number);
    return number;
  }

  void remove(std::size_t number) {
    const Pod& pod = pods_[number];
    unrequested_gpus_ += workload_of(pod).request[kGpus];
    if (pod.node == kNoNode) {
      std::erase(pending_, number);
      return;
    }
    cluster_.remove_pod(pod.id);
    count(pod, -1);
    std::erase_if(pending_,
                  [&](std::size_t next) { return fits(pods_[next], pod.node) && place(next); });
  }

  void wait_until(std::int64_t time) {
    while (true) {
      const bool one_ends = !ends_.empty() && ends_.begin()->first <= time;
      const std::int64_t next = one_ends ? ends_.begin()->first : time;
      measures_.gpus.add(allocated_gpus_, next - now_);
      now_ = next;
      if (!one_ends) return;
      remove(ends_.extract(ends_.begin()).mapped());
    }
  }

  // As a ReplicaSet does, this ranks the pods once. Pending pods go first, then those on nodes with
  // many pods of the Deployment, and then the newest.
  void shrink(Pods& pods, const Pods& related, std::int64_t count) {
    std::map<NodeId, std::size_t> rank = {{kNoNode, pods_.size()}};
    for (const std::size_t pod : pods) ++rank[pods_[pod].node];
    for (const std::size_t pod : related) ++rank[pods_[pod].node];
    for (; count > 0; --count) {
      const std::size_t victim = std::ranges::max(
          pods, {}, [&](std::size_t pod) { return std::pair(rank[pods_[pod].node], pod); });
      std::erase(pods, victim);
      remove(victim);
    }
  }

  void scale(std::size_t workload, std::int64_t wanted) {
    Pods& pods = replicas_[workload];
    while (std::ssize(pods) < wanted) pods.push_back(create(workload));
    shrink(pods, {}, std::ssize(pods) - wanted);
  }

  void roll(std::size_t workload) {
    Pods old = std::exchange(replicas_[workload], {});
    ++revisions_[workload];
    for (const std::int64_t surge = (std::ssize(old) + 3) / 4; !old.empty();) {
      const std::int64_t count = std::min<std::int64_t>(surge, std::ssize(old));
      scale(workload, std::ssize(replicas_[workload]) + count);
      shrink(old, replicas_[workload], count);
    }
  }

  void probe(std::size_t workload, std::int64_t pods) {
    measures_.nodes.add(std::ranges::count_if(cluster_.nodes(),
                                              [](const auto& node) { return !node.pods.empty(); }));
    for (const Pods& replicas : replicas_) {
      std::set<NodeId> nodes;
      for (const std::size_t pod : replicas) nodes.insert(pods_[pod].node);
      nodes.erase(kNoNode);
      if (replicas.size() > 1) measures_.on_one_node.add(nodes.size() < 2 ? 100 : 0);
    }
    const std::int64_t before = std::ssize(pending_);
    scale(workload, pods);
    measures_.pending.add(std::ssize(pending_) - before);
    scale(workload, 0);
  }

  const Script& script_;
  std::vector<schedule::Pod> templates_;
  schedule::Cluster cluster_;
  schedule::Scheduler scheduler_;
  std::mt19937_64 ties_{script_.events.size()};
  std::vector<Amounts> free_;  // by node
  std::vector<Pod> pods_;
  Pods pending_;
  std::vector<Pods> replicas_;          // by workload
  std::vector<std::size_t> revisions_;  // likewise
  std::multimap<std::int64_t, std::size_t> ends_;
  std::int64_t now_ = 0;
  std::int64_t allocated_gpus_ = 0;
  std::int64_t unrequested_gpus_ = 0;
  Measures measures_;
};

}  // namespace

int main(int argc, char** argv) try {
  std::ios::sync_with_stdio(false);
  const Script script = read_script(std::cin);
  for (const std::string path : std::span(argv + 1, argv + argc)) {
    std::ifstream file(path);
    const std::string text(std::istreambuf_iterator<char>(file), {});
    const tightfit::SchedulerConfig config = tightfit::load_scheduler_config(text);
    if (text.empty() || !config.findings.empty()) throw std::runtime_error(path + " is invalid");
    const Measures measures = Replay(script, config.profiles.front()).run();
    std::cout << measures.gpus.value() << ' ' << measures.nodes.value() << ' '
              << measures.pending.value() << ' ' << measures.on_one_node.value() << '\n';
  }
  return 0;
} catch (const std::exception& error) {
  std::cerr << "error: " << error.what() << '\n';
  return 1;
}
