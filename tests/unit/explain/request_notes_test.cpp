// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "explain/request_explanation.hpp"
#include "support/snapshot_text.hpp"

namespace tightfit {
namespace {

// The notes on a pod with these `resources` in its container or, with `whole`, in its spec.
std::string notes_on(const std::string& resources, bool whole = false) {
  const std::string spec = whole ? "{resources: " + resources + ", containers: [{name: app}]}"
                                 : "{containers: [{name: app, resources: " + resources + "}]}";
  const Snapshot snapshot =
      testing::read_text("kind: Pod\napiVersion: v1\nmetadata: {name: a}\nspec: " + spec);
  EXPECT_EQ(testing::lines(snapshot.errors), "");
  std::string text;
  for (const std::string& note : request_notes(snapshot.pods.at(0).pod, kDefaultSemantics)) {
    text += (text.empty() ? "" : "\n") + note;
  }
  return text;
}

// Results and limits as in ValidatePodSpec of Kubernetes 1.37.
TEST(RequestNotes, TellWhatTheApiServerRefuses) {
  const std::string standard =
      "must be cpu, memory, ephemeral-storage, hugepages-SIZE or begin with a domain, as "
      "nvidia.com/gpu does";
  const std::pair<std::string, std::string> cases[] = {
      {"{requests: {gpu: 1}}", "requests gpu 1, which the API server refuses: " + standard},
      {"{limits: {CPU: 1}}", "requests CPU 1, which the API server refuses: " + standard},
      {"{limits: {nvidia.com/gpu: 1.5}}",
       "requests nvidia.com/gpu 1500m, which the API server refuses: must be an integer"},
      {"{requests: {nvidia.com/gpu: 1}}",
       "requests nvidia.com/gpu 1, which the API server refuses: must have the same limit, got "
       "none"},
      {"{requests: {nvidia.com/gpu: 1}, limits: {nvidia.com/gpu: 2}}",
       "requests nvidia.com/gpu 1, which the API server refuses: must equal the limit 2"},
      {"{requests: {cpu: 2}, limits: {cpu: 1}}",
       "requests cpu 2, which the API server refuses: must not be above the limit 1"},
      {"{requests: {Nvidia.com/gpu: 1}, limits: {Nvidia.com/gpu: 1}}",
       "requests Nvidia.com/gpu 1, which the API server refuses: the part before '/' must be a "
       "lower-case DNS subdomain"},
      {"{requests: {memory: 512m}}", "requests memory 512m, which is 1 byte"},
  };
  for (const auto& [resources, note] : cases) {
    EXPECT_EQ(notes_on(resources), "container app " + note) << resources;
  }
  EXPECT_EQ(notes_on("{requests: {ephemeral-storage: 1Gi}}", true),
            "the pod as a whole requests ephemeral-storage 1Gi, which the API server refuses: "
            "must be cpu, memory or hugepages-SIZE for a pod");
}

TEST(RequestNotes, TellWhereThePodRequestsLessThanItsContainers) {
  const auto notes = [](const std::string& whole) {
    const Snapshot snapshot = testing::read_text(
        "kind: Pod\napiVersion: v1\nmetadata: {name: a}\nspec:\n  overhead: {cpu: 1}\n"
        "  resources: {requests: {cpu: " +
        whole +
        "}}\n  containers:\n"
        "  - {name: a, resources: {requests: {cpu: 1, memory: 1Gi}}}\n"
        "  - {name: b, resources: {requests: {cpu: 500m}}}\n");
    return request_notes(snapshot.pods.at(0).pod, kDefaultSemantics);
  };
  EXPECT_EQ(notes("1"),
            std::vector<std::string>{"the pod as a whole requests cpu 1, which the API server "
                                     "refuses: must not be below the 1500m of its containers"});
  EXPECT_EQ(notes("1500m"), std::vector<std::string>{});
}

TEST(RequestNotes, TellWhereAContainerHasAHigherLimitThanThePod) {
  const auto notes = [](const std::string& whole) {
    const Snapshot snapshot = testing::read_text(
        "kind: Pod\napiVersion: v1\nmetadata: {name: a}\nspec:\n  resources: {limits: {cpu: " +
        whole +
        "}}\n  initContainers:\n"
        "  - {name: i, resources: {requests: {cpu: 1}, limits: {cpu: 9}}}\n  containers:\n"
        "  - {name: a, resources: {requests: {cpu: 1}, limits: {cpu: 2, memory: 1Gi}}}\n"
        "  - {name: b, resources: {requests: {cpu: 500m}, limits: {cpu: 3}}}\n");
    return request_notes(snapshot.pods.at(0).pod, kDefaultSemantics);
  };
  EXPECT_EQ(notes("2"),
            std::vector<std::string>{"the pod as a whole limits cpu to 2, which the API server "
                                     "refuses: must not be below the 3 of container b"});
  EXPECT_EQ(notes("3"), std::vector<std::string>{});
}

TEST(RequestNotes, AreSilentOnWhatIsRight) {
  for (const char* resources :
       {"{}", "{claims: [{name: x}]}", "{requests: {cpu: 100m, memory: 1Gi}, limits: {cpu: 2}}",
        "{limits: {nvidia.com/gpu: 2, hugepages-2Mi: 4Mi, memory: 1Gi}}",
        "{requests: {a.kubernetes.io/b: 1}, limits: {a.kubernetes.io/b: 2}}",
        "{requests: {memory: 0, ephemeral-storage: 1Ki}}"}) {
    EXPECT_EQ(notes_on(resources), "") << resources;
  }
  EXPECT_EQ(notes_on("{requests: {cpu: 1}, limits: {cpu: 2}}", true), "");
}

}  // namespace
}  // namespace tightfit
