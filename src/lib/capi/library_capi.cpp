// SPDX-License-Identifier: Apache-2.0
// What the library itself is and has: its version, the releases of Kubernetes, and the kernels.
#include <string>
#include <string_view>

#include "base/text.hpp"
#include "base/version.hpp"
#include "capi/guard.hpp"
#include "capi/handles.hpp"
#include "kernels/kernel.hpp"
#include "tightfit/tightfit.h"

using tightfit::kSemanticsNames;
using tightfit::Semantics;
using tightfit::StatusCode;
using tightfit::capi::fail;
using tightfit::capi::guarded;
using tightfit::capi::invalid_argument;
using tightfit::capi::to_number;

extern "C" {

uint32_t tightfit_abi_version(void) noexcept { return TIGHTFIT_ABI_VERSION; }

const char* tightfit_version(void) noexcept { return tightfit::kVersion; }

int64_t tightfit_live_handles(void) noexcept {
  return tightfit::capi::LiveHandle<tightfit::capi::ScoringLibrary>::count.load(
      std::memory_order_relaxed);
}

}  // extern "C"

static_assert(to_number(Semantics::k134) == TIGHTFIT_SEMANTICS_K8S_1_34);
static_assert(to_number(Semantics::k138) == TIGHTFIT_SEMANTICS_K8S_1_38);

extern "C" {

const char* tightfit_semantics_name(tightfit_semantics semantics) noexcept {
  const auto release = tightfit::capi::to_semantics(semantics);
  return release ? tightfit::semantics_name(*release).data() : nullptr;  // a literal: it ends in 0
}

tightfit_status tightfit_semantics_parse(const char* name, size_t name_length,
                                         tightfit_semantics* out_semantics,
                                         tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!tightfit::capi::text_given(name, name_length)) {
      return invalid_argument(error, "name is NULL");
    }
    if (out_semantics == nullptr) return invalid_argument(error, "out_semantics is NULL");
    if (name_length == 0) {
      *out_semantics = to_number(tightfit::kDefaultSemantics);
      return TIGHTFIT_OK;
    }
    const std::string_view wanted(name, name_length);
    const auto release = tightfit::parse_semantics(wanted);
    if (!release) {
      std::string message = "semantics: expected ";
      for (std::size_t i = 0; i < kSemanticsNames.size(); ++i) {
        if (i > 0) message += i + 1 < kSemanticsNames.size() ? ", " : " or ";
        message += kSemanticsNames[i];
      }
      message += ", got ";
      message += tightfit::quoted(wanted);
      return fail(error, StatusCode::kNotFound, message);
    }
    *out_semantics = to_number(*release);
    return TIGHTFIT_OK;
  });
}

}  // extern "C"

namespace {

std::string supported_names(std::string_view separator) {
  std::string names;
  for (const tightfit::Kernel& kernel : tightfit::all_kernels()) {
    if (!kernel.supported()) continue;
    if (!names.empty()) names += separator;
    names += kernel.name;
  }
  return names;
}

}  // namespace

extern "C" {

const char* tightfit_kernel(void) noexcept { return tightfit::active_kernel().name; }

tightfit_status tightfit_kernel_names(char* out, size_t capacity, size_t* out_length,
                                      tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    return tightfit::capi::write_text(supported_names("\n"), out, capacity, out_length, error);
  });
}

tightfit_status tightfit_kernel_force(const char* name, size_t name_length,
                                      tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!tightfit::capi::text_given(name, name_length)) {
      return invalid_argument(error, "name is NULL");
    }
    const std::string_view wanted(name, name_length);
    const tightfit::Kernel* kernel = tightfit::kernel_by_name(wanted);
    if (kernel == nullptr || !kernel->supported()) {
      return fail(error, tightfit::StatusCode::kNotFound,
                  "kernel: expected one of " + supported_names(", ") + ", got " +
                      tightfit::quoted(wanted) +
                      (kernel == nullptr ? ", which this build does not have"
                                         : ", which this machine cannot run"));
    }
    tightfit::force_kernel(*kernel);
    return TIGHTFIT_OK;
  });
}

}  // extern "C"
static_assert(static_cast<int>(tightfit::StatusCode::kOk) == TIGHTFIT_OK);
static_assert(static_cast<int>(tightfit::StatusCode::kInvalidArgument) ==
              TIGHTFIT_INVALID_ARGUMENT);
static_assert(static_cast<int>(tightfit::StatusCode::kInvalidConfig) == TIGHTFIT_INVALID_CONFIG);
static_assert(static_cast<int>(tightfit::StatusCode::kNotFound) == TIGHTFIT_NOT_FOUND);
static_assert(static_cast<int>(tightfit::StatusCode::kOutOfMemory) == TIGHTFIT_OUT_OF_MEMORY);
static_assert(static_cast<int>(tightfit::StatusCode::kInternal) == TIGHTFIT_INTERNAL);
