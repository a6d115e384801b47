// SPDX-License-Identifier: Apache-2.0
// cgo compiles only the files of this folder.
// NOLINTBEGIN(bugprone-suspicious-include)
#include "schedule/devices/allocator.cpp"
#include "schedule/devices/device_use.cpp"
#include "schedule/devices/node_devices.cpp"
#include "schedule/plugins/device_columns.cpp"
#include "schedule/plugins/dynamic_resources.cpp"
#include "schedule/state/cluster_devices.cpp"
// NOLINTEND(bugprone-suspicious-include)
