// SPDX-License-Identifier: Apache-2.0
#include "simulate/history/job_history.hpp"

#include <algorithm>

#include "core/arithmetic.hpp"

namespace tightfit {

JobTotals::JobTotals(const JobHistory& history)
    : begin(history.runs.front().start), jobs(std::ssize(history.runs)) {
  Int128 all_cpu = 0;
  Int128 all_memory = 0;
  end = begin;
  for (const JobRun& run : history.runs) {
    const schedule::Resources& request = history.kinds[run.kind].filter_request;
    busy_time += std::max<std::int64_t>(0, run.start + run.duration - std::max(end, run.start));
    end = std::max(end, run.start + run.duration);
    pods += run.pods;
    all_cpu += Int128{request.milli_cpu} * run.pods;
    all_memory += Int128{request.memory} * run.pods;
  }
  milli_cpu = saturated(all_cpu);
  memory = saturated(all_memory);
}

bool TextBlocks::read_more() {
  constexpr std::size_t kBlockBytes = std::size_t{1} << 20;
  const std::size_t before = text.size();
  std::size_t size = before;
  text.resize(before + kBlockBytes);
  while (size < text.size()) {
    const std::size_t got = source_.read(text.data() + size, text.size() - size);
    if (got == 0) break;
    size += got;
  }
  text.resize(size);
  return size > before;
}

}  // namespace tightfit
