// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "kube/schema/disruption_schema.hpp"

namespace tightfit {

// Reads how a pod runs. A value of a wrong type counts as absent, as no placement depends on it.
template <typename Node, typename Report>
class RunningSchema {
 public:
  using Fields = ObjectFields<Node, Report>;

  explicit RunningSchema(Fields& fields) : fields_(fields), lenient_(fields) {}

  // REQUIRES: the pod has its phase and its Ready condition.
  void read_reason(const Node& status, const FieldPath& path, SnapshotPod& pod) {
    const PodStatus& known = pod.pod.status;
    if (known.phase == PodPhase::kFailed) {
      pod.status_reason = Lenient::word(lenient_.member(status, path, "reason"));
    }
    if (has_finished(known.phase) || known.ready == ReadyStatus::kTrue) return;
    const auto read = [&](const Node& item, const FieldPath& at) {
      if (!pod.status_reason.empty()) return false;
      const Node waiting = lenient_.member(lenient_.member(item, at, "state"), at, "waiting");
      pod.status_reason = Lenient::word(lenient_.member(waiting, at, "reason"));
      return !pod.status_reason.empty();
    };
    for (const std::string_view list : {"initContainerStatuses", "containerStatuses"}) {
      fields_.some_items(lenient_.member(status, path, list), path, read);
    }
  }

  // Reads --config of a container with the name kube-scheduler. Other arguments may be secret.
  void read_scheduler(const Node& container, const FieldPath& path, SnapshotPod& pod) {
    constexpr std::string_view kFlag = "--config=";
    bool is_first = true;
    bool value_follows = false;
    const auto read = [&](const Node& item, const FieldPath& /*at*/) {
      const std::string_view text = Lenient::word(item);
      // A shell or a variable can hide a flag, so only a plain command shows that there is none.
      if (std::exchange(is_first, false) && text.ends_with("kube-scheduler")) {
        pod.scheduler_config = "";
      } else if (std::exchange(value_follows, text == "--config")) {
        pod.scheduler_config = text;
      } else if (text.starts_with(kFlag)) {
        pod.scheduler_config = text.substr(kFlag.size());
      } else if (text.starts_with("$(") && pod.scheduler_config == "") {
        pod.scheduler_config.reset();
      } else {
        return value_follows;
      }
      return true;
    };
    for (const std::string_view list : {"command", "args"}) {
      fields_.some_items(lenient_.member(container, path, list), path.child(list), read);
    }
  }

 private:
  using Lenient = DisruptionSchema<Node, Report>;

  Fields& fields_;
  Lenient lenient_;
};

}  // namespace tightfit
