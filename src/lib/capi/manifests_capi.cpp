// SPDX-License-Identifier: Apache-2.0
// Pods and nodes from YAML or JSON.
#include <utility>

#include "capi/guard.hpp"
#include "capi/named_handles.hpp"
#include "manifest/pods_and_nodes.hpp"

struct tightfit_manifests {
  tightfit::capi::HandleMark mark{tightfit::capi::HandleKind::kManifests};
  tightfit::PodsAndNodes objects;
  tightfit::capi::LiveHandle<tightfit::capi::ScoringLibrary> live{};
};

namespace tightfit::capi {
namespace {

static_assert(TIGHTFIT_MAX_MANIFEST_BYTES == kManifestLimits.text_bytes);

bool is_manifests(const tightfit_manifests* handle) noexcept {
  return handle != nullptr && handle->mark.is(HandleKind::kManifests);
}

}  // namespace

// Within a namespace, GCC does not take the visibility from the header.
extern "C" {

TIGHTFIT_API tightfit_status tightfit_manifests_new(tightfit_semantics semantics, const char* text,
                                                    size_t text_length, int32_t are_stored,
                                                    tightfit_manifests** out_manifests,
                                                    tightfit_finding* finding,
                                                    tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    const auto release = to_semantics(semantics);
    if (!release) return invalid_argument(error, "semantics is not a known Kubernetes version");
    if (!text_given(text, text_length) || out_manifests == nullptr) {
      return invalid_argument(error, "text or out_manifests is NULL");
    }
    auto read = read_pods_and_nodes({text, text_length}, *release, are_stored != 0);
    if (!read.ok()) {
      const Finding& why = read.status();
      if (finding != nullptr) write_finding(why, *finding);
      return fail(error, StatusCode::kInvalidArgument, field_and_message(why), why.place.line,
                  why.place.column);
    }
    *out_manifests = new tightfit_manifests{.objects = std::move(read.value())};
    return TIGHTFIT_OK;
  });
}

TIGHTFIT_API void tightfit_manifests_free(tightfit_manifests* manifests) noexcept {
  if (is_manifests(manifests)) delete manifests;
}

TIGHTFIT_API const char* tightfit_manifests_pod_name(const tightfit_manifests* manifests,
                                                     size_t index, const char** out_namespace,
                                                     const char** out_node_name) noexcept {
  if (!is_manifests(manifests) || index >= manifests->objects.pods.size()) return nullptr;
  const schedule::Pod& pod = manifests->objects.pods[index].in(kDefaultSemantics);
  if (out_namespace != nullptr) *out_namespace = pod.namespace_name.c_str();
  if (out_node_name != nullptr) *out_node_name = pod.node_name.c_str();
  return pod.name.c_str();
}

TIGHTFIT_API const char* tightfit_manifests_node_name(const tightfit_manifests* manifests,
                                                      size_t index) noexcept {
  if (!is_manifests(manifests) || index >= manifests->objects.nodes.size()) return nullptr;
  return manifests->objects.nodes[index].name.c_str();
}

TIGHTFIT_API tightfit_status tightfit_manifests_pod(const tightfit_manifests* manifests,
                                                    size_t index, tightfit_pod** out_pod,
                                                    tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (out_pod == nullptr) return invalid_argument(error, "out_pod is NULL");
    if (tightfit_manifests_pod_name(manifests, index, nullptr, nullptr) == nullptr) {
      return invalid_argument(error, "the manifests have no pod with this index");
    }
    *out_pod = new tightfit_pod{.pod = manifests->objects.pods[index]};
    return TIGHTFIT_OK;
  });
}

TIGHTFIT_API tightfit_status tightfit_manifests_node(const tightfit_manifests* manifests,
                                                     size_t index, tightfit_node** out_node,
                                                     tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (out_node == nullptr) return invalid_argument(error, "out_node is NULL");
    if (tightfit_manifests_node_name(manifests, index) == nullptr) {
      return invalid_argument(error, "the manifests have no node with this index");
    }
    *out_node = new tightfit_node{.node = manifests->objects.nodes[index].node};
    return TIGHTFIT_OK;
  });
}

}  // extern "C"

}  // namespace tightfit::capi
