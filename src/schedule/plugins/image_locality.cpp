// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <utility>

#include "core/arithmetic.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::schedule {
namespace {

constexpr std::int64_t kMebibyte = 1024 * 1024;
constexpr std::int64_t kLeast = 23 * kMebibyte;
constexpr std::int64_t kMostPerImage = 1000 * kMebibyte;

// An image that some nodes have, and its score: its size times the share of the nodes that have it.
struct KnownImage {
  TextId name = 0;
  std::int64_t worth = 0;
};

class ImageScorer : public NodeScorer {
 public:
  ImageScorer(const Cycle& cycle, std::vector<KnownImage> images, std::int64_t most)
      : cycle_(cycle), images_(std::move(images)), most_(most) {}

  std::int64_t score(NodeId node) const override {
    const std::vector<TextId>& there = cycle_.cluster.node(node).images;
    std::int64_t sum = 0;
    for (const KnownImage& image : images_) {
      if (std::binary_search(there.begin(), there.end(), image.name)) {
        sum = saturating_add(sum, image.worth);
      }
    }
    // Not std::clamp: for a pod without images most_ is below kLeast.
    sum = sum < kLeast ? kLeast : std::min(sum, most_);
    return kMaxNodeScore * (sum - kLeast) / (most_ - kLeast);
  }

 private:
  const Cycle& cycle_;
  std::vector<KnownImage> images_;
  std::int64_t most_;
};

}  // namespace

std::string normalized_image_name(const std::string& image) {
  const auto place = [&](char c) {
    const std::size_t found = image.rfind(c);
    return found == std::string::npos ? -1 : static_cast<std::ptrdiff_t>(found);
  };
  return place(':') <= place('/') ? image + ":latest" : image;
}

ScorePlan score_image_locality(const Cycle& cycle) {
  const Cluster& cluster = cycle.cluster;
  const Semantics semantics = cycle.profile.semantics;
  std::vector<KnownImage> known;
  const auto add = [&](const std::vector<std::string>& images) {
    for (const std::string& image : images) {
      const TextId name = cycle.texts().find(normalized_image_name(image));
      const ImageState* state = cluster.image(name);
      if (state == nullptr) continue;
      const double spread =
          static_cast<double>(state->nodes) / static_cast<double>(cluster.node_count());
      known.push_back({name, static_cast<std::int64_t>(static_cast<double>(state->size) * spread)});
    }
  };
  add(cycle.pod.images);
  std::size_t count = cycle.pod.images.size();
  // Image volumes are scored since 1.36, and are part of the count since 1.37.
  if (semantics >= Semantics::k136) add(cycle.pod.volume_images);
  if (semantics >= Semantics::k137) count += cycle.pod.volume_images.size();
  const std::int64_t most = kMostPerImage * static_cast<std::int64_t>(count);
  const bool on_no_node = known.empty();
  return {{}, std::make_unique<ImageScorer>(cycle, std::move(known), most), on_no_node};
}

std::uint64_t image_state(const Cluster& cluster, const Pod& pod) {
  std::uint64_t all = 0;
  for (const auto* images : {&pod.images, &pod.volume_images}) {
    for (const std::string& image : *images) {
      const ImageState* state =
          cluster.image(cluster.facts().texts().find(normalized_image_name(image)));
      all = mix(all, state != nullptr ? state->changed + 1 : 0);
    }
  }
  return all;
}

}  // namespace tightfit::schedule
