// SPDX-License-Identifier: Apache-2.0
#include "rules/problems.hpp"

#include <algorithm>
#include <utility>

namespace tightfit {

const std::vector<const Rule*>& all_rules() {
  static const std::vector<const Rule*> kAll = [] {
    using namespace rules;  // NOLINT(google-build-using-namespace): the list is all of it
    std::vector<const Rule*> all = {
        &kSyntax,
        &kApiVersion,
        &kObjectKind,
        &kWrongType,
        &kUnknownField,
        &kDuplicateKey,
        &kRequired,
        &kInvalidValue,
        &kNotSupported,
        &kForbidden,
        &kDuplicate,
        &kStartUp,
        &kNoKubeconfig,
        &kForeignKubeconfig,
        &kMissingRights,
        &kSharedLease,
        &kSecondDefaultScheduler,
        &kUnknownPlugin,
        &kUnknownPluginIgnored,
        &kRetiredPlugin,
        &kRetiredPluginIgnored,
        &kDisabledWithoutEffect,
        &kScoredTwice,
        &kBindOrder,
        &kUnusedArgs,
        &kUnusedArgsInvalid,
        &kUncheckedArgs,
        &kInternalArgs,
        &kWeightZero,
        &kWeightWithoutEffect,
        &kDuplicateResource,
        &kUnmatchableResource,
        &kExtendedResourcesOnly,
        &kNothingToBalance,
        &kIgnoredResourceScored,
        &kIgnoredWithoutEffect,
        &kResourceNotOnNodes,
        &kLabelNotOnNodes,
        &kUnusedProfile,
        &kConfigNotLoaded,
        &kNoResourceFilter,
        &kMisspeltScheduler,
        &kRequestedNotScored,
        &kShapeFlat,
        &kShapeReachesZero,
        &kShapeStartsAtZero,
        &kShapeFalls,
        &kShapePlateau,
        &kShapePartialRange,
        &kShapeRedundantPoint,
        &kPackingOutvoted,
        &kPackingCrowdsOut,
        &kSamplingDefeatsPacking,
        &kPackingSamples,
        &kNothingScarce,
        &kScarceOutweighed,
        &kRuleWithoutEffect,
        &kLargestNode,
        &kLaterDocument,
        &kIgnoreMalformed,
        &kIgnoreUnknown,
        &kIgnoreUnused,
        &kTargetEks,
        &kTargetAks,
    };
    std::sort(all.begin(), all.end(),
              [](const Rule* a, const Rule* b) { return a->name < b->name; });
    return all;
  }();
  return kAll;
}

const Rule* find_rule(std::string_view name) {
  const auto& all = all_rules();
  const auto found =
      std::find_if(all.begin(), all.end(), [name](const Rule* rule) { return rule->name == name; });
  return found == all.end() ? nullptr : *found;
}

void Problems::add(const Rule& rule, std::size_t offset, std::string field, std::string message,
                   std::vector<Edit> fix) {
  add(rule, {.message = std::move(message),
             .field = std::move(field),
             .offset = offset,
             .stage = Stage::kPluginInit,
             .fix = std::move(fix)});
}

void Problems::add(const Rule& rule, Finding finding) {
  if (full(rule)) return;
  ++count_[&rule];
  finding.rule = &rule;
  problems_.push_back(std::move(finding));
  lines_.locate(problems_.back());
}

bool Problems::full(const Rule& rule) const {
  const auto found = count_.find(&rule);
  return found != count_.end() && found->second >= kMaxPerRule;
}

bool Problems::has(const Rule& rule, std::size_t offset) const {
  return std::any_of(problems_.begin(), problems_.end(), [&](const Finding& problem) {
    return problem.rule == &rule && problem.offset == offset;
  });
}

bool Problems::has_error() const {
  return std::any_of(problems_.begin(), problems_.end(), [](const Finding& problem) {
    return problem.rule->severity == Severity::kError;
  });
}

std::vector<Finding> Problems::take() {
  std::stable_sort(problems_.begin(), problems_.end(), [](const Finding& a, const Finding& b) {
    return std::pair(a.offset, a.rule->name) < std::pair(b.offset, b.rule->name);
  });
  const auto same = [](const Finding& a, const Finding& b) {
    return a.rule == b.rule && a.offset == b.offset && a.message == b.message;
  };
  problems_.erase(std::unique(problems_.begin(), problems_.end(), same), problems_.end());
  return std::exchange(problems_, {});
}

}  // namespace tightfit
