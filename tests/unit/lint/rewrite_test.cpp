// SPDX-License-Identifier: Apache-2.0
#include "lint/rewrite.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace tightfit {
namespace {

std::string rewritten(std::string_view text, std::string_view wanted) {
  return rewrite_document(text, read_tree(wanted)).value_or("refused");
}

TEST(Rewrite, LeavesATextThatSaysItAlready) {
  EXPECT_EQ(rewritten("b:   'x'  # why\na: 0x10", "a: 16\nb: x"), "b:   'x'  # why\na: 0x10");
}

TEST(Rewrite, AddsEntriesInTheStyleOfTheirNeighbors) {
  EXPECT_EQ(rewritten("a:\n- x: 1 # one\n# on b\nb: 2", "a: [{x: 1, z: [p, q]}, {w: 1}]\nb: 2"),
            "a:\n- x: 1 # one\n  z: [p, q]\n- w: 1\n# on b\nb: 2\n");
  EXPECT_EQ(rewritten("a: {x: 1}\r\n", "a: {w: 0, x: 1}\nb: {c: 1}"),
            "a: {w: 0, x: 1}\r\nb:\r\n  c: 1\r\n");
  EXPECT_EQ(rewritten("{\n  \"a\": 1\n}\n", "a: 1\nb: [x]"),
            "{\n  \"a\": 1,\n  \"b\": [\"x\"]\n}\n");
}

TEST(Rewrite, FillsEmptyValues) {
  for (const char* empty : {"a: # none\n", "a: [] # none\n", "a: null # none\n"}) {
    EXPECT_EQ(rewritten(empty, "a: [{b: 1}]"), "a: # none\n  - b: 1\n");
  }
}

TEST(Rewrite, MatchesItemsByNameAndKeepsTheCommentsOfRemovedOnes) {
  EXPECT_EQ(rewritten("- name: a # first\n- name: b\n  v: 1 # second\n", "- {name: b, v: 2}"),
            "# first\n- name: b\n  v: 2 # second\n");
  EXPECT_EQ(rewritten("- a: 1\n  b: 2\n", "- b: 2"), "- b: 2\n");
}

TEST(Rewrite, KeepsAnAliasOnlyIfItChangesWithItsAnchor) {
  const std::string text = "a: &same\n  x: 1\nb: *same\n";
  EXPECT_EQ(rewritten(text, "a: {x: 2}\nb: {x: 2}"), "a: &same\n  x: 2\nb: *same\n");
  EXPECT_EQ(rewritten(text, "a: {x: 2}\nb: {x: 1}"), "a: &same\n  x: 2\nb:\n  x: 1\n");
  EXPECT_EQ(rewritten(text, "a: {x: 1}\nb: {x: 2}"), "a: &same\n  x: 1\nb:\n  x: 2\n");
}

TEST(Rewrite, WritesOutAMergeThatWouldChange) {
  EXPECT_EQ(rewritten("a: &base {x: 1}\nb:\n  <<: *base\n  z: 1\n", "a: {x: 2}\nb: {x: 1, z: 1}"),
            "a: &base {x: 2}\nb:\n  x: 1\n  z: 1\n");
}

TEST(Rewrite, RefusesToRemoveAnAnchorThatIsInUse) {
  EXPECT_EQ(rewritten("a: &one 1\nb: *one\n", "b: 1"), "refused");
}

TEST(Rewrite, NestsADocumentWithItsComments) {
  EXPECT_EQ(nested_document("# above\r\n---\r\na: 1 # beside\r\n# below\r\n---\r\nb: 2\r\n", 2),
            "  # above\n  a: 1 # beside\n  # below\n");
}

}  // namespace
}  // namespace tightfit
