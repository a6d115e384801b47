// SPDX-License-Identifier: Apache-2.0
#include "document/scalar_parsers.hpp"

#include <algorithm>
#include <charconv>
#include <clocale>
#include <cmath>
#include <cstdlib>
#include <limits>
#include <system_error>
#include <utility>

#include "base/text.hpp"

#ifdef __APPLE__
#include <xlocale.h>
#endif

namespace tightfit {

namespace {

// Reads a well-formed decimal number, in any locale. False if a double cannot hold it.
bool read_double(std::string_view text, double& value) {
#ifdef __cpp_lib_to_chars
  return std::from_chars(text.data(), text.data() + text.size(), value).ec == std::errc{};
#else
  // libc++ has no from_chars for doubles before version 20.
  static const locale_t kPlain = newlocale(LC_ALL_MASK, "C", nullptr);
  value = strtod_l(std::string(text).c_str(), nullptr, kPlain);
  return std::isfinite(value);
#endif
}

bool is_digit(char c) { return c >= '0' && c <= '9'; }

bool take_sign(std::string_view& text) {
  const bool negative = !text.empty() && text.front() == '-';
  if (negative || (!text.empty() && text.front() == '+')) text.remove_prefix(1);
  return negative;
}

std::string_view take(std::string_view& text, std::size_t count) {
  const std::string_view taken = text.substr(0, count);
  text.remove_prefix(taken.size());
  return taken;
}

std::string_view take_digits(std::string_view& text) {
  const auto end = std::find_if_not(text.begin(), text.end(), is_digit);
  return take(text, static_cast<std::size_t>(end - text.begin()));
}

// Whether an unsigned decimal number that is out of double's range is too large, not too small.
bool is_huge(std::string_view text) {
  const std::size_t exponent_at = std::min(text.find_first_of("eE"), text.size());
  const std::string_view mantissa = text.substr(0, exponent_at);
  const std::size_t point = std::min(mantissa.find('.'), mantissa.size());
  const std::size_t first = mantissa.find_first_of("123456789");
  if (first == std::string_view::npos) return false;
  if (exponent_at == text.size()) return first < point;
  std::string_view exponent = text.substr(exponent_at + 1);
  const bool negative = take_sign(exponent);
  std::int64_t value = 0;
  if (std::from_chars(exponent.begin(), exponent.end(), value).ec != std::errc{}) return !negative;
  if (negative) value = -value;
  // Their sum might overflow.
  return value > static_cast<std::int64_t>(first) - static_cast<std::int64_t>(point);
}

}  // namespace

std::optional<std::int64_t> Integer::as_int64() const {
  constexpr std::uint64_t kMax = std::numeric_limits<std::int64_t>::max();
  if (magnitude > kMax + (negative ? 1 : 0)) return std::nullopt;
  return static_cast<std::int64_t>(negative ? 0 - magnitude : magnitude);
}

std::optional<std::int64_t> parse_decimal(std::string_view text) {
  Integer result;
  result.negative = take_sign(text);
  if (text.empty() || !std::all_of(text.begin(), text.end(), is_digit)) return std::nullopt;
  if (std::from_chars(text.begin(), text.end(), result.magnitude).ec != std::errc{}) {
    return std::nullopt;
  }
  return result.as_int64();
}

std::optional<Integer> parse_integer(std::string_view text) {
  Integer result;
  result.negative = take_sign(text);
  int base = 10;
  if (text.size() > 1 && text[0] == '0') {
    switch (text[1]) {
      case 'b':
      case 'B':
        base = 2;
        break;
      case 'o':
      case 'O':
        base = 8;
        break;
      case 'x':
      case 'X':
        base = 16;
        break;
      default:
        break;
    }
    text.remove_prefix(base == 10 ? 1 : 2);
    if (base == 10) base = 8;
  }
  const auto [end, error] = std::from_chars(text.begin(), text.end(), result.magnitude, base);
  if (error != std::errc{} || end != text.end()) return std::nullopt;
  return result;
}

std::optional<double> parse_real(std::string_view text) {
  const bool negative = take_sign(text);
  std::string_view rest = text;
  const std::size_t whole = take_digits(rest).size();
  if (!rest.empty() && rest.front() == '.') {
    rest.remove_prefix(1);
    if (take_digits(rest).empty() && whole == 0) return std::nullopt;
  } else if (whole == 0) {
    return std::nullopt;
  }
  if (!rest.empty() && (rest.front() == 'e' || rest.front() == 'E')) {
    rest.remove_prefix(1);
    take_sign(rest);
    if (take_digits(rest).empty()) return std::nullopt;
  }
  if (!rest.empty()) return std::nullopt;
  double value = 0;
  if (!read_double(text, value)) {
    if (is_huge(text)) return std::nullopt;
    value = 0;
  }
  return negative ? -value : value;
}

namespace {

constexpr std::uint64_t kMax = std::uint64_t{1} << 63;  // the magnitude of the least int64

struct Unit {
  std::string_view name;
  std::uint64_t nanoseconds;
};
constexpr Unit kUnits[] = {
    {"ns", 1},
    {"us", 1'000},
    {"\xC2\xB5s", 1'000},  // micro sign
    {"\xCE\xBCs", 1'000},  // Greek mu
    {"ms", 1'000'000},
    {"s", 1'000'000'000},
    {"m", 60'000'000'000},
    {"h", 3'600'000'000'000},
};

// Removes one part such as "1.5h" from the front of `text` and returns it in nanoseconds.
std::optional<std::uint64_t> take_part(std::string_view& text) {
  const std::string_view whole = take_digits(text);
  std::string_view fraction;
  if (!text.empty() && text.front() == '.') {
    text.remove_prefix(1);
    fraction = take_digits(text);
  }
  if (whole.empty() && fraction.empty()) return std::nullopt;
  const auto unit_end =
      std::find_if(text.begin(), text.end(), [](char c) { return c == '.' || is_digit(c); });
  const std::string_view name = take(text, static_cast<std::size_t>(unit_end - text.begin()));
  const auto* unit = std::find_if(std::begin(kUnits), std::end(kUnits),
                                  [name](const Unit& known) { return known.name == name; });
  if (unit == std::end(kUnits)) return std::nullopt;

  std::uint64_t value = 0;
  for (const char c : whole) {
    const auto digit = static_cast<std::uint64_t>(c - '0');
    if (value > (kMax - digit) / 10) return std::nullopt;
    value = value * 10 + digit;
  }
  if (value > kMax / unit->nanoseconds) return std::nullopt;
  value *= unit->nanoseconds;

  // Uses as many digits as fit in 63 bits; the others are less than a nanosecond. In doubles, as Go
  // does.
  std::uint64_t numerator = 0;
  double scale = 1;
  for (const char c : fraction) {
    const auto digit = static_cast<std::uint64_t>(c - '0');
    if (numerator > (kMax - 1) / 10 || numerator * 10 + digit > kMax) break;
    numerator = numerator * 10 + digit;
    scale *= 10;
  }
  const double part = static_cast<double>(unit->nanoseconds) / scale;
  value += static_cast<std::uint64_t>(static_cast<double>(numerator) * part);
  if (value > kMax) return std::nullopt;
  return value;
}

}  // namespace

std::optional<std::int64_t> parse_duration(std::string_view text) {
  const bool negative = !text.empty() && text.front() == '-';
  if (negative || (!text.empty() && text.front() == '+')) text.remove_prefix(1);
  if (text == "0") return 0;
  if (text.empty()) return std::nullopt;
  std::uint64_t total = 0;
  while (!text.empty()) {
    const auto part = take_part(text);
    if (!part) return std::nullopt;
    total += *part;
    if (total > kMax) return std::nullopt;
  }
  if (negative) return static_cast<std::int64_t>(0 - total);
  if (total == kMax) return std::nullopt;
  return static_cast<std::int64_t>(total);
}

namespace {

constexpr std::string_view kTagPrefix = "tag:yaml.org,2002:";

// The type that a plain scalar has, by the names of YAML's tags.
enum class Natural { kString, kNull, kBool, kInt, kFloat, kMerge };

bool any_of(std::string_view text, std::initializer_list<std::string_view> words) {
  return std::find(words.begin(), words.end(), text) != words.end();
}

void set_integer(Value& value, std::int64_t integer) {
  value.kind = ValueKind::kNumber;
  value.integral = true;
  value.integer = integer;
  value.real = static_cast<double>(integer);
}

// A double without a fraction as kube-scheduler reads it: written to JSON with the fewest digits
// that tell it from its neighbours, filled up with zeros, and read as an integer.
std::optional<std::int64_t> integer_of(double real) {
  if (std::trunc(real) != real || std::fabs(real) >= 1e21) return std::nullopt;
  char buffer[40];
  const auto end =
      std::to_chars(buffer, buffer + sizeof buffer, real, std::chars_format::scientific).ptr;
  const std::string_view text(buffer, static_cast<std::size_t>(end - buffer));
  const std::size_t exponent_at = text.find('e');
  std::string digits(text.substr(0, exponent_at));
  const std::size_t point = digits.find('.');
  const std::size_t fraction = point == std::string::npos ? 0 : digits.size() - point - 1;
  std::erase(digits, '.');
  const auto exponent = parse_decimal(text.substr(exponent_at + 1));
  digits.append(static_cast<std::size_t>(*exponent) - fraction, '0');
  return parse_decimal(digits);
}

// A key with a fraction or an exponent as kube-scheduler names it in JSON: rounded to 32 bits.
// Source: YAMLToJSON of sigs.k8s.io/yaml.
std::string real_key(double real) {
  const auto rounded = static_cast<float>(real);
  if (std::isnan(rounded)) return ".nan";
  if (std::isinf(rounded)) return rounded < 0 ? "-.inf" : ".inf";
  char buffer[40];
  return {buffer,
          std::to_chars(buffer, buffer + sizeof buffer, rounded, std::chars_format::general).ptr};
}

void set_real(Value& value, double real) {
  value.kind = ValueKind::kNumber;
  value.real = real;
  const auto integer = integer_of(real);
  value.integral = integer.has_value();
  value.integer = integer.value_or(0);
}

Natural resolve_number(std::string_view text, Value& value) {
  std::string digits(text);
  std::erase(digits, '_');
  if (const auto integer = parse_integer(digits)) {
    if (const auto small = integer->as_int64()) {
      set_integer(value, *small);
      return Natural::kInt;
    }
    if (!integer->negative && digits.front() != '+') {
      value.kind = ValueKind::kNumber;
      value.real = static_cast<double>(integer->magnitude);
      return Natural::kInt;
    }
  }
  if (const auto real = parse_real(digits)) {
    set_real(value, *real);
    return Natural::kFloat;
  }
  return Natural::kString;
}

Natural resolve_plain(std::string_view text, Value& value) {
  constexpr double kInfinity = std::numeric_limits<double>::infinity();
  value.kind = ValueKind::kString;
  if (any_of(text, {"", "~", "null", "Null", "NULL"})) {
    value.kind = ValueKind::kNull;
    return Natural::kNull;
  }
  if (any_of(text, {"y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON"})) {
    value.kind = ValueKind::kBool;
    value.boolean = true;
    return Natural::kBool;
  }
  if (any_of(text, {"n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF"})) {
    value.kind = ValueKind::kBool;
    return Natural::kBool;
  }
  if (any_of(text, {".nan", ".NaN", ".NAN"})) {
    set_real(value, std::numeric_limits<double>::quiet_NaN());
    return Natural::kFloat;
  }
  if (any_of(text, {".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF"})) {
    set_real(value, kInfinity);
    return Natural::kFloat;
  }
  if (any_of(text, {"-.inf", "-.Inf", "-.INF"})) {
    set_real(value, -kInfinity);
    return Natural::kFloat;
  }
  if (text == "<<") return Natural::kMerge;
  const char first = text.front();
  if (first == '.') {
    const auto real = parse_real(text);
    if (real) set_real(value, *real);
    return real ? Natural::kFloat : Natural::kString;
  }
  if ((first >= '0' && first <= '9') || first == '+' || first == '-') {
    return resolve_number(text, value);
  }
  return Natural::kString;
}

bool fits(std::string_view tag, Natural natural, Value& value) {
  if (tag == "null") return natural == Natural::kNull;
  if (tag == "bool") return natural == Natural::kBool;
  if (tag == "int") return natural == Natural::kInt;
  if (tag == "float") {
    if (natural == Natural::kInt && value.integral) {
      set_real(value, value.real);
      natural = Natural::kFloat;
    }
    return natural == Natural::kFloat;
  }
  return false;  // timestamp: a value in this configuration is never one
}

}  // namespace

std::optional<Value> resolve_scalar(std::string_view tag, std::string text, bool plain,
                                    std::string& error) {
  Value value;
  value.kind = ValueKind::kString;
  if (plain && tag.empty()) {
    resolve_plain(text, value);
  } else if (tag.substr(0, kTagPrefix.size()) == kTagPrefix) {
    const std::string_view name = tag.substr(kTagPrefix.size());
    if (name == "binary") {
      auto bytes = decode_base64(text);
      if (!bytes) {
        error = "!!binary needs base64, got " + quoted(text);
        return std::nullopt;
      }
      text = to_valid_utf8(*bytes);
    } else if (any_of(name, {"null", "bool", "int", "float", "timestamp"})) {
      const Natural natural = resolve_plain(text, value);
      if (!fits(name, natural, value)) {
        error = quoted(text) + " is not a value of the type !!" + std::string(name);
        return std::nullopt;
      }
    }
  }
  if (value.kind != ValueKind::kNull) value.text = std::move(text);
  return value;
}

std::optional<YamlKey> yaml_key(const Value& value) {
  switch (value.kind) {
    case ValueKind::kString:
      return YamlKey{value.text, "s" + value.text};
    case ValueKind::kBool:
      return value.boolean ? YamlKey{"true", "btrue"} : YamlKey{"false", "bfalse"};
    case ValueKind::kNumber: {
      std::string digits = value.text;
      std::erase(digits, '_');
      if (parse_integer(digits)) {
        if (!value.integral) return std::nullopt;  // above int64: no key in JSON
        digits = std::to_string(value.integer);
        return YamlKey{digits, "i" + digits};
      }
      char buffer[40];
      const auto end = std::to_chars(buffer, buffer + sizeof buffer, value.real).ptr;
      return YamlKey{real_key(value.real), 'f' + std::string(buffer, end)};
    }
    default:
      return std::nullopt;
  }
}

std::optional<std::string> decode_base64(std::string_view text) {
  static constexpr std::string_view kAlphabet =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  std::string out;
  std::uint32_t bits = 0;
  unsigned count = 0;
  unsigned padding = 0;
  for (const char c : text) {
    if (c == '\n' || c == '\r') continue;
    if (c == '=') {
      if (count % 4 < 2 || ++padding + count % 4 > 4) return std::nullopt;
      continue;
    }
    const std::size_t digit = kAlphabet.find(c);
    if (digit == std::string_view::npos || padding > 0) return std::nullopt;
    bits = bits << 6 | static_cast<std::uint32_t>(digit);
    if (++count % 4 != 1) out += static_cast<char>(bits >> (6 - 2 * ((count + 3) % 4)) & 0xff);
  }
  if ((count + padding) % 4 != 0) return std::nullopt;
  return out;
}

}  // namespace tightfit
