// SPDX-License-Identifier: Apache-2.0
#include "schedule/capi/cycle_capi.cpp"
#include "schedule/capi/flat_values.cpp"
#include "schedule/capi/mirror.cpp"
