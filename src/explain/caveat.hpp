// SPDX-License-Identifier: Apache-2.0
// Reasons why an answer may be wrong. Whoever finds one says what it can change. The answer says
// what its verdict rests on, and add_caveats() keeps the effects that the two share.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

namespace tightfit {

enum class CaveatKind : std::uint8_t {
  // The subject is a sentence, without a capital and a full stop.
  kIncompleteInput,
  kRelease,
  kNoPrice,
  kAssumption,
  kNodeAutoscaler,
  kSampling,
  // The subject is what the answer does not consider.
  kPodGroup,
  kNotSimulated,  // "the volumes of 3 pods"
  kNotInInput,    // a kind of objects: "Services"
};

// What a caveat can change: any combination of the values below.
using Effects = unsigned;
inline constexpr Effects kMayBeWorse = 1;   // a pod may not fit after all, or a node may stay
inline constexpr Effects kMayBeBetter = 2;  // the opposite
inline constexpr Effects kMayDiffer = 4;    // pods may go to other nodes where they fit
inline constexpr Effects kMayCostMore = 8;
inline constexpr Effects kMayNotStart = 16;  // a kubelet may reject a pod that gets a node
inline constexpr Effects kMayFitOtherwise = kMayBeWorse | kMayBeBetter;
inline constexpr Effects kAnyEffect = ~Effects{0};

// Names a caveat whose remedy an answer offers, so that no code has to know its sentence.
enum class CaveatId : std::uint8_t { kOther, kMissingNodePools, kJobsWithoutHistory };

struct Caveat {
  CaveatKind kind = CaveatKind::kAssumption;
  std::string subject;
  Effects effect = 0;
  CaveatId id = CaveatId::kOther;

  // For a caveat of an answer: whether it can change the verdict. Otherwise it is a note.
  bool decides() const { return effect != 0; }
};
using Caveats = std::vector<Caveat>;

// Adds those that `all` lacks, with their effects on a verdict that rests on `rests_on`.
inline void add_caveats(Caveats& all, const Caveats& added, Effects rests_on = kAnyEffect) {
  for (const Caveat& caveat : added) {
    auto known = std::ranges::find(all, caveat.subject, &Caveat::subject);
    if (known == all.end()) known = all.insert(known, {caveat.kind, caveat.subject, 0, caveat.id});
    known->effect |= caveat.effect & rests_on;
  }
}

inline bool is_certain(const Caveats& caveats) {
  return std::ranges::none_of(caveats, &Caveat::decides);
}

}  // namespace tightfit
