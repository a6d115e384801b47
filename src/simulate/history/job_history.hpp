// SPDX-License-Identifier: Apache-2.0
// The jobs that a cluster has run. A JobRun says when pods came and how long they ran, and a kind
// says what they looked like. All functions are thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "kube/objects/snapshot.hpp"
#include "kube/source/byte_source.hpp"

namespace tightfit {

inline constexpr std::size_t kMostJobs = 5'000'000;
inline constexpr std::size_t kMostJobKinds = 20'000;

// The command that records a day. The API server ends every watch sooner or later, and kubectl
// fails while that server restarts, so a loop starts it again. The loop heeds Ctrl-C, which is
// signal 2. kubectl comes last, so that flags can be appended.
inline constexpr std::string_view kRecordLoop =
    R"(bash -c 'trap exit 2; while ((SECONDS<86400)); do "$@"||sleep 1; done')";
inline constexpr std::string_view kRecordCommand =
    "sh kubectl get pods -A --watch --output-watch-events -o json >> day.json";

// A row of a table, or a pod of a recording.
struct JobRun {
  std::int64_t start = 0;     // when its pods are created, in ms since 1970
  std::int64_t duration = 0;  // how long each runs once it has a node, in ms; at least 1
  std::uint32_t kind = 0;     // in JobHistory::kinds
  std::uint32_t pods = 1;
};

struct ReadColumn {
  std::string heading;
  std::string read_as{};  // "": the column is left out
  std::string may_be{};   // a resource that it seems to be about, and that no other column gives
};

struct JobHistory {
  std::deque<SnapshotPod> kinds;  // templates
  std::vector<JobRun> runs;       // read_trace() sorts them by their start
  // Only of a table.
  std::vector<ReadColumn> columns;
  std::int64_t contradictions = 0;  // rows whose duration is far from the time up to their end
  std::uint32_t first_contradiction = 0;  // its line
  std::int64_t repeats = 0;               // rows that equal an earlier one in every cell
  std::uint32_t first_repeat = 0;         // its line
  // Only of a recording.
  bool shows_no_change = false;  // no pod was seen before and after its start or its end
  std::int64_t cut_objects = 0;  // that are left out, because they were not written whole
  std::int64_t missed_time = 0;  // in ms; pods started meanwhile that the watch did not see start
  std::int64_t pods_with_claims = 0;  // whose volumes or device claims are left out

  bool empty() const { return runs.empty(); }
};

// Sums over a history that is not empty.
struct JobTotals {
  explicit JobTotals(const JobHistory& history);

  std::int64_t begin = 0;      // of the first job, in ms since 1970
  std::int64_t end = 0;        // of the last one, if none had to wait
  std::int64_t busy_time = 0;  // in ms, during which any job runs
  std::int64_t jobs = 0;
  std::int64_t pods = 0;
  std::int64_t milli_cpu = 0;  // the requests of all pods
  std::int64_t memory = 0;
};

// The part of a stream that a reader has not used up yet. Not thread-safe.
class TextBlocks {
 public:
  explicit TextBlocks(ByteSource& source) : source_(source) {}

  // Appends a block to `text`. Returns false if the source has ended or failed.
  bool read_more();
  const std::string& error() const { return source_.error(); }

  std::string text;

 private:
  ByteSource& source_;
};

// Both readers return the errors; if there are any, do not use `history`. `blocks` has the
// beginning of the file. `snapshot` is the cluster that is to run the jobs.

// Whether one of the first lines is a heading with a name and a start. In job_table.cpp.
bool has_job_heading(std::string_view text);
// Reads a table with a row for each job. `time_format`: as TimeColumn takes it.
std::vector<Finding> read_job_table(TextBlocks& blocks, const std::string& file,
                                    const Snapshot& snapshot, std::string_view time_format,
                                    JobHistory& history);

// Reads what `kubectl get pods --watch -o json` has written. In pod_recording.cpp.
std::vector<Finding> read_pod_recording(TextBlocks& blocks, const std::string& file,
                                        const Snapshot& snapshot, JobHistory& history);

}  // namespace tightfit
