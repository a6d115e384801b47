// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <string>

#include "cli/command.hpp"
#include "cli/program.hpp"
#include "kube/objects/snapshot.hpp"
#include "report/explain_words.hpp"

namespace tightfit::cli {

// For "bash", "zsh", "fish" or "kubectl". All of them ask the program itself (see complete()), so
// that they work with every release.
std::string completion_script(const std::string& shell);

namespace {

constexpr const char* kFiles = ":0\n";
constexpr const char* kNoFiles = ":4\n";

// For bash "=" is a separate word: "--color" "=" "al" means "--color" "al".
void join_equals(std::vector<std::string>& words) {
  for (std::size_t i = 1; i < words.size(); ++i) {
    if (words[i] != "=") continue;
    const bool last = i + 1 == words.size();
    if (last) {
      words[i].clear();
    } else {
      words.erase(words.begin() + static_cast<std::ptrdiff_t>(i));
    }
  }
}

const OptionText* find_option(const std::vector<OptionText>& options, const std::string& name) {
  for (const OptionText& option : options) {
    if (option.is_called(name)) return &option;
  }
  return nullptr;
}

// Returns the first sentence without its full stop. A dot within a word does not end a sentence.
std::string first_sentence(const std::string& text) {
  return text.substr(0, (text + " ").find(". "));
}

class Candidates {
 public:
  explicit Candidates(std::string prefix) : prefix_(std::move(prefix)) {}

  void add(const std::string& word, const std::string& description,
           const std::string& before = "") {
    if (word.rfind(prefix_, 0) != 0) return;
    lines_ += before + word + (description.empty() ? "" : "\t" + description) + "\n";
  }
  const std::string& lines() const { return lines_; }

 private:
  std::string prefix_;
  std::string lines_;
};

// The cluster that the words refer to, which has the names for completion.
class NamedCluster {
 public:
  void add_file(const std::string& file) {
    if (file != "-") inputs_.files.push_back(file);
  }
  void set_namespace(const std::string& name) { namespace_ = name; }

  void offer_pods(const std::string& prefix, Candidates& candidates) const {
    // Offers names with a namespace or a kind if the user has begun to type one.
    const bool whole = prefix.find('/') != std::string::npos;
    for (const SnapshotPod& pod : read().pods) {
      if (!namespace_.empty() && pod.namespace_name != namespace_) continue;
      const std::string title = pod_title(pod);
      const std::string name = title.substr(pod.namespace_name.size() + 1);
      candidates.add(whole && title.starts_with(prefix) ? title : name, pod.namespace_name);
    }
  }
  void offer_nodes(Candidates& candidates) const {
    for (const SnapshotNode& node : read().nodes) candidates.add(node.name, "");
  }

 private:
  Snapshot read() const {
    return inputs_.files.empty() ? Snapshot() : read_snapshot(inputs_, kDefaultSemantics);
  }

  SnapshotInputs inputs_;
  std::string namespace_;
};

std::string values(const OptionText& option, const std::string& prefix, const std::string& before,
                   const NamedCluster& cluster) {
  Candidates candidates(prefix);
  if (option.is_called("--pod")) cluster.offer_pods(prefix, candidates);
  if (option.is_called("--node")) cluster.offer_nodes(candidates);
  for (const std::string& choice : option.choices) candidates.add(choice, "", before);
  return candidates.lines() + (option.takes_file ? kFiles : kNoFiles);
}

}  // namespace

std::string complete(const Program& program, std::vector<std::string> words) {
  if (words.empty()) words.emplace_back();
  join_equals(words);
  const std::string current = words.back();
  words.pop_back();
  const bool help = !words.empty() && words.front() == "help";
  if (help) words.erase(words.begin());

  std::vector<OptionText> options = option_texts(program.app());
  const CommandText* chosen = nullptr;
  std::vector<CommandText> texts;
  for (const auto& command : program.commands()) texts.push_back(command->text());
  const OptionText* waiting = nullptr;  // the option whose value comes next
  std::string group;                    // "hpa " after that word
  NamedCluster cluster;
  for (const std::string& word : words) {
    if (waiting != nullptr) {
      if (waiting->is_called("--filename")) cluster.add_file(word);
      if (waiting->is_called("--namespace")) cluster.set_namespace(word);
      waiting = nullptr;
    } else if (word.rfind('-', 0) == 0) {
      const OptionText* option = find_option(options, word);
      if (option != nullptr && !option->value.empty()) waiting = option;
    } else if (chosen == nullptr) {
      const std::string name = group + word;
      group = name + ' ';
      bool is_group = false;
      for (const CommandText& text : texts) {
        if (text.name == name) chosen = &text;
        is_group = is_group || text.name.starts_with(group);
      }
      if (chosen == nullptr && !is_group) return kNoFiles;
      if (chosen == nullptr) continue;
      const auto own = option_texts(program.app_of(name));
      options.insert(options.begin(), own.begin(), own.end());
    }
  }
  if (waiting != nullptr) return values(*waiting, current, "", cluster);
  const std::size_t equals = current.find('=');
  if (current.rfind("--", 0) == 0 && equals != std::string::npos) {
    const OptionText* option = find_option(options, current.substr(0, equals));
    if (option == nullptr) return kNoFiles;
    return values(*option, current.substr(equals + 1), current.substr(0, equals + 1), cluster);
  }
  Candidates candidates(current);
  if (help && chosen != nullptr) return kNoFiles;
  if (current.rfind('-', 0) == 0) {
    for (const OptionText& option : options) {
      candidates.add(option.names.back(), first_sentence(option.description));
    }
  } else if (chosen == nullptr) {
    std::string last;  // the commands of a group are adjacent, and the group is offered once
    for (const CommandText& text : texts) {
      if (!text.name.starts_with(group)) continue;
      const std::string_view rest = text.name.substr(group.size());
      const std::string word(rest.substr(0, rest.find(' ')));
      if (word != last) candidates.add(word, word == rest ? std::string(text.summary) : "");
      last = word;
    }
  } else if (chosen->arguments.starts_with("FILE")) {
    return kFiles;
  } else {
    for (const std::string& choice : program.argument_choices(std::string(chosen->name))) {
      candidates.add(choice, "");
    }
    if (chosen->arguments.starts_with("[POD")) cluster.offer_pods(current, candidates);
  }
  return candidates.lines() + kNoFiles;
}

namespace {

constexpr const char* kBash = R"(# bash completion for tightfit
_tightfit() {
  local line files=""
  COMPREPLY=()
  while IFS= read -r line; do
    case "$line" in
      :0) files=1 ;;
      :*) ;;
      *) COMPREPLY+=("${line%%$'\t'*}") ;;
    esac
  done < <("${COMP_WORDS[0]}" __complete "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
  if [[ -n "$files" ]]; then compopt -o default; fi
}
complete -F _tightfit tightfit kubectl-tightfit
)";

constexpr const char* kZsh = R"(#compdef tightfit kubectl-tightfit
_tightfit() {
  local line files=""
  local -a candidates
  while IFS= read -r line; do
    case "$line" in
      :0) files=1 ;;
      :*) ;;
      *) candidates+=("${${line//:/\\:}/$'\t'/:}") ;;
    esac
  done < <("${words[1]}" __complete "${(@)words[2,CURRENT]}" 2>/dev/null)
  if (( ${#candidates} )); then _describe -V tightfit candidates; fi
  if [[ -n "$files" ]]; then _files; fi
}
if [[ "${funcstack[1]}" == _tightfit ]]; then
  _tightfit "$@"
else
  compdef _tightfit tightfit kubectl-tightfit
fi
)";

constexpr const char* kFish = R"(# fish completion for tightfit
function __tightfit_complete
    set -l words (commandline -opc)
    set -l lines ($words[1] __complete $words[2..-1] (commandline -ct) 2>/dev/null)
    string match -v -r '^:[0-9]+$' -- $lines
    if contains -- :0 $lines
        __fish_complete_path (commandline -ct)
    end
end
complete -c tightfit -f -a '(__tightfit_complete)'
complete -c kubectl-tightfit -f -a '(__tightfit_complete)'
)";

constexpr const char* kKubectl = R"(#!/bin/sh
# kubectl runs this to complete "kubectl tightfit".
exec kubectl-tightfit __complete "$@"
)";

}  // namespace

std::string completion_script(const std::string& shell) {
  if (shell == "bash") return kBash;
  if (shell == "zsh") return kZsh;
  if (shell == "fish") return kFish;
  return kKubectl;
}

namespace {

class CompletionCommand final : public Command {
 public:
  CommandText text() const override {
    return {.name = "completion",
            .page = "docs/cli.md",
            .group = CommandGroup::kOther,
            .summary = "Print a script that completes commands and flags in a shell",
            .description =
                "Prints a completion script for bash, zsh or fish.\n"
                "\n"
                "For kubectl, it prints a program that completes \"kubectl tightfit\". Save that\n"
                "program as an executable named kubectl_complete-tightfit in your PATH.",
            .examples = "source <({tightfit} completion bash)\n",
            .arguments = "bash|zsh|fish|kubectl"};
  }

  void define(CLI::App& app) override {
    only(app.add_option("shell", shell_)->required()->type_name("SHELL"),
         {"bash", "zsh", "fish", "kubectl"});
  }

  Outcome run(Invocation&) override { return Answer{.file = completion_script(shell_)}; }

 private:
  std::string shell_;
};

const Registered<CompletionCommand> kCompletionCommand;

}  // namespace
}  // namespace tightfit::cli
