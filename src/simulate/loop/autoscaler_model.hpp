// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "simulate/loop/event_loop.hpp"

namespace tightfit::loop {

// The timers and the state of one node autoscaler in a forecast. Not thread-safe.
class AutoscalerModel : public PeriodicController {
 public:
  // No further node is taken away.
  virtual void stop_scale_down() = 0;
  // Whether a node is booting or being drained.
  virtual bool is_busy() const = 0;
};

}  // namespace tightfit::loop
