// SPDX-License-Identifier: Apache-2.0
// What the help (help.cpp), the man pages (man_page.cpp) and the reference page
// (reference_page.cpp) have in common: the texts about the whole program, and the order of flags.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/command.hpp"

namespace tightfit::cli {

inline constexpr std::string_view kRootDescription =
    "Shows what a Kubernetes cluster can save by packing its pods, why a pod is\n"
    "Pending, and whether a change will fit. It applies the rules of kube-scheduler and\n"
    "of the autoscalers.\n"
    "\n"
    "By default it reads the live cluster through kubectl, with your current context.\n"
    "With -f or piped input, it reads saved objects and needs no cluster. It never\n"
    "changes the cluster.";

inline constexpr std::string_view kRootExamples =
    "# What can this cluster save?\n"
    "{tightfit} suggest\n"
    "\n"
    "# Why is this pod Pending, or why is it on its node?\n"
    "{tightfit} explain web-7f -n shop\n"
    "\n"
    "# Do all pods find a node if a zone fails?\n"
    "{tightfit} simulate --remove-nodes worst-zone\n"
    "\n"
    "# Why did this HorizontalPodAutoscaler not scale?\n"
    "{tightfit} hpa explain web -n shop\n"
    "\n"
    "# Save the cluster once, and ask without a connection later.\n"
    "{tightfit} snapshot > cluster.json\n"
    "{tightfit} suggest -f cluster.json\n";

inline constexpr std::string_view kManualIndex = "docs/README.md";

inline constexpr std::string_view kExitCodesText =
    "0  The command succeeded.\n"
    "1  The command has findings, or found a difference.\n"
    "2  The command line is wrong.\n"
    "3  An input cannot be read, or the output cannot be written.\n"
    "4  The scheduler configuration is invalid.\n";

// Returns `text` with the program's name in place of "{tightfit}".
std::string with_program(std::string_view text, const std::string& program);

// Splits `text` at empty lines, and joins the lines of each paragraph with spaces.
std::vector<std::string> paragraphs_of(std::string_view text);

// Returns the heading of a group in the list of commands.
std::string_view group_heading(CommandGroup group);

// Returns how a command is called, such as "tightfit drain [NODE...] [flags]".
std::string usage_line(const CommandText& command, const std::string& program);

// Returns the name of a command without spaces, such as "hpa-explain".
std::string dashed_name(std::string_view name);

struct FlagSection {
  std::string heading;
  std::vector<OptionText> flags;
};

// Returns the flags of `app` in the order in which they are shown: `common_flags` first, then the
// others by their groups, with input and output last.
// REQUIRES: `app` has each of `common_flags`.
std::vector<FlagSection> flag_sections(const CLI::App& app,
                                       const std::vector<std::string_view>& common_flags = {});

// Returns the description of a flag, followed by its choices.
std::string flag_help(const OptionText& flag);

// Returns flag_help(), followed by the older names of the flag.
std::string flag_reference(const OptionText& flag);

}  // namespace tightfit::cli
