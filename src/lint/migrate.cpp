// SPDX-License-Identifier: Apache-2.0
#include "lint/migrate.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "config/embedded_config.hpp"
#include "config/profile_reader.hpp"
#include "config/scheduler_config.hpp"
#include "document/document.hpp"
#include "lint/lint.hpp"
#include "rules/edits.hpp"
#include "rules/problems.hpp"
#include "rules/rules.hpp"

namespace tightfit {

// Collects the edits of a migration and the notes about them.
class Rewriter {
 public:
  Rewriter(std::string_view text, bool json) : text_(text), json_(json), lines_(text) {}

  std::string_view text() const { return text_; }
  bool json() const { return json_; }

  // Applies edits and notes them in `message`. Without edits the author has to do it by hand.
  void apply(std::size_t offset, std::string message, std::vector<Edit> edits) {
    if (edits.empty()) return leave(offset, "to do by hand: " + message);
    edits_.insert(edits_.end(), edits.begin(), edits.end());
    done_.push_back({lines_.position(offset), std::move(message)});
  }
  void apply(const Value& value, std::string message, std::vector<Edit> edits) {
    apply(value.offset, std::move(message), std::move(edits));
  }
  void leave(std::size_t offset, std::string message) {
    left_.push_back({lines_.position(offset), std::move(message)});
  }

  const std::vector<Edit>& edits() const { return edits_; }
  const std::vector<ChangeNote>& done() const { return done_; }
  const std::vector<ChangeNote>& left() const { return left_; }

 private:
  std::string_view text_;
  bool json_;
  TextLines lines_;
  std::vector<Edit> edits_;
  std::vector<ChangeNote> done_;
  std::vector<ChangeNote> left_;
};

// Replaces removed plugins of a profile: those that scored resources become the strategy of
// NodeResourcesFit, the others are removed. `least_by_default`: whether NodeResourcesLeastAllocated
// was enabled by default, as up to v1beta1.
void migrate_profile(Rewriter& rewriter, const Value& profile, bool least_by_default);

// Turns the arguments of such a plugin into those of NodeResourcesFit. `entry` is in pluginConfig.
void migrate_strategy_args(Rewriter& rewriter, const Value& entry, std::string_view strategy);

// Adds an entry with the strategy for NodeResourcesFit to pluginConfig.
void add_strategy(Rewriter& rewriter, const Value& profile, std::size_t offset,
                  std::string_view strategy);

std::vector<ChangeNote> in_order(std::vector<ChangeNote> notes) {
  std::stable_sort(notes.begin(), notes.end(), [](const ChangeNote& a, const ChangeNote& b) {
    return std::pair(a.position.line, a.position.column) <
           std::pair(b.position.line, b.position.column);
  });
  return notes;
}

namespace {

std::string word(const Rewriter& rewriter, std::string_view text) {
  return flow_string(std::string(text), rewriter.json());
}

const Value* name_of(const Value* item) {
  if (item->kind != ValueKind::kMap) return nullptr;
  const Value* name = item->find("name");
  return name != nullptr && name->kind == ValueKind::kString ? name : nullptr;
}

const Value* list_in(const Value* map, std::string_view key) {
  const Value* list = map == nullptr || map->kind != ValueKind::kMap ? nullptr : map->find(key);
  return list != nullptr && list->kind == ValueKind::kList ? list : nullptr;
}

bool lists(const Value* list, std::string_view name) {
  if (list == nullptr) return false;
  for (const Value* item : list->items) {
    const Value* found = name_of(item);
    if (found != nullptr && found->text == name) return true;
  }
  return false;
}

class ProfileMigration {
 public:
  ProfileMigration(Rewriter& rewriter, const Value& profile, bool least_by_default)
      : rewriter_(rewriter),
        profile_(profile),
        plugins_(profile.find("plugins")),
        least_by_default_(least_by_default) {}

  void run() {
    find_strategies();
    if (least_by_default_ && strategies_.size() == 1 && strategy() != kLeast && !disables_least()) {
      rewriter_.leave(where_,
                      "NodeResourcesLeastAllocated, which was on by default, scored beside it; "
                      "NodeResourcesFit has one strategy");
    }
    if (plugins_ != nullptr && plugins_->kind == ValueKind::kMap) {
      for (const Member& point : plugins_->members) {
        if (point.key == "unreserve") migrate_unreserve(point);
        visit(point.key, list_in(point.value, "enabled"), true);
        visit(point.key, list_in(point.value, "disabled"), false);
      }
    }
    migrate_args();
  }

 private:
  // Finds the strategies that the profile enables instead of the default, LeastAllocated.
  void find_strategies() {
    if (plugins_ == nullptr || plugins_->kind != ValueKind::kMap) return;
    for (const Member& point : plugins_->members) {
      const Value* enabled = list_in(point.value, "enabled");
      if (enabled == nullptr) continue;
      for (const Value* item : enabled->items) {
        const Value* name = name_of(item);
        const RetiredPlugin* retired = name == nullptr ? nullptr : find_retired_plugin(name->text);
        if (retired == nullptr || retired->strategy.empty()) continue;
        strategies_.insert(retired->strategy);
        where_ = name->offset;
      }
    }
  }

  bool disables_least() const {
    const Value* disabled = list_in(plugins_->find("score"), "disabled");
    return lists(disabled, "NodeResourcesLeastAllocated") || lists(disabled, "*");
  }

  std::string_view strategy() const { return strategies_.empty() ? kLeast : *strategies_.begin(); }

  void migrate_unreserve(const Member& point) {
    std::vector<Edit> edits;
    if (plugins_->member("reserve") == nullptr) {
      edits = replace_token(rewriter_.text(), point.offset, "unreserve", "reserve");
    }
    rewriter_.apply(point.offset, "unreserve is part of reserve", std::move(edits));
  }

  void visit(std::string_view point, const Value* list, bool enabled) {
    if (list == nullptr) return;
    std::vector<std::size_t> gone;
    for (std::size_t i = 0; i < list->items.size(); ++i) {
      const Value* name = name_of(list->items[i]);
      const RetiredPlugin* retired = name == nullptr ? nullptr : find_retired_plugin(name->text);
      if (retired == nullptr) continue;
      if (!retired->strategy.empty() && enabled) {
        enable(*list, *name, *retired);
      } else if (takes_over(point, *list, *retired, enabled)) {
        rewriter_.apply(*name, "what " + name->text + " scored is NodeResourcesFit's to score now",
                        replace_token(rewriter_.text(), name->offset, name->text, kFit));
      } else {
        gone.push_back(i);
        if (enabled) {
          rewriter_.leave(name->offset, "for " + name->text + ": " + advice_on(*retired));
        }
      }
    }
    remove(*list, gone);
  }

  // Removes entries for plugins that no longer exist.
  void remove(const Value& list, const std::vector<std::size_t>& gone) {
    if (gone.empty()) return;
    std::string names;
    for (const std::size_t index : gone) {
      names += (names.empty() ? "" : ", ") + name_of(list.items[index])->text;
    }
    rewriter_.apply(*name_of(list.items[gone.front()]), names + ": removed",
                    remove_items(rewriter_.text(), list, gone));
  }

  // Whether the entry disables the default strategy, which is part of NodeResourcesFit today,
  // without a replacement.
  bool takes_over(std::string_view point, const Value& list, const RetiredPlugin& retired,
                  bool enabled) const {
    return least_by_default_ && !enabled && retired.strategy == kLeast && point == "score" &&
           strategies_.empty() && !lists(&list, kFit);
  }

  void enable(const Value& list, const Value& name, const RetiredPlugin& retired) {
    if (strategies_.size() > 1 || lists(&list, kFit)) {
      rewriter_.leave(name.offset, name.text +
                                       " was one of several strategies, and NodeResourcesFit has "
                                       "only one: choose one of them");
      return;
    }
    rewriter_.apply(name,
                    name.text + " is now NodeResourcesFit with " + std::string(retired.strategy),
                    replace_token(rewriter_.text(), name.offset, name.text, kFit));
  }

  // Whether the arguments of a removed plugin can be dropped. If there are arguments for
  // NodeResourcesFit too, an earlier migration may have left these for the author to merge, so they
  // stay.
  bool without_effect(const RetiredPlugin& retired, bool fit_args_given) const {
    if (retired.strategy.empty()) return true;
    if (strategies_.empty()) return retired.strategy != kLeast && !fit_args_given;
    return !strategies_.contains(retired.strategy);
  }

  void migrate_args() {
    const Value* config = list_in(&profile_, "pluginConfig");
    bool given = lists(config, kFit);
    std::vector<std::size_t> gone;
    for (std::size_t i = 0; config != nullptr && i < config->items.size(); ++i) {
      const Value* name = name_of(config->items[i]);
      const RetiredPlugin* retired = name == nullptr ? nullptr : find_retired_plugin(name->text);
      if (retired == nullptr) continue;
      if (without_effect(*retired, given)) {
        gone.push_back(i);
      } else if (strategies_.size() > 1) {
        rewriter_.leave(name->offset, "arguments of " + name->text +
                                          ", whose strategy is one of several: choose one");
      } else if (given) {
        rewriter_.leave(name->offset,
                        "move these arguments to a scoringStrategy of NodeResourcesFit with type " +
                            std::string(retired->strategy));
      } else {
        migrate_strategy_args(rewriter_, *config->items[i], retired->strategy);
        given = true;
      }
    }
    if (config != nullptr) remove(*config, gone);
    if (strategies_.size() != 1 || strategy() == kLeast || given) {
      if (strategies_.size() == 1 && strategy() != kLeast && lists(config, kFit)) {
        rewriter_.leave(
            where_, "give NodeResourcesFit a scoringStrategy of type " + std::string(strategy()));
      }
      return;
    }
    add_strategy(rewriter_, profile_, where_, strategy());
  }

  Rewriter& rewriter_;
  const Value& profile_;
  const Value* plugins_;
  bool least_by_default_;
  std::set<std::string_view> strategies_;
  std::size_t where_ = 0;
};

}  // namespace

void migrate_profile(Rewriter& rewriter, const Value& profile, bool least_by_default) {
  ProfileMigration(rewriter, profile, least_by_default).run();
}

namespace {

constexpr std::string_view kGone[] = {"healthzBindAddress", "metricsBindAddress"};
// Versions in which these plugins scored with a weight of 1 by default.
constexpr std::string_view kOldWeights[] = {"v1alpha1", "v1alpha2", "v1beta1", "v1beta2"};
constexpr std::string_view kReweighted[] = {"InterPodAffinity", "NodeAffinity", "TaintToleration"};

// Whether NodeResourcesLeastAllocated scored by default, in place of NodeResourcesFit.
bool scores_least_allocated(const Value* version) {
  return version != nullptr && is_old_version(version->text) &&
         !version->text.ends_with("/v1beta2") && !version->text.ends_with("/v1beta3");
}

void migrate_version(Rewriter& rewriter, const Value& owner) {
  const Value* version = owner.find("apiVersion");
  if (version == nullptr || version->kind != ValueKind::kString) return;
  if (!is_old_version(version->text)) return;
  rewriter.apply(*version, version->text + " is now " + std::string(kGroupVersion),
                 replace_token(rewriter.text(), version->offset, version->text, kGroupVersion));
}

void migrate_fields(Rewriter& rewriter, const Value& root) {
  for (const std::string_view name : kGone) {
    const Member* entry = root.member(name);
    if (entry == nullptr) continue;
    rewriter.apply(entry->offset, std::string(name) + " is gone",
                   remove_member(rewriter.text(), root, name));
    rewriter.leave(entry->offset,
                   "set the address with the flags --bind-address and --secure-port");
  }
}

// Leader election supports only leases today.
void migrate_lock(Rewriter& rewriter, const Value& root) {
  constexpr std::string_view kLeases = "leases";
  const Value* election = root.find("leaderElection");
  const Value* lock = election == nullptr ? nullptr : election->find("resourceLock");
  if (lock == nullptr || lock->kind != ValueKind::kString) return;
  constexpr std::string_view kGoneLocks[] = {"endpoints", "configmaps", "endpointsleases",
                                             "configmapsleases"};
  if (std::find(std::begin(kGoneLocks), std::end(kGoneLocks), lock->text) == std::end(kGoneLocks)) {
    return;
  }
  rewriter.apply(*lock, "the resourceLock " + lock->text + " is now leases",
                 replace_token(rewriter.text(), lock->offset, lock->text, kLeases));
}

// Up to v1beta1 List was the default where there are constraints; now it has to be written.
void migrate_spreading(Rewriter& rewriter, const Value& args) {
  const Member* constraints = args.member("defaultConstraints");
  if (constraints == nullptr || constraints->value->items.empty()) return;
  if (args.member("defaultingType") != nullptr) return;
  // An alias leads to the same arguments again.
  const bool done =
      std::any_of(rewriter.edits().begin(), rewriter.edits().end(), [&](const Edit& edit) {
        return edit.begin == constraints->offset && edit.end == edit.begin;
      });
  if (done) return;
  const std::string_view text = rewriter.text();
  std::vector<Edit> edits;
  if (style_of(text, args) == Style::kFlow) {
    edits = {{constraints->offset, constraints->offset,
              word(rewriter, "defaultingType") + ": " + word(rewriter, "List") + ", "}};
  } else if (style_of(text, args) == Style::kBlock) {
    edits = {{constraints->offset, constraints->offset,
              "defaultingType: List" + next_line(text, constraints->offset)}};
  }
  rewriter.apply(constraints->offset, "defaultConstraints need defaultingType List now",
                 std::move(edits));
}

// Whether the plugin scores with its default weight.
bool scores_by_default(const ProfilePlugins& plugins, std::string_view name) {
  const PluginSet& score = plugins.at[static_cast<std::size_t>(ExtensionPoint::kScore)];
  const auto is_it = [name](const EnabledPlugin& plugin) { return plugin.name == name; };
  if (score.disables(name) || std::any_of(score.enabled.begin(), score.enabled.end(), is_it)) {
    return false;
  }
  const auto& enabled = plugins.multi_point.enabled;
  return std::any_of(enabled.begin(), enabled.end(), [&](const EnabledPlugin& plugin) {
    return is_it(plugin) && plugin.value == nullptr;
  });
}

// `now` is the migrated text.
void note_weights(Rewriter& rewriter, const Value& root, std::string_view now,
                  Semantics semantics) {
  const Value* version = root.find("apiVersion");
  if (version == nullptr || !is_old_version(version->text)) return;
  const std::string_view name = std::string_view(version->text).substr(version->text.find('/') + 1);
  const bool old =
      std::find(std::begin(kOldWeights), std::end(kOldWeights), name) != std::end(kOldWeights);
  if (!old) return;
  const CheckedConfig config = check_scheduler_config(now, semantics);
  std::string list;
  for (const DefaultPlugin& plugin : default_plugins(semantics)) {
    const bool counts = std::find(std::begin(kReweighted), std::end(kReweighted), plugin.name) !=
                            std::end(kReweighted) &&
                        std::any_of(config.profiles.begin(), config.profiles.end(),
                                    [&](const DecodedProfile& profile) {
                                      return scores_by_default(profile.plugins, plugin.name);
                                    });
    if (!counts) continue;
    list +=
        (list.empty() ? "" : ", ") + std::string(plugin.name) + " " + std::to_string(plugin.weight);
  }
  if (list.empty()) return;
  rewriter.leave(version->offset, "since v1beta3 these default weights are no longer 1: " + list);
}

void migrate_root(Rewriter& rewriter, const Value& root) {
  migrate_version(rewriter, root);
  migrate_fields(rewriter, root);
  migrate_lock(rewriter, root);
  const Value* profiles = root.find("profiles");
  if (profiles == nullptr) return;
  const bool least_by_default = scores_least_allocated(root.find("apiVersion"));
  for (const Value* profile : profiles->items) {
    if (profile->kind != ValueKind::kMap) continue;
    if (const Value* config = profile->find("pluginConfig")) {
      for (const Value* entry : config->items) {
        const Value* args = entry->find("args");
        if (args == nullptr || args->kind != ValueKind::kMap) continue;
        migrate_version(rewriter, *args);
        const Value* name = name_of(entry);
        if (name != nullptr && name->text == "PodTopologySpread")
          migrate_spreading(rewriter, *args);
      }
    }
    migrate_profile(rewriter, *profile, least_by_default);
  }
}

bool is_configuration(const Value& root) {
  const Value* kind = root.find("kind");
  return root.kind == ValueKind::kMap && kind != nullptr &&
         kind->text == "KubeSchedulerConfiguration";
}

// Reports where the configurations are if the file holds them within something else.
LintReport not_alone(std::string_view text) {
  Problems problems(text);
  for (const EmbeddedConfig& config : find_embedded_configs(text)) {
    problems.add(
        rules::kObjectKind, config.offsets.front(), config.field,
        "migrate rewrites a configuration that has a file of its own: copy this one there");
  }
  return {problems.take(), 0};
}

// Moves problems found in apply_edits(text, edits) to their places in `text`.
void place_before_edits(LintReport& report, std::string_view text, const std::vector<Edit>& edits) {
  const TextLines lines(text);
  const std::vector<Edit> applied = applicable_edits(text, edits);
  for (Finding& problem : report.problems) {
    problem.offset = offset_before_edits(applied, problem.offset);
    lines.locate(problem);
    problem.fix.clear();
  }
}

}  // namespace

Migration migrate_configuration(std::string_view text, const LintOptions& options) {
  Migration migration;
  migration.text = text;
  const Document document = parse_document(text);
  if (document.root == nullptr || !is_configuration(*document.root)) {
    migration.report = not_alone(text);
    if (!migration.report.refused()) migration.report = lint_configuration(text, options);
    return migration;
  }
  Rewriter rewriter(text, document.json);
  migrate_root(rewriter, *document.root);
  std::string now = apply_edits(text, rewriter.edits());
  note_weights(rewriter, *document.root, now, options.target.semantics);
  migration.left = in_order(rewriter.left());
  migration.report = lint_configuration(now, options);
  if (migration.report.refused()) {
    place_before_edits(migration.report, text, rewriter.edits());
    return migration;
  }
  migration.changed = now != text;
  migration.text = std::move(now);
  migration.done = in_order(rewriter.done());
  return migration;
}

// {resources, shape} of the plugins that scored by resources as NodeResourcesFit's arguments.

namespace {

constexpr std::string_view kShape = "shape";

bool is_strategy_field(std::string_view key) { return key == "resources" || key == kShape; }

// {type: STRATEGY} in brackets.
std::string flow_strategy(const Rewriter& rewriter, std::string_view strategy) {
  return word(rewriter, "scoringStrategy") + ": {" + word(rewriter, "type") + ": " +
         word(rewriter, strategy);
}

// An entry of pluginConfig by indentation; `line` begins each of its lines.
std::string block_entry(const std::string& line, std::string_view strategy) {
  return line + "- name: " + std::string(kFit) + line + "  args:" + line +
         "    scoringStrategy:" + line + "      type: " + std::string(strategy);
}

std::vector<Edit> wrap_flow(const Rewriter& rewriter, const Value& args, const Member& first,
                            const Member& last, std::string_view strategy) {
  std::vector<Edit> edits = {{first.offset, first.offset, flow_strategy(rewriter, strategy) + ", "},
                             {last.value->end, last.value->end, "}"}};
  if (const Member* shape = args.member(kShape)) {
    edits.push_back(
        {shape->offset, shape->offset, word(rewriter, "requestedToCapacityRatio") + ": {"});
    // Before the brace above where the shape comes last.
    edits.insert(edits.begin(), {shape->value->end, shape->value->end, "}"});
  }
  return edits;
}

std::vector<Edit> wrap_block(const Rewriter& rewriter, const Member& first, const Member& last,
                             const Value& args, std::string_view strategy) {
  const std::string_view text = rewriter.text();
  const std::string line = next_line(text, first.offset);
  const std::size_t end = line_end(text, last.value->end);
  std::vector<Edit> edits = {
      {first.offset, first.offset,
       "scoringStrategy:" + line + "  type: " + std::string(strategy) + line + "  "}};
  const std::vector<Edit> lines = indent_lines(text, first.offset, end, 2);
  edits.insert(edits.end(), lines.begin(), lines.end());
  if (const Member* shape = args.member(kShape)) {
    edits.push_back({shape->offset, shape->offset, "requestedToCapacityRatio:" + line + "    "});
    const std::vector<Edit> more =
        indent_lines(text, shape->offset, line_end(text, shape->value->end), 2);
    edits.insert(edits.end(), more.begin(), more.end());
  }
  return edits;
}

// The edits that put resources and shape into a strategy; none where they are not side by side.
std::vector<Edit> wrap(const Rewriter& rewriter, const Value& args, std::string_view strategy) {
  const Member* first = nullptr;
  const Member* last = nullptr;
  for (const Member& entry : args.members) {
    if (is_strategy_field(entry.key)) {
      if (first != nullptr && last != &entry - 1) return {};
      if (first == nullptr) first = &entry;
      last = &entry;
    }
    // An alias, or a key set twice.
    if (entry.repeated || entry.value->offset < entry.offset) return {};
  }
  if (first == nullptr) return {};
  const Style style = style_of(rewriter.text(), args);
  if (style == Style::kFlow) return wrap_flow(rewriter, args, *first, *last, strategy);
  if (style == Style::kBlock) return wrap_block(rewriter, *first, *last, args, strategy);
  return {};
}

}  // namespace

void migrate_strategy_args(Rewriter& rewriter, const Value& entry, std::string_view strategy) {
  const Value& name = *entry.find("name");
  const Value* args = entry.find("args");
  if (args == nullptr || args->kind != ValueKind::kMap) {
    rewriter.leave(name.offset, "write NodeResourcesFit with a scoringStrategy of type " +
                                    std::string(strategy) + " in its place");
    return;
  }
  std::vector<Edit> edits = wrap(rewriter, *args, strategy);
  if (!edits.empty()) {
    const std::vector<Edit> renamed = replace_token(rewriter.text(), name.offset, name.text, kFit);
    edits.insert(edits.end(), renamed.begin(), renamed.end());
    const Value* kind = args->find("kind");
    if (kind != nullptr && kind->kind == ValueKind::kString) {
      const std::vector<Edit> now =
          replace_token(rewriter.text(), kind->offset, kind->text, "NodeResourcesFitArgs");
      edits.insert(edits.end(), now.begin(), now.end());
    }
  }
  rewriter.apply(name,
                 "the arguments of " + name.text + " are now the " + std::string(strategy) +
                     " strategy of NodeResourcesFit",
                 std::move(edits));
}

void add_strategy(Rewriter& rewriter, const Value& profile, std::size_t offset,
                  std::string_view strategy) {
  const std::string_view text = rewriter.text();
  const Value* config = profile.find("pluginConfig");
  const std::string message =
      "NodeResourcesFit has the strategy " + std::string(strategy) + " among pluginConfig";
  const std::string flow = "{" + word(rewriter, "name") + ": " + word(rewriter, kFit) + ", " +
                           word(rewriter, "args") + ": {" + flow_strategy(rewriter, strategy) +
                           "}}}";
  std::vector<Edit> edits;
  if (strategy == "RequestedToCapacityRatio")
    return rewriter.leave(offset, "to do by hand: " + message);
  if (config == nullptr && profile.member("pluginConfig") == nullptr) {
    if (style_of(text, profile) == Style::kFlow) {
      edits = {{profile.end - 1, profile.end - 1,
                ", " + word(rewriter, "pluginConfig") + ": [" + flow + "]"}};
    } else if (style_of(text, profile) == Style::kBlock) {
      const std::size_t end = line_end(text, profile.end);
      const std::string line = next_line(text, profile.members.front().offset);
      edits = {{end, end, line + "pluginConfig:" + block_entry(line, strategy)}};
    }
  } else if (config != nullptr && !config->items.empty()) {
    const Value& last = *config->items.back();
    if (style_of(text, *config) == Style::kFlow) {
      edits = {{last.end, last.end, ", " + flow}};
    } else if (style_of(text, *config) == Style::kBlock && last.offset > config->offset) {
      const std::size_t end = line_end(text, last.end);
      edits = {{end, end, block_entry(next_line(text, config->offset), strategy)}};
    }
  }
  rewriter.apply(offset, message, std::move(edits));
}

}  // namespace tightfit
