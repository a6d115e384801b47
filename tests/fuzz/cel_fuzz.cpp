// SPDX-License-Identifier: Apache-2.0
// Any text is a selector or is refused. Negating one negates its answers, and renaming it together
// with the device keeps them.
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <string>
#include <string_view>

#include "kube/devices/cel_selector.hpp"

namespace {

using tightfit::CelSelector;
using tightfit::schedule::DeviceMatch;

void check(bool holds, const char* what, const std::string& text) {
  if (holds) return;
  std::fprintf(stderr, "%s: %s\n", what, text.c_str());
  std::abort();
}

tightfit::DeviceProperties device_named_by(
    const std::function<std::string(std::string_view)>& name) {
  using Type = tightfit::DeviceAttribute::Type;
  return {name("a"),
          {{name("a"), name("s"), Type::kString, name("Ab")},
           {name("a"), name("i"), Type::kInt, "", 1},
           {name("a"), name("b"), Type::kBool, "", 1},
           {name("a"), name("v"), Type::kVersion, "1.2.3-rc.1"},
           {name("c"), name("l"), Type::kList}},
          {{name("q"), name("a"), name("q"), tightfit::Quantity::of(1024)}},
          false};
}

std::string in_hex(std::string_view text) {
  std::string result = "x";
  for (const char c : text) {
    result += static_cast<char>('a' + (c >> 4 & 15));
    result += static_cast<char>('a' + (c & 15));
  }
  return result;
}

DeviceMatch opposite(DeviceMatch match) {
  if (match == DeviceMatch::kYes) return DeviceMatch::kNo;
  return match == DeviceMatch::kNo ? DeviceMatch::kYes : match;
}

}  // namespace

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer's name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const auto kDevice = device_named_by([](std::string_view s) { return std::string(s); });
  static const auto kRenamed = device_named_by(in_hex);
  const std::string text(reinterpret_cast<const char*>(data), size);
  const auto selector = CelSelector::parse(text);
  if (!selector) return 0;
  check(size <= CelSelector::kMostBytes, "too long", text);
  const DeviceMatch match = selector->evaluate(kDevice);
  // Both may be beyond the limits.
  if (const auto negated = CelSelector::parse("!(" + text + "\n)")) {
    check(negated->evaluate(kDevice) == opposite(match), "negated", text);
  }
  if (const auto renamed = CelSelector::parse(selector->renamed(in_hex).value_or(""))) {
    check(renamed->evaluate(kRenamed) == match, "renamed", text);
  }
  return 0;
}
