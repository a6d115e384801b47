// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "kube/schema/object_document.hpp"

namespace tightfit {

// Reads only spec and status, without defaults: recorded pods have no kind and no name. Null counts
// as an object without fields.
Pod read_pod(const Document& document, Semantics semantics, std::vector<Finding>& errors);

}  // namespace tightfit
