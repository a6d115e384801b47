// SPDX-License-Identifier: Apache-2.0
// Reads an expression and checks its types. All that it accepts, upstream compiles too.
#include <algorithm>
#include <charconv>
#include <initializer_list>
#include <utility>
#include <variant>

#include "kube/devices/cel_selector.hpp"
#include "kube/devices/semantic_version.hpp"

namespace tightfit {
namespace {

constexpr bool is_cel_digit(char c) { return c >= '0' && c <= '9'; }
constexpr bool is_cel_name_part(char c) {
  return is_cel_digit(c) || c == '_' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

template <typename T>
bool is_one_of(T value, std::initializer_list<T> all) {
  return std::find(all.begin(), all.end(), value) != all.end();
}

bool is_reserved_word(std::string_view name) {
  return is_one_of<std::string_view>(
      name, {"true",     "false",   "null",      "in",       "as",  "break",  "const",
             "continue", "else",    "for",       "function", "if",  "import", "let",
             "loop",     "package", "namespace", "return",   "var", "void",   "while"});
}

}  // namespace

// Each function returns nothing as soon as the text leaves the subset.
class CelParser {
 public:
  std::optional<CelSelector> parse(std::string_view text) {
    if (text.size() > CelSelector::kMostBytes || !split(text)) return std::nullopt;
    Parsed root = any_of();
    if (!root || !is(*root, Type::kBool) || next().kind != Kind::kEnd) return std::nullopt;
    selector_.root_ = std::move(*root);
    return std::move(selector_);
  }

 private:
  using Node = CelSelector::Node;
  using Op = CelSelector::Op;
  using Type = CelSelector::Type;
  using Token = CelSelector::Token;
  using Kind = Token::Kind;
  using Parsed = std::optional<Node>;

  bool split(std::string_view text) {
    for (;;) {
      text.remove_prefix(std::min(text.size(), text.find_first_not_of(" \t\r\n")));
      if (text.empty()) break;
      if (text.starts_with("//")) {
        text.remove_prefix(std::min(text.size(), text.find('\n')));
      } else if (!take_word(text) && !take_symbol(text) && !take_string(text)) {
        return false;
      }
    }
    selector_.tokens_.emplace_back();
    return true;
  }

  bool take_word(std::string_view& text) {
    const std::string word(text.begin(),
                           std::find_if_not(text.begin(), text.end(), is_cel_name_part));
    if (word.empty()) return false;
    selector_.tokens_.push_back({is_cel_digit(word.front()) ? Kind::kNumber : Kind::kName, word});
    text.remove_prefix(word.size());
    return true;
  }

  bool take_symbol(std::string_view& text) {
    for (const std::string_view symbol :
         {"&&", "||", "==", "!=", "<=", ">=", "<", ">", "!", "-", ".", ",", "(", ")", "[", "]"}) {
      if (!text.starts_with(symbol)) continue;
      selector_.tokens_.push_back({Kind::kSymbol, std::string(symbol)});
      text.remove_prefix(symbol.size());
      return true;
    }
    return false;
  }

  // Raw strings, bytes and triple quotes become two tokens in a row, which no rule accepts.
  bool take_string(std::string_view& text) {
    const char quote = text.front();
    if (quote != '"' && quote != '\'') return false;
    std::string value;
    for (std::size_t i = 1; i < text.size() && value.size() <= CelSelector::kLongestString; ++i) {
      if (text[i] == quote) {
        selector_.tokens_.push_back({Kind::kString, std::move(value), true});
        text.remove_prefix(i + 1);
        return true;
      }
      if (text[i] == '\\') {
        ++i;
        if (i == text.size() || !is_one_of(text[i], {'\\', '"', '\''})) break;
      }
      if (text[i] < ' ' || text[i] > '~') break;
      value += text[i];
    }
    return false;
  }

  Token& next() { return selector_.tokens_[place_]; }
  // Null if the next token is of another kind.
  Token* take(Kind kind) { return next().kind == kind ? &selector_.tokens_[place_++] : nullptr; }
  bool take(std::string_view text) {
    if (next().kind == Kind::kString || next().text != text) return false;
    ++place_;
    return true;
  }

  static bool is(const Node& node, Type type) {
    return node.type == type || node.type == Type::kAny;
  }
  static bool have_one_type(const Node& a, const Node& b) {
    return a.type != Type::kMap && b.type != Type::kMap && (is(a, b.type) || is(b, a.type));
  }

  static Parsed make(Op op, Type type, Node first, Parsed second = std::nullopt) {
    Node node{op, type};
    if (!add(node, std::move(first)) || (second && !add(node, std::move(*second)))) {
      return std::nullopt;
    }
    return node;
  }
  static bool add(Node& node, Node operand) {
    node.depth = std::max(node.depth, operand.depth + 1);
    node.operands.push_back(std::move(operand));
    return node.depth <= CelSelector::kMostDepth;
  }

  Parsed any_of() {
    if (++depth_ > CelSelector::kMostDepth) return std::nullopt;
    Parsed node = chain(Op::kOr, "||", &CelParser::all_of);
    --depth_;
    return node;
  }
  Parsed all_of() { return chain(Op::kAnd, "&&", &CelParser::relation); }

  Parsed chain(Op op, std::string_view symbol, Parsed (CelParser::*operand)()) {
    Node node{op, Type::kBool};
    for (;;) {
      Parsed part = (this->*operand)();
      const bool more = part && take(symbol);
      if (!part || (!more && node.operands.empty())) return part;
      if (!is(*part, Type::kBool) || !add(node, std::move(*part))) return std::nullopt;
      if (!more) return node;
    }
  }

  Parsed relation() {
    constexpr std::pair<std::string_view, Op> kRelations[] = {
        {"==", Op::kEqual},  {"!=", Op::kNotEqual},    {"<", Op::kLess},
        {">", Op::kGreater}, {"<=", Op::kLessOrEqual}, {">=", Op::kGreaterOrEqual}};
    Parsed left = negation();
    if (!left) return std::nullopt;
    if (take("in")) return take("[") ? in_list(std::move(*left)) : in_map(*left);
    for (const auto& [symbol, op] : kRelations) {
      if (!take(symbol)) continue;
      Parsed right = negation();
      if (!right) return std::nullopt;
      const bool fits = op == Op::kEqual || op == Op::kNotEqual
                            ? have_one_type(*left, *right)
                            : is(*left, Type::kInt) && is(*right, Type::kInt);
      return fits ? make(op, Type::kBool, std::move(*left), std::move(right)) : std::nullopt;
    }
    return left;
  }

  // Not of an empty list: upstream does not evaluate the left side then.
  Parsed in_list(Node left) {
    Parsed node = make(Op::kInList, Type::kBool, std::move(left));
    do {
      Parsed item = literal();
      if (!node || !item || !is(node->operands.front(), item->type) ||
          (node->operands.size() > 1 && node->operands.back().type != item->type)) {
        return std::nullopt;
      }
      node->operands.push_back(std::move(*item));
    } while (take(","));
    return take("]") ? std::move(node) : std::nullopt;
  }

  Parsed in_map(const Node& key) {
    Parsed map = members();
    if (!map || key.op != Op::kString || !is_one_of(map->op, {Op::kDomains, Op::kDomain})) {
      return std::nullopt;
    }
    (map->op == Op::kDomains ? map->domain : map->text) = key.text;
    map->op = map->op == Op::kDomains ? Op::kHasDomain : Op::kHasEntry;
    map->type = Type::kBool;
    return map;
  }

  Parsed negation() {
    if (!take("!")) return members();
    Parsed operand = members();
    if (!operand || !is(*operand, Type::kBool)) return std::nullopt;
    return make(Op::kNot, Type::kBool, std::move(*operand));
  }

  Parsed members() {
    Parsed node = primary();
    // Upstream reads "1." as the beginning of a fraction.
    while (node && node->op != Op::kInt) {
      if (take("[")) {
        const Token* const key = take(Kind::kString);
        if (key == nullptr || !take("]")) return std::nullopt;
        node = look_up(std::move(*node), key->text);
      } else if (take(".")) {
        Token* const name = take(Kind::kName);
        if (name == nullptr || is_reserved_word(name->text)) return std::nullopt;
        node = take("(") ? method(std::move(*node), name->text) : field(std::move(*node), *name);
      } else {
        break;
      }
    }
    return node;
  }

  static Parsed field(Node of, Token& name) {
    if (of.op != Op::kDevice) {
      name.is_own_name = true;
      return look_up(std::move(of), name.text);
    }
    if (name.text == "driver") return Node{Op::kDriver, Type::kString};
    if (name.text == "allowMultipleAllocations") return Node{Op::kMultipleAllocations, Type::kBool};
    if (name.text != "attributes" && name.text != "capacity") return std::nullopt;
    return Node{.op = Op::kDomains, .type = Type::kMap, .of_capacity = name.text == "capacity"};
  }

  static Parsed look_up(Node map, const std::string& key) {
    if (map.op == Op::kDomains) {
      map.op = Op::kDomain;
      map.domain = key;
      return map;
    }
    if (map.op != Op::kDomain) return std::nullopt;
    map.op = Op::kEntry;
    map.type = map.of_capacity ? Type::kQuantity : Type::kAny;
    map.text = key;
    return map;
  }

  // After the opening parenthesis.
  Parsed method(Node of, std::string_view name) {
    struct Method {
      std::string_view name;
      Op op;
      Type of;  // kAny: a quantity or a version
      Type result;
      bool has_argument;  // of the same type
    };
    constexpr Method kMethods[] = {
        {"startsWith", Op::kStartsWith, Type::kString, Type::kBool, true},
        {"endsWith", Op::kEndsWith, Type::kString, Type::kBool, true},
        {"contains", Op::kContains, Type::kString, Type::kBool, true},
        {"matches", Op::kMatches, Type::kString, Type::kBool, true},
        {"lowerAscii", Op::kLowerAscii, Type::kString, Type::kString, false},
        {"upperAscii", Op::kUpperAscii, Type::kString, Type::kString, false},
        {"compareTo", Op::kCompareTo, Type::kAny, Type::kInt, true},
        {"isGreaterThan", Op::kIsGreaterThan, Type::kAny, Type::kBool, true},
        {"isLessThan", Op::kIsLessThan, Type::kAny, Type::kBool, true},
        {"major", Op::kMajor, Type::kVersion, Type::kInt, false},
        {"minor", Op::kMinor, Type::kVersion, Type::kInt, false},
        {"patch", Op::kPatch, Type::kVersion, Type::kInt, false}};
    const auto* const known = std::find_if(std::begin(kMethods), std::end(kMethods),
                                           [&](const Method& each) { return each.name == name; });
    if (known == std::end(kMethods)) return std::nullopt;
    const auto fits = [&](const Node& node) {
      return known->of == Type::kAny ? is(node, Type::kQuantity) || is(node, Type::kVersion)
                                     : is(node, known->of);
    };
    Parsed argument;
    if (known->has_argument) {
      argument = known->op == Op::kMatches ? pattern() : any_of();
      if (!argument || !fits(*argument) || !have_one_type(of, *argument)) return std::nullopt;
    }
    if (!fits(of) || !take(")")) return std::nullopt;
    if (known->of == Type::kString) selector_.can_be_renamed_ = false;
    return make(known->op, known->result, std::move(of), std::move(argument));
  }

  // A regular expression of text, ".", ".*" and anchors, as a pattern for the whole string.
  Parsed pattern() {
    const Token* const token = take(Kind::kString);
    if (token == nullptr) return std::nullopt;
    std::string_view rest = token->text;
    Node node{Op::kString, Type::kString};
    const auto skip = [&rest](std::string_view part) {
      const bool found = rest.starts_with(part);
      if (found) rest.remove_prefix(part.size());
      return found;
    };
    if (!skip("^")) node.text += CelSelector::kAnyText;
    while (!rest.empty() && rest != "$") {
      if (skip(".*")) {
        node.text += CelSelector::kAnyText;
      } else if (skip(".")) {
        node.text += CelSelector::kAnyCharacter;
      } else if (skip("\\.")) {
        node.text += '.';
      } else if (is_cel_name_part(rest.front()) ||
                 is_one_of(rest.front(), {' ', '-', '/', ':', ';', ',', '=', '@'})) {
        node.text += rest.front();
        rest.remove_prefix(1);
      } else {
        return std::nullopt;
      }
    }
    if (rest.empty()) node.text += CelSelector::kAnyText;
    return node;
  }

  Parsed primary() {
    if (take("(")) {
      Parsed inner = any_of();
      return inner && take(")") ? std::move(inner) : std::nullopt;
    }
    if (take("device")) return Node{Op::kDevice, Type::kMap};
    if (take("has")) return presence();
    if (take("quantity")) return quantity();
    if (take("semver")) return version();
    return literal();
  }

  Parsed presence() {
    Parsed entry = take("(") ? any_of() : std::nullopt;
    // The macro takes only a field, not an index.
    if (!entry || entry->op != Op::kEntry || selector_.tokens_[place_ - 1].kind != Kind::kName ||
        !take(")")) {
      return std::nullopt;
    }
    entry->op = Op::kHasEntry;
    entry->type = Type::kBool;
    return entry;
  }

  // The string in the parentheses that follow, or null.
  const std::string* only_argument() {
    Token* const token = take("(") ? take(Kind::kString) : nullptr;
    if (token == nullptr || !take(")")) return nullptr;
    token->is_own_name = false;
    return &token->text;
  }

  // Releases differ in how they round long numbers and large exponents.
  Parsed quantity() {
    constexpr std::size_t kLongest = 18;
    const std::string* const text = only_argument();
    if (text == nullptr || text->size() > kLongest) return std::nullopt;
    const std::size_t exponent = text->find_first_of("eE");
    if (exponent != std::string::npos && text->size() - exponent > 3) return std::nullopt;
    auto parsed = parse_quantity(*text, kDefaultSemantics);
    if (!std::holds_alternative<Quantity>(parsed)) return std::nullopt;
    return Node{.op = Op::kQuantity,
                .type = Type::kQuantity,
                .quantity = std::get<Quantity>(std::move(parsed))};
  }

  Parsed version() {
    const std::string* const text = only_argument();
    if (text == nullptr || !SemanticVersion::parse(*text)) return std::nullopt;
    if (text->find_first_of("-+") != std::string::npos) selector_.can_be_renamed_ = false;
    return Node{.op = Op::kVersion, .type = Type::kVersion, .text = *text};
  }

  Parsed literal() {
    if (take("true")) return Node{.number = 1};
    if (take("false")) return Node();
    if (const Token* const string = take(Kind::kString)) {
      return Node{.op = Op::kString, .type = Type::kString, .text = string->text};
    }
    const bool negative = take("-");
    const Token* const digits = take(Kind::kNumber);
    if (digits == nullptr) return std::nullopt;
    Node node{Op::kInt, Type::kInt};
    const char* const end = digits->text.data() + digits->text.size();
    const auto [stop, error] = std::from_chars(digits->text.data(), end, node.number);
    if (stop != end || error != std::errc()) return std::nullopt;
    if (negative) node.number = -node.number;
    return node;
  }

  CelSelector selector_;
  std::size_t place_ = 0;  // of the next token
  std::size_t depth_ = 0;
};

std::optional<CelSelector> CelSelector::parse(std::string_view text) {
  return CelParser().parse(text);
}

std::optional<std::string> CelSelector::renamed(
    const std::function<std::string(std::string_view)>& rename) const {
  if (!can_be_renamed_) return std::nullopt;
  std::string text;
  for (const Token& token : tokens_) {
    const std::string word = token.is_own_name ? rename(token.text) : token.text;
    if (token.kind == Token::Kind::kString) {
      text += "'" + word + "'";
    } else if (!token.is_own_name &&
               is_one_of<std::string_view>(word,
                                           {"in", "&&", "||", "==", "!=", "<", ">", "<=", ">="})) {
      text += " " + word + " ";
    } else {
      text += word;
    }
  }
  return text;
}

}  // namespace tightfit
