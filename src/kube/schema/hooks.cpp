// SPDX-License-Identifier: Apache-2.0
#include "kube/schema/hooks.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <string>

#include "base/names.hpp"
#include "base/text.hpp"
#include "manifest/api_types.hpp"

namespace tightfit {
namespace {

struct HookEvent {
  std::string_view name;
  // Absent: the object is not applied. 0: it is applied with the rest.
  std::optional<HookEvents> runs{};
};

// Helm 2 had the last two.
constexpr HookEvent kHelmEvents[] = {{"pre-install", kPreInstall},
                                     {"post-install", kPostInstall},
                                     {"pre-upgrade", kPreUpgrade},
                                     {"post-upgrade", kPostUpgrade},
                                     {"pre-delete"},
                                     {"post-delete"},
                                     {"pre-rollback"},
                                     {"post-rollback"},
                                     {"test"},
                                     {"test-success"},
                                     {"test-failure"},
                                     {"crd-install"}};
// The first sync is like any other.
constexpr HookEvent kArgoEvents[] = {{"PreSync", HookEvents{kPreInstall | kPreUpgrade}},
                                     {"Sync", HookEvents{0}},
                                     {"PostSync", HookEvents{kPostInstall | kPostUpgrade}},
                                     {"Skip"},
                                     {"SyncFail"},
                                     {"PreDelete"},
                                     {"PostDelete"}};

struct HookTool {
  std::string_view name;
  std::string_view annotation;
  std::span<const HookEvent> events;
  bool ignores_case = false;
};
constexpr HookTool kHookTools[] = {{"Helm", kHelmHook, kHelmEvents, true},
                                   {"Argo CD", kArgoHook, kArgoEvents}};

ManifestError unknown_event(const HookTool& tool, std::string_view event, std::size_t offset) {
  std::vector<std::string_view> names(tool.events.size());
  std::ranges::transform(tool.events, names.begin(), &HookEvent::name);
  const std::string_view meant = nearest_name(event, names);
  return {.finding = {.message = fmt::format("{} runs no hook for the unknown event {}", tool.name,
                                             tightfit::quoted(event)),
                      .field = fmt::format("metadata.annotations[{}]", tool.annotation),
                      .offset = offset},
          .misread = true,
          .meant = std::string(meant),
          .may_be_new_custom = meant.empty()};
}

}  // namespace

Hook read_hook(const Value& object) {
  const Value* const metadata = object.find("metadata");
  const Value* const annotations = metadata == nullptr ? nullptr : metadata->find("annotations");
  Hook hook;
  bool is_applied = false;
  for (const HookTool& tool : kHookTools) {
    const Value* const value =
        annotations == nullptr ? nullptr : annotations->find(tool.annotation);
    if (value == nullptr) continue;
    hook.skipped_for = Finding{.message = tightfit::quoted(value->text),
                               .field = std::string(tool.annotation),
                               .offset = value->offset};
    for (std::string_view rest = value->text; !rest.empty();) {
      const std::string_view word = trimmed(take_until(rest, ','));
      const std::string event = tool.ignores_case ? lower_case(word) : std::string(word);
      const auto known = std::ranges::find(tool.events, event, &HookEvent::name);
      if (known != tool.events.end()) {
        is_applied = is_applied || known->runs.has_value();
        hook.events |= known->runs.value_or(0);
      } else if (!event.empty()) {
        hook.errors.push_back(unknown_event(tool, event, value->offset));
      }
    }
  }
  if (is_applied) hook.skipped_for.reset();
  return hook;
}

}  // namespace tightfit
