// SPDX-License-Identifier: Apache-2.0
#include "rules/templates.hpp"

#include <algorithm>
#include <string>

#include "base/text.hpp"

namespace tightfit {

std::string_view template_advice(std::string_view text) {
  std::string code;  // without comments
  for (; !text.empty(); text.remove_prefix(std::min(text.size() - 1, text.find('\n')) + 1)) {
    const std::string_view line = text.substr(0, text.find('\n'));
    if (trimmed(line).starts_with('#')) continue;
    code.append("\n").append(line.substr(0, std::min(line.find(" #"), line.find("\t#"))));
  }
  const auto has = [&](std::string_view part) { return code.find(part) != std::string::npos; };
  if (has("\nresource \"") || has("\nlocals {") || has("\nmodule \"") || has("\nvariable \"") ||
      has("= <<") || has("yamlencode(") || has("%{ ")) {
    return "this is a Terraform file: print the configuration with `terraform console` or "
           "`terraform output -raw`, and check that";
  }
  if (has("{%")) {
    return "this is a Jinja template: render it, as with Ansible's module template, and check the "
           "result";
  }
  if (has("{{")) {
    return "this is a template: check the output of `helm template` or of Jinja instead";
  }
  if (has("${")) {
    return "this is a template: fill in its variables, as with envsubst or Terraform's "
           "templatefile, and check the result";
  }
  return "";
}

}  // namespace tightfit
