// A container's security context in Docker's create call, with the meaning that upstream's kubelet and containerd give it.
import type { SELinuxOptions } from '@wherry/api';
import type { HostConfig } from 'dockerode';
import type { EffectiveSecurity } from '../../podspec/security.ts';
import type { ContainerSpec } from '../runtime.ts';

/** Upstream's lists (pkg/securitycontext). Docker's own differ from version to version. */
export const maskedPaths = [
  '/proc/asound',
  '/proc/acpi',
  '/proc/interrupts',
  '/proc/kcore',
  '/proc/keys',
  '/proc/latency_stats',
  '/proc/timer_list',
  '/proc/timer_stats',
  '/proc/sched_debug',
  '/proc/scsi',
  '/sys/firmware',
  '/sys/devices/virtual/powercap',
];
export const readOnlyPaths = ['/proc/bus', '/proc/fs', '/proc/irq', '/proc/sys', '/proc/sysrq-trigger'];

const knownCapabilities: ReadonlySet<string> = new Set(
  `CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE NET_BIND_SERVICE NET_BROADCAST
  NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN SYS_BOOT SYS_NICE
  SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE MAC_ADMIN SYSLOG WAKE_ALARM
  BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE ALL`.split(/\s+/),
);

/** @param hostMaskedPaths those that depend on the machine */
export function securityOptions(spec: ContainerSpec, hostMaskedPaths: readonly string[]): HostConfig {
  const { security } = spec;
  const isOpen = security.privileged || security.isProcUnmasked;
  return {
    Privileged: security.privileged,
    ReadonlyRootfs: security.readOnlyRoot,
    ...capabilities(security),
    SecurityOpt: [
      ...(security.noNewPrivileges ? ['no-new-privileges'] : []),
      ...seccompOptions(spec),
      ...(security.appArmor === undefined ? [] : [`apparmor=${security.appArmor}`]),
      ...labelOptions(security.seLinux),
    ],
    MaskedPaths: isOpen ? [] : [...maskedPaths, ...hostMaskedPaths],
    ReadonlyPaths: isOpen ? [] : readOnlyPaths,
  };
}

function seccompOptions({ security, seccompProfile }: ContainerSpec): readonly string[] {
  if (security.privileged || security.seccomp === 'unconfined') {
    return ['seccomp=unconfined'];
  }
  return seccompProfile === undefined ? [] : [`seccomp=${seccompProfile}`];
}

/**
 * containerd adds ALL, drops ALL, adds the named ones and drops the named ones, in this order, and runc ignores unknown names.
 * Docker lets every addition win and refuses unknown names.
 */
function capabilities({ addCapabilities, dropCapabilities }: EffectiveSecurity): HostConfig {
  const known = (names: readonly string[]) =>
    names.map((name) => name.toUpperCase().replace(/^CAP_(?!ALL$)/, '')).filter((name) => knownCapabilities.has(name));
  const dropped = known(dropCapabilities);
  return { CapAdd: known(addCapabilities).filter((name) => !dropped.includes(name)), CapDrop: dropped };
}

/** An engine without SELinux ignores them. */
export function labelOptions(seLinux: SELinuxOptions | undefined): readonly string[] {
  const parts = ['user', 'role', 'type', 'level'] as const;
  return parts.flatMap((part) => (seLinux?.[part] ? [`label=${part}:${seLinux[part]}`] : []));
}
