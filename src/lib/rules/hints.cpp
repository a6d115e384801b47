// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "config/config_schema.hpp"
#include "config/enabled_plugins.hpp"
#include "config/profile_reader.hpp"
#include "core/policy.hpp"
#include "document/scalar_parsers.hpp"
#include "rules/edits.hpp"
#include "rules/rules.hpp"
#include "rules/verdict.hpp"

namespace tightfit {

namespace {

// For characters that have a meaning in YAML where a value begins.
Hint syntax_hint(std::string_view text, std::size_t offset) {
  if (offset > 0 && text[offset - 1] == '*') return {"write \"*\" in quotes", {}};
  const bool reserved =
      offset < text.size() && (text[offset] == '@' || text[offset] == '`' || text[offset] == '%');
  return {reserved ? "put the value in quotes" : "", {}};
}

}  // namespace

Hints::Hints(const RuleInput& input) : input_(input) {
  if (input.root() != nullptr && input.config.decoded) {
    collect_type_hints(input, types_, fields_);
  }
}

Hint Hints::find(const Finding& finding, std::size_t offset) const {
  if (input_.root() == nullptr) return syntax_hint(input_.text, offset);
  if (finding.kind == Kind::kDecode) {
    if (finding.field == "apiVersion") return api_version_hint(input_, finding, offset);
    if (finding.field == "kind") return kind_hint(input_, finding, offset);
  }
  const bool by_field = finding.kind == Kind::kUnknown;
  if (by_field || finding.kind == Kind::kDecode) {
    const auto& hints = by_field ? fields_ : types_;
    const auto found = hints.find(offset);
    return found == hints.end() ? Hint() : found->second;
  }
  return value_hint(input_, finding.detail, offset);
}

namespace {

// The strategy that does what an older plugin or priority did; "" for other names.
std::string_view renamed_strategy(std::string_view name) {
  if (name == "LeastRequested") return strategy_name(ScoringStrategyType::kLeastAllocated);
  if (name == "MostRequested") return strategy_name(ScoringStrategyType::kMostAllocated);
  const RetiredPlugin* retired = find_retired_plugin(name);
  return retired == nullptr ? std::string_view() : retired->strategy;
}

Hint strategy_hint(const RuleInput& input, const std::string& written, std::size_t offset) {
  if (written.empty()) {
    return {"a scoringStrategy needs a type", {}};
  }
  const std::vector<std::string_view> names = {
      strategy_name(ScoringStrategyType::kLeastAllocated),
      strategy_name(ScoringStrategyType::kMostAllocated),
      strategy_name(ScoringStrategyType::kRequestedToCapacityRatio)};
  std::string_view nearest = nearest_name(written, names);
  if (nearest.empty()) nearest = renamed_strategy(written);
  if (nearest.empty()) return {};
  std::vector<Edit> fix;
  if (is_misspelling(written, nearest)) {
    fix = replace_token(input.text, offset, written, nearest);
  }
  return {"did you mean " + quoted(nearest) + "?", std::move(fix)};
}

// Where a plugin that is enabled at the wrong extension point does run.
Hint extension_point_hint(std::string_view plugin, Semantics semantics) {
  Hint hint;
  for (std::size_t i = 0; i < kExtensionPointCount; ++i) {
    const auto point = static_cast<ExtensionPoint>(i);
    if (!implements(plugin, point, semantics)) continue;
    hint.text += hint.text.empty() ? "it runs at " : ", ";
    hint.text += extension_point_name(point);
  }
  return hint;
}

}  // namespace

Hint value_hint(const RuleInput& input, const FindingDetail& detail, std::size_t offset) {
  switch (detail.code) {
    case FindingCode::kStrategyType:
      return strategy_hint(input, detail.name, offset);
    case FindingCode::kExtensionPoint:
      return extension_point_hint(detail.name, input.options.target.semantics);
    case FindingCode::kResourceWeight:
      return {"NodeResourcesFit compares percentages, so no weight is needed to balance units", {}};
    case FindingCode::kShapeScore:
      return {"kube-scheduler multiplies it by 10", {}};
    case FindingCode::kRemovedPlugin:
      return {advice_on(*find_retired_plugin(detail.name)), {}};
    default:
      return {};
  }
}

// Reports kube-scheduler's findings, each with a hint if there is one.

namespace {

const Rule& rule_of(const Finding& finding) {
  switch (finding.detail.code) {
    case FindingCode::kSyntax:
      return rules::kSyntax;
    case FindingCode::kApiVersion:
      return rules::kApiVersion;
    case FindingCode::kObjectKind:
      return rules::kObjectKind;
    case FindingCode::kRemovedPlugin:
      return rules::kRetiredPlugin;
    default:
      break;
  }
  switch (finding.kind) {
    case Kind::kDecode:
      return rules::kWrongType;
    case Kind::kUnknown:
      return rules::kUnknownField;
    case Kind::kDuplicateKey:
      return rules::kDuplicateKey;
    case Kind::kRequired:
      return rules::kRequired;
    case Kind::kInvalid:
      return rules::kInvalidValue;
    case Kind::kNotSupported:
      return rules::kNotSupported;
    case Kind::kForbidden:
      return rules::kForbidden;
    case Kind::kDuplicate:
      return rules::kDuplicate;
  }
  return rules::kInvalidValue;
}

}  // namespace

void lint_verdict(const RuleInput& input, std::vector<Finding> findings) {
  const Hints hints(input);
  const Value* kind = input.root() == nullptr ? nullptr : input.root()->find("kind");
  const bool is_policy = kind != nullptr && kind->text == "Policy";
  for (Finding& finding : findings) {
    // The kind is the reason; another apiVersion would not help.
    if (is_policy && finding.detail.code == FindingCode::kApiVersion) continue;
    Hint hint = hints.find(finding, finding.offset);
    std::string& message = finding.message;
    // A suggestion is more useful than the list of all known fields.
    if (finding.kind == Kind::kUnknown && !hint.text.empty()) message = "unknown field";
    if (!hint.text.empty()) message += "; " + hint.text;
    finding.fix = std::move(hint.fix);
    const Rule& rule = rule_of(finding);
    input.problems.add(rule, std::move(finding));
  }
}

namespace {

constexpr std::string_view kArgs = "profiles[].pluginConfig[].args";

// What older versions had. Sources: the types of config/v1alpha1 to v1beta2.
constexpr std::pair<std::string_view, std::string_view> kRetiredFields[] = {
    {"algorithmSource", "removed with scheduling policies: use profiles"},
    {"disablePreemption", "removed: disable DefaultPreemption under postFilter"},
    {"hardPodAffinitySymmetricWeight",
     "removed: use hardPodAffinityWeight of InterPodAffinity's arguments"},
    {"healthzBindAddress", "removed in v1beta3: use the flags --bind-address and --secure-port"},
    {"metricsBindAddress", "removed in v1beta3: use the flags --bind-address and --secure-port"},
    {"unreserve", "removed: reserve does both"},
};

struct FieldPlace {
  std::string path;    // "profiles[].pluginConfig[].args.scoringStrategy"; "" at the top
  std::string plugin;  // whose arguments they are, or ""
};

class Search {
 public:
  explicit Search(std::string_view field) : field_(field) {}

  // All places below `type`, which stands at `path`.
  void walk(const Type& type, const std::string& path, const std::string& plugin) {
    if (type.kind == TypeKind::kList) return walk(*type.element, path + "[]", plugin);
    if (type.kind != TypeKind::kStruct) return;
    for (std::size_t i = 0; i < type.field_count; ++i) {
      const Field& field = type.fields[i];
      if (field.name == field_) places_.push_back({path, plugin});
      const std::string below =
          path.empty() ? std::string(field.name) : path + "." + std::string(field.name);
      walk(*field.type, below, plugin);
    }
  }

  std::vector<FieldPlace> places_;

 private:
  std::string_view field_;
};

// The length of the steps that both paths have in common.
std::size_t common(std::string_view a, std::string_view b) {
  std::size_t same = 0;
  for (std::size_t i = 0; i <= std::min(a.size(), b.size()); ++i) {
    const bool end_a = i == a.size() || a[i] == '.';
    const bool end_b = i == b.size() || b[i] == '.';
    if (end_a && end_b) same = i;
    if (i == a.size() || i == b.size() || a[i] != b[i]) break;
  }
  return same;
}

std::string without_indices(std::string_view path) {
  std::string out;
  for (const char c : path) {
    if (c < '0' || c > '9' || out.empty() || out.back() != '[') out += c;
  }
  return out;
}

// The place nearest to `path` where a field of this name exists. `args_of`: the plugin whose
// arguments `path` leads into, or "".
std::optional<FieldPlace> find_field_place(std::string_view field, std::string_view path,
                                           std::string_view args_of) {
  Search search(field);
  search.walk(kConfigurationType, "", "");
  const bool bare = !args_of.empty() && path.find("pluginConfig[") == path.npos;
  for (const std::string_view plugin : plugins_with_args()) {
    if (!args_of.empty() && plugin != args_of) continue;
    search.walk(*plugin_args_type(plugin), bare ? "" : std::string(kArgs), std::string(plugin));
  }
  const std::string here = without_indices(path);
  const FieldPlace* best = nullptr;
  for (const FieldPlace& place : search.places_) {
    if (place.path == here) continue;
    const auto rank = [&](const FieldPlace& p) {
      return std::pair(common(p.path, here), -static_cast<std::ptrdiff_t>(p.path.size()));
    };
    if (best == nullptr || rank(place) > rank(*best)) best = &place;
  }
  if (best == nullptr) return std::nullopt;
  return *best;
}

std::string field_place_text(const FieldPlace& place, std::string_view args_of) {
  if (place.path.empty()) return "the top";
  if (place.plugin.empty() || place.plugin == args_of) return place.path;
  return place.path + " of " + place.plugin;
}

// Whether one of the paths leads to the other, or both begin alike.
bool are_related(std::string_view place, std::string_view path) {
  const std::string here = without_indices(path);
  return place.empty() || here.empty() || common(place, here) > 0;
}

// What replaces a field of older API versions; "" for other names.
std::string_view retired_field(std::string_view field) {
  const auto* found = std::find_if(std::begin(kRetiredFields), std::end(kRetiredFields),
                                   [field](const auto& entry) { return entry.first == field; });
  return found == std::end(kRetiredFields) ? std::string_view() : found->second;
}

// Hints for values of a wrong type and for unknown fields.

const Field* find_field(const Type& type, std::string_view name) {
  for (std::size_t i = 0; i < type.field_count; ++i) {
    if (type.fields[i].name == name) return &type.fields[i];
  }
  return nullptr;
}

bool is_integer(TypeKind kind) { return kind == TypeKind::kInt32 || kind == TypeKind::kInt64; }

class Collector {
 public:
  Collector(const RuleInput& input, std::map<std::size_t, Hint>& types,
            std::map<std::size_t, Hint>& fields)
      : input_(input), types_(types), fields_(fields) {}

  // `args_of`: the plugin whose arguments the value is part of, or "".
  void walk(const Value& value, const Type& type, const FieldPath& path, std::string_view args_of) {
    if (type.kind == TypeKind::kList && value.kind == ValueKind::kList) {
      for (std::size_t i = 0; i < value.items.size(); ++i) {
        walk(*value.items[i], *type.element, path.index(i), args_of);
      }
    } else if (type.kind == TypeKind::kStruct && value.kind == ValueKind::kMap) {
      walk_struct(value, type, path, args_of);
    } else if (value.kind != ValueKind::kNull) {
      add_type_hint(value, type);
    }
  }

 private:
  void walk_struct(const Value& value, const Type& type, const FieldPath& path,
                   std::string_view args_of) {
    for (const Member& entry : value.members) {
      if (entry.shadowed) continue;
      const Field* field = find_field(type, entry.key);
      if (field == nullptr || field->since > input_.options.target.semantics) {
        add_field_hint(value, entry, type, field, path, args_of);
      } else if (field->type->kind == TypeKind::kAnything) {
        walk_args(value, entry, path);
      } else {
        const FieldPath at = path.child(entry.key);
        walk(*entry.value, *field->type, at, args_of);
      }
    }
  }

  void walk_args(const Value& owner, const Member& entry, const FieldPath& path) {
    const Value* name = owner.find("name");
    if (name == nullptr || name->kind != ValueKind::kString) return;
    const Type* type = plugin_args_type(name->text);
    if (type != nullptr) walk(*entry.value, *type, path.child(entry.key), name->text);
  }

  void add_type_hint(const Value& value, const Type& type) {
    if (types_.size() > Problems::kMaxPerRule) return;
    Hint hint = type_hint(value, type);
    if (!hint.text.empty()) types_.try_emplace(value.offset, std::move(hint));
  }

  Hint type_hint(const Value& value, const Type& type) const {
    const std::string_view text = input_.text;
    if (type.kind == TypeKind::kList && value.kind == ValueKind::kMap) {
      return listed(value, *type.element);
    }
    if (type.kind == TypeKind::kStruct && value.kind == ValueKind::kList) {
      return {"write one mapping, without dashes", {}};
    }
    if (value.kind == ValueKind::kString) {
      if (type.kind == TypeKind::kStruct) return wrapped(value, type);
      const bool number = is_integer(type.kind) && parse_decimal(value.text);
      const bool boolean =
          type.kind == TypeKind::kBool && (value.text == "true" || value.text == "false");
      if (number || boolean) {
        return {"remove the quotes", unquote_token(text, value.offset, value.text)};
      }
    }
    const bool plain = value.kind == ValueKind::kNumber || value.kind == ValueKind::kBool;
    if (type.kind == TypeKind::kString && plain) {
      return {"put it in quotes", quote_token(text, value.offset, value.text)};
    }
    return {};
  }

  // A name alone where a mapping with a name (or a strategy's type) is expected.
  Hint wrapped(const Value& value, const Type& type) const {
    const char* key = find_field(type, "name") != nullptr   ? "name"
                      : find_field(type, "type") != nullptr ? "type"
                                                            : nullptr;
    if (key == nullptr || value.text.find_first_of("\n\"'{}[],:#") != std::string::npos) return {};
    const std::string now = "{" + word(key) + ": " + word(value.text) + "}";
    return {"write " + now, replace_value(input_.text, value.offset, value.text, now)};
  }

  // A mapping where a list is expected: an item without its dash, or names as keys.
  Hint listed(const Value& value, const Type& element) const {
    const Member* first = value.members.empty() ? nullptr : &value.members.front();
    if (first == nullptr || find_field(element, "name") == nullptr ||
        find_field(element, first->key) != nullptr) {
      return {"put \"- \" before its first key to make a list of it", {}};
    }
    std::string item = "{" + word("name") + ": " + word(first->key);
    if (find_field(element, "weight") != nullptr && first->value->kind == ValueKind::kNumber) {
      item += ", " + word("weight") + ": " + first->value->text;
    }
    const bool json = input_.config.document.json;
    return {"write a list of entries such as " + (json ? item + "}" : "- " + item + "}"), {}};
  }

  std::string word(const std::string& text) const {
    return flow_string(text, input_.config.document.json);
  }

  void add_field_hint(const Value& map, const Member& entry, const Type& type, const Field* later,
                      const FieldPath& path, std::string_view args_of) {
    if (fields_.size() > Problems::kMaxPerRule) return;
    fields_.try_emplace(entry.offset, field_hint(map, entry, type, later, path, args_of));
  }

  // The only field of a small type that the mapping lacks and that such a value may be for: "name"
  // where somebody wrote "plugin", "args" for "arguments".
  static std::string_view only_missing(const Value& map, const Member& entry, const Type& type) {
    constexpr std::size_t kSmall = 3;
    std::string_view found;
    for (std::size_t i = 0; i < type.field_count; ++i) {
      const Field& field = type.fields[i];
      if (map.member(field.name) != nullptr || !may_hold(*field.type, entry.value->kind)) continue;
      if (!found.empty() || type.field_count > kSmall) return "";
      found = field.name;
    }
    return found;
  }

  static bool may_hold(const Type& type, ValueKind kind) {
    switch (kind) {
      case ValueKind::kString:
        return type.kind == TypeKind::kString;
      case ValueKind::kMap:
        return type.kind == TypeKind::kStruct || type.kind == TypeKind::kAnything;
      default:
        return false;
    }
  }

  Hint field_hint(const Value& map, const Member& entry, const Type& type, const Field* later,
                  const FieldPath& path, std::string_view args_of) const {
    if (later != nullptr) {
      return {"it exists from " + std::string(semantics_name(later->since)) + " on", {}};
    }
    const std::string_view retired = retired_field(entry.key);
    if (!retired.empty()) return {std::string(retired), {}};
    std::vector<std::string_view> names;
    for (std::size_t i = 0; i < type.field_count; ++i) {
      if (type.fields[i].since <= input_.options.target.semantics)
        names.push_back(type.fields[i].name);
    }
    const std::string_view nearest = nearest_name(entry.key, names);
    const auto place = find_field_place(entry.key, path.str(), args_of);
    std::string_view contained = related_name(entry.key, names);
    if (contained.empty()) contained = only_missing(map, entry, type);
    // A known name is probably in the wrong place, unless the right one is unrelated. "name" is
    // known everywhere.
    const bool misplaced = place && (contained.empty() ||
                                     (entry.key != "name" && are_related(place->path, path.str())));
    if (misplaced && (nearest.empty() || !is_misspelling(entry.key, nearest))) {
      return {"it belongs under " + field_place_text(*place, args_of), {}};
    }
    if (nearest.empty() && !contained.empty()) {
      return {"did you mean " + quoted(contained) + "?", {}};
    }
    if (nearest.empty()) return {};
    std::vector<Edit> fix;
    if (is_misspelling(entry.key, nearest) && map.member(nearest) == nullptr) {
      fix = replace_token(input_.text, entry.offset, entry.key, nearest);
    }
    return {"did you mean " + quoted(nearest) + "?", std::move(fix)};
  }

  const RuleInput& input_;
  std::map<std::size_t, Hint>& types_;
  std::map<std::size_t, Hint>& fields_;
};

}  // namespace

void collect_type_hints(const RuleInput& input, std::map<std::size_t, Hint>& types,
                        std::map<std::size_t, Hint>& fields) {
  const FieldPath top;
  const bool bare = input.config.bare_args;
  Collector(input, types, fields)
      .walk(*input.root(), bare ? *plugin_args_type(kFit) : kConfigurationType, top,
            bare ? kFit : "");
}

// What to write for apiVersion and kind.

namespace {

constexpr std::string_view kConfiguration = "KubeSchedulerConfiguration";

struct RetiredVersion {
  std::string_view name;
  std::string_view fate;
};
// Source: KEP-785 and the Kubernetes changelogs.
constexpr RetiredVersion kRetiredVersions[] = {
    {"kubescheduler.config.k8s.io/v1beta3", "removed in Kubernetes 1.29"},
    {"kubescheduler.config.k8s.io/v1beta2", "removed in Kubernetes 1.28"},
    {"kubescheduler.config.k8s.io/v1beta1", "removed in Kubernetes 1.23"},
    {"kubescheduler.config.k8s.io/v1alpha2", "removed long ago"},
    {"kubescheduler.config.k8s.io/v1alpha1", "removed long ago"},
    {"componentconfig/v1alpha1", "removed long ago"},
};

// Adds an entry before the first one.
std::vector<Edit> insert_entry(const RuleInput& input, std::string_view key,
                               std::string_view value) {
  const Value& root = *input.root();
  if (root.kind != ValueKind::kMap || root.members.empty() || root.member(key) != nullptr) {
    return {};
  }
  const std::size_t at = root.members.front().offset;
  if (input.config.document.json) {
    // Repeats the space between the brace and the first key, which may be a new line.
    const std::string gap(input.text.substr(root.offset + 1, at - root.offset - 1));
    const std::string entry = '"' + std::string(key) + "\": \"" + std::string(value) + "\",";
    return {{at, at, entry + (gap.empty() ? " " : gap)}};
  }
  if (input.problems.lines().position(at).column != 1) return {};
  return {
      {at, at, std::string(key) + ": " + std::string(value) + std::string(line_break(input.text))}};
}

const Value* string_member(const RuleInput& input, std::string_view key) {
  const Value* value = input.root()->find(key);
  return value != nullptr && value->kind == ValueKind::kString ? value : nullptr;
}

// The hint for a missing entry. A file without any field of a configuration, even a misspelt one,
// is something else: mostly the values of a Helm chart.
Hint missing(const RuleInput& input, std::string_view key, std::string_view value) {
  std::vector<std::string_view> fields;
  for (std::size_t i = 0; i < kConfigurationType.field_count; ++i) {
    fields.push_back(kConfigurationType.fields[i].name);
  }
  const auto& entries = input.root()->members;
  const bool foreign = std::none_of(entries.begin(), entries.end(), [&](const Member& entry) {
    return !nearest_name(entry.key, fields).empty();
  });
  if (foreign && !entries.empty()) {
    if (key != "kind") return {};  // once is enough
    if (input.root()->find("pluginConfig") != nullptr) {
      return {
          "this is a profile alone: put it under `profiles`, or for Helm values check the output "
          "of `helm template`",
          {}};
    }
    return {
        "no field of a scheduler configuration is in the file; for a Helm chart, check the "
        "output of `helm template`",
        {}};
  }
  return {"write \"" + std::string(key) + ": " + std::string(value) + "\"",
          insert_entry(input, key, value)};
}

}  // namespace

Hint api_version_hint(const RuleInput& input, const Finding&, std::size_t offset) {
  const Value* value = string_member(input, "apiVersion");
  if (value == nullptr) return missing(input, "apiVersion", kGroupVersion);
  const auto* retired =
      std::find_if(std::begin(kRetiredVersions), std::end(kRetiredVersions),
                   [&](const RetiredVersion& version) { return version.name == value->text; });
  if (retired != std::end(kRetiredVersions)) {
    return {std::string(retired->fate) + "; see `tightfit migrate`", {}};
  }
  constexpr std::string_view kVersion = "/v1";
  const std::string_view text = value->text;
  const bool same_version =
      text.size() > kVersion.size() && text.substr(text.size() - kVersion.size()) == kVersion;
  if (!same_version || !is_misspelling(text, kGroupVersion)) return {};
  return {"", replace_token(input.text, offset, text, kGroupVersion)};
}

Hint kind_hint(const RuleInput& input, const Finding&, std::size_t offset) {
  const Value* value = string_member(input, "kind");
  if (value == nullptr) return missing(input, "kind", kConfiguration);
  if (value->text == "Policy") {
    return {"the Policy format ended with Kubernetes 1.22: `tightfit migrate` rewrites it", {}};
  }
  if (value->text == "SchedulerConfiguration") {
    return {"the text of its spec.rawConfig is the configuration", {}};
  }
  if (value->text == "ConfigMap") {
    return {"the text of an entry of its data is the configuration", {}};
  }
  if (value->text == "Secret") {
    return {"an entry of its data is the configuration, in base64", {}};
  }
  if (!is_misspelling(value->text, kConfiguration)) return {};
  return {"", replace_token(input.text, offset, value->text, kConfiguration)};
}

}  // namespace tightfit
