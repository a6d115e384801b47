// SPDX-License-Identifier: Apache-2.0
// How ObjectReader treats what people write, and what Helm and kustomize make of it.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <bit>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/hash.hpp"
#include "base/names.hpp"
#include "base/text.hpp"
#include "kube/objects/cluster_release.hpp"
#include "kube/schema/hooks.hpp"
#include "kube/schema/manifest_check.hpp"
#include "kube/source/object_reader.hpp"
#include "manifest/api_types.hpp"

namespace tightfit {
namespace {

// Stored parts of comparisons have these numbers, so they must never change.
std::uint64_t digest_of(std::string_view text) {
  std::uint64_t digest = text.size();
  for (const char byte : text) digest = schedule::mix(digest, static_cast<unsigned char>(byte));
  return digest;
}

std::uint64_t digest_of(const Value& value) {
  std::uint64_t digest = value.boolean ? 1 : 0;
  if (value.kind == ValueKind::kString) digest = digest_of(value.text);
  if (value.kind == ValueKind::kNumber) {
    digest = value.integral ? static_cast<std::uint64_t>(value.integer)
                            : std::bit_cast<std::uint64_t>(value.real);
  }
  for (const Value* item : value.items) digest = schedule::mix(digest + 1, digest_of(*item));
  for (const Member& member : value.members) {
    if (!member.shadowed) digest += schedule::mix(digest_of(member.key), digest_of(*member.value));
  }
  return schedule::mix(schedule::mix(1, static_cast<std::uint64_t>(value.kind) + 2), digest);
}

bool is_kustomization(const Value& object, std::string_view file) {
  const Value* const kind = object.find("kind");
  if (kind != nullptr) {
    const Value* const version = object.find("apiVersion");
    return version == nullptr ? kind->text == "Kustomization"
                              : version->text.starts_with("kustomize.config.k8s.io/");
  }
  return file.substr(file.rfind('/') + 1).starts_with("kustomization.y");
}

bool has_fixed_fields(const ReadObject& object) {
  return object.kind == ObjectKind::kStatefulSet || object.kind == ObjectKind::kJob;
}

// Most dumps lack the Namespaces themselves.
bool has_namespace(const Snapshot& snapshot, std::string_view name) {
  const auto runs_there = [&](const SnapshotPod& pod) {
    return (!pod.is_new || pod.has_workload) && pod.namespace_name == name;
  };
  const auto is_stored_there = [&](const UpdateStrategy& each) {
    return each.created && each.namespace_name == name;
  };
  return name == "default" ||
         std::ranges::count(snapshot.surroundings.namespaces, name, &schedule::Namespace::name) >
             0 ||
         std::ranges::any_of(snapshot.pods, runs_there) ||
         std::ranges::any_of(snapshot.updates, is_stored_there);
}

// Whether the release is later than all whose fields are known.
bool is_later_release(const std::string& release) {
  return !parse_release(release) && nearest_semantics(release) == nearest_semantics("1.999");
}

}  // namespace

std::string written_title(const TextObject& object) {
  const auto text_of = [](const Value* map, std::string_view key) {
    constexpr std::size_t kLongestName = 253;
    const Value* const value = map == nullptr ? nullptr : map->find(key);
    const std::string_view text = value == nullptr ? std::string_view() : value->text;
    return text.substr(0, utf8_prefix(text, kLongestName));
  };
  const Value* const metadata = object.value.find("metadata");
  std::string_view kind = text_of(&object.value, "kind");
  if (kind.empty()) kind = object.kind.empty() ? "object" : object.kind;
  const std::string title =
      object_title(kind, text_of(metadata, "namespace"), text_of(metadata, "name"));
  return visible_text(trimmed(title));
}

bool ObjectReader::needs_values(const ReadObject& object, std::string_view text,
                                bool listed) const {
  if (object.created) return expects_manifests_ && has_fixed_fields(object);
  const bool is_workload = !object.pod.workload_kind.empty();
  if (object.kind == ObjectKind::kNodePool) return true;
  if (listed) return is_workload && !object.pod.pod.refused_fields.empty();
  return is_workload || object.kind == ObjectKind::kDisruptionBudget ||
         !object.pod.pod.refused_fields.empty() ||
         (object.kind == ObjectKind::kPod && text.find("/hook") != text.npos);
}

void ObjectReader::add_to_digest(const Value& object) {
  const Value* const metadata = object.find("metadata");
  const bool takes_namespace = metadata != nullptr && metadata->find("namespace") == nullptr;
  std::optional<std::uint64_t>& digest = snapshot_.record.digest;
  digest =
      schedule::mix(schedule::mix(digest.value_or(0) + 1, digest_of(object)),
                    (takes_namespace ? digest_of(default_namespace()) : 0) + (manifests_ ? 1 : 0));
}

bool ObjectReader::skips_hook(const TextObject& object, bool listed) {
  if (!manifests_ && (listed || is_from_server(object.value))) return false;
  Hook hook = read_hook(object.value);
  for (ManifestError& error : hook.errors) note_error(object, std::move(error));
  if (!hook.skipped_for) return false;
  ++objects_;
  Finding& note = snapshot_.record.skipped_hooks.emplace_back(std::move(*hook.skipped_for));
  note.place = place_of(object.places->at(note.offset));
  note.object = written_title(object);
  return true;
}

void ObjectReader::check_manifest(const TextObject& object, bool listed, ReadObject& read,
                                  std::vector<Finding>& errors) {
  const std::vector<std::string> refused = std::exchange(read.pod.pod.refused_fields, {});
  const Value& value = object.value;
  const bool from_server = is_from_server(value);
  // Only these two kinds are waited for, and their pods need their ServiceAccount.
  const bool is_account = !read.kind && !read.pod.service_account.empty();
  if (manifests_ &&
      (read.kind == ObjectKind::kJob || read.kind == ObjectKind::kPod || is_account)) {
    read.pod.hook = read_hook(value).events;
  }
  if (expects_manifests_ && has_fixed_fields(read) && errors.empty()) {
    match_fixed_fields(object, read);
  }
  if (read.kind == ObjectKind::kDisruptionBudget && errors.empty() &&
      (manifests_ || (!from_server && !listed))) {
    note_budget(value, read);
  }
  if (value.kind != ValueKind::kMap || (from_server && !manifests_)) return;
  // A dump may have lost its uids, and what kubectl has printed may have been edited.
  const bool is_written = !from_server && (manifests_ || !listed);
  const Strictness strictness = !is_written  ? Strictness::kSlips
                                : manifests_ ? Strictness::kTypes
                                             : Strictness::kUnknown;
  const std::string_view kind = read.kind ? kind_name(*read.kind) : object.kind;
  std::vector<ManifestError> found = check_fields(value, object.path, kind, strictness);
  const bool is_scaled_object = read.other_kind == kind_for_message("", "ScaledObject");
  if ((read.kind == ObjectKind::kNodePool || is_scaled_object) && errors.empty()) {
    // Their values are parsed when they are used, where an invalid one would count as absent.
    const std::size_t before = found.size();
    check_rules(value, object.path, kind, found);
    for (std::size_t i = before; i < found.size(); ++i) found[i].misread = true;
  }
  const bool is_misspelt = std::ranges::any_of(found, &ManifestError::misread);
  const auto add = [&](std::string field, std::string message, bool misread) {
    found.push_back(
        {{.message = std::move(message), .field = std::move(field), .offset = value.offset},
         misread});
  };

  // Custom resources have rules of their own.
  const ApiKind* const known = read.pod.workload_kind.empty() ? nullptr : meant_kind("", kind);
  const bool is_workload = known != nullptr && !known->is_custom;
  for (const std::string& entry : refused) {
    const std::size_t colon = entry.find(": ");
    if (colon == entry.npos || is_misspelt || !(is_written || is_workload)) continue;
    const std::string got = entry.substr(colon + 2);
    add(entry.substr(0, colon), got == "nothing" ? "required" : "invalid value " + got, false);
  }
  if (manifests_ && is_kustomization(value, name_)) {
    note_error(
        {{.place = place_of(object.places->at(value.offset)),
          .message = "it is not applied; pass the output of kubectl kustomize",
          .object = visible_text(name_ == "-" ? "the Kustomization" : "Kustomization " + name_)},
         true});
    // It need not have a kind, and its fields are not Kubernetes'.
    errors.clear();
    read.other_kind = kind_for_message("", "Kustomization");
    return;
  }
  // No API server sees the Node of a node group, or the pods of a trace, which are a List.
  const bool is_created =
      !from_server && read.kind != ObjectKind::kNode && !(listed && read.kind == ObjectKind::kPod);
  const bool is_empty = errors.empty() && read.pod.pod.containers.empty();
  if (is_empty && is_workload && (manifests_ || (is_written && !reads_others()))) {
    const std::string message = fmt::format("has no containers; {}", kRenderPatch);
    if (manifests_) {
      errors.push_back(
          {.message = message, .field = written_title(object), .offset = value.offset});
    } else if (!is_misspelt) {
      add("", message, true);
    }
  } else if (is_empty && manifests_ && !is_misspelt && read.kind == ObjectKind::kPod) {
    add("spec.containers", "required", true);
  } else if (errors.empty() && manifests_ && !is_misspelt && (is_workload || is_created)) {
    check_rules(value, object.path, kind, found);
  }

  for (ManifestError& error : found) {
    Finding& finding = error.finding;
    if (std::ranges::count(errors, finding.field, &Finding::field) > 0) continue;
    finding.object = written_title(object);
    finding.place = place_of(object.places->at(finding.offset));
    error.may_be_new = error.may_be_new || (from_server && error.misread);
    // No rollout can be forecast with the strategy of another kind, or with a directive of a patch.
    const std::string& field = finding.field;
    const bool is_directive = field.find(".$") != field.npos || field.starts_with('$');
    if (is_directive) {
      finding.message = fmt::format("unknown field; {}", kRenderPatch);
      error.meant.clear();
    }
    if (manifests_ && is_workload && (is_directive || field.ends_with("trategy.type"))) {
      errors.push_back(with_object(with_hint(error)));
    } else {
      note_error(std::move(error));
    }
  }
}

void ObjectReader::note_error(ManifestError error) {
  // Errors of one sort must not crowd out graver ones.
  constexpr std::ptrdiff_t kMostOfASort = 100;
  std::vector<ManifestError>& all = snapshot_.record.manifest_errors;
  const auto is_alike = [&](const ManifestError& other) {
    return other.misread == error.misread && other.may_be_new == error.may_be_new &&
           other.may_be_new_custom == error.may_be_new_custom;
  };
  if (std::ranges::count_if(all, is_alike) < kMostOfASort) all.push_back(std::move(error));
}

void ObjectReader::note_error(const TextObject& object, ManifestError error) {
  error.finding.object = written_title(object);
  error.finding.place = place_of(object.places->at(error.finding.offset));
  note_error(std::move(error));
}

void ObjectReader::match_fixed_fields(const TextObject& object, const ReadObject& read) {
  const std::string& kind = read.pod.workload_kind;
  const std::string title = object_title(
      kind, read.names_namespace ? read.pod.namespace_name : default_namespace(), read.pod.name);
  if (!manifests_) {
    if (read.created) fixed_fields_[title] = fixed_fields(object.value, kind);
    return;
  }
  const auto stored = fixed_fields_.find(title);
  if (stored == fixed_fields_.end()) return;
  for (const auto& [field, value] : fixed_fields(object.value, kind)) {
    const auto before = stored->second.find(field);
    if (before == stored->second.end() || before->second == value) continue;
    note_error(object,
               {{.message = fmt::format("is immutable: the cluster has {}, and this is {}",
                                        tightfit::quoted(before->second), tightfit::quoted(value)),
                 .field = field,
                 .offset = object.value.offset}});
  }
}

void ObjectReader::place_manifest(ReadObject& object) {
  if (!object.names_namespace && !namespace_.empty()) put_in_namespace(namespace_, object);
  if (!object.kind || is_cluster_scoped(*object.kind)) return;
  if (object.names_namespace) return;
  snapshot_.record.takes_namespace = true;
  const bool limits_pods =
      object.kind == ObjectKind::kResourceQuota || object.kind == ObjectKind::kLimitRange;
  if (limits_pods && namespace_.empty()) guessed_limits_ = kind_name(*object.kind);
}

void ObjectReader::note_stored(const ReadObject& object) {
  const SnapshotPod& pod = object.pod;
  // The selector of a Job is generated, and that of a ReplicationController may change.
  if (!object.workload.selector || pod.workload_kind.ends_with("Job") ||
      object.kind == ObjectKind::kReplicationController) {
    return;
  }
  stored_selectors_[object_title(pod.workload_kind, pod.namespace_name, pod.name)] =
      *object.workload.selector;
}

void ObjectReader::note_target(const TextObject& object, const std::string& title,
                               const WorkloadName& target, bool names_namespace) {
  applied_.push_back({.namespace_name = std::string(target.namespace_name),
                      .kind = std::string(target.kind),
                      .name = std::string(target.name),
                      .place = place_of(object.places->at(object.value.offset)),
                      .guessed = !names_namespace && namespace_.empty(),
                      .is_asked = manifests_,
                      .title = title});
}

void ObjectReader::note_applied(const ReadObject& object) {
  const SnapshotPod& pod = object.pod;
  const bool has_labels = std::ranges::any_of(
      pod.labels, [](const schedule::Label& label) { return !is_hash_label(label.key); });
  const bool is_partial = object.update && !object.workload.selector && !reads_others() &&
                          !pod.images.empty() &&
                          (!has_labels || std::ranges::count(pod.images, "") > 0);
  applied_.push_back({pod.namespace_name, pod.workload_kind, pod.name, pod.place,
                      !object.names_namespace && namespace_.empty(), is_partial, manifests_,
                      object.workload.selector});
}

void ObjectReader::add_owned_workloads() {
  std::set<std::string> titles;
  for (const Applied& each : applied_) {
    if (!each.is_asked || !each.title.empty()) continue;
    titles.insert(object_title(each.kind, each.namespace_name, each.name));
  }
  for (const ReadObject& each : owned_) {
    titles.insert(object_title(each.pod.workload_kind, each.pod.namespace_name, each.pod.name));
  }
  for (ReadObject& each : std::exchange(owned_, {})) {
    const schedule::ControllerReference owner =
        each.owner.value_or(schedule::ControllerReference());
    if (!titles.contains(object_title(owner.kind, each.pod.namespace_name, owner.name))) {
      each.owner.reset();
      note_applied(each);
    }
    add_workload(std::move(each));
  }
}

void ObjectReader::doubt_namespace(const std::string& title, const std::string& own, bool guessed,
                                   std::string_view fact,
                                   const std::set<std::string_view>& others) {
  std::string& doubt = snapshot_.record.namespace_doubt;
  if (!doubt.empty() || others.empty() || others.contains(own)) return;
  const std::string_view meant = others.size() == 1 ? *others.begin() : "NAME";
  if (guessed) {
    doubt = fmt::format(
        "{} names no namespace, so it counts as new in default, but {} in {}; pass -n {}", title,
        fact, *others.begin(), meant);
  } else if (!has_namespace(snapshot_, own)) {
    doubt = fmt::format(
        "{} counts as new in {}, a namespace that the input lacks, but {} in {}; {}, or add the "
        "Namespace to the manifests",
        title, own, fact, *others.begin(),
        own == namespace_ ? fmt::format("pass -n {}", meant) : "correct its namespace");
  }
}

void ObjectReader::match_target(const Applied& target, const std::set<std::string_view>& namespaces,
                                const std::vector<std::string_view>& names) {
  if (namespaces.contains(target.namespace_name)) return;
  if (!namespaces.empty() && (target.guessed || !has_namespace(snapshot_, target.namespace_name))) {
    return doubt_namespace(target.title, target.namespace_name, target.guessed, "its target runs",
                           namespaces);
  }
  const std::string_view meant = namespaces.empty() ? nearest_name(target.name, names) : "";
  // An object of a kind that is not read may be there all the same.
  if (!target.is_asked || (meant.empty() && !object_kind("", target.kind))) return;
  note_error({{.place = target.place,
               .message = fmt::format("neither the input nor the manifests have a {} {} in {}",
                                      visible_text(target.kind), tightfit::quoted(target.name),
                                      visible_text(target.namespace_name)),
               .field = "spec.scaleTargetRef.name",
               .object = target.title},
              true,
              false,
              std::string(meant)});
}

void ObjectReader::match_manifests() {
  if (applied_.empty()) return;
  // By kind and name.
  std::map<std::pair<std::string_view, std::string_view>, std::set<std::string_view>> namespaces;
  for (const SnapshotPod& pod : snapshot_.pods) {
    if (pod.is_new && !pod.has_workload) continue;
    const WorkloadName own = workload_name(pod);
    if (!own.kind.empty()) namespaces[{own.kind, own.name}].insert(own.namespace_name);
  }
  for (const UpdateStrategy& each : snapshot_.updates) {
    if (each.created) namespaces[{each.kind, each.name}].insert(each.namespace_name);
  }
  // What an autoscaler can meet once the manifests are applied.
  auto targets = namespaces;
  for (const Workload& each : snapshot_.workloads) {
    targets[{each.kind, each.name}].insert(each.namespace_name);
  }
  std::set<std::string_view> applied_to;
  for (const Applied& each : applied_) {
    if (!each.title.empty()) continue;
    targets[{each.kind, each.name}].insert(each.namespace_name);
    applied_to.insert(each.namespace_name);
  }
  std::map<std::string_view, std::vector<std::string_view>> names;  // by kind
  for (const auto& [workload, spaces] : targets) names[workload.first].push_back(workload.second);
  if (!guessed_limits_.empty()) {
    doubt_namespace("a " + guessed_limits_, "default", true, "the workloads are", applied_to);
  }

  for (const Applied& each : applied_) {
    if (!each.title.empty()) {
      match_target(each, targets[{each.kind, each.name}], names[each.kind]);
      continue;
    }
    const std::set<std::string_view>& running = namespaces[{each.kind, each.name}];
    const bool is_update = running.contains(each.namespace_name);
    doubt_namespace(object_title(each.kind, "", each.name), each.namespace_name, each.guessed,
                    "one runs", running);
    Finding finding{.place = each.place,
                    .field = "spec.selector",
                    .object = object_title(each.kind, each.namespace_name, each.name)};
    const auto before = stored_selectors_.find(finding.object);
    if (each.is_partial && (is_update || (each.guessed && !running.empty()))) {
      finding.message = fmt::format("required; {}", kRenderPatch);
      if (each.is_asked) {
        report(with_object(finding));
      } else {
        note_error({finding, true});
      }
    } else if (each.is_asked && each.selector && before != stored_selectors_.end() &&
               before->second != each.selector) {
      finding.message = "differs from that of the running one, and is immutable";
      note_error({finding});
    }
  }
}

void ObjectReader::settle_manifest_errors() {
  std::vector<ManifestError>& all = snapshot_.record.manifest_errors;
  if (!snapshot_.errors.empty()) {
    // A misspelt field is often why a required one is missing.
    std::vector<Finding> causes;
    for (const ManifestError& each : all) {
      if (each.misread) causes.push_back(with_object(with_hint(each)));
    }
    snapshot_.errors.insert(snapshot_.errors.begin(), causes.begin(), causes.end());
  } else if (is_later_release(snapshot_.record.version)) {
    for (const ManifestError& each : all) {
      if (each.may_be_new) snapshot_.warnings.push_back(with_object(with_hint(each)));
    }
    std::erase_if(all, [](const ManifestError& each) { return each.may_be_new; });
  }
}

}  // namespace tightfit
