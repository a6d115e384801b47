// SPDX-License-Identifier: Apache-2.0
#include "tree.h"

#include <cstring>
#include <deque>
#include <utility>

#include "capi/guard.hpp"
#include "capi/named_handles.hpp"
#include "manifest/pods_and_nodes.hpp"

namespace tightfit::capi {
namespace {

class TreeReader {
 public:
  explicit TreeReader(const char* tree) : next_(tree) {}

  // The value lives as long as this reader.
  Member member() {
    const char kind = *next_++;
    Value& value = values_.emplace_back();
    Member read{.key = text(), .value = &value};
    if (kind == kTreeText) {
      value.kind = ValueKind::kString;
      value.text = text();
    } else if (kind == kTreeTrue) {
      value.kind = ValueKind::kBool;
      value.boolean = true;
    } else if (kind == kTreeList) {
      value.kind = ValueKind::kList;
      while (!ends()) value.items.push_back(member().value);
    } else {
      value.kind = ValueKind::kMap;
      while (!ends()) value.members.push_back(member());
    }
    return read;
  }

 private:
  bool ends() {
    if (*next_ != kTreeEnd) return false;
    ++next_;
    return true;
  }

  std::string text() {
    std::uint32_t length = 0;
    std::memcpy(&length, next_, sizeof length);
    next_ += sizeof length + length;
    return {next_ - length, length};
  }

  const char* next_;
  std::deque<Value> values_;
};

}  // namespace

extern "C" tightfit_status tightfit_go_read_tree(tightfit_semantics semantics, const char* tree,
                                                 int32_t is_stored, tightfit_pod** out_pod,
                                                 tightfit_node** out_node,
                                                 tightfit_finding* finding, tightfit_error* error) {
  return guarded(error, [&]() -> tightfit_status {
    const auto release = to_semantics(semantics);
    if (!release) return invalid_argument(error, "semantics is not a known Kubernetes version");
    TreeReader reader(tree);
    auto read = read_pod_or_node(*reader.member().value, *release, is_stored != 0);
    if (!read.ok()) {
      write_finding(read.status(), *finding);
      return invalid_argument(error, read.status().message);
    }
    for (auto& pod : read.value().pods) *out_pod = new tightfit_pod{.pod = std::move(pod)};
    for (auto& each : read.value().nodes) {
      *out_node = new tightfit_node{.node = std::move(each.node)};
    }
    return TIGHTFIT_OK;
  });
}

}  // namespace tightfit::capi
