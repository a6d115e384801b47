// SPDX-License-Identifier: Apache-2.0
#include "hpa/lint/autoscaler_lint.hpp"

#include <gtest/gtest.h>

#include "support/cluster_text.hpp"

namespace tightfit::hpa::lint_test {
namespace {

constexpr std::string_view kSurroundings = R"(kind: Deployment
metadata: {name: web, namespace: shop, uid: u}
spec:
  replicas: 4
  selector: {matchLabels: {app: web}}
  template: {spec: {containers: [{name: app, resources: {requests: {cpu: 500m}, limits: {cpu: 8}}}]}}
---
kind: Node
metadata: {name: node-a}
status: {allocatable: {cpu: 4}}
---
kind: Pod
metadata: {name: web-0, namespace: shop, labels: {app: web}}
spec: {nodeName: node-a, containers: [{name: app, resources: {requests: {cpu: 500m}, limits: {cpu: 8}}}]}
status: {phase: Running}
---
kind: PodMetrics
metadata: {name: web-0, namespace: shop}
timestamp: "2026-12-01T08:00:00Z"
window: 30s
containers: [{name: app, usage: {cpu: 290m}}]
---
)";

// The findings on an autoscaler with this spec.
std::string lint_of(const std::string& spec, const std::string& annotations = "",
                    const std::string& surroundings = std::string(kSurroundings)) {
  Cluster cluster;
  const std::string text = surroundings +
                           "apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\n"
                           "metadata: {name: web, namespace: shop" +
                           annotations +
                           "}\nspec:\n  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, "
                           "name: web}\n" +
                           spec;
  for (const Finding& finding : read_cluster(text, "f", {}, cluster)) {
    ADD_FAILURE() << to_string(finding);
  }
  std::string lines;
  for (const Finding& finding : lint(cluster, ControllerConfig{})) {
    EXPECT_EQ(finding.object, "shop/web");
    EXPECT_GT(finding.place.line, 20u);
    lines += std::string(finding.rule->name) + ": " + finding.field + ": " + finding.message + "\n";
  }
  return lines;
}

std::string cpu(int percent) {
  return "  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, "
         "averageUtilization: " +
         std::to_string(percent) + "}}}]\n";
}

TEST(Lint, SaysNothingOfASoundOne) {
  EXPECT_EQ(lint_of("  minReplicas: 2\n  maxReplicas: 8\n" + cpu(90)), "");
}

// `count` replicas that all use as much of a resource of which they request 1000 milli.
std::string busy(int count, const std::string& resource, const std::string& usage) {
  std::string text =
      "kind: Deployment\nmetadata: {name: web, namespace: shop, uid: u}\n"
      "spec: {replicas: " +
      std::to_string(count) + ", selector: {matchLabels: {app: web}}}\n---\n";
  for (int i = 0; i < count; ++i) {
    const std::string name = "{name: web-" + std::to_string(i) + ", namespace: shop";
    text += "kind: Pod\nmetadata: " + name +
            ", labels: {app: web}}\nspec: {containers: [{name: app, "
            "resources: {requests: {" +
            resource +
            ": 1}}}]}\n"
            "status: {phase: Running, startTime: \"2026-12-01T07:00:00Z\", conditions: [{type: "
            "Ready, status: \"True\", lastTransitionTime: \"2026-12-01T07:00:00Z\"}]}\n---\n"
            "kind: PodMetrics\nmetadata: " +
            name +
            "}\ntimestamp: \"2026-12-01T08:00:00Z\"\n"
            "containers: [{name: app, usage: {" +
            resource + ": " + usage + "}}]\n---\n";
  }
  return text;
}

TEST(Lint, MinimumThatOnlyHistoryKeepsAway) {
  const std::string range = "  minReplicas: 2\n  maxReplicas: 8\n";
  const auto memory = [&](int count, const std::string& usage) {
    return lint_of(range +
                       "  metrics: [{type: Resource, resource: {name: memory, target: {type: "
                       "Utilization, averageUtilization: 60}}}]\n",
                   "", busy(count, "memory", usage));
  };
  const auto of_cpu = [&](int count, const std::string& usage) {
    return lint_of(range + cpu(60), "", busy(count, "cpu", usage));
  };
  EXPECT_EQ(memory(3, "500m"),
            "unreachable-minimum: spec.metrics[0]: 3 replicas come down to minReplicas 2 only at "
            "40 % or less and stay at the current 50 %, at which 2 would stay as well\n");
  EXPECT_EQ(memory(3, "400m"), "");  // scales down
  EXPECT_EQ(memory(3, "700m"), "");  // scales up
  EXPECT_EQ(memory(7, "600m"), "");  // does not show the usage of 3 replicas
  // 43 % of three pods are 64 % of two, within the tolerance; 50 % would be 75 %, too much.
  EXPECT_NE(of_cpu(3, "430m"), "");
  EXPECT_EQ(of_cpu(3, "500m"), "");
  EXPECT_EQ(of_cpu(3, "600m"), "");
}

TEST(Lint, UnreachableMinimum) {
  EXPECT_EQ(lint_of("  minReplicas: 2\n  maxReplicas: 8\n  behavior: {scaleDown: {selectPolicy: "
                    "Disabled}}\n" +
                    cpu(90)),
            "unreachable-minimum: spec.behavior.scaleDown.selectPolicy: Disabled: the count never "
            "comes down to minReplicas 2\n");
  EXPECT_EQ(lint_of("  minReplicas: 2\n  maxReplicas: 8\n  behavior: {scaleDown: {tolerance: "
                    "1.5}}\n" +
                    cpu(90)),
            "unreachable-minimum: spec.behavior.scaleDown.tolerance: no usage is below 1 - 1.5 of "
            "the target: the count never comes down to minReplicas 2\n");
}

TEST(Lint, ToleranceOverStep) {
  EXPECT_EQ(lint_of("  minReplicas: 2\n  maxReplicas: 40\n" + cpu(90)),
            "tolerance-over-step: spec.maxReplicas: at 40 replicas the tolerance is wider than "
            "one: load worth 4 more or 4 fewer changes nothing\n");
  EXPECT_EQ(lint_of("  minReplicas: 2\n  maxReplicas: 40\n  behavior: {scaleUp: {tolerance: 0.2}, "
                    "scaleDown: {tolerance: 0.02}}\n" +
                    cpu(90)),
            "tolerance-over-step: spec.behavior.scaleUp.tolerance: at 40 replicas the tolerance is "
            "wider than one: load worth 8 more changes nothing\n");
  // The count is fixed.
  EXPECT_EQ(lint_of("  minReplicas: 40\n  maxReplicas: 40\n" + cpu(90)), "");
  EXPECT_EQ(lint_of("  minReplicas: 2\n  maxReplicas: 40\n  behavior: {scaleUp: {tolerance: 0.01}, "
                    "scaleDown: {tolerance: 0.02}}\n" +
                    cpu(90)),
            "");
}

TEST(Lint, MissingRequest) {
  EXPECT_EQ(lint_of("  minReplicas: 2\n  maxReplicas: 8\n  metrics: [{type: Resource, resource: "
                    "{name: memory, target: {type: Utilization, averageUtilization: 50}}}]\n")
                .substr(0, 48),
            "missing-request: spec.metrics[0]: container app ");
  EXPECT_EQ(lint_of("  minReplicas: 2\n  maxReplicas: 8\n  metrics: [{type: ContainerResource, "
                    "containerResource: {name: cpu, container: api, target: {type: Utilization, "
                    "averageUtilization: 50}}}]\n")
                .substr(0, 20),
            "container-not-found:");
}

// Admission adds requests and containers. So if there are pods, the template is ignored.
TEST(Lint, PodsAreJudgedAsAdmissionLeftThem) {
  const std::string metrics =
      "  minReplicas: 1\n  maxReplicas: 8\n  metrics:\n"
      "  - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: "
      "50}}}\n"
      "  - {type: ContainerResource, containerResource: {name: cpu, container: proxy, target: "
      "{type: "
      "Utilization, averageUtilization: 50}}}\n";
  const std::string workload =
      std::string(20, '\n') +  // lint_of() looks for the positions of the autoscaler
      "kind: Deployment\nmetadata: {name: web, namespace: shop}\nspec: {selector: {matchLabels: "
      "{app: web}}, template: {spec: {containers: [{name: c}]}}}\n---\n";
  const std::string pod =
      "kind: Pod\nmetadata: {name: web-0, namespace: shop, labels: {app: web}}\n"
      "spec: {containers: [{name: c, resources: {requests: {cpu: 200m}}}, {name: proxy, resources: "
      "{requests: {cpu: 100m}}}]}\nstatus: {phase: Running}\n---\n";
  EXPECT_EQ(
      lint_of(metrics, "", workload),
      "missing-request: spec.metrics[0]: container c of pod web has no cpu request: the "
      "metric fails at every sync\n"
      "container-not-found: spec.metrics[1]: pod web has no container proxy: the metric fails "
      "at every sync\n");
  EXPECT_EQ(lint_of(metrics, "", workload + pod), "");
  // Without the workload its pods and the number of replicas are not known.
  std::string others = std::string(20, '\n');
  for (int i = 0; i < 9; ++i) {
    others += "kind: Pod\nmetadata: {name: other-" + std::to_string(i) +
              ", namespace: shop}\nspec: {containers: [{name: x}]}\n---\n";
  }
  EXPECT_EQ(lint_of(metrics, "", others), "");
}

// Both are found, with or without pods and workloads among the inputs.
TEST(Lint, AutoscalersThatBlockEachOther) {
  const auto lines = [](const std::string& text) {
    Cluster cluster;
    EXPECT_TRUE(read_cluster(text, "f", {}, cluster).empty());
    std::string found;
    for (const Finding& finding : lint(cluster, ControllerConfig{})) {
      if (finding.rule != &rules::kSharedTarget) continue;
      found += finding.object + ": " + finding.message + "\n";
    }
    return found;
  };
  const auto autoscaler = [](const std::string& name, const std::string& target) {
    return "apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: " + name +
           "}\nspec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, "
           "name: " +
           target + "}}\n---\n";
  };
  const auto workload = [](const std::string& name, int replicas) {
    return "apiVersion: apps/v1\nkind: Deployment\nmetadata: {uid: u, name: " + name +
           "}\nspec: {replicas: " + std::to_string(replicas) +
           ", selector: {matchLabels: {app: web}}}\n---\n";
  };
  const std::string pod = "kind: Pod\nmetadata: {name: web-0, labels: {app: web}}\n---\n";
  const std::string two = autoscaler("a", "web") + autoscaler("b", "web");
  const std::string blocked =
      "default/a: the autoscaler b selects the same pods: the controller scales for neither of "
      "them\n"
      "default/b: the autoscaler a selects the same pods: the controller scales for neither of "
      "them\n";
  EXPECT_EQ(lines(two), blocked);
  EXPECT_EQ(lines(workload("web", 2) + two), blocked);
  const std::string canary = autoscaler("a", "web") + autoscaler("b", "canary") + pod;
  EXPECT_EQ(lines(workload("web", 2) + workload("canary", 1) + canary), blocked);
  // The controller checks the pods of a target only while it has replicas.
  const std::string later = lines(workload("web", 2) + workload("canary", 0) + canary);
  EXPECT_NE(later.find("default/a: the autoscaler b selects the same pods: once both targets have"),
            std::string::npos);
  EXPECT_NE(later.find("default/b: the autoscaler a selects the same pods: once both targets have"),
            std::string::npos);
  EXPECT_EQ(lines(autoscaler("a", "web") + autoscaler("b", "api")), "");
}

TEST(Lint, StuckAtZero) {
  const std::string queue =
      "  minReplicas: 0\n  maxReplicas: 8\n  metrics: [{type: External, external: {metric: {name: "
      "q}, target: {type: Value, value: 5}}}]\n";
  const std::string expected =
      "stuck-at-zero: spec.behavior.scaleUp.policies: a Percent policy adds nothing to 0 "
      "replicas: once at minReplicas 0 the count stays there\n";
  const auto with = [&](const std::string& up) {
    return lint_of(queue + "  behavior: {scaleUp: {" + up + "}}\n");
  };
  const std::string percent = "{type: Percent, value: 100, periodSeconds: 15}";
  const std::string pods = "{type: Pods, value: 4, periodSeconds: 15}";
  EXPECT_EQ(with("policies: [" + percent + "]"), expected);
  EXPECT_EQ(with("policies: [" + percent + "," + pods + "], selectPolicy: Min"), expected);
  EXPECT_EQ(with("policies: [" + percent + "," + pods + "]"), "");
  EXPECT_EQ(with("selectPolicy: Disabled"),
            "stuck-at-zero: spec.behavior.scaleUp.selectPolicy: Disabled: once at minReplicas 0 "
            "the count stays there\n");
  EXPECT_EQ(lint_of(queue), "");
}

TEST(Lint, TargetTypeDisagrees) {
  EXPECT_EQ(lint_of("  minReplicas: 2\n  maxReplicas: 8\n  metrics: [{type: Resource, resource: "
                    "{name: cpu, target: {type: Value, averageUtilization: 90}}}]\n"),
            "target-type-disagrees: spec.metrics[0].target: type says Value, but the controller "
            "goes by the field that is set and takes it for Utilization\n");
  const auto object = [](const std::string& target) {
    return lint_of(
        "  minReplicas: 2\n  maxReplicas: 8\n  metrics: [{type: Object, object: {metric: {name: "
        "q}, describedObject: {kind: Service, name: s, apiVersion: v1}, target: {" +
        target + "}}}]\n");
  };
  EXPECT_EQ(object("type: Value, averageValue: 5"),
            "target-type-disagrees: spec.metrics[0].target: type says Value, and the field that "
            "it needs is not set: the metric fails at every sync\n");
  EXPECT_EQ(object("type: Value, value: 5, averageValue: 5"),
            "target-type-disagrees: spec.metrics[0].target: value and averageValue are set; type "
            "Value decides, the other is ignored\n");
  EXPECT_EQ(object("type: Value, value: 5"), "");
}

TEST(Lint, LimitBeyondNode) {
  EXPECT_EQ(lint_of("  minReplicas: 4\n  maxReplicas: 8\n" + cpu(60),
                    ", annotations: {tightfit.dev/utilization-basis: Limit}"),
            "limit-beyond-node: spec.metrics[0]: on a node that can allocate 4000 milli of cpu a "
            "pod gets no further than 50 % of its limit; the target is 60 %\n");
  EXPECT_EQ(lint_of("  minReplicas: 4\n  maxReplicas: 8\n" + cpu(50),
                    ", annotations: {tightfit.dev/utilization-basis: Limit}"),
            "");
}

TEST(Lint, AverageDuringSurge) {
  const std::string spec =
      "  minReplicas: 2\n  maxReplicas: 8\n  metrics: [{type: External, external: {metric: {name: "
      "q}, target: {type: AverageValue, averageValue: 5}}}]\n";
  EXPECT_EQ(lint_of(spec),
            "average-during-surge: spec.metrics[0].target.averageValue: the value is divided by "
            "status.replicas, which a rollout of the Deployment raises by maxSurge: the average "
            "drops meanwhile\n");
  std::string recreate(kSurroundings);
  recreate.replace(recreate.find("  replicas: 4"), 0, "  strategy: {type: Recreate}\n");
  EXPECT_EQ(lint_of(spec, "", recreate), "");
}

TEST(Lint, ScaleAndTarget) {
  EXPECT_EQ(lint_of("  minReplicas: 1\n  maxReplicas: 3\n" + cpu(150)),
            "max-below-current: spec.maxReplicas: 3 is less than the 4 current replicas: the next "
            "sync scales down without reading a metric\n");
  std::string other(kSurroundings);
  other.replace(other.find("name: web"), 9, "name: api");
  EXPECT_EQ(
      lint_of("  minReplicas: 2\n  maxReplicas: 8\n" + cpu(90), "", other),
      "target-not-found: spec.scaleTargetRef: apps/v1 Deployment web is not among the inputs\n");
  // No Deployment was fetched at all.
  for (const std::string kind :
       {"kind: StatefulSet", "apiVersion: example.com/v1\nkind: Deployment"}) {
    std::string without(kSurroundings);
    without.replace(without.find("kind: Deployment"), 16, kind);
    EXPECT_EQ(lint_of("  minReplicas: 2\n  maxReplicas: 8\n" + cpu(90), "", without), "") << kind;
  }
}

}  // namespace
}  // namespace tightfit::hpa::lint_test
