// SPDX-License-Identifier: Apache-2.0
#include "api/quantity.hpp"

#include <gtest/gtest.h>

#include <limits>
#include <optional>
#include <string>
#include <variant>

namespace tightfit::quantity_test {
namespace {

constexpr std::int64_t kMax = std::numeric_limits<std::int64_t>::max();
constexpr std::int64_t kMin = std::numeric_limits<std::int64_t>::min();

Quantity read(std::string_view text, Semantics semantics = kDefaultSemantics) {
  auto parsed = parse_quantity(text, semantics);
  if (std::holds_alternative<Quantity>(parsed)) return std::get<Quantity>(parsed);
  ADD_FAILURE() << text << ": " << describe(std::get<QuantityError>(parsed));
  return {};
}

std::optional<QuantityError> error_of(std::string_view text,
                                      Semantics semantics = kDefaultSemantics) {
  const auto parsed = parse_quantity(text, semantics);
  if (const auto* error = std::get_if<QuantityError>(&parsed)) return *error;
  return std::nullopt;
}

TEST(Quantity, Reads) {
  struct Case {
    const char* text;
    std::int64_t value, milli;
  };
  const Case cases[] = {{"0", 0, 0},
                        {"250m", 1, 250},
                        {"512m", 1, 512},
                        {"1.5", 2, 1500},
                        {"-1.5", -2, -1500},
                        {"1Ki", 1024, 1024000},
                        {"1.5Gi", 1610612736, 1610612736000},
                        {"0.5Ki", 512, 512000},
                        {"2E", 2000000000000000000, kMax},
                        {"1e3", 1000, 1000000},
                        {"1E3", 1000, 1000000},
                        {"1e-3", 1, 1},
                        {"0.1n", 1, 1},
                        {"k", 0, 0},
                        {"5.", 5, 5000},
                        {".5", 1, 500},
                        {"1e4294967296", 1, 1000}};
  for (const Case& c : cases) {
    EXPECT_EQ(read(c.text).value(), c.value) << c.text;
    EXPECT_EQ(read(c.text).milli_value(), c.milli) << c.text;
  }
}

TEST(Quantity, Refuses) {
  const std::pair<const char*, QuantityError> cases[] = {
      {"", QuantityError::kFormat},      {" 1", QuantityError::kFormat},
      {"1 ", QuantityError::kFormat},    {"1.2.3", QuantityError::kFormat},
      {"--1", QuantityError::kSuffix},   {"1,5", QuantityError::kFormat},
      {"KiB", QuantityError::kFormat},   {"1K", QuantityError::kSuffix},
      {"1ki", QuantityError::kSuffix},   {"1e", QuantityError::kSuffix},
      {"1e+-3", QuantityError::kFormat}, {"1e99999999999999999999", QuantityError::kSuffix},
      {"Pi", QuantityError::kNumeric},   {"-.Ei", QuantityError::kNumeric},
      {"e-20", QuantityError::kNumeric}};
  for (const auto& [text, error] : cases) EXPECT_EQ(error_of(text), error) << text;
}

// The parser of releases up to 1.37 never ends for these. 1.38 refuses the first two.
TEST(Quantity, EndsOnHostileExponents) {
  for (const Semantics semantics : {Semantics::k134, Semantics::k137, Semantics::k138}) {
    EXPECT_EQ(error_of("1e2147483648", semantics), QuantityError::kSuffix);
    EXPECT_EQ(error_of("1e-2147483648", semantics), QuantityError::kSuffix);
    EXPECT_EQ(read("1e-2147483647", semantics).canonical_text(semantics), "1e-9");
    EXPECT_EQ(read("123456789012345678901234567890e-2147483647", semantics).value(), 1);
    EXPECT_EQ(read("1e2147483647", semantics).value(), kMax);
    EXPECT_EQ(read("-123456789012345678901e2147483647", semantics).value(), kMin);
  }
}

TEST(Quantity, ReadsAnyLength) {
  const std::string nines(100'000, '9');
  EXPECT_EQ(read(nines).value(), kMax);
  EXPECT_EQ(read("0." + nines).value(), 1);
  EXPECT_EQ(read('-' + nines + "Ei").value(), -kMax);
  EXPECT_EQ(read(nines + "e-99999").value(), 10);
  EXPECT_EQ(read(nines).canonical_text(Semantics::k137), nines);
}

TEST(Quantity, SaturatesInsteadOfWrapping) {
  EXPECT_EQ(read("10E").value(), kMax);                        // 0 in 1.37
  EXPECT_EQ(read("1E").milli_value(), kMax);                   // 0
  EXPECT_EQ(read("9223372036854775807").milli_value(), kMax);  // -1000
  EXPECT_EQ(read("-9223372036854775808").value(), kMin);       //
  EXPECT_EQ(read("16Ei").value(), kMax);                       // a cap, in all releases
  EXPECT_EQ(read("-1.0000000001").value(), -2);                // 0
  EXPECT_EQ(read("-0.0000000001").value(), -1);                // 1
}

TEST(Quantity, CanonicalText) {
  struct Case {
    const char* text;
    const char* canonical;
  };
  const Case cases[] = {{"1000m", "1"},     {"1500m", "1500m"}, {"0.5", "500m"},
                        {"1000000", "1M"},  {"1024Ki", "1Mi"},  {"1023Ki", "1023Ki"},
                        {"0.5Gi", "512Mi"}, {"0.5Ki", "512"},   {"1.1Ki", "1126400m"},
                        {"1e3", "1e3"},     {"12e5", "1200e3"}, {"00", "0"},
                        {"0Mi", "0"},       {"-0", "0"},        {"-2048Ki", "-2Mi"},
                        {"100n", "100n"},   {"1100E", "1100E"}, {"0.0001Ki", "102400u"}};
  for (const Case& c : cases) {
    EXPECT_EQ(read(c.text).canonical_text(kDefaultSemantics), c.canonical) << c.text;
  }
}

TEST(Quantity, KeepsATextThatUpstreamTakesForCanonical) {
  for (const char* text : {"+1", "5.", "01Ki", "1E3", "0", "1500m"}) {
    EXPECT_EQ(read(text).text(kDefaultSemantics), text);
  }
  for (const char* text : {"1000", "0.5", "8Ki", "-0"}) {
    EXPECT_EQ(read(text).text(kDefaultSemantics), read(text).canonical_text(kDefaultSemantics));
  }
  Quantity sum = read("+1");
  sum.add(Quantity());
  EXPECT_EQ(sum.text(kDefaultSemantics), "1") << "a sum has no text of its own";
}

// Beyond E there is no decimal suffix, beyond Ei no binary one.
TEST(Quantity, TextOfHugeNumbersOnBothSidesOf138) {
  EXPECT_EQ(read("1000E").canonical_text(Semantics::k137), "1");
  EXPECT_EQ(read("1000E").canonical_text(Semantics::k138), "1e21");
  Quantity sum = read("4Ei");
  for (int doubling = 0; doubling < 8; ++doubling) sum.add(Quantity(sum));
  EXPECT_EQ(sum.canonical_text(Semantics::k137), "1");
  EXPECT_EQ(sum.canonical_text(Semantics::k138), "1180591620717411303424");
}

TEST(Quantity, DigitsOnBothSidesOf138) {
  const char* decimal = "1.23456789012345678901234567890123n";
  EXPECT_EQ(read(decimal, Semantics::k137).canonical_text(Semantics::k137), "2n");
  const char* long_one = "123456789012345678901234567890123";
  EXPECT_EQ(read(long_one, Semantics::k137).canonical_text(Semantics::k137), long_one);
  EXPECT_EQ(read(long_one, Semantics::k138).canonical_text(Semantics::k138),
            "123456789012345678901234567900k");
}

TEST(Quantity, SumsTakeTheFirstNonZeroFormat) {
  Quantity sum;
  sum.add(read("1Gi"));
  EXPECT_EQ(sum.format(), QuantityFormat::kBinarySI);
  sum.add(read("1G"));
  EXPECT_EQ(sum.format(), QuantityFormat::kBinarySI);
  EXPECT_EQ(sum.value(), 2073741824);
  sum = read("0e0");
  sum.add(read("1M"));
  EXPECT_EQ(sum.format(), QuantityFormat::kDecimalSI);
}

TEST(Quantity, SumsOfHostileExponentsHaveAText) {
  Quantity sum = read("1Gi");
  sum.add(read("1e2147483000"));
  EXPECT_LT(sum.canonical_text(Semantics::k137).size(), 2000U);
  EXPECT_EQ(sum.value(), kMax);
}

// Dividing all digits by 1024 for each factor of a huge power of two would take hours.
TEST(Quantity, SumsOfManyDigitsHaveAText) {
  Decimal power(false, Natural(1), 0);
  power.multiply_pow2(20'000);
  const Quantity sum(power, QuantityFormat::kBinarySI);
  EXPECT_EQ(sum.canonical_text(Semantics::k137), power.magnitude().to_text());
}

TEST(Quantity, Of) {
  EXPECT_EQ(Quantity::of(100, -3).canonical_text(kDefaultSemantics), "100m");
  EXPECT_EQ(Quantity::of(kMin).value(), kMin);
  EXPECT_EQ(Quantity::of(kMax).value(), kMax);
  EXPECT_EQ(Quantity().canonical_text(kDefaultSemantics), "0");
}

}  // namespace
}  // namespace tightfit::quantity_test
