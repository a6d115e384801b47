// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "cli/command.hpp"

namespace tightfit::cli {

// The tree of commands and the options that all of them share.
class Program {
 public:
  // `path`: how the program was called. "kubectl-tightfit" is kubectl's plugin.
  explicit Program(const std::string& path);

  // Throws CLI::ParseError, also for --help and --version.
  void parse(int argc, const char* const* argv);

  const CLI::App& app() const { return app_; }
  const std::vector<std::unique_ptr<Command>>& commands() const { return commands_; }
  // After parse(), even if it threw: the command that was called, or null for the program itself.
  Command* chosen() const;
  const CLI::App& chosen_app() const;
  std::string chosen_name() const;  // "hpa explain"
  // The one of a command, by its name.
  const CLI::App& app_of(const std::string& name) const;

  bool has_command(const std::string& name) const;

  Invocation& invocation() { return invocation_; }
  const Invocation& invocation() const { return invocation_; }
  std::string help() const;  // for what was called
  // The help text of a command; of the program if there is no such command.
  std::string help(const std::string& command) const;
  // The words that may follow the command's name, if only certain words may.
  std::vector<std::string> argument_choices(const std::string& command) const;

 private:
  void define_shared_options();
  CLI::App* add(const std::string& name);
  CLI::App* subcommand(CLI::App& parent, const std::string& name) const;

  CLI::App app_;
  std::vector<std::unique_ptr<Command>> commands_;
  Invocation invocation_;
  std::string color_ = "auto";
  std::string semantics_;
};

// The help text of the whole program and of one command; `app` is the one that has its options.
std::string root_help(const CLI::App& app, const std::vector<std::unique_ptr<Command>>& commands,
                      const std::string& program);
std::string command_help(const CLI::App& root, const CLI::App& app, const CommandText& text,
                         const std::string& program);

// The manual page of a command in roff; "" is the program itself.
std::string man_page(const Program& program, const std::string& command);

// Returns the reference of all commands and flags in Markdown: docs/commands.md.
std::string reference_page(const Program& program);

// The candidates for the last of `words`, which are the words after the program's name; the last
// one may be empty. Each candidate is a line "word<tab>description". The last line is ":0" if files
// are candidates, too, or ":4" if not. This is cobra's protocol, which kubectl uses for its
// plugins.
std::string complete(const Program& program, std::vector<std::string> words);

}  // namespace tightfit::cli
