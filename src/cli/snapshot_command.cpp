// SPDX-License-Identifier: Apache-2.0
#include <utility>

#include "cli/cluster_input.hpp"
#include "cli/command.hpp"
#include "cli/log.hpp"
#include "cli/text_meanings.hpp"
#include "cluster/provider.hpp"
#include "kube/source/object_reader.hpp"

namespace tightfit::cli {
namespace {

class SnapshotCommand final : public Command {
 public:
  CommandText text() const override {
    return {
        .name = "snapshot",
        .page = "docs/input.md",
        .group = CommandGroup::kOther,
        .leads_group = true,
        .summary = "Save the cluster in one small file that -f can read",
        .description =
            "Reads nodes, pods and other objects, and prints only the fields that can change an\n"
            "answer. You can keep this file or send it to someone. With -f and this file,\n"
            "commands give the same answers as with the cluster itself. There are exceptions:\n"
            "the hpa commands cannot read a snapshot, and suggest finds no idle requests in it.",
        .examples =
            "# The cluster as it is now.\n"
            "{tightfit} snapshot > cluster.json\n"
            "\n"
            "# To share: without your names, labels and images.\n"
            "{tightfit} snapshot -f cluster.json --redact > redacted.json\n",
        .arguments = "",
        .common_flags = {"--filename", "--redact"}};
  }

  void define(CLI::App& app) override {
    input_.define_source(app, "piped input, or else the live cluster through kubectl");
    app.add_flag("--redact", redact_, "Replace names, labels and images with made-up words.")
        ->group("Output");
  }

  Outcome run(Invocation& invocation) override {
    ObjectParts parts;
    InputOptions input = input_;
    input.inputs.parts = &parts;
    input.ask_about(Scope::kObjects);
    RETURN_IF_FAILED(input.check());
    ASSIGN_OR_RETURN(snapshot, keep_until_exit(input.read(invocation)));
    InputRecord record = snapshot.record;
    record.gaps = invocation.input.gaps;  // without those that --assume-complete has dismissed
    const Provider provider = detect_provider(snapshot).provider;
    const bool stores_provider =
        provider != Provider::kSelfManaged && (redact_ || !record.provider.empty());
    record.provider = stores_provider ? provider_rules(provider).name : "";
    invocation.input.version.clear();  // a snapshot follows the rules of no release
    const ProgressLine line("writing the snapshot", false);
    return Answer{
        .file = snapshot_text(std::move(parts), record, redact_ ? meaning_for_rules : nullptr)};
  }

 private:
  InputOptions input_;
  bool redact_ = false;
};

const Registered<SnapshotCommand> kSnapshotCommand;

}  // namespace
}  // namespace tightfit::cli
