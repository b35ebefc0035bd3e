// Which sysctls a pod may set. Safe ones are namespaced and cannot affect other pods.
// Upstream: pkg/kubelet/sysctl/allowlist.go.
import type { Pod } from '@wherry/api';

/** Upstream's list; every kernel that Node.js runs on has them all. */
const safeSysctls: readonly string[] = [
  'kernel.shm_rmid_forced',
  'net.ipv4.ip_local_port_range',
  'net.ipv4.ip_local_reserved_ports',
  'net.ipv4.ip_unprivileged_port_start',
  'net.ipv4.ping_group_range',
  'net.ipv4.tcp_fin_timeout',
  'net.ipv4.tcp_keepalive_intvl',
  'net.ipv4.tcp_keepalive_probes',
  'net.ipv4.tcp_keepalive_time',
  'net.ipv4.tcp_rmem',
  'net.ipv4.tcp_syncookies',
  'net.ipv4.tcp_wmem',
];

const ipcPrefixes: readonly string[] = ['kernel.msg', 'kernel.sem', 'kernel.shm', 'fs.mqueue.'];

function namespaceOf(name: string): 'ipc' | 'net' {
  return ipcPrefixes.some((prefix) => name.startsWith(prefix)) ? 'ipc' : 'net';
}

const NAMESPACED = /^(net\.|fs\.mqueue\.|kernel\.(sem|shm(all|max|mni|_rmid_forced)?|msg(max|mnb|mni)?)$)/;

/** @throws Error unless the pattern of --allowed-unsafe-sysctls matches only sysctls that a pod has for itself */
export function checkAllowedSysctl(pattern: string): void {
  const [name = ''] = normalSysctl(pattern).split('*');
  if (!NAMESPACED.test(name)) {
    throw new Error(`the sysctls "${name}" are not known to be namespaced`);
  }
}

function isAllowed(name: string, patterns: readonly string[]): boolean {
  return patterns.some((pattern) => (pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern));
}

/** Names may be written with slashes in place of dots; then dots stand for slashes. */
export function normalSysctl(name: string): string {
  const separator = /[./]/.exec(name)?.[0];
  if (separator !== '/') {
    return name;
  }
  return name.replace(/[./]/g, (sign) => (sign === '/' ? '.' : '/'));
}

/** Why one of the pod's sysctls is forbidden; undefined if all are allowed. */
export function forbiddenSysctl(pod: Pod, allowedUnsafe: readonly string[]): string | undefined {
  for (const { name: given } of pod.spec?.securityContext?.sysctls ?? []) {
    const name = normalSysctl(given);
    if (!isAllowed(name, [...safeSysctls, ...allowedUnsafe])) {
      return `"${name}" not allowlisted`;
    }
    const namespace = namespaceOf(name);
    const isShared = namespace === 'ipc' ? pod.spec?.hostIPC === true : pod.spec?.hostNetwork === true;
    if (isShared) {
      return `"${name}" not allowed with host ${namespace} enabled`;
    }
  }
  return undefined;
}
