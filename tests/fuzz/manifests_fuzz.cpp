// SPDX-License-Identifier: Apache-2.0
// Runs the library's reader of Pods and Nodes on any bytes. An error must have one line and a
// position.
#include <cstddef>
#include <cstdint>

#include "fuzz/check_message.hpp"
#include "manifest/pods_and_nodes.hpp"

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  const auto semantics = static_cast<tightfit::Semantics>(size % tightfit::kSemanticsNames.size());
  const auto read = tightfit::read_pods_and_nodes(text, semantics, /*are_stored=*/size % 2 == 0);
  if (read.ok()) return 0;
  const tightfit::Finding& error = read.status();
  FUZZ_CHECK(!error.message.empty() && tightfit::fuzz::one_line(error.message + error.field));
  FUZZ_CHECK(error.place.line >= 1 && error.place.line <= size + 1 && error.place.column >= 1);
  return 0;
}
