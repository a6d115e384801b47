// SPDX-License-Identifier: Apache-2.0
#include "api/label_selector.hpp"

#include <gtest/gtest.h>

namespace tightfit::label_selector_test {
namespace {

const schedule::Labels kLabels = {
    {"app", "web"}, {"example.com/tier", "front"}, {"old", ""}, {"rank", "7"}};

TEST(LabelQuery, MatchesAsKubectlDoes) {
  const struct {
    const char* query;
    bool expected;
  } cases[] = {
      {"", true},
      {"app=web", true},
      {"app==web", true},
      {"app=db", false},
      {" app = web , example.com/tier=front ", true},
      {"app=web,example.com/tier=back", false},
      {"app!=web", false},
      {"app!=db", true},
      {"env!=prod", true},  // absent
      {"env=prod", false},
      {"app", true},
      {"env", false},
      {"!env", true},
      {"!app", false},
      {"app in (db, web)", true},
      {"app in (db)", false},
      {"app notin (db)", true},
      {"env notin (prod,test)", true},
      {"app notin (web),old", false},
      {"old=", true},
      {"app=", false},
      {"rank>6", true},
      {"rank > 7", false},
      {"rank<8,rank>6", true},
      {"env in ()", false},
      {"old in (,x)", true},
      {"!env,\tapp\n=web", true},
      {"app=in", false},
      {"app>0", false},  // not an integer
      {"env<1", false},  // absent
  };
  for (const auto& test : cases) {
    const auto query = LabelQuery::parse(test.query);
    ASSERT_TRUE(query.ok()) << test.query << ": " << query.status().message;
    EXPECT_EQ(query.value().matches(kLabels), test.expected) << test.query;
  }
}

TEST(LabelQuery, RefusesWhatIsNone) {
  for (const char* text : {"=web",         "app in web",
                           "app of (web)", "(web)",
                           "a b=c",        ",",
                           "app in (web",  "!",
                           "a=b,,c=d",     "app>x",
                           "app>",         ">5",
                           "app<1.5",      "app>99999999999999999999",
                           "rank<-7",      "rank>+6",
                           "a=web=",       "a=-x",
                           "a=x-",         "a=b/c",
                           "a=b c",        "a=b,",
                           "a in (b c)",   "a in (b,-c)",
                           "a!=b!",        "a=!b",
                           "!a=b",         "a===b",
                           "a in b",       "a in",
                           "a notin (b))"}) {
    const auto query = LabelQuery::parse(text);
    EXPECT_FALSE(query.ok()) << text;
  }
  EXPECT_TRUE(LabelQuery::parse("a=" + std::string(63, 'x')).ok());
  EXPECT_FALSE(LabelQuery::parse("a=" + std::string(64, 'x')).ok());
}

using schedule::LabelSelector;
using enum schedule::SelectorOperator;

TEST(LabelSelector, FlawsAreFoundAtRunTime) {
  EXPECT_EQ(selector_problem({}), "");
  EXPECT_EQ(selector_problem({{{"a.b/c", "d"}, {"e", ""}}, {}}), "");
  EXPECT_NE(selector_problem({{{"a b", "d"}}, {}}), "");
  EXPECT_NE(selector_problem({{{"a", "-"}}, {}}), "");
  EXPECT_EQ(selector_problem({{}, {{"a", kIn, {"b"}}, {"c", kExists, {}}}}), "");
  EXPECT_NE(selector_problem({{}, {{"a", kIn, {}}}}), "");
  EXPECT_NE(selector_problem({{}, {{"a", kDoesNotExist, {"b"}}}}), "");
  EXPECT_NE(selector_problem({{}, {{"a", kGreaterThan, {"1"}}}}), "");  // only in node affinity
  EXPECT_EQ(selector_problem({{}, {{"a", kUnknown, {"b"}, "Near"}}}),
            "the operator must be In, NotIn, Exists or DoesNotExist, got \"Near\"");
}

TEST(LabelSelector, SelectsByAllRequirements) {
  EXPECT_TRUE(selects({}, kLabels));
  EXPECT_TRUE(selects({{{"app", "web"}}, {{"rank", kIn, {"6", "7"}}}}, kLabels));
  EXPECT_FALSE(selects({{{"app", "web"}}, {{"rank", kNotIn, {"6", "7"}}}}, kLabels));
  EXPECT_FALSE(selects({{{"app", "db"}}, {}}, kLabels));
  EXPECT_TRUE(selects({{}, {{"env", kNotIn, {"prod"}}, {"env", kDoesNotExist, {}}}}, kLabels));
  EXPECT_FALSE(selects({{}, {{"env", kExists, {}}}}, kLabels));
  EXPECT_FALSE(selects({{}, {{"app", kUnknown, {"web"}, "Near"}}}, kLabels));
}

TEST(LabelSelector, IsTheSameInAnyOrderAndForm) {
  const LabelSelector labels{{{"a", "x"}, {"b", "y"}}, {}};
  EXPECT_TRUE(same_requirements(labels, {{{"b", "y"}}, {{"a", kIn, {"x"}}}}));
  EXPECT_FALSE(same_requirements(labels, {{{"b", "y"}}, {{"a", kNotIn, {"x"}}}}));
}

TEST(LabelSelector, PrintsAsReasonsNameIt) {
  EXPECT_EQ(selector_query(LabelSelector{}), "");
  EXPECT_EQ(selector_query(LabelSelector{{{"q", "a"}},
                                         {{"t", kIn, {"x", "y"}},
                                          {"u", kNotIn, {"z"}},
                                          {"v", kExists, {}},
                                          {"w", kDoesNotExist, {}}}}),
            "q=a,t in (x,y),u notin (z),v,!w");
  EXPECT_EQ(selector_text(std::nullopt), "nil");
  EXPECT_EQ(selector_text(LabelSelector{}),
            "&LabelSelector{MatchLabels:map[string]string{},"
            "MatchExpressions:[]LabelSelectorRequirement{},}");
  EXPECT_EQ(selector_text(LabelSelector{{{"e", "b"}, {"q", "a"}}, {{"t", kIn, {"x", "y"}}}}),
            "&LabelSelector{MatchLabels:map[string]string{e: b,q: a,},"
            "MatchExpressions:[]LabelSelectorRequirement{"
            "LabelSelectorRequirement{Key:t,Operator:In,Values:[x y],},},}");
}

}  // namespace
}  // namespace tightfit::label_selector_test
