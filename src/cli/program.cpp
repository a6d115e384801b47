// SPDX-License-Identifier: Apache-2.0
#include "cli/program.hpp"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <exception>
#include <new>
#include <optional>
#include <string>
#include <utility>

#include "base/names.hpp"
#include "cli/command.hpp"
#include "cli/flag_values.hpp"
#include "cli/input_policy.hpp"
#include "cli/log.hpp"
#include "cli/upstream_versions.hpp"
#include "core/semantics.hpp"
#include "tightfit/tightfit.h"

namespace tightfit::cli {

// Release of the library, its ABI and the Kubernetes releases whose rules it knows.
std::string version_text();

// The whole program; returns its exit status.
int run(int argc, const char* const* argv);

std::string version_text() {
  const std::uint32_t abi = tightfit_abi_version();
  std::string text = "tightfit " + std::string(tightfit_version()) + "\n";
  text += "ABI " + std::to_string(abi >> 16) + "." + std::to_string(abi & 0xffff) + "\n";
  text += "semantics " + std::string(semantics_name(kDefaultSemantics)) + " (of " +
          std::string(kSemanticsNames.front()) + " to " + std::string(kSemanticsNames.back()) +
          ")\n";
  for (std::size_t i = 0; i < kSemanticsNames.size(); ++i) {
    text += "  " + std::string(kSemanticsNames[i]) + " follows Kubernetes " +
            std::string(kUpstreamVersions[i]) + "\n";
  }
  return text;
}

namespace {

constexpr const char* kShared = "Flags of all commands";

std::string called_as(const std::string& path) {
  const std::string name = path.substr(path.rfind('/') + 1);
  return name == "kubectl-tightfit" ? "kubectl tightfit" : "tightfit";
}

// Rewrites words so that CLI11 reads them as kubectl does: "-o=name" means "-o name", not the value
// "=name"; "--namespace=" has an empty value and does not take the next word.
std::vector<std::string> as_kubectl(const std::vector<std::string>& words) {
  std::vector<std::string> read;
  bool flags = true;  // up to "--"
  for (const std::string& word : words) {
    flags = flags && word != "--";
    read.push_back(word);
    if (!flags || word.size() < 4 || word[0] != '-') continue;
    if (word[1] != '-' && word[2] == '=') {
      read.back().erase(2, 1);
    } else if (word[1] == '-' && word.find('=') == word.size() - 1) {
      read.back().pop_back();
      read.emplace_back();
    }
  }
  return read;
}

}  // namespace

Program::Program(const std::string& path)
    : commands_(make_commands()), semantics_(semantics_name(kDefaultSemantics)) {
  invocation_.program = called_as(path);
  app_.name(invocation_.program);
  app_.fallthrough();
  // As in kubectl, the last one counts if an option is repeated.
  app_.option_defaults()->multi_option_policy(CLI::MultiOptionPolicy::TakeLast);
  app_.option_defaults()->group("Other flags");
  define_shared_options();
  for (const auto& command : commands_) command->define(*add(std::string(command->text().name)));
}

// "hpa explain" is the command "explain" within "hpa".
CLI::App* Program::add(const std::string& name) {
  CLI::App* parent = &app_;
  std::size_t begin = 0;
  for (std::size_t space; (space = name.find(' ', begin)) != name.npos; begin = space + 1) {
    const std::string word = name.substr(begin, space - begin);
    CLI::App* group = subcommand(*parent, word);
    parent = group == nullptr ? parent->add_subcommand(word) : group;
    parent->set_help_flag();
  }
  CLI::App* sub = parent->add_subcommand(name.substr(begin));
  sub->set_help_flag();  // the program's own, by fallthrough
  sub->fallthrough();
  return sub;
}

CLI::App* Program::subcommand(CLI::App& parent, const std::string& name) const {
  for (CLI::App* each : parent.get_subcommands([](CLI::App*) { return true; })) {
    if (each->get_name() == name) return each;
  }
  return nullptr;
}

void Program::define_shared_options() {
  app_.set_help_flag("-h,--help", "Show the help of a command.")->group(kShared);
  app_.set_version_flag("--version", "", "Print the version.")->group(kShared);
  between(app_.add_option("-v,--v", invocation_.verbosity,
                          "Set the verbosity of messages on stderr, from 0 to 10.")
              ->type_name("N")
              ->group(kShared),
          0, 10);
  only(app_.add_option("--color", color_, "Choose when to use colors. Default: auto.")
           ->type_name("WHEN")
           ->group(kShared),
       {"auto", "always", "never"});
  only(
      app_.add_option("--semantics", semantics_,
                      "Apply the rules of this Kubernetes version. Default: the cluster's version.")
          ->type_name("VERSION")
          ->group(kShared),
      {kSemanticsNames.begin(), kSemanticsNames.end()},
      [](std::string_view name) { return parse_release(name).has_value(); });
}

void Program::parse(int argc, const char* const* argv) {
  std::vector<std::string> words = as_kubectl({argv + std::min(argc, 1), argv + argc});
  std::reverse(words.begin(), words.end());  // as CLI11 takes them
  app_.parse(std::move(words));
  for (CLI::App* each = &app_; !each->get_subcommands().empty();) {
    each = each->get_subcommands().front();
    split_lists(*each);
  }
  open_log(invocation_.verbosity, wants_color(color_, 2));
  const CLI::App& app = chosen_app();
  invocation_.style = {
      .format = output_format(has_flag(app, "--output") ? app["--output"]->as<std::string>() : ""),
      .headers = !has_flag(app, "--no-headers") || !app["--no-headers"]->as<bool>(),
      .color = wants_color(color_, 1),
      .unicode = is_unicode_locale(),
      .width = terminal_width(1)};
  invocation_.semantics = *parse_release(semantics_);
  invocation_.semantics_chosen = app_.count("--semantics") > 0;
  invocation_.assume_complete = has_flag(app, "--assume-complete");
  invocation_.gated = has_flag(app, "--fail-on");
  invocation_.strict = has_flag(app, "--strict");
}

Command* Program::chosen() const {
  const std::string name = chosen_name();
  for (const auto& command : commands_) {
    if (name == command->text().name) return command.get();
  }
  return nullptr;
}

bool Program::has_command(const std::string& name) const {
  return std::any_of(commands_.begin(), commands_.end(),
                     [&name](const auto& command) { return command->text().name == name; });
}

const CLI::App& Program::chosen_app() const {
  const CLI::App* app = &app_;
  for (auto called = app->get_subcommands(); !called.empty(); called = app->get_subcommands()) {
    app = called.front();
  }
  return *app;
}

std::vector<std::string> Program::argument_choices(const std::string& command) const {
  for (const CLI::Option* option : app_of(command).get_options()) {
    if (option->get_positional()) return choices_of(*option);
  }
  return {};
}

std::string Program::chosen_name() const {
  std::string name;
  for (const CLI::App* app = &chosen_app(); app != &app_; app = app->get_parent()) {
    name = app->get_name() + (name.empty() ? "" : " ") + name;
  }
  return name;
}

std::string Program::help() const { return help(chosen_name()); }

const CLI::App& Program::app_of(const std::string& name) const {
  const CLI::App* app = &app_;
  for (std::size_t begin = 0; begin < name.size();) {
    const std::size_t end = std::min(name.find(' ', begin), name.size());
    app = app->get_subcommand(name.substr(begin, end - begin));
    begin = end + 1;
  }
  return *app;
}

std::string Program::help(const std::string& name) const {
  for (const auto& command : commands_) {
    if (command->text().name != name) continue;
    return command_help(app_, app_of(name), command->text(), invocation_.program);
  }
  return root_help(app_, commands_, invocation_.program);
}

namespace {

class VersionCommand final : public Command {
 public:
  CommandText text() const override {
    return {
        .name = "version",
        .group = CommandGroup::kOther,
        .summary = "Print the version, and the supported Kubernetes versions",
        .description =
            "Prints the version of tightfit, the version of its C ABI, and the Kubernetes\n"
            "versions whose rules it knows. The flag --semantics chooses one of these versions.",
        .examples = "",
        .arguments = ""};
  }

  void define(CLI::App&) override {}

  Outcome run(Invocation&) override { return Answer{.file = version_text()}; }
};

const Registered<VersionCommand> kVersionCommand;

int status_of(ExitCode code) { return static_cast<int>(code); }

// Without memory nothing else would work: prints one line and ends the program.
[[noreturn]] void end_without_memory() {
  constexpr std::string_view kMessage = "error: not enough memory\n";
  [[maybe_unused]] const ssize_t written = write(STDERR_FILENO, kMessage.data(), kMessage.size());
  _exit(status_of(ExitCode::kUnreadable));
}

// Initialized before the static objects of other files, which allocate as well.
struct MemoryGuard {
  MemoryGuard() { std::set_new_handler(end_without_memory); }
};
[[gnu::init_priority(101)]] const MemoryGuard kMemoryGuard;

int fail(const Failure& failure) {
  for (const std::string& message : failure.messages) log_error(message);
  return status_of(failure.code);
}

int finish(const std::string& out, ExitCode code) {
  const std::string problem = write_stdout(out);
  if (!problem.empty()) return fail({ExitCode::kUnreadable, {problem}});
  return status_of(code);
}

// The words that may follow a group ("hpa"; "" for the program itself).
std::vector<std::string> words_after(const Program& program, std::string group) {
  if (!group.empty()) group += ' ';
  std::vector<std::string> words;
  for (const auto& command : program.commands()) {
    const std::string name(command->text().name);
    if (!name.starts_with(group)) continue;
    words.push_back(name.substr(group.size(), name.find(' ', group.size()) - group.size()));
  }
  return words;
}

std::string with_suggestion(const std::string& message, const std::string& word,
                            const std::vector<std::string>& names) {
  const std::string_view nearest = nearest_name(word, {names.begin(), names.end()});
  return nearest.empty() ? message : message + "; did you mean \"" + std::string(nearest) + "\"?";
}

std::string unknown_command(const Program& program, const std::string& word) {
  return with_suggestion("unknown command \"" + word + "\"", word,
                         words_after(program, program.chosen_name()));
}

// An error message for the first argument that CLI11 could not use.
std::string unexpected(const Program& program) {
  const std::vector<std::string> rest = program.app().remaining(true);
  const std::string word = rest.empty() ? "" : rest.front();
  if (word.rfind('-', 0) == 0) {
    std::vector<std::string> names;
    if (word.size() <= 2)
      return "unknown flag \"" + word + "\"";  // every letter is similar to any other
    for (const CLI::App* app : {&program.chosen_app(), &program.app()}) {
      for (const OptionText& option : option_texts(*app)) {
        names.insert(names.end(), option.names.begin(), option.names.end());
      }
    }
    return with_suggestion("unknown flag \"" + word + "\"", word, names);
  }
  if (program.chosen() == nullptr) return unknown_command(program, word);
  return "unexpected argument \"" + word + "\"";
}

int usage_error(const Program& program, const std::string& message) {
  std::string command = program.invocation().program;
  if (program.chosen() != nullptr) command += " " + program.chosen_name();
  log_error(message + " (see \"" + command + " --help\")");
  return status_of(ExitCode::kUsage);
}

// Answers commands that only shells and the build use.
std::optional<std::string> machine_answer(const Program& program,
                                          const std::vector<std::string>& words) {
  if (words.empty()) return std::nullopt;
  if (words.front() == "__complete") {
    return complete(program, {words.begin() + 1, words.end()});
  }
  if (words.front() == "__man" && words.size() == 1) return man_page(program, "");
  if (words.front() == "__man" && words.size() == 2 && program.has_command(words[1])) {
    return man_page(program, words[1]);
  }
  if (words.front() == "__man" && words.size() == 2 && words[1] == "--markdown") {
    return reference_page(program);
  }
  return std::nullopt;
}

int run_program(Program& program, int argc, const char* const* argv) {
  const std::vector<std::string> words(argv + std::min(argc, 1), argv + argc);
  if (const auto answer = machine_answer(program, words)) return finish(*answer, ExitCode::kFine);
  if (!words.empty() && words.front() == "help") {
    std::string topic;  // "hpa explain" is two words
    for (std::size_t i = 1; i < words.size(); ++i) topic += (i > 1 ? " " : "") + words[i];
    if (topic.empty() || program.has_command(topic)) {
      return finish(program.help(topic), ExitCode::kFine);
    }
    return usage_error(program, unknown_command(program, topic));
  }
  try {
    program.parse(argc, argv);
  } catch (const CLI::CallForHelp&) {
    return finish(program.help(), ExitCode::kFine);
  } catch (const CLI::CallForVersion&) {
    return finish(version_text(), ExitCode::kFine);
  } catch (const CLI::ExtrasError&) {
    return usage_error(program, unexpected(program));
  } catch (const CLI::ArgumentMismatch& error) {
    const std::string text = error.what();
    return usage_error(program, text.substr(0, text.find(':')) + ": a value is missing");
  } catch (const CLI::ParseError& error) {
    return usage_error(program, error.what());
  }
  if (program.chosen() == nullptr) {
    return usage_error(program, "a command is missing");
  }
  Outcome outcome =
      qualify_outcome(program.chosen()->run(program.invocation()), program.invocation());
  if (!outcome.ok()) return fail(outcome.status());
  const ExitCode status = outcome.value().status;
  const Rendered rendered = render(std::move(outcome.value()), program.invocation().style);
  for (const std::string& warning : rendered.warnings) log_warning(warning);
  for (const std::string& note : rendered.notes) log_note(note);
  if (rendered.more) {
    const std::string problem = write_pieces(rendered.more);
    if (!problem.empty()) return fail({ExitCode::kUnreadable, {problem}});
  }
  return finish(rendered.out, status);
}

}  // namespace

int run(int argc, const char* const* argv) {
  // Reaching the size limit for files must be reported as an error and not end the program.
  std::signal(SIGXFSZ, SIG_IGN);
  open_log(0, wants_color("auto", 2));
  try {
    Program program(argc > 0 ? argv[0] : "");
    return run_program(program, argc, argv);
  } catch (const std::bad_alloc&) {  // of a library in C
    end_without_memory();
  } catch (const std::exception& exception) {
    return fail({ExitCode::kUnreadable, {exception.what()}});
  }
}

}  // namespace tightfit::cli

int main(int argc, char** argv) { return tightfit::cli::run(argc, argv); }
