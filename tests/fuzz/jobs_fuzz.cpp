// SPDX-License-Identifier: Apache-2.0
// Reads bytes as a table of jobs or as a recording of pods.
#include <cstddef>
#include <cstdint>
#include <cstdlib>

#include "fuzz/check_message.hpp"
#include "simulate/history/history_doubts.hpp"
#include "simulate/trace.hpp"

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  tightfit::TextSource source({reinterpret_cast<const char*>(data), size});
  tightfit::Trace trace;
  const auto findings = tightfit::read_trace(source, "in", tightfit::Snapshot(), trace, "");
  for (const tightfit::Finding& each : findings) {
    if (each.message.empty() || !tightfit::fuzz::one_line(each.message)) std::abort();
  }
  if (!findings.empty() || trace.jobs.empty()) return 0;
  for (const tightfit::JobRun& run : trace.jobs.runs) {
    if (run.duration < 1 || run.pods == 0 || run.start < trace.begin ||
        run.kind >= trace.jobs.kinds.size()) {
      std::abort();
    }
  }
  for (const std::string& doubt : tightfit::history_doubts(trace.jobs)) {
    if (!tightfit::fuzz::one_line(doubt)) std::abort();
  }
  return 0;
}
