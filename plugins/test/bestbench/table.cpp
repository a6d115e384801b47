// SPDX-License-Identifier: Apache-2.0
// The side of the benchmark that calls tightfit.hpp.
#include <cstring>
#include <tightfit/tightfit.hpp>

namespace {

std::optional<tightfit::NodeTable> table;
std::optional<tightfit::Pod> pod;
std::vector<char> memory;

std::int64_t once(std::string_view what) {
  if (what == "best") return table->best(*pod)->score;
  if (what == "first 10") return table->rank(*pod, 10).front().score;
  if (what == "rank") return table->rank(*pod).front().score;
  if (what == "scores") return table->scores_unfiltered(*pod).front();
  // The C library searches with the widest loads of the machine.
  const void* volatile from = memory.data();
  return std::memchr(from, 1, memory.size()) == nullptr ? 0 : 1;
}

}  // namespace

// The last pod of the manifests is the one to place. Returns the name of its best node.
extern "C" const char* bench_load(const char* config, const char* manifests, std::size_t bytes) {
  const auto objects = tightfit::Manifests::from_text(manifests);
  table.emplace(tightfit::Scorer::from_text(config));
  for (const auto& [name, node] : objects.nodes) table->insert_or_assign(name, node);
  pod = objects.pods.back().pod;
  memory.assign(bytes, 0);
  static std::string best;
  best = table->best(*pod)->name;
  return best.c_str();
}

extern "C" std::int64_t bench_run(const char* what, int calls) {
  std::int64_t sum = 0;
  for (int i = 0; i < calls; ++i) sum += once(what);
  return sum;
}
