/* SPDX-License-Identifier: Apache-2.0 */
/* Policies of plain values: equal to those of a text that says the same, and checked as strictly.
 */
#include <string.h>
#include <tightfit/tightfit.h>

#include "check.h"

static const char kText[] =
    "{\"scoringStrategy\": {\"type\": \"RequestedToCapacityRatio\","
    "\"resources\": [{\"name\": \"example.com/gpu\", \"weight\": 5}, {\"name\": \"cpu\"}],"
    "\"requestedToCapacityRatio\": {\"shape\": [{\"utilization\": 0, \"score\": 2},"
    "{\"utilization\": 80, \"score\": 10}]}}}";
static const char kNames[] = "example.com/gpucpu";
static const tightfit_shape_point kPoints[] = {{0, 2}, {80, 10}, {0, 2}, {80, 10}};

/* The two of kNames. */
static void fill(tightfit_resource resources[2], tightfit_strategy strategy, uint32_t points) {
  const tightfit_resource both[] = {{5, 0, strategy, 15, points}, {1, 0, strategy, 3, points}};
  memcpy(resources, both, sizeof both);
}

static void same_as_from_text(void) {
  tightfit_policy* read = NULL;
  tightfit_policy* made = NULL;
  char texts[2][512];
  size_t lengths[2] = {0, 1};
  CHECK(tightfit_policy_new(kText, strlen(kText), NULL, 0, &read, NULL) == TIGHTFIT_OK);
  tightfit_resource resources[2];
  fill(resources, TIGHTFIT_REQUESTED_TO_CAPACITY_RATIO, 2);
  CHECK(tightfit_policy_new_from(TIGHTFIT_SEMANTICS_K8S_1_36, kNames, strlen(kNames), resources, 2,
                                 kPoints, 4, &made, NULL) == TIGHTFIT_OK);
  CHECK(tightfit_policy_semantics(made) == TIGHTFIT_SEMANTICS_K8S_1_36);
  CHECK(tightfit_policy_json(read, texts[0], 512, &lengths[0], NULL) == TIGHTFIT_OK);
  CHECK(tightfit_policy_json(made, texts[1], 512, &lengths[1], NULL) == TIGHTFIT_OK);
  CHECK(lengths[0] == lengths[1] && memcmp(texts[0], texts[1], lengths[0]) == 0);

  /* The extended resource counts only for a pod that requests it, which its name decides. */
  for (int64_t gpus = 0; gpus < 3; ++gpus) {
    const int64_t allocatable[] = {4, 8000};
    const int64_t allocated[] = {1, 1000};
    const int64_t pod[] = {gpus, 500};
    uint8_t scores[2] = {101, 102};
    CHECK(tightfit_score_node(read, allocatable, allocated, pod, 2, &scores[0], NULL) == 0);
    CHECK(tightfit_score_node(made, allocatable, allocated, pod, 2, &scores[1], NULL) == 0);
    CHECK(scores[0] == scores[1]);
  }
  tightfit_policy_free(read);
  tightfit_policy_free(made);
}

static void refused(const char* what, tightfit_semantics semantics, const char* names,
                    size_t names_length, const tightfit_resource* resources, size_t count,
                    const tightfit_shape_point* points, size_t point_count, const char* place) {
  tightfit_policy* policy = NULL;
  tightfit_error error;
  memset(&error, 0x5a, sizeof error);
  const tightfit_status status = tightfit_policy_new_from(
      semantics, names, names_length, resources, count, points, point_count, &policy, &error);
  if (status != TIGHTFIT_INVALID_ARGUMENT) fprintf(stderr, "%s: status %d\n", what, status);
  CHECK(status == TIGHTFIT_INVALID_ARGUMENT);
  CHECK(error.status == TIGHTFIT_INVALID_ARGUMENT && strlen(error.message) > 0);
  if (strncmp(error.message, place, strlen(place)) != 0) {
    fprintf(stderr, "%s: %s\n", what, error.message);
    CHECK(0);
  }
  CHECK(policy == NULL);
}

static void wrong_arguments(void) {
  tightfit_resource most[2];
  tightfit_resource some[2];
  fill(most, TIGHTFIT_MOST_ALLOCATED, 0);
  refused("release", 99, kNames, 18, most, 2, NULL, 0, "");
  refused("no names", 0, NULL, 18, most, 2, NULL, 0, "");
  refused("short names", 0, kNames, 17, most, 2, NULL, 0, "");
  refused("long names", 0, kNames, 18, most, 1, NULL, 0, "");
  refused("no resources", 0, "", 0, most, 0, NULL, 0, "");
  refused("NULL resources", 0, kNames, 18, NULL, 2, NULL, 0, "");
  refused("1025 resources", 0, kNames, 18, most, 1025, NULL, 0, "");
  refused("NULL points", 0, kNames, 18, most, 2, NULL, 2, "");
  refused("points too many", 0, kNames, 18, most, 2, kPoints, 1, "");
  memcpy(some, most, sizeof some);
  some[1].name_length = UINT32_MAX;
  refused("huge length", 0, kNames, 18, some, 2, NULL, 0, "");
  some[1] = most[1];
  some[1].point_count = UINT32_MAX;
  refused("points too few", 0, kNames, 18, some, 2, kPoints, 2, "");
  CHECK(tightfit_policy_new_from(0, kNames, 18, most, 2, NULL, 0, NULL, NULL) ==
        TIGHTFIT_INVALID_ARGUMENT);
}

/* Values out of range: the message says whose. */
static void wrong_values(void) {
  static const tightfit_shape_point level[] = {{0, 2}, {80, 10}, {5, 0}, {5, 10}};
  static const struct {
    tightfit_resource second;
    const tightfit_shape_point* points;
    const char* place;
  } cases[] = {
      {{1, 0, -1, 3, 0}, kPoints, ""},
      {{1, 0, 6, 3, 0}, kPoints, ""},
      {{0, 0, TIGHTFIT_MOST_ALLOCATED, 3, 0}, kPoints, "resources[1].weight: "},
      {{101, 0, TIGHTFIT_MOST_ALLOCATED, 3, 0}, kPoints, "resources[1].weight: "},
      {{1, 0, TIGHTFIT_MOST_ALLOCATED, 3, 2}, kPoints, "resources[1].shape: "},
      {{1, 0, TIGHTFIT_REQUESTED_TO_CAPACITY_RATIO, 3, 0}, kPoints, "resources[1].shape: "},
      {{1, 0, TIGHTFIT_REQUESTED_TO_CAPACITY_RATIO, 3, 2}, level, "resources[1].shape[1].util"},
      {{1, -1, TIGHTFIT_BEST_FIT, 3, 0}, kPoints, "resources[1].largestNode: "},
      {{1, 1, TIGHTFIT_LEAST_ALLOCATED, 3, 0}, kPoints, "resources[1].largestNode: "},
      {{1, 0, TIGHTFIT_PAIRING, 3, 0}, kPoints, "resources[1].name: "},
      {{1, 0, TIGHTFIT_SCARCE, 3, 0}, kPoints, "resources[1].name: "},
  };
  for (size_t i = 0; i < sizeof cases / sizeof cases[0]; ++i) {
    tightfit_resource both[2];
    fill(both, TIGHTFIT_REQUESTED_TO_CAPACITY_RATIO, 2);
    both[1] = cases[i].second;
    refused("value", 0, kNames, 18, both, 2, cases[i].points, 2 + both[1].point_count,
            cases[i].place);
  }
}

/* Pairing brings cpu and memory along, and keeps a pod away from GPUs that would stay alone. */
static void own_strategies(void) {
  static const tightfit_resource resources[] = {{2, 0, TIGHTFIT_PAIRING, 15, 0},
                                                {1, 96000, TIGHTFIT_BEST_FIT, 3, 0}};
  tightfit_policy* policy = NULL;
  CHECK(tightfit_policy_new_from(0, kNames, 18, resources, 2, NULL, 0, &policy, NULL) == 0);
  CHECK(tightfit_policy_resource_count(policy) == 4);
  const int64_t allocatable[] = {8, 96000, 96000, 768};
  const int64_t allocated[] = {2, 40000, 40000, 200};
  const int64_t pod[] = {0, 8000, 8000, 32};
  uint8_t score = 0;
  CHECK(tightfit_score_node(policy, allocatable, allocated, pod, 4, &score, NULL) == 0);
  CHECK(score == (2 * 75 + 50) / 3);
  tightfit_policy_free(policy);
}

int main(void) {
  same_as_from_text();
  wrong_arguments();
  wrong_values();
  own_strategies();
  CHECK(tightfit_live_handles() == 0);
  return failures > 0;
}
