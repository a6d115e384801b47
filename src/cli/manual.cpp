// SPDX-License-Identifier: Apache-2.0
#include "cli/manual.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <system_error>

#ifdef __APPLE__
#include <mach-o/dyld.h>

#include <climits>
#include <cstdint>
#endif

namespace tightfit::cli {
namespace {

// argv[0] would not do, because it has no folder if the shell found the program in PATH.
std::filesystem::path running_program() {
#ifdef __APPLE__
  char path[PATH_MAX];
  std::uint32_t size = sizeof path;
  return _NSGetExecutablePath(path, &size) == 0 ? path : "";
#else
  return "/proc/self/exe";
#endif
}

}  // namespace

std::string locate_manual_page(std::string_view page) {
  std::error_code error;
  const auto folder = std::filesystem::canonical(running_program(), error).parent_path();
  if (!error) {
    // krew puts all files into one folder.
    for (const char* manual : {TIGHTFIT_BINDIR_TO_DOCDIR, "."}) {
      const auto file = std::filesystem::canonical(folder / manual / page, error);
      // A copy of the program may lie beside the docs of another project.
      if (!error && std::filesystem::exists(folder / manual / "docs/tightfitargs.md", error)) {
        return file.string();
      }
    }
  }
  return fmt::format("{} in tightfit's sources", page);
}

}  // namespace tightfit::cli
