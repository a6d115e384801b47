// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cli/cluster_input.hpp"
#include "cli/command.hpp"
#include "cli/log.hpp"
#include "cli/manual.hpp"
#include "cli/named_config.hpp"
#include "cli/suggest_options.hpp"
#include "cli/text_file.hpp"
#include "config/embedded_config.hpp"
#include "config/named_policy.hpp"
#include "kube/source/byte_source.hpp"
#include "lint/lint.hpp"
#include "lint/migrate.hpp"
#include "lint/rewrite.hpp"
#include "report/forecast/job_words.hpp"
#include "report/lint_report.hpp"
#include "report/policy_migration.hpp"

namespace tightfit::cli {

namespace {

class ValidateCommand final : public Command {
 public:
  CommandText text() const override {
    return {
        .name = "validate",
        .page = "docs/lint.md",
        .group = CommandGroup::kConfiguration,
        .leads_group = true,
        .summary = "Find errors and probable mistakes in a scheduler configuration",
        .description =
            "Checks a KubeSchedulerConfiguration, or NodeResourcesFitArgs alone. It shows what\n"
            "kube-scheduler would refuse, and then what it accepts but is probably a mistake.\n"
            "Each problem is one line of the form \"FILE:LINE:COLUMN: LEVEL: MESSAGE [RULE]\".\n"
            "\n"
            "FILE may also be a ConfigMap, Helm values, or a file of EKS, AKS, kops, kubespray\n"
            "or Talos that contains configurations. It may be a built-in name such as\n"
            "pack-nodes. In a folder, each .yaml, .yml and .json file that contains a\n"
            "configuration is checked, and -R includes the subfolders.\n"
            "\n"
            "The exit status is 4 if kube-scheduler would refuse a file, and 0 otherwise. With\n"
            "--strict, a warning makes it 1. Notes never change the exit status.\n"
            "The manual lists the rules, and says how a comment in the file silences a rule.",
        .examples =
            "# Is it right?\n"
            "{tightfit} validate scheduler.yaml\n"
            "\n"
            "# Also whether the cluster has the resources that it scores.\n"
            "kubectl get nodes,pods -A -o json | {tightfit} validate scheduler.yaml -f -\n"
            "\n"
            "# The same file with the scoring that does best on the cluster.\n"
            "{tightfit} validate --suggest scheduler.yaml -f cluster.json > new.yaml\n"
            "\n"
            "# Fix what can be fixed safely.\n"
            "{tightfit} validate --fix scheduler.yaml\n",
        .arguments = "FILE...",
        .common_flags = {"--filename", "--target", "--strict", "--fix", "--output"}};
  }

  void define(CLI::App& app) override {
    filled(app.add_option("FILE", files_, "Files or folders; - for standard input"));
    filled(app.add_option("-c,--config", configs_,
                          "Name a configuration to check, as an argument does.")
               ->type_name("FILE")
               ->allow_extra_args(false)
               ->group("Configuration"));
    cluster_.ask_about(Scope::kObjects);
    cluster_.define_source(app, "none, so the configuration is checked without a cluster");
    std::vector<std::string> targets = target_names();
    targets.emplace_back("gke");
    only(app.add_option("--target", target_,
                        "Check what this provider or this version of kube-scheduler accepts.")
             ->type_name("PLATFORM"),
         targets, [](std::string_view name) { return parse_target(name).has_value(); });
    filled(app.add_option(
                  "--plugin", plugins_,
                  "Accept this plugin, because your scheduler is built with it. May be repeated.")
               ->type_name("NAME")
               ->allow_extra_args(false)
               ->group("Configuration"));
    app.add_flag(
        "--suggest", suggest_,
        "Print only the scheduler configuration that \"suggest --keep-threshold\" chooses for the "
        "cluster. Use the command \"suggest\" to see the saving and the other options.");
    app.add_flag("--fix", fix_, "Rewrite the files to fix the problems that have a safe fix.");
    app.add_flag("--expand", expand_,
                 "Print a valid configuration as YAML, with the settings that \"policy\" in "
                 "TightFitArgs stands for.")
        ->excludes("--fix", "--suggest");
    output_.define(app);
  }

  Outcome run(Invocation& invocation) override {
    if (target_ == "gke") {
      return Failure{ExitCode::kUsage,
                     {"--target: GKE takes no scheduler configuration. To pack nodes, run \"gcloud "
                      "container clusters update CLUSTER --autoscaling-profile "
                      "optimize-utilization\". For another policy, leave --target out and run "
                      "tightfit-scheduler as a second scheduler: " +
                      locate_manual_page("docs/deploy.md")}};
    }
    std::vector<std::string> names = configs_;
    names.insert(names.end(), files_.begin(), files_.end());
    if (suggest_) return suggest(names, invocation);
    if (names.empty()) {
      return Failure{ExitCode::kUsage,
                     {"a configuration is missing: FILE or -c FILE (-f takes nodes and pods)"}};
    }
    const auto& snapshots = cluster_.inputs.files;
    const auto inputs = std::count(names.begin(), names.end(), "-") +
                        std::count(snapshots.begin(), snapshots.end(), "-");
    if (inputs > 1) return Failure{ExitCode::kUsage, {"standard input can be read only once"}};
    RETURN_IF_FAILED(cluster_.check());
    LintOptions options;
    options.plugins = plugins_;
    options.target.semantics = invocation.semantics;
    if (!target_.empty()) options.target = *parse_target(target_);
    if (cluster_.given()) {
      invocation.semantics = options.target.semantics;
      if (!target_.empty()) invocation.semantics_chosen = true;
      ASSIGN_OR_RETURN(snapshot, cluster_.read(invocation));
      options.target.semantics = invocation.semantics;
      options.cluster = collect_facts(snapshot);
      options.cluster->needed_nodes = find_needed_nodes(snapshot);
    }
    std::vector<LintedFile> files;
    for (const std::string& name : names) {
      if (fix_ && is_open_file(name)) {
        return Failure{ExitCode::kUsage, {"--fix needs a file, got standard input"}};
      }
      RETURN_IF_FAILED(read(name, files));
    }
    for (LintedFile& file : files) {
      if (const auto problem = check(options, file)) return *problem;
    }
    if (expand_ && std::ranges::none_of(files, &LintReport::refused, &LintedFile::report)) {
      return expand(files);
    }
    return output_.answer(files, invocation.style, configuration_linter());
  }

 private:
  static Outcome expand(const std::vector<LintedFile>& files) {
    std::string out;
    for (const LintedFile& file : files) {
      std::vector<std::string> texts;
      for (const EmbeddedConfig& each : find_embedded_configs(file.text))
        texts.push_back(each.text);
      if (texts.empty()) texts.push_back(file.text);
      for (const std::string& text : texts) {
        const Result<std::string> json = expanded_json(text);
        if (!json.ok()) return Failure{ExitCode::kInvalidConfig, {json.status().message}};
        out += (out.empty() ? "" : "---\n") + tree_yaml(read_tree(json.value()));
      }
    }
    return Answer{.file = out};
  }

  Outcome suggest(const std::vector<std::string>& configs, Invocation& invocation) {
    if (configs.size() > 1) {
      return Failure{ExitCode::kUsage,
                     {"--suggest takes a cluster (-f), and at most one configuration"}};
    }
    SuggestOptions search;
    if (!configs.empty()) search.today = configs.front();
    RETURN_IF_FAILED(cluster_.check(search.today == "-"));
    search.target = target_.empty() ? "self-managed" : target_;
    search.wants_one_file = true;
    search.keeps_threshold = true;
    search.choose_release(invocation);
    cluster_.ask_about(Scope::kPlacement);
    ASSIGN_OR_RETURN(snapshot, keep_until_exit(cluster_.read(invocation)));
    if (snapshot.nodes.empty()) return no_nodes(cluster_.inputs);
    ASSIGN_OR_RETURN(found, search.search(snapshot, {}, invocation));
    const Scene& scene = found->input->placement.measurer().scene();
    if (scene.asked_count() > 0) {
      add_caveats(invocation.caveats,
                  not_considered(scene, found->options.situation.today.configuration));
    }
    const Suggestion& suggestion = found->suggestion;
    if (!suggestion.scheduler_problem.empty()) {
      return Failure{ExitCode::kInvalidConfig, {suggestion.scheduler_problem}};
    }
    const TodaysScheduler& today = found->options.situation.today;
    add_caveats(invocation.caveats, today.caveats);
    add_caveats(invocation.caveats, snapshot_of_jobs_caveats(snapshot));
    if (writes_default(suggestion)) {
      log_note(today.source == TodaysScheduler::Source::kAssumed
                   ? "no policy does clearly better, so this is kube-scheduler's default"
                   : "no policy does clearly better, so this is today's configuration");
    }
    return suggested_configuration(found->input->placement, today, suggestion);
  }

  // Reads the file, or the files of a folder that have a configuration.
  std::optional<Failure> read(const std::string& given, std::vector<LintedFile>& files) const {
    const Result<std::vector<std::string>> names = input_files(given, cluster_.inputs.recursive);
    if (!names.ok()) return Failure{ExitCode::kUnreadable, {given + ": " + names.status().message}};
    const std::size_t before = files.size();
    for (const std::string& name : names.value()) {
      Result<std::string> text = fix_ ? read_text_file(name) : read_named_config(name);
      if (!text.ok()) return Failure{ExitCode::kUnreadable, {text.status().message}};
      if (name == given || has_configuration(text.value())) {
        files.push_back({name, std::move(text.value()), {}});
      }
    }
    if (files.size() > before) return std::nullopt;
    return Failure{ExitCode::kUnreadable,
                   {given + ": no file in it has a scheduler configuration"}};
  }

  std::optional<Failure> check(const LintOptions& options, LintedFile& file) const {
    if (std::ranges::count(find_embedded_configs(file.text), EmbeddedConfig::Origin::kHelmValues,
                           &EmbeddedConfig::origin) > 0) {
      log_note(file.name + " is read as Helm values; kube-scheduler itself would refuse this file");
    }
    if (!fix_) {
      file.report = lint_configuration(file.text, options);
      return std::nullopt;
    }
    FixResult result = fix_configuration(file.text, options);
    if (!result.done.empty()) {
      const std::string problem = replace_file(file.name, result.text);
      if (!problem.empty()) return Failure{ExitCode::kUnreadable, {problem}};
    }
    for (const ChangeNote& note : result.done) {
      log_note(file_place(file.name, note.position) + note.message);
    }
    file.text = std::move(result.text);
    file.report = std::move(result.report);
    return std::nullopt;
  }

  std::vector<std::string> files_;
  std::vector<std::string> configs_;
  InputOptions cluster_;
  std::string target_;
  std::vector<std::string> plugins_;
  bool suggest_ = false;
  bool fix_ = false;
  bool expand_ = false;
  LintOutput output_;
};

const Registered<ValidateCommand> kValidate;

class MigrateCommand final : public Command {
 public:
  CommandText text() const override {
    return {
        .name = "migrate",
        .page = "docs/lint.md",
        .group = CommandGroup::kConfiguration,
        .summary = "Rewrite a scheduler configuration of an older API version",
        .description =
            "Converts a configuration from v1beta1, v1beta2 or v1beta3 to\n"
            "kubescheduler.config.k8s.io/v1. Retired plugins that scored resources become\n"
            "NodeResourcesFit with a scoring strategy. Comments, order and spacing stay as they\n"
            "are. A Policy file, as used up to Kubernetes 1.22, is replaced by a new\n"
            "configuration.\n"
            "\n"
            "The files are rewritten in place. If FILE is \"-\", the command reads standard input\n"
            "and writes to standard output. It prints to stderr what it changed, what you must\n"
            "still change yourself, and the warnings of \"{tightfit} validate\". If\n"
            "kube-scheduler would refuse a result, nothing is written and the exit status is 4.",
        .examples =
            "# Rewrite the file.\n"
            "{tightfit} migrate scheduler.yaml\n"
            "\n"
            "# Look at the result first.\n"
            "{tightfit} migrate - < scheduler.yaml | diff scheduler.yaml -\n",
        .arguments = "FILE..."};
  }

  void define(CLI::App& app) override {
    filled(app.add_option("FILE", files_, "Configurations; - for standard input")->required());
    filled(app.add_option(
                  "--plugin", plugins_,
                  "Accept this plugin, because your scheduler is built with it. May be repeated.")
               ->type_name("NAME")
               ->allow_extra_args(false)
               ->group("Configuration"));
  }

  Outcome run(Invocation& invocation) override {
    if (files_.size() > 1 && std::any_of(files_.begin(), files_.end(), is_open_file)) {
      return Failure{ExitCode::kUsage, {"- cannot be given with other files"}};
    }
    LintOptions options;
    options.target.semantics = invocation.semantics;
    options.plugins = plugins_;
    // Migrates all files before it writes the first one.
    std::vector<std::pair<std::string, Migration>> migrations;
    for (const std::string& name : files_) {
      Result<std::string> read = read_text_file(name);
      if (!read.ok()) return Failure{ExitCode::kUnreadable, {read.status().message}};
      std::optional<Migration> policy = migrate_policy(read.value(), options);
      migrations.emplace_back(
          name, policy ? std::move(*policy) : migrate_configuration(read.value(), options));
    }
    for (const auto& [name, migration] : migrations) tell(name, migration);
    if (const auto refusal = refused(migrations)) return *refusal;
    std::string out;
    for (const auto& [name, migration] : migrations) {
      if (is_open_file(name)) return Answer{.file = migration.text};
      const std::string problem = migration.changed ? replace_file(name, migration.text) : "";
      if (!problem.empty()) return Failure{ExitCode::kUnreadable, {problem}};
      out += lint_as_text({{name, migration.text, migration.report}}, invocation.style.color,
                          invocation.style.width);
    }
    return Answer::of(Lines{std::move(out)});
  }

 private:
  static void tell(const std::string& name, const Migration& migration) {
    for (const ChangeNote& note : migration.done) {
      log_note(file_place(name, note.position) + note.message);
    }
    for (const ChangeNote& note : migration.left) {
      log_warning(file_place(name, note.position) + note.message);
    }
  }

  static std::optional<Failure> refused(
      const std::vector<std::pair<std::string, Migration>>& migrations) {
    Failure failure{ExitCode::kInvalidConfig, {}};
    bool has_result = false;
    for (const auto& [name, migration] : migrations) {
      for (Finding problem : migration.report.problems) {
        if (problem.rule->severity != Severity::kError) continue;
        has_result = has_result || problem.rule != &rules::kObjectKind;
        problem.place.file = name;
        failure.messages.push_back(to_string(problem) + " [" + std::string(problem.rule->name) +
                                   "]");
      }
    }
    if (failure.messages.empty()) return std::nullopt;
    if (has_result) {
      failure.messages.emplace_back("nothing is written: kube-scheduler would refuse the result");
    }
    return failure;
  }

  std::vector<std::string> files_;
  std::vector<std::string> plugins_;
};

const Registered<MigrateCommand> kMigrate;

}  // namespace
}  // namespace tightfit::cli
