// SPDX-License-Identifier: Apache-2.0
// A compiler generates the implicit constructors, assignments and destructor of a type in each
// translation unit that uses them, with those of all its containers. For a pod these are thousands
// of functions. These macros put them into one source file.
#pragma once

// NOLINTBEGIN(bugprone-macro-parentheses): the argument is the name of a type.

// Stands in the type, which is then no aggregate. Each scalar member needs an initializer, and
// moving a member must not throw.
#define TIGHTFIT_DECLARE_SPECIAL_MEMBERS(Type) \
  Type();                                      \
  Type(const Type&);                           \
  Type(Type&&) noexcept;                       \
  Type& operator=(const Type&);                \
  Type& operator=(Type&&) noexcept;            \
  ~Type()

// Stands in one source file, in the namespace of the type.
#define TIGHTFIT_DEFINE_SPECIAL_MEMBERS(Type)       \
  Type::Type() = default;                           \
  Type::Type(const Type&) = default;                \
  Type::Type(Type&&) noexcept = default;            \
  Type& Type::operator=(const Type&) = default;     \
  Type& Type::operator=(Type&&) noexcept = default; \
  Type::~Type() = default

// NOLINTEND(bugprone-macro-parentheses)
