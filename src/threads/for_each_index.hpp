// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <functional>

namespace tightfit {

// Calls work(0) to work(count - 1) on up to `threads` threads (0: one for each processor),
// including the calling one. Each thread takes `batch` indexes at a time. If a call throws, no new
// ones begin, and the exception is thrown again once all threads have ended.
void for_each_index(std::size_t count, std::size_t batch, unsigned threads,
                    const std::function<void(std::size_t)>& work);

}  // namespace tightfit
