// SPDX-License-Identifier: Apache-2.0
#include "api/model.hpp"

namespace tightfit::schedule {

TIGHTFIT_DEFINE_SPECIAL_MEMBERS(PodRequirements);
TIGHTFIT_DEFINE_SPECIAL_MEMBERS(Pod);
TIGHTFIT_DEFINE_SPECIAL_MEMBERS(Storage);
TIGHTFIT_DEFINE_SPECIAL_MEMBERS(Surroundings);

}  // namespace tightfit::schedule
