// SPDX-License-Identifier: Apache-2.0
#include "api/quantity.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

namespace tightfit {

// The suffix of a quantity: a power of 2 (BinarySI) or of 10.
struct Suffix {
  QuantityFormat format = QuantityFormat::kDecimalSI;
  std::int32_t exponent = 0;
};

// Returns nothing for an unknown suffix. "E" is 10^18, "E3" and "e3" are exponents.
std::optional<Suffix> read_suffix(std::string_view text);

// The suffix for an exponent, or nothing if the format does not have one.
std::optional<std::string> write_suffix(QuantityFormat format, std::int64_t exponent);

namespace {

constexpr std::size_t kLimbDigits = 9;
constexpr std::uint32_t kBase = 1'000'000'000;

std::uint32_t small_pow10(std::size_t power) {
  std::uint32_t result = 1;
  for (; power > 0; --power) result *= 10;
  return result;
}

}  // namespace

Natural::Natural(std::uint64_t value) {
  for (; value > 0; value /= kBase) limbs_.push_back(static_cast<std::uint32_t>(value % kBase));
}

Natural Natural::from_digits(std::string_view digits) {
  Natural result;
  while (!digits.empty()) {
    const std::size_t begin = digits.size() > kLimbDigits ? digits.size() - kLimbDigits : 0;
    std::uint32_t limb = 0;
    for (const char digit : digits.substr(begin)) {
      limb = limb * 10 + static_cast<std::uint32_t>(digit - '0');
    }
    result.limbs_.push_back(limb);
    digits = digits.substr(0, begin);
  }
  result.trim();
  return result;
}

std::size_t Natural::digit_count() const {
  if (is_zero()) return 0;
  std::size_t count = (limbs_.size() - 1) * kLimbDigits;
  for (std::uint32_t top = limbs_.back(); top > 0; top /= 10) ++count;
  return count;
}

std::size_t Natural::trailing_zeros() const {
  if (is_zero()) return 0;
  std::size_t limb = 0;
  while (limbs_[limb] == 0) ++limb;
  std::size_t count = limb * kLimbDigits;
  for (std::uint32_t low = limbs_[limb]; low % 10 == 0; low /= 10) ++count;
  return count;
}

std::uint64_t Natural::to_uint64() const {
  std::uint64_t result = 0;
  for (std::size_t i = limbs_.size(); i-- > 0;) {
    if (__builtin_mul_overflow(result, std::uint64_t{kBase}, &result) ||
        __builtin_add_overflow(result, std::uint64_t{limbs_[i]}, &result)) {
      return std::numeric_limits<std::uint64_t>::max();
    }
  }
  return result;
}

std::string Natural::to_text() const {
  if (is_zero()) return "0";
  std::string text = std::to_string(limbs_.back());
  for (std::size_t i = limbs_.size() - 1; i-- > 0;) {
    const std::string limb = std::to_string(limbs_[i]);
    text.append(kLimbDigits - limb.size(), '0');
    text += limb;
  }
  return text;
}

void Natural::add(const Natural& other) {
  limbs_.resize(std::max(limbs_.size(), other.limbs_.size()) + 1);
  std::uint32_t carry = 0;
  for (std::size_t i = 0; i < limbs_.size(); ++i) {
    limbs_[i] += carry + (i < other.limbs_.size() ? other.limbs_[i] : 0);
    carry = limbs_[i] >= kBase ? 1 : 0;
    if (carry != 0) limbs_[i] -= kBase;
  }
  trim();
}

void Natural::subtract(const Natural& other) {
  std::uint32_t borrow = 0;
  for (std::size_t i = 0; i < limbs_.size(); ++i) {
    const std::uint32_t taken = borrow + (i < other.limbs_.size() ? other.limbs_[i] : 0);
    borrow = limbs_[i] < taken ? 1 : 0;
    limbs_[i] = limbs_[i] + borrow * kBase - taken;
  }
  trim();
}

void Natural::multiply(std::uint32_t factor) {
  std::uint64_t carry = 0;
  for (std::uint32_t& limb : limbs_) {
    const std::uint64_t product = std::uint64_t{limb} * factor + carry;
    limb = static_cast<std::uint32_t>(product % kBase);
    carry = product / kBase;
  }
  for (; carry > 0; carry /= kBase) limbs_.push_back(static_cast<std::uint32_t>(carry % kBase));
  trim();
}

void Natural::multiply_pow10(std::size_t power) {
  if (is_zero()) return;
  limbs_.insert_front(power / kLimbDigits);
  multiply(small_pow10(power % kLimbDigits));
}

std::uint32_t Natural::divide(std::uint32_t divisor) {
  std::uint64_t remainder = 0;
  for (std::size_t i = limbs_.size(); i-- > 0;) {
    const std::uint64_t part = remainder * kBase + limbs_[i];
    limbs_[i] = static_cast<std::uint32_t>(part / divisor);
    remainder = part % divisor;
  }
  trim();
  return static_cast<std::uint32_t>(remainder);
}

bool Natural::divide_pow10(std::size_t power) {
  const std::size_t dropped = std::min(power / kLimbDigits, limbs_.size());
  bool rest = std::any_of(limbs_.begin(), limbs_.begin() + dropped,
                          [](std::uint32_t limb) { return limb != 0; });
  limbs_.erase_front(dropped);
  rest |= divide(small_pow10(power % kLimbDigits)) != 0;
  return rest;
}

std::strong_ordering Natural::operator<=>(const Natural& other) const {
  if (limbs_.size() != other.limbs_.size()) return limbs_.size() <=> other.limbs_.size();
  for (std::size_t i = limbs_.size(); i-- > 0;) {
    if (limbs_[i] != other.limbs_[i]) return limbs_[i] <=> other.limbs_[i];
  }
  return std::strong_ordering::equal;
}

void Natural::trim() {
  while (!limbs_.empty() && limbs_.back() == 0) limbs_.pop_back();
}

namespace {

constexpr std::int64_t kInt64Digits = 19;

// The order of magnitude: the number of digits before the decimal point, or minus the number of
// zeros after it.
std::int64_t magnitude_order(const Decimal& value) {
  return static_cast<std::int64_t>(value.magnitude().digit_count()) + value.exponent();
}

}  // namespace

Decimal::Decimal(bool negative, Natural magnitude, std::int64_t exponent)
    : negative_(negative), magnitude_(std::move(magnitude)), exponent_(exponent) {
  if (is_zero()) *this = Decimal();
}

void Decimal::add(const Decimal& other) {
  if (other.is_zero()) return;
  if (is_zero()) {
    *this = other;
    return;
  }
  Decimal operand = other;
  Decimal& finer = exponent_ <= operand.exponent_ ? *this : operand;
  Decimal& coarser = exponent_ <= operand.exponent_ ? operand : *this;
  finer.round_to(coarser.exponent_ - kMaxAlignedDigits);
  coarser.magnitude_.multiply_pow10(static_cast<std::size_t>(coarser.exponent_ - finer.exponent_));
  coarser.exponent_ = finer.exponent_;
  if (negative_ == operand.negative_) {
    magnitude_.add(operand.magnitude_);
    return;
  }
  if (magnitude_ < operand.magnitude_) std::swap(*this, operand);
  magnitude_.subtract(operand.magnitude_);
  if (is_zero()) *this = Decimal();
}

std::strong_ordering Decimal::operator<=>(const Decimal& other) const {
  if (sign() != other.sign() || is_zero()) return sign() <=> other.sign();
  const Decimal& low = negative_ ? other : *this;
  const Decimal& high = negative_ ? *this : other;
  // From here on both are compared as positive numbers; for negative ones the order was swapped.
  const std::int64_t low_order = magnitude_order(low);
  const std::int64_t high_order = magnitude_order(high);
  if (low_order != high_order) return low_order <=> high_order;
  if (low.exponent_ == high.exponent_) return low.magnitude_ <=> high.magnitude_;
  // The orders are equal, so the exponents differ by at most the number of digits.
  Natural left = low.magnitude_;
  Natural right = high.magnitude_;
  const std::int64_t exponent = std::min(low.exponent_, high.exponent_);
  left.multiply_pow10(static_cast<std::size_t>(low.exponent_ - exponent));
  right.multiply_pow10(static_cast<std::size_t>(high.exponent_ - exponent));
  return left <=> right;
}

void Decimal::multiply_pow2(unsigned power) {
  constexpr unsigned kStep = 30;  // 2^30 is a factor that Natural takes
  for (; power > kStep; power -= kStep) magnitude_.multiply(1U << kStep);
  magnitude_.multiply(1U << power);
}

bool Decimal::round_to(std::int64_t exponent) {
  if (is_zero() || exponent_ >= exponent) return true;
  const bool rest = magnitude_.divide_pow10(static_cast<std::size_t>(exponent - exponent_));
  exponent_ = exponent;
  if (rest) magnitude_.add(Natural(1));
  return !rest;
}

void Decimal::keep_digits(std::size_t digits) {
  const std::size_t count = magnitude_.digit_count();
  if (count > digits) round_to(exponent_ + static_cast<std::int64_t>(count - digits));
}

std::int64_t Decimal::scaled(std::int64_t scale) const {
  constexpr std::int64_t kMax = std::numeric_limits<std::int64_t>::max();
  constexpr std::int64_t kMin = std::numeric_limits<std::int64_t>::min();
  if (is_zero()) return 0;
  std::uint64_t whole = std::numeric_limits<std::uint64_t>::max();
  if (magnitude_order(*this) - scale <= kInt64Digits) {
    Decimal rounded = *this;
    rounded.round_to(scale);
    rounded.magnitude_.multiply_pow10(static_cast<std::size_t>(rounded.exponent_ - scale));
    whole = rounded.magnitude_.to_uint64();
  }
  if (whole <= static_cast<std::uint64_t>(kMax)) {
    const auto value = static_cast<std::int64_t>(whole);
    return negative_ ? -value : value;
  }
  return negative_ ? kMin : kMax;
}

namespace {

constexpr std::int64_t kNano = -9;
constexpr std::string_view kDigits = "0123456789";

// The parts of a quantity's text, not interpreted yet.
struct Scanned {
  bool negative = false;
  bool has_digits = false;    // before or after the point, zeros counted
  std::string_view integer;   // digits before the point, without leading zeros
  std::string_view fraction;  // digits after it
  std::string_view suffix;
};

// Removes the longest prefix that has only characters of `set` and returns it.
std::string_view take(std::string_view& text, std::string_view set) {
  const std::size_t length = std::min(text.find_first_not_of(set), text.size());
  const std::string_view taken = text.substr(0, length);
  text.remove_prefix(length);
  return taken;
}

// Returns false if characters are left over.
bool scan(std::string_view text, Scanned& out) {
  if (text.empty()) return false;
  if (text.front() == '-' || text.front() == '+') {
    out.negative = text.front() == '-';
    text.remove_prefix(1);
  }
  const bool zeros = !take(text, "0").empty();
  out.integer = take(text, kDigits);
  if (!text.empty() && text.front() == '.') {
    text.remove_prefix(1);
    out.fraction = take(text, kDigits);
  }
  out.has_digits = zeros || !out.integer.empty() || !out.fraction.empty();
  const std::string_view rest = text;
  take(text, "eEinumkKMGTP");
  if (!text.empty() && (text.front() == '-' || text.front() == '+')) text.remove_prefix(1);
  take(text, kDigits);
  out.suffix = rest.substr(0, rest.size() - text.size());
  return text.empty();
}

// Upstream's first way to read a number: all digits in one int64. Only then may it keep the
// original text. The value is the same both ways, with two exceptions: this one does not round, and
// its int32 exponent may wrap.
struct SmallForm {
  bool applies = false;
  bool keeps_text = false;
  std::uint64_t digits = 0;
  std::int32_t exponent = 0;
};

// `digits` has at most 19 digits.
std::uint64_t to_number(std::string_view digits) {
  std::uint64_t number = 0;
  for (const char digit : digits) number = number * 10 + static_cast<std::uint64_t>(digit - '0');
  return number;
}

SmallForm small_decimal(const std::string& digits, std::size_t fraction, std::int32_t exponent,
                        Semantics semantics) {
  SmallForm form;
  constexpr std::size_t kCanonicalDigits = 18;
  const std::size_t most = semantics >= Semantics::k138 ? 19 : kCanonicalDigits;
  if (digits.size() > most) return form;
  form.exponent = static_cast<std::int32_t>(static_cast<std::uint32_t>(exponent) -
                                            static_cast<std::uint32_t>(fraction));
  if (form.exponent < kNano) return form;
  form.digits = to_number(digits);
  form.applies =
      form.digits <= static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max());
  form.keeps_text = digits.size() <= kCanonicalDigits && form.exponent % 3 == 0 &&
                    !digits.ends_with("000") && digits.front() != '0';
  return form;
}

SmallForm small_binary(const std::string& digits, std::size_t fraction, std::int32_t exponent) {
  SmallForm form;
  // Ten bits of a binary suffix need about three decimal digits. Up to 14 digits always fit.
  form.applies =
      fraction == 0 && static_cast<std::int64_t>(digits.size()) + exponent * 3 / 10 <= 14;
  if (!form.applies) return form;
  form.digits = to_number(digits);
  form.keeps_text = form.digits % 8 != 0;
  // With so few digits the factor fits.
  form.digits <<= static_cast<unsigned>(exponent);
  return form;
}

// The other way, for a number of any size.
std::variant<Quantity, QuantityError> parse_big(const Scanned& scanned, const Suffix& suffix,
                                                Semantics semantics) {
  if (!scanned.has_digits) return QuantityError::kNumeric;
  const bool binary = suffix.format == QuantityFormat::kBinarySI;
  // This would divide by 10^(2^31). 1.38 refuses exactly this exponent; older releases never
  // finish.
  if (suffix.exponent == std::numeric_limits<std::int32_t>::min()) return QuantityError::kSuffix;
  Decimal value(scanned.negative,
                Natural::from_digits(std::string(scanned.integer).append(scanned.fraction)),
                -static_cast<std::int64_t>(scanned.fraction.size()));
  if (semantics >= Semantics::k138) value.keep_digits(binary ? 70 : 29);
  if (binary) {
    value.multiply_pow2(static_cast<unsigned>(suffix.exponent));
  } else {
    value = Decimal(scanned.negative, value.magnitude(), value.exponent() + suffix.exponent);
  }
  value.round_to(kNano);
  QuantityFormat format = suffix.format;
  if (binary) {
    constexpr auto kMax = static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max());
    const Decimal magnitude(false, value.magnitude(), value.exponent());
    const Decimal most(false, Natural(kMax), 0);
    if (magnitude > most) value = Decimal(scanned.negative, Natural(kMax), 0);
    const Decimal one(false, Natural(1), 0);
    if (!magnitude.is_zero() && magnitude < one) format = QuantityFormat::kDecimalSI;
  }
  return Quantity(std::move(value), format);
}

}  // namespace

std::string_view describe(QuantityError error) {
  switch (error) {
    case QuantityError::kFormat:
      return "digits and a suffix, such as 500m, 2, 1.5Gi or 1e3";
    case QuantityError::kNumeric:
      return "digits before the suffix";
    case QuantityError::kSuffix:
      return "one of the suffixes n u m k M G T P E Ki Mi Gi Ti Pi Ei, or e and an "
             "exponent";
  }
  return "";
}

std::variant<Quantity, QuantityError> parse_quantity(std::string_view text, Semantics semantics) {
  Scanned scanned;
  if (!scan(text, scanned)) return QuantityError::kFormat;
  const std::optional<Suffix> suffix = read_suffix(scanned.suffix);
  if (!suffix) return QuantityError::kSuffix;

  std::string digits(scanned.integer.empty() ? "0" : scanned.integer);
  digits += scanned.fraction;
  const bool binary = suffix->format == QuantityFormat::kBinarySI;
  const SmallForm small =
      binary ? small_binary(digits, scanned.fraction.size(), suffix->exponent)
             : small_decimal(digits, scanned.fraction.size(), suffix->exponent, semantics);
  if (!small.applies) return parse_big(scanned, *suffix, semantics);
  Decimal value(scanned.negative, Natural(small.digits), small.exponent);
  const bool keep = small.keeps_text || text == "0";
  return Quantity(std::move(value), suffix->format, std::string(keep ? text : ""));
}

namespace {

struct Named {
  std::string_view text;
  Suffix suffix;
};

constexpr QuantityFormat kSI = QuantityFormat::kDecimalSI;
constexpr QuantityFormat kBinary = QuantityFormat::kBinarySI;
constexpr std::array<Named, 16> kNamed = {{
    {"", {kSI, 0}},
    {"n", {kSI, -9}},
    {"u", {kSI, -6}},
    {"m", {kSI, -3}},
    {"k", {kSI, 3}},
    {"M", {kSI, 6}},
    {"G", {kSI, 9}},
    {"T", {kSI, 12}},
    {"P", {kSI, 15}},
    {"E", {kSI, 18}},
    {"Ki", {kBinary, 10}},
    {"Mi", {kBinary, 20}},
    {"Gi", {kBinary, 30}},
    {"Ti", {kBinary, 40}},
    {"Pi", {kBinary, 50}},
    {"Ei", {kBinary, 60}},
}};

}  // namespace

std::optional<Suffix> read_suffix(std::string_view text) {
  for (const Named& named : kNamed) {
    if (named.text == text) return named.suffix;
  }
  if (text.size() < 2 || (text.front() != 'e' && text.front() != 'E')) return std::nullopt;
  text.remove_prefix(1);
  if (text.front() == '+') {
    text.remove_prefix(1);
    if (text.starts_with('-')) return std::nullopt;
  }
  std::int64_t exponent = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), exponent);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  // Upstream keeps only the low 32 bits.
  return Suffix{QuantityFormat::kDecimalExponent,
                static_cast<std::int32_t>(static_cast<std::uint32_t>(exponent))};
}

std::optional<std::string> write_suffix(QuantityFormat format, std::int64_t exponent) {
  if (exponent == 0) return "";
  if (format == QuantityFormat::kDecimalExponent) return 'e' + std::to_string(exponent);
  for (const Named& named : kNamed) {
    if (named.suffix.format == format && named.suffix.exponent == exponent) {
      return std::string(named.text);
    }
  }
  return std::nullopt;
}

namespace {

std::string with_sign(const Decimal& value, const std::string& magnitude) {
  return value.sign() < 0 ? '-' + magnitude : magnitude;
}

// The mantissa has trailing zeros only to make the exponent a multiple of three.
std::string decimal_text(const Decimal& value, QuantityFormat format, Semantics semantics) {
  Natural mantissa = value.magnitude();
  const std::size_t zeros = mantissa.trailing_zeros();
  std::int64_t exponent = value.exponent() + static_cast<std::int64_t>(zeros);
  mantissa.divide_pow10(zeros);
  // When the text is read again, its exponent must fit in 32 bits. This is the largest multiple of
  // three that does.
  constexpr std::int64_t kMaxExponent = 2'147'483'646;
  const std::int64_t above =
      exponent > kMaxExponent ? exponent - kMaxExponent : (exponent % 3 + 3) % 3;
  mantissa.multiply_pow10(static_cast<std::size_t>(above));
  exponent -= above;
  std::optional<std::string> suffix = write_suffix(format, exponent);
  if (!suffix && semantics >= Semantics::k138) {
    suffix = write_suffix(QuantityFormat::kDecimalExponent, exponent);
  }
  return with_sign(value, mantissa.to_text() + suffix.value_or(""));
}

// An integer with the largest binary suffix that divides it.
std::string binary_text(const Decimal& integer, Semantics semantics) {
  // Sums of hostile amounts: upstream would need hours to write or divide these digits.
  const auto digits = static_cast<std::int64_t>(integer.magnitude().digit_count());
  if (std::max(integer.exponent(), digits) > Decimal::kMaxAlignedDigits) {
    return decimal_text(integer, QuantityFormat::kDecimalExponent, semantics);
  }
  Natural mantissa = integer.magnitude();
  mantissa.multiply_pow10(static_cast<std::size_t>(integer.exponent()));
  std::int64_t exponent = 0;
  for (Natural next = mantissa; next.divide(1024) == 0; exponent += 10) mantissa = next;
  const std::optional<std::string> suffix = write_suffix(QuantityFormat::kBinarySI, exponent);
  if (!suffix && semantics >= Semantics::k138) {
    return decimal_text(integer, QuantityFormat::kDecimalExponent, semantics);
  }
  return with_sign(integer, mantissa.to_text() + suffix.value_or(""));
}

}  // namespace

Quantity::Quantity(Decimal value, QuantityFormat format, std::string text)
    : value_(std::move(value)), format_(format), text_(std::move(text)) {}

bool Quantity::milli_fits() const {
  using Limits = std::numeric_limits<std::int64_t>;
  return compare(of(Limits::max(), -3)) <= 0 && compare(of(Limits::min(), -3)) >= 0;
}

Quantity Quantity::of(std::int64_t value, std::int64_t exponent) {
  const auto magnitude = static_cast<std::uint64_t>(value);
  return {Decimal(value < 0, Natural(value < 0 ? 0 - magnitude : magnitude), exponent),
          QuantityFormat::kDecimalSI};
}

void Quantity::add(const Quantity& other) {
  if (is_zero()) format_ = other.format_;
  value_.add(other.value_);
  text_.clear();
}

void Quantity::reduce_by(const Quantity& other) {
  const Decimal& amount = other.value_;
  add({Decimal(amount.sign() > 0, amount.magnitude(), amount.exponent()), other.format_});
  if (sign() < 0) value_ = {};
}

std::string Quantity::canonical_text(Semantics semantics) const {
  if (is_zero()) return "0";
  if (format_ != QuantityFormat::kBinarySI) return decimal_text(value_, format_, semantics);
  // Small numbers and fractions are clearer in decimal.
  const Decimal limit(false, Natural(1024), 0);
  const Decimal magnitude(false, value_.magnitude(), value_.exponent());
  Decimal integer = value_;
  if (magnitude < limit || !integer.round_to(0)) {
    return decimal_text(value_, QuantityFormat::kDecimalSI, semantics);
  }
  return binary_text(integer, semantics);
}

std::string Quantity::text(Semantics semantics) const {
  return text_.empty() ? canonical_text(semantics) : text_;
}

}  // namespace tightfit
