// SPDX-License-Identifier: Apache-2.0
#include "hpa/input/usage_reader.hpp"

namespace tightfit::hpa {
namespace {

class UsageReader final : public ClusterReader {
 public:
  using ClusterReader::ClusterReader;

 private:
  bool reads_others() const override { return false; }
  bool reads_kind(std::string_view kind) const override {
    return kind.starts_with("\"PodMetrics") || kind.starts_with("\"HorizontalPodAutoscaler");
  }
};

}  // namespace

Cluster read_with_usage(const SnapshotInputs& inputs, Semantics semantics, Progress* progress) {
  Cluster cluster;
  const LoadOptions options{
      .semantics = semantics, .rules = release_rules(semantics), .past_versions = true};
  UsageReader reader(options, cluster);
  read_inputs(inputs, reader, cluster.objects, progress,
              {{"get", "horizontalpodautoscalers", "--all-namespaces", "--output=json"},
               {"get", "--raw", kPodMetricsPath}});
  return cluster;
}

}  // namespace tightfit::hpa
