// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <random>
#include <set>
#include <tuple>

#include "base/time.hpp"
#include "simulate/history/duration_text.hpp"
#include "simulate/trace.hpp"
#include "support/snapshot_text.hpp"

namespace tightfit {
namespace {

constexpr std::int64_t kMonday = 1'795'996'800'000;

JobHistory history_of(const std::string& text, const Snapshot& snapshot = Snapshot()) {
  TextSource source(text);
  Trace trace;
  EXPECT_EQ(testing::lines(read_trace(source, "in", snapshot, trace, "")), "");
  return std::move(trace.jobs);
}

// The events of a job that spreads by the label app. Every job has its own job-name.
std::string events_of(int number, std::int64_t start, std::int64_t duration, std::int64_t cores,
                      std::string_view line_end) {
  const std::string pod = fmt::format(
      R"({{"kind":"Pod","metadata":{{"name":"j{0}","creationTimestamp":"{1}",)"
      R"("labels":{{"app":"ci","job-name":"j{0}"}}}},"spec":{{"restartPolicy":"Never",)"
      R"("topologySpreadConstraints":[{{"maxSkew":1,"topologyKey":"zone",)"
      R"("whenUnsatisfiable":"DoNotSchedule","labelSelector":{{"matchLabels":{{"app":"ci"}}}}}}],)"
      R"("containers":[{{"name":"a","resources":{{"requests":{{"cpu":"{2}"}}}}}}]}})",
      number, time_text(start), cores);
  return fmt::format(
      R"({{"type":"ADDED","object":{0}}}}}{3}{{"type":"DELETED","object":{0},)"
      R"("status":{{"phase":"Succeeded","startTime":"{1}",)"
      R"("containerStatuses":[{{"name":"a","state":{{"terminated":{{"finishedAt":"{2}"}}}}}}]}}}}}}{3})",
      pod, time_text(start), time_text(start + duration), line_end);
}

TEST(JobDurations, HaveManySpellings) {
  for (const char* text : {"25h30m", "1-01:30:00", "1.01:30:00", "P1DT1H30M", "1 day, 1:30:00",
                           "25:30:00.0", "25.5 hours"}) {
    EXPECT_EQ(parse_spelled_duration(text), 91'800'000) << text;
  }
  for (const char* text :
       {"", "90", "1:30", "P1M", "PT", "-01:30:00", "-5m", "1h30", "1,5h", "soon"}) {
    EXPECT_EQ(parse_spelled_duration(text), std::nullopt) << text;
  }
}

TEST(JobTable, AJobArrivesWhenItIsSubmittedAndRunsFromItsStart) {
  const JobHistory history =
      history_of("name,submit,start,end,cpus\n# a remark\n#412 fix,100,160,190,2\n");
  ASSERT_EQ(history.runs.size(), 1U);
  EXPECT_EQ(history.runs[0].start, 100'000);
  EXPECT_EQ(history.runs[0].duration, 30'000);
}

TEST(JobTable, AJobToleratesOnlyWhatAllSelectedNodesHave) {
  Snapshot snapshot;
  snapshot.nodes.resize(2);
  for (SnapshotNode& node : snapshot.nodes) {
    node.labels = {{"os", "linux"}};
    node.taints = {{"ci", ""}, {"node.kubernetes.io/not-ready", ""}};
  }
  snapshot.nodes[0].taints.push_back({"database", ""});
  const JobHistory history =
      history_of("name,start,duration,cpu,nodeSelector\na,100,5,1,os=linux\n", snapshot);
  ASSERT_EQ(history.kinds.at(0).tolerations.size(), 1U);
  EXPECT_EQ(history.kinds[0].tolerations[0].key, "ci");
}

TEST(PodRecording, LabelsThatNoSelectorNamesMakeNoFurtherKinds) {
  std::string text;
  for (int i = 0; i < 2000; ++i) text += events_of(i, kMonday, 1000, 1, "\n");
  const JobHistory history = history_of(text);
  EXPECT_EQ(history.runs.size(), 2000U);
  EXPECT_LE(history.kinds.size(), 51U);
  EXPECT_EQ(history.kinds.back().labels, schedule::Labels({{"app", "ci"}}));
}

TEST(JobReaders, BothReturnTheJobsThatWereWritten) {
  using Jobs = std::multiset<std::tuple<std::int64_t, std::int64_t, std::int64_t>>;
  for (unsigned seed = 0; seed < 50; ++seed) {
    std::mt19937 random(seed);
    const auto below = [&](unsigned end) { return static_cast<std::int64_t>(random() % end); };
    const auto one_of = [&](std::vector<std::string> all) { return all[random() % all.size()]; };
    const std::string bar = one_of({",", ";", "\t", "|"});
    std::string table =
        fmt::format("Job{0}{1}{0}Elapsed{0}start\n", bar, one_of({"vCPU", "cpu_requests"}));
    std::string recording;
    Jobs written;
    for (int i = 0; i < 20; ++i) {
      const std::int64_t start = kMonday + 1000 * below(86'400);
      const std::int64_t seconds = 1 + below(3599);
      const std::int64_t cores = 1 + below(8);
      written.emplace(start, 1000 * seconds, 1000 * cores);
      const std::string duration =
          one_of({fmt::format("{}", seconds), fmt::format("PT{}S", seconds),
                  fmt::format("0-00:{:02}:{:02}", seconds / 60, seconds % 60)});
      table += fmt::format("#{1}{0}{2}{0}{3}{0}{4}\n", bar, i, cores, duration, time_text(start));
      recording += one_of(
          {"", "\nnohup: ignoring input\n", "\n{\"kind\":\"Status\"}\n", "\n{\"type\":\"ADD"});
      recording += events_of(i, start, 1000 * seconds, cores, one_of({"\n", "\r\n", ""}));
    }
    for (const std::string* text : {&table, &recording}) {
      const JobHistory history = history_of(*text);
      Jobs read;
      for (const JobRun& run : history.runs) {
        read.emplace(run.start, run.duration, history.kinds[run.kind].filter_request.milli_cpu);
      }
      EXPECT_EQ(read, written) << "seed " << seed;
    }
  }
}

}  // namespace
}  // namespace tightfit
