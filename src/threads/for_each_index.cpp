// SPDX-License-Identifier: Apache-2.0
#include "threads/for_each_index.hpp"

#include <algorithm>
#include <atomic>
#include <exception>
#include <memory>
#include <mutex>
#include <span>
#include <thread>
#include <vector>

namespace tightfit {
namespace {

// Joins all threads that have been started, even if starting the next one fails.
class Threads {
 public:
  ~Threads() {
    for (std::thread& each : threads_) each.join();
  }
  template <typename Work>
  void start(const Work& work) {
    threads_.emplace_back(work);
  }

 private:
  std::vector<std::thread> threads_;
};

// A thread's own share of the indexes. A thread that has finished its own takes from the others.
// Here and below, data that one thread writes has its own cache lines, so that other threads do not
// wait for them.
struct alignas(64) Share {
  std::atomic<std::size_t> next{0};
  std::size_t end = 0;
};

struct alignas(64) Failure {
  std::atomic<bool> happened{false};
  std::mutex lock;
  std::exception_ptr what;
};

}  // namespace

void for_each_index(std::size_t count, std::size_t batch, unsigned threads,
                    const std::function<void(std::size_t)>& work) {
  if (threads == 0) threads = std::max(1u, std::thread::hardware_concurrency());
  const std::size_t batches = (count + batch - 1) / batch;
  const std::size_t runs = std::clamp<std::size_t>(batches, 1, threads);
  // Neighbors go to the same thread, also at the next call of the same size, because their data may
  // still be in its cache.
  std::vector<Share> shares(runs);
  for (std::size_t i = 0; i < runs; ++i) {
    shares[i].next = std::min(batches * i / runs * batch, count);
    shares[i].end = std::min(batches * (i + 1) / runs * batch, count);
  }
  const auto failure = std::make_unique<Failure>();
  // Copied for each thread, and `work` with it.
  const auto run = [&failure = *failure, all = std::span<Share>(shares), batch,
                    work](std::size_t own) {
    try {
      for (std::size_t turn = 0; turn < all.size(); ++turn) {
        Share& share = all[(own + turn) % all.size()];
        const std::size_t end = share.end;
        for (;;) {
          const std::size_t first = share.next.fetch_add(batch);
          if (first >= end) break;
          for (std::size_t i = first; i < std::min(first + batch, end); ++i) {
            if (failure.happened) return;
            work(i);
          }
        }
      }
    } catch (...) {
      failure.happened = true;
      const std::lock_guard<std::mutex> guard(failure.lock);
      failure.what = std::current_exception();
    }
  };
  {
    Threads helpers;
    for (std::size_t i = 1; i < runs; ++i) helpers.start([run, i] { run(i); });
    run(0);
  }
  if (failure->what) std::rethrow_exception(failure->what);
}

}  // namespace tightfit
