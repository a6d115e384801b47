// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "kube/objects/snapshot.hpp"

namespace tightfit {

// The result of comparing two messages of kube-scheduler about a pod that fits nowhere.
enum class MessageMatch : std::uint8_t {
  kSame,        // the same reasons for the same numbers of nodes
  kOtherNodes,  // the total numbers of nodes differ
  kOtherReasons,
  kUnknown,  // one of them is not such a message
};

// "0/6 nodes are available: 1 Insufficient cpu, 5 node(s) had untolerated taint(s)." The part about
// preemption and differences in wording between releases are ignored.
MessageMatch match_messages(std::string_view a, std::string_view b);

// The reasons that the first of two such messages gives for more nodes than the second:
// "1 Insufficient cpu, 2 node(s) were unschedulable". "" if the messages cannot be compared.
std::string reasons_gone(std::string_view before, std::string_view now);

// The message without its end and its part about preemption, if one of its reasons is about a claim
// or a volume: "0/2 nodes are available: 2 cannot allocate all claims". "" otherwise.
std::string_view claim_message(std::string_view message);

// What the message says about preemption if that would not help; "" otherwise.
std::string_view preemption_refusal(std::string_view message);

// The reason why the pod waits that kube-scheduler last wrote to its status; "" if there is none.
std::string_view schedule_message(const SnapshotPod& pod);

}  // namespace tightfit
