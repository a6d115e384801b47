// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.hpp"
#include "core/semantics.hpp"
#include "kube/objects/input_record.hpp"
#include "report/render/answer.hpp"

namespace tightfit {

struct LintedFile;
struct Linter;

}  // namespace tightfit

namespace tightfit::schedule {
struct Devices;
}  // namespace tightfit::schedule

namespace tightfit::cli {

// The command failed: the messages go to stderr, one line each, and stdout stays empty.
struct Failure {
  ExitCode code = ExitCode::kUsage;
  std::vector<std::string> messages;
};

// The answer of a command, or why it failed. Other messages go through cli/log.hpp.
using Outcome = Result<Answer, Failure>;

// The way out of a command: these pass a failure to the caller, and program.cpp prints it.

// Declares `name` as a reference to the value of a Result, or returns its failure. The value lives
// until the end of the block.
#define ASSIGN_OR_RETURN(name, result)                    \
  auto&& name##_result = (result);                        \
  if (!name##_result.ok()) return name##_result.status(); \
  auto& name = name##_result.value()

// Returns the failure in a std::optional, if there is one.
#define RETURN_IF_FAILED(check)                                        \
  do {                                                                 \
    if (const std::optional<Failure> failed = (check)) return *failed; \
  } while (false)

// One run of the program: what all subcommands share.
struct Invocation {
  std::string program = "tightfit";  // as the user calls it, or "kubectl tightfit"
  // Unless the user chose them, reading a cluster sets them to those of its release.
  Semantics semantics = kDefaultSemantics;
  bool semantics_chosen = false;
  bool assume_complete = false;
  bool gated = false;                                // --fail-on
  bool strict = false;                               // --strict
  InputRecord input;                                 // what the answer has to say about its input
  std::shared_ptr<const schedule::Devices> devices;  // of the input
  Caveats caveats;  // other ones that are found before there is an answer
  int verbosity = 0;
  OutputStyle style;  // by -o, --no-headers, --color, the locale and the terminal
};

// A subcommand is one file src/cli/NAME_command.cpp: a class derived from Command and, at its end,
// `const Registered<NameCommand> kNameCommand;`. No other file refers to it.

// The user's question that a command answers. The list of commands has the groups in this order.
enum class CommandGroup : std::uint8_t {
  kSaving,
  kPlacement,
  kCapacity,
  kConfiguration,
  kAutoscaling,
  kOther
};

// The texts for help, man pages, the reference page and completions. "{tightfit}" stands for the
// program's name.
struct CommandText {
  std::string_view name;    // "explain"; "hpa explain" is called as two words
  std::string_view page{};  // of the manual, such as "docs/lint.md"; "": none
  CommandGroup group = CommandGroup::kOther;
  bool leads_group = false;      // the command to try first, which is listed before the others
  std::string_view summary;      // one line, no full stop
  std::string_view description;  // paragraphs, which the help text fills to its width
  std::string_view examples;     // lines of a shell, comments included
  std::string_view arguments;    // the text after the name in the usage line
  // The long names of the flags that most users need. They are shown first, in this order.
  std::vector<std::string_view> common_flags{};
};

class Command {
 public:
  virtual ~Command() = default;
  virtual CommandText text() const = 0;
  virtual void define(CLI::App& app) = 0;  // its options
  virtual Outcome run(Invocation& invocation) = 0;
};

// Creates all commands, sorted by group. The leading command of a group comes first, and the others
// follow by name.
std::vector<std::unique_ptr<Command>> make_commands();

using CommandMaker = std::unique_ptr<Command> (*)();
void register_command(CommandMaker maker);

template <typename T>
struct Registered {
  Registered() {
    register_command([]() -> std::unique_ptr<Command> { return std::make_unique<T>(); });
  }
};

// An option as shown in help texts, man pages and completions. It is made from CLI11's option.
// To rename a flag, define it as "--new,--old". Help and errors then show only the first name.
struct OptionText {
  std::string group;
  std::vector<std::string> names;        // "-o", "--output"
  std::vector<std::string> older_names;  // still accepted, but not offered
  std::string value;                     // "FORMAT"; "" for a flag
  std::vector<std::string> choices;      // all values, if only these are allowed
  bool takes_file = false;
  std::string description;  // whole sentences

  // Returns whether `name` is one of the names or older names.
  bool is_called(std::string_view name) const;
};

// The options of `app` itself, in the order of definition; no positional ones.
std::vector<OptionText> option_texts(const CLI::App& app);

// Whether the command has this option and the user gave it.
bool has_flag(const CLI::App& app, const std::string& name);

// The choices that only() has set, if any.
std::vector<std::string> choices_of(const CLI::Option& option);

// Lets the option accept only one of `choices`, or another spelling that `also` accepts.
CLI::Option* only(CLI::Option* option, std::vector<std::string> choices,
                  bool (*also)(std::string_view) = nullptr);

// Makes the option refuse an empty value, which usually comes from an unset variable.
CLI::Option* filled(CLI::Option* option);

// Lets the option accept only a whole decimal number within these bounds. With the type name
// PERCENT it may end in %.
CLI::Option* between(CLI::Option* option, std::int64_t lowest, std::int64_t highest);

// Lets the option accept only a number within these bounds, and not NaN. With the type name
// PERCENT it may end in %, and as a FRACTION 10% is 0.1.
CLI::Option* within(CLI::Option* option, double lowest, double highest);

// Adds -o with these formats. The program reads it into Invocation::style.
CLI::Option* add_formats(CLI::App& app, std::vector<std::string> formats);
// Adds -o with the formats of tables and `more`, and --no-headers.
void add_output(CLI::App& app, std::vector<std::string> more = {});

// Shared by commands that find problems in files: formats and exit status.
class LintOutput {
 public:
  // `more`: formats that only this command has. answer() takes them for "text".
  void define(CLI::App& app, std::vector<std::string> more = {});

  Answer answer(const std::vector<LintedFile>& files, const OutputStyle& style,
                const Linter& linter) const;
  ExitCode exit_code(const std::vector<LintedFile>& files) const;

 private:
  bool strict_ = false;
};

}  // namespace tightfit::cli
