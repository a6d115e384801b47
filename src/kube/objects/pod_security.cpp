// SPDX-License-Identifier: Apache-2.0
#include "kube/objects/pod_security.hpp"

#include <algorithm>
#include <charconv>
#include <initializer_list>
#include <optional>

namespace tightfit {
namespace {

bool is_listed(std::string_view text, std::initializer_list<std::string_view> list) {
  return std::ranges::find(list, text) != list.end();
}

constexpr int kLatestMinor = 1'000'000;

// Versions are minor releases.
struct SecurityCheck {
  std::string_view reason;
  SecurityTraits forbids = 0;
  bool only_restricted = false;
  int since = 0;
  int before = kLatestMinor;
  SecurityTraits spares = 0;
};

constexpr SecurityCheck kSecurityChecks[] = {
    {"forbidden AppArmor profile", security::kAppArmor},
    {"non-default capabilities", security::kRareCapability},
    {"host namespaces", security::kHostNamespace},
    {"hostPath volumes", security::kHostPath},
    {"hostPort", security::kHostPort},
    {"probe or lifecycle host", security::kHostProbe, false, 34},
    {"privileged", security::kPrivileged},
    {"procMount", security::kProcMount, false, 0, kLatestMinor, security::kOwnUsers},
    {"procMount", security::kProcMount, true},
    {"seLinuxOptions", security::kSeLinux},
    {"seLinuxOptions", security::kSeLinuxEngine, false, 0, 31},
    {"seccompProfile", security::kUnconfined, false, 19},
    {"forbidden sysctls", security::kUnsafeSysctl},
    {"forbidden sysctls", security::kSysctlOf27, false, 0, 27},
    {"forbidden sysctls", security::kSysctlOf29, false, 0, 29},
    {"forbidden sysctls", security::kSysctlOf32, false, 0, 32},
    {"forbidden sysctls", security::kSysctlOf37, false, 0, 37},
    {"hostProcess", security::kHostProcess},
    {"allowPrivilegeEscalation != false", security::kMayEscalate, true, 8, kLatestMinor,
     security::kWindows},
    {"unrestricted capabilities", security::kKeepsCapabilities | security::kCapability, true, 22,
     kLatestMinor, security::kWindows},
    {"restricted volume types", security::kVolumeType, true},
    {"runAsNonRoot != true", security::kMayBeRoot, true, 0, kLatestMinor, security::kOwnUsers},
    {"runAsUser=0", security::kRootUser, true, 23, kLatestMinor, security::kOwnUsers},
    {"seccompProfile", security::kNoSeccomp, true, 19, kLatestMinor, security::kWindows},
};

std::optional<int> security_minor(std::string_view version) {
  constexpr std::string_view kMajor = "v1.";
  if (version == "latest") return kLatestMinor;
  if (!version.starts_with(kMajor)) return std::nullopt;
  const char* const last = version.data() + version.size();
  std::uint16_t minor = 0;
  const auto [end, error] = std::from_chars(version.data() + kMajor.size(), last, minor);
  return error == std::errc() && end == last ? std::optional<int>(minor) : std::nullopt;
}

}  // namespace

SecurityTraits capability_traits(std::string_view name) {
  if (name == "NET_BIND_SERVICE") return 0;
  const bool is_default =
      is_listed(name, {"AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD",
                       "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT"});
  return security::kCapability | (is_default ? 0 : security::kRareCapability);
}

SecurityTraits sysctl_traits(std::string_view name) {
  constexpr std::string_view kIp = "net.ipv4.";
  if (name == "kernel.shm_rmid_forced") return 0;
  if (!name.starts_with(kIp)) return security::kUnsafeSysctl;
  name.remove_prefix(kIp.size());
  if (is_listed(name, {"ip_local_port_range", "ip_unprivileged_port_start", "ping_group_range",
                       "tcp_syncookies"})) {
    return 0;
  }
  if (name == "ip_local_reserved_ports") return security::kSysctlOf27;
  if (is_listed(name, {"tcp_fin_timeout", "tcp_keepalive_intvl", "tcp_keepalive_probes",
                       "tcp_keepalive_time"})) {
    return security::kSysctlOf29;
  }
  if (is_listed(name, {"tcp_rmem", "tcp_wmem"})) return security::kSysctlOf32;
  return is_listed(name, {"tcp_notsent_lowat", "tcp_slow_start_after_idle"})
             ? security::kSysctlOf37
             : security::kUnsafeSysctl;
}

SecurityTraits selinux_traits(std::string_view type) {
  if (is_listed(type, {"", "container_t", "container_init_t", "container_kvm_t"})) return 0;
  return type == "container_engine_t" ? security::kSeLinuxEngine : security::kSeLinux;
}

SecurityTraits volume_traits(std::string_view member) {
  if (member == "hostPath") return security::kHostPath;
  const bool is_restricted = is_listed(member, {"awsElasticBlockStore",
                                                "azureDisk",
                                                "azureFile",
                                                "cephfs",
                                                "cinder",
                                                "fc",
                                                "flexVolume",
                                                "flocker",
                                                "gcePersistentDisk",
                                                "gitRepo",
                                                "glusterfs",
                                                "iscsi",
                                                "nfs",
                                                "photonPersistentDisk",
                                                "portworxVolume",
                                                "quobyte",
                                                "rbd",
                                                "scaleIO",
                                                "storageos",
                                                "vsphereVolume"});
  return is_restricted ? security::kVolumeType : 0;
}

bool is_security_version(std::string_view text) { return security_minor(text).has_value(); }

std::vector<std::string_view> security_violations(SecurityTraits pod, std::string_view level,
                                                  std::string_view version, Semantics semantics) {
  constexpr int kFirstMinor = 34;  // of Semantics
  constexpr int kSparesWindows = 25;
  constexpr int kSparesOwnUsers = 35;
  std::vector<std::string_view> reasons;
  if (level.empty() || level == "privileged") return reasons;
  // The API server takes an invalid level for restricted, and an invalid version for the latest.
  const bool restricted = level != "baseline";
  const int minor = std::min(security_minor(version).value_or(kLatestMinor),
                             kFirstMinor + static_cast<int>(semantics));
  if (minor < kSparesWindows) pod &= ~security::kWindows;
  if (minor < kSparesOwnUsers) pod &= ~security::kOwnUsers;
  for (const SecurityCheck& check : kSecurityChecks) {
    const bool applies = (restricted || !check.only_restricted) && minor >= check.since &&
                         minor < check.before && (pod & check.spares) == 0;
    if (applies && (pod & check.forbids) != 0 && std::ranges::count(reasons, check.reason) == 0) {
      reasons.push_back(check.reason);
    }
  }
  return reasons;
}

}  // namespace tightfit
