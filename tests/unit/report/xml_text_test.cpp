// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "report/render/document_text.hpp"

namespace tightfit {
namespace {

TEST(XmlText, LeavesNothingThatXmlWouldRead) {
  EXPECT_EQ(xml_text("a<b> & \"c\" 'd' é"), "a&lt;b&gt; &amp; &quot;c&quot; 'd' é");
  EXPECT_EQ(xml_text(std::string_view("\0\t\n\x1f", 4)), "\\u0000\\u0009\\u000a\\u001f");
  EXPECT_EQ(xml_text(""), "");
  EXPECT_EQ(xml_text("a\xFF\xEF\xBF\xBF\xEF\xBF\xBE\xC3\xBF"), "a\uFFFD\\uffff\\ufffe\u00FF");
}

}  // namespace
}  // namespace tightfit
