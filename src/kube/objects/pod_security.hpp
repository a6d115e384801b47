// SPDX-License-Identifier: Apache-2.0
// The Pod Security Standards. The reader notes what a pod does that some level forbids in some
// version, and security_violations() judges that by the labels of its namespace. All functions are
// thread-safe.
// Source: the checks in k8s.io/pod-security-admission/policy.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/semantics.hpp"

namespace tightfit {

// Any combination of the values in `security`.
using SecurityTraits = std::uint32_t;

namespace security {

// What a pod asks for.
inline constexpr SecurityTraits kAppArmor = 1U << 0;
inline constexpr SecurityTraits kRareCapability = 1U << 1;
inline constexpr SecurityTraits kCapability = 1U << 2;  // any but NET_BIND_SERVICE
inline constexpr SecurityTraits kHostNamespace = 1U << 3;
inline constexpr SecurityTraits kHostPath = 1U << 4;
inline constexpr SecurityTraits kHostPort = 1U << 5;
inline constexpr SecurityTraits kHostProbe = 1U << 6;
inline constexpr SecurityTraits kHostProcess = 1U << 7;
inline constexpr SecurityTraits kPrivileged = 1U << 8;
inline constexpr SecurityTraits kProcMount = 1U << 9;
inline constexpr SecurityTraits kSeLinux = 1U << 10;
inline constexpr SecurityTraits kSeLinuxEngine = 1U << 11;
inline constexpr SecurityTraits kUnconfined = 1U << 12;
inline constexpr SecurityTraits kUnsafeSysctl = 1U << 13;
inline constexpr SecurityTraits kSysctlOf27 = 1U << 14;  // safe from that minor release on
inline constexpr SecurityTraits kSysctlOf29 = 1U << 15;
inline constexpr SecurityTraits kSysctlOf32 = 1U << 16;
inline constexpr SecurityTraits kSysctlOf37 = 1U << 17;
inline constexpr SecurityTraits kVolumeType = 1U << 18;
inline constexpr SecurityTraits kRootUser = 1U << 19;
// What it does not rule out.
inline constexpr SecurityTraits kMayEscalate = 1U << 20;
inline constexpr SecurityTraits kKeepsCapabilities = 1U << 21;
inline constexpr SecurityTraits kMayBeRoot = 1U << 22;
inline constexpr SecurityTraits kNoSeccomp = 1U << 23;
inline constexpr SecurityTraits kOmissions =
    kMayEscalate | kKeepsCapabilities | kMayBeRoot | kNoSeccomp;
// What spares it some checks.
inline constexpr SecurityTraits kWindows = 1U << 24;
inline constexpr SecurityTraits kOwnUsers = 1U << 25;
// It has other defaults of the API server, but not the empty securityContext that it would get too.
inline constexpr SecurityTraits kTrimmed = 1U << 26;

}  // namespace security

// What a pod does by adding this capability, or by setting this sysctl or SELinux type.
SecurityTraits capability_traits(std::string_view name);
SecurityTraits sysctl_traits(std::string_view name);
SecurityTraits selinux_traits(std::string_view type);
// The same for a volume with this member.
SecurityTraits volume_traits(std::string_view member);

inline constexpr std::string_view kEnforceLabel = "pod-security.kubernetes.io/enforce";
inline constexpr std::string_view kEnforceVersionLabel =
    "pod-security.kubernetes.io/enforce-version";

// Whether the text is a value of kEnforceVersionLabel.
bool is_security_version(std::string_view text);

// Returns the checks that a pod fails, in the API server's words; none if it is admitted. `level`
// and `version` are the values of the labels, or "".
std::vector<std::string_view> security_violations(SecurityTraits pod, std::string_view level,
                                                  std::string_view version, Semantics semantics);

}  // namespace tightfit
