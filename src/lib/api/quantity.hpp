// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "core/semantics.hpp"

namespace tightfit {

// A vector that stores up to kFew elements without allocating: amounts rarely have more than 27
// digits, and a cluster has hundreds of thousands of them.
class Limbs {
 public:
  static constexpr std::size_t kFew = 3;

  Limbs() = default;
  Limbs(const Limbs&) = default;
  Limbs& operator=(const Limbs&) = default;
  // The source of a move is empty afterwards.
  Limbs(Limbs&& other) noexcept
      : few_(other.few_), size_(std::exchange(other.size_, 0)), many_(std::move(other.many_)) {}
  Limbs& operator=(Limbs&& other) noexcept {
    few_ = other.few_;
    many_ = std::move(other.many_);
    other.many_.clear();
    size_ = std::exchange(other.size_, 0);
    return *this;
  }
  ~Limbs() = default;

  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  std::uint32_t* begin() { return many_.empty() ? few_.data() : many_.data(); }
  const std::uint32_t* begin() const { return many_.empty() ? few_.data() : many_.data(); }
  std::uint32_t* end() { return begin() + size_; }
  const std::uint32_t* end() const { return begin() + size_; }
  std::uint32_t& operator[](std::size_t i) { return begin()[i]; }
  std::uint32_t operator[](std::size_t i) const { return begin()[i]; }
  std::uint32_t back() const { return begin()[size_ - 1]; }

  // New elements are 0.
  void resize(std::size_t size) {
    if (many_.empty() && size <= kFew) {
      if (size > size_) std::fill(few_.data() + size_, few_.data() + size, 0);
    } else {
      if (many_.empty()) many_.assign(begin(), end());
      many_.resize(size);
    }
    size_ = size;
  }
  void push_back(std::uint32_t limb) {
    resize(size_ + 1);
    end()[-1] = limb;
  }
  void pop_back() { resize(size_ - 1); }
  // Removes `count` elements at the front, or inserts as many zeros there.
  void erase_front(std::size_t count) {
    std::copy(begin() + count, end(), begin());
    size_ -= count;
    if (!many_.empty())
      many_.erase(many_.begin() + static_cast<std::ptrdiff_t>(size_), many_.end());
  }
  void insert_front(std::size_t count) {
    resize(size_ + count);
    std::copy_backward(begin(), end() - count, end());
    std::fill(begin(), begin() + count, 0);
  }

  bool operator==(const Limbs& other) const {
    return std::equal(begin(), end(), other.begin(), other.end());
  }

 private:
  std::array<std::uint32_t, kFew> few_{};
  std::size_t size_ = 0;
  std::vector<std::uint32_t> many_;  // all of them, or none
};

// A natural number of any size. Each limb has nine decimal digits, because all operations are
// decimal: powers of ten, rounding to a digit, text. Each operation takes time linear in the number
// of digits.
class Natural {
 public:
  Natural() = default;
  explicit Natural(std::uint64_t value);
  // The text must have decimal digits only; "" is 0.
  static Natural from_digits(std::string_view digits);

  bool is_zero() const { return limbs_.empty(); }
  std::size_t digit_count() const;  // 0 for 0
  std::size_t trailing_zeros() const;
  std::uint64_t to_uint64() const;  // saturated
  std::string to_text() const;

  void add(const Natural& other);
  void subtract(const Natural& other);  // requires other <= *this
  void multiply(std::uint32_t factor);
  void multiply_pow10(std::size_t power);
  std::uint32_t divide(std::uint32_t divisor);  // returns the remainder; requires divisor > 0
  bool divide_pow10(std::size_t power);         // returns whether there was a remainder

  std::strong_ordering operator<=>(const Natural& other) const;
  bool operator==(const Natural&) const = default;

 private:
  void trim();

  Limbs limbs_;  // the lowest first; no zero on top
};

// An exact decimal number: (-1)^negative * magnitude * 10^exponent.
//
// One bound keeps memory finite: if the exponents of two operands differ by more than
// kMaxAlignedDigits, add() first rounds the more precise operand away from zero.
class Decimal {
 public:
  static constexpr std::int64_t kMaxAlignedDigits = 1000;

  Decimal() = default;
  Decimal(bool negative, Natural magnitude, std::int64_t exponent);

  bool is_zero() const { return magnitude_.is_zero(); }
  int sign() const { return is_zero() ? 0 : (negative_ ? -1 : 1); }
  const Natural& magnitude() const { return magnitude_; }
  std::int64_t exponent() const { return exponent_; }

  void add(const Decimal& other);
  std::strong_ordering operator<=>(const Decimal& other) const;
  bool operator==(const Decimal& other) const { return (*this <=> other) == 0; }

  void multiply_pow2(unsigned power);
  // Rounds away from zero to a multiple of 10^exponent. Returns whether the number was already such
  // a multiple.
  bool round_to(std::int64_t exponent);
  // Keeps the first `digits` significant digits, rounded away from zero.
  void keep_digits(std::size_t digits);

  // The number over 10^scale, rounded away from zero to an integer, saturated at int64.
  std::int64_t scaled(std::int64_t scale) const;

 private:
  bool negative_ = false;
  Natural magnitude_;
  std::int64_t exponent_ = 0;
};

// How a quantity is written.
enum class QuantityFormat : std::uint8_t {
  kDecimalSI,        // 12M
  kBinarySI,         // 12Mi
  kDecimalExponent,  // 12e6
};

// Why a text is not a quantity.
enum class QuantityError : std::uint8_t {
  kFormat,   // unexpected characters, or an empty text
  kNumeric,  // a suffix without digits
  kSuffix,   // an unknown suffix, or an exponent that would take forever to read
};

// What was expected instead, to follow "expected" or "must be" in a message.
std::string_view describe(QuantityError error);

// An amount of a resource (k8s.io/apimachinery's resource.Quantity), exact.
class Quantity {
 public:
  Quantity() = default;  // 0
  Quantity(Decimal value, QuantityFormat format, std::string text = {});
  // value * 10^exponent, DecimalSI.
  static Quantity of(std::int64_t value, std::int64_t exponent = 0);

  QuantityFormat format() const { return format_; }
  bool is_zero() const { return value_.is_zero(); }
  int sign() const { return value_.sign(); }

  // Rounded away from zero to units and to thousandths, saturated at int64. Releases up to 1.37
  // wrap or drop to 0 there, and round some negative fractions up: not imitated.
  std::int64_t value() const { return value_.scaled(0); }
  std::int64_t milli_value() const { return value_.scaled(-3); }
  // Whether the thousandths fit in int64, so that milli_value() does not saturate.
  bool milli_fits() const;

  // The sum is exact within the bound of Decimal. Its format is that of the first operand that is
  // not 0.
  void add(const Quantity& other);
  // The same for the difference, which is 0 if `other` is larger.
  void reduce_by(const Quantity& other);
  std::strong_ordering compare(const Quantity& other) const { return value_ <=> other.value_; }

  // The shortest text. Releases up to 1.37 leave out an exponent for which the format has no
  // suffix ("1000E" is printed as "1"), 1.38 writes "1e21".
  std::string canonical_text(Semantics semantics) const;
  // The same, but a quantity that was parsed and not changed keeps its text if upstream considers
  // it canonical ("+1", "01Ki").
  std::string text(Semantics semantics) const;

 private:
  Decimal value_;
  QuantityFormat format_ = QuantityFormat::kDecimalSI;
  std::string text_;  // the original text if it is kept, else empty
};

// Reads a quantity as ParseQuantity does, without white space around it. Values finer than 1n are
// rounded away from zero to 1n; a binary suffix caps at 2^63-1; an exponent is taken modulo 2^32,
// as upstream has it ("1e4294967296" is 1). 1.38 keeps 29 significant digits, 70 before a binary
// suffix. The time is linear in the text.
std::variant<Quantity, QuantityError> parse_quantity(std::string_view text, Semantics semantics);

}  // namespace tightfit
