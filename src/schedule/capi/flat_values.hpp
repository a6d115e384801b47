// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "api/model.hpp"
#include "api/profile.hpp"

namespace tightfit::capi {

// Reads values that plugins/internal/engine has written one after another, in the machine's byte
// order. Texts and lists begin with their length. After something that cannot be, such as a length
// beyond the end, ok() is false and everything else reads as 0 or empty.
class FlatReader {
 public:
  explicit FlatReader(std::span<const std::uint8_t> bytes) : rest_(bytes) {}

  bool ok() const { return ok_; }
  bool at_end() const { return rest_.empty(); }

  std::uint8_t byte() { return fixed<std::uint8_t>(); }
  std::uint32_t number() { return fixed<std::uint32_t>(); }
  std::int32_t int32() { return fixed<std::int32_t>(); }
  std::int64_t int64() { return fixed<std::int64_t>(); }
  bool flag() { return byte() != 0; }

  // A number up to that of `last`.
  template <typename Enum>
  Enum one_of(Enum last) {
    const std::uint8_t value = byte();
    if (value <= static_cast<std::uint8_t>(last)) return static_cast<Enum>(value);
    fail();
    return Enum{};
  }

  std::string text() {
    const std::uint32_t length = number();
    if (length > rest_.size()) {
      fail();
      return {};
    }
    std::string text(reinterpret_cast<const char*>(rest_.data()), length);
    rest_ = rest_.subspan(length);
    return text;
  }

  // `read` reads one item, which takes at least a byte.
  template <typename Read>
  auto list(Read read) {
    std::vector<decltype(read())> items;
    const std::uint32_t count = number();
    if (count > rest_.size()) fail();
    constexpr std::uint32_t kUsual = 16;  // the length may be wrong
    if (ok_) items.reserve(std::min(count, kUsual));
    for (std::uint32_t i = 0; i < count && ok_; ++i) items.push_back(read());
    return items;
  }
  std::vector<std::string> texts() {
    return list([this] { return text(); });
  }

  template <typename Read>
  auto optional(Read read) {
    std::optional<decltype(read())> value;
    if (flag()) value = read();
    return value;
  }

  void fail() {
    ok_ = false;
    rest_ = {};
  }

 private:
  template <typename Value>
  Value fixed() {
    Value value{};
    if (rest_.size() < sizeof value) {
      fail();
      return value;
    }
    std::memcpy(&value, rest_.data(), sizeof value);
    rest_ = rest_.subspan(sizeof value);
    return value;
  }

  std::span<const std::uint8_t> rest_;
  bool ok_ = true;
};

// The values that the functions of cycle.h get. The fields come in the order in which they are read
// here, and plugins/internal/engine writes them in the same order.

// Without the policies. A plugin that is not known makes the reader fail.
schedule::Profile read_profile(FlatReader& reader);

schedule::Node read_node(FlatReader& reader);
schedule::Namespace read_namespace(FlatReader& reader);

// What other pods see of a pod.
schedule::Pod read_placed_pod(FlatReader& reader);
// Adds what workload_kind_of() reads, and the name of the controller.
void read_owner(FlatReader& reader, schedule::Pod& pod);
// A waiting pod for which a node's room is kept.
schedule::Pod read_nominated_pod(FlatReader& reader, const std::string& node);
// All that counts for placing it.
schedule::Pod read_asking_pod(FlatReader& reader);

}  // namespace tightfit::capi
