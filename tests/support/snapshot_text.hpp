// SPDX-License-Identifier: Apache-2.0
// Snapshots from texts, and their findings as lines.
#pragma once

#include <string>
#include <string_view>

#include "kube/source/object_reader.hpp"

namespace tightfit::testing {

// `complete`: missing objects do not exist.
inline Snapshot read_text(std::string_view text, Semantics semantics = kDefaultSemantics,
                          bool complete = false) {
  Snapshot snapshot;
  ObjectReader reader(semantics, snapshot);
  TextSource source(text);
  reader.read(source, "in");
  reader.finish(complete);
  return snapshot;
}

// "in:1:2: what", one per line.
inline std::string lines(const std::vector<Finding>& findings) {
  std::string text;
  for (const Finding& finding : findings) {
    text += (text.empty() ? "" : "\n") + finding.place.file + ":" +
            std::to_string(finding.place.line) + ":" + std::to_string(finding.place.column) + ": " +
            field_and_message(finding);
  }
  return text;
}

}  // namespace tightfit::testing
