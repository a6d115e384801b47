// SPDX-License-Identifier: Apache-2.0
#include "kube/source/stored_record.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <vector>

#include "api/object_fields.hpp"
#include "base/names.hpp"
#include "kube/objects/cluster_release.hpp"
#include "kube/source/input_gaps.hpp"

namespace tightfit {
namespace {

constexpr int kSnapshotVersion = 1;

Finding unknown_snapshot(const char* field, const Value& version, std::string_view known) {
  return {.message = fmt::format("unknown snapshot version {}; this release of tightfit reads {}",
                                 tightfit::quoted(version.text), known),
          .field = field,
          .offset = version.offset};
}

bool is_unknown_list_version(const Value& list, const std::string& version) {
  const Value* const kind = list.find("kind");
  const std::string_view group = api_group(version);
  const bool plain = kind != nullptr && kind->text == "List" && group.empty();
  return group == "tightfit.dev" || (plain && !version.empty() && version != "v1");
}

}  // namespace

std::string stored_record_member(const InputRecord& record, bool redacted) {
  nlohmann::ordered_json stored = {{"version", kSnapshotVersion}};
  if (!record.version.empty()) {
    stored["release"] = record.version;
    stored["releaseFrom"] = record.version_source;
  }
  if (!record.provider.empty()) stored["provider"] = record.provider;
  if (record.listed_pods) stored["listedPods"] = *record.listed_pods;
  if (record.listed_devices) stored["listedDevices"] = *record.listed_devices;
  for (const InputGap& gap : record.gaps) {
    const GapTraits& traits = gap_traits(gap.reason);
    stored["missing"].push_back(
        {{"reason", traits.name},
         {"message", redacted ? std::string(traits.summary) : gap.message}});
  }
  if (stored.size() == 1) return "";
  return fmt::format(R"("snapshot":{},)",
                     stored.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace));
}

std::optional<Finding> read_stored_record(const Value& list, InputRecord& record) {
  const Value* const api_version = list.find("apiVersion");
  if (api_version != nullptr && is_unknown_list_version(list, api_version->text)) {
    return unknown_snapshot("apiVersion", *api_version, "a List of v1");
  }
  const Value* const stored = list.find("snapshot");
  if (stored == nullptr) return std::nullopt;
  const Value* const version = stored->find("version");
  if (version != nullptr && !(version->integral && version->integer == kSnapshotVersion)) {
    return unknown_snapshot("snapshot.version", *version, std::to_string(kSnapshotVersion));
  }

  std::vector<Finding> errors;
  ValueReport report(errors, stored->offset);
  ObjectFields<ValueNode, ValueReport> fields(kDefaultSemantics, report);
  const FieldPath root;
  const FieldPath path = root.child("snapshot");
  const auto [release, source, pods, devices, missing, provider] = fields.members<6>(
      ValueNode(stored, true), path,
      {"release", "releaseFrom", "listedPods", "listedDevices", "missing", "provider"});
  if (provider.kind() != ValueKind::kNull) {
    record.provider = fields.text(provider, path.child("provider"));
  }
  if (release.kind() != ValueKind::kNull) {
    record.version = minor_release(fields.text(release, path.child("release")));
    if (record.version.empty()) report.wrong(release, path.child("release"), "one such as 1.34");
    const std::string_view from = fields.text(source, path.child("releaseFrom"));
    record.version_source = from == "kubelet" || from == "kube-scheduler" ? from : "server";
  }
  if (const auto count = fields.count(pods, path.child("listedPods"))) {
    record.listed_pods = static_cast<std::size_t>(*count);
  }
  if (devices.kind() != ValueKind::kNull) {
    record.listed_devices = fields.flag(devices, path.child("listedDevices"));
  }
  fields.items(missing, path.child("missing"), [&](const ValueNode& item, const FieldPath& at) {
    const auto [reason, message] = fields.members<2>(item, at, {"reason", "message"});
    // A reason that a later release has added counts as one of the gravest.
    add_gap(record, {parse_gap_reason(fields.text(reason, at.child("reason")))
                         .value_or(GapReason::kListingFailed),
                     std::string(fields.text(message, at.child("message"))),
                     "take the snapshot again, from the whole cluster"});
  });
  if (errors.empty()) return std::nullopt;
  return errors.front();
}

}  // namespace tightfit
