// The checks of the baseline Pod Security Standard, which prevents known privilege escalations.
// Upstream: k8s.io/pod-security-admission/policy.
import { type Container, type PodSpec, quote } from '@wherry/api';
import {
  containerNamesWhere,
  containersText,
  everyContainer,
  offenders,
  type PodCheck,
  plural,
  quoted,
  settersText,
  sortedUnique,
  usersText,
} from './violation.ts';

const profileTypes = new Set(['RuntimeDefault', 'Localhost']);
const APP_ARMOR_PREFIX = 'container.apparmor.security.beta.kubernetes.io/';

function forbiddenProfiles(spec: PodSpec, profile: 'appArmorProfile' | 'seccompProfile') {
  const badTypes = ({ securityContext }: PodSpec | Container): readonly string[] => {
    const type = securityContext?.[profile]?.type;
    return type === undefined || profileTypes.has(type) ? [] : [type];
  };
  const { containers, values } = offenders(spec, badTypes);
  return { isBadPod: badTypes(spec).length > 0, containers, types: sortedUnique([...badTypes(spec), ...values]) };
}

export const appArmor: PodCheck = (spec, metadata) => {
  const { isBadPod, containers, types } = forbiddenProfiles(spec, 'appArmorProfile');
  const annotations = Object.entries(metadata.annotations ?? {})
    .filter(([key, value]) => key.startsWith(APP_ARMOR_PREFIX) && !isAppArmorAnnotation(value))
    .map(([key, value]) => `${key}=${quote(value)}`)
    .sort();
  const setters = [
    settersText(isBadPod, containers),
    annotations.length > 0 ? plural('annotation', annotations.length) : '',
  ];
  const named = setters.filter((text) => text !== '');
  if (named.length === 0) {
    return undefined;
  }
  const bad = [...types, ...annotations];
  return {
    reason: plural('forbidden AppArmor profile', bad.length),
    detail: `${named.join(' and ')} must not set AppArmor profile type to ${quoted(bad)}`,
  };
};

function isAppArmorAnnotation(value: string): boolean {
  return value === '' || value === 'runtime/default' || value.startsWith('localhost/');
}

const defaultCapabilities = new Set([
  'AUDIT_WRITE',
  'CHOWN',
  'DAC_OVERRIDE',
  'FOWNER',
  'FSETID',
  'KILL',
  'MKNOD',
  'NET_BIND_SERVICE',
  'SETFCAP',
  'SETGID',
  'SETPCAP',
  'SETUID',
  'SYS_CHROOT',
]);

export const capabilities: PodCheck = (spec) => {
  const detail = addedCapabilities(spec, defaultCapabilities);
  return detail === undefined ? undefined : { reason: 'non-default capabilities', detail };
};

/** The detail for containers that add other capabilities than the allowed ones. */
export function addedCapabilities(spec: PodSpec, allowed: ReadonlySet<string>): string | undefined {
  const { containers, values } = offenders(spec, ({ securityContext }) =>
    (securityContext?.capabilities?.add ?? []).filter((name) => !allowed.has(name)),
  );
  if (containers.length === 0) {
    return undefined;
  }
  return `${containersText(containers)} must not include ${quoted(values)} in securityContext.capabilities.add`;
}

export const hostNamespaces: PodCheck = (spec) => {
  const used = (['hostNetwork', 'hostPID', 'hostIPC'] as const).filter((name) => spec[name] === true);
  if (used.length === 0) {
    return undefined;
  }
  return { reason: 'host namespaces', detail: used.map((name) => `${name}=true`).join(', ') };
};

export const hostPathVolumes: PodCheck = (spec) => {
  const names = (spec.volumes ?? []).filter(({ hostPath }) => hostPath !== undefined).map(({ name }) => name);
  if (names.length === 0) {
    return undefined;
  }
  return { reason: 'hostPath volumes', detail: `${plural('volume', names.length)} ${quoted(names)}` };
};

export const hostPorts: PodCheck = (spec) => {
  const { containers, values } = offenders(spec, ({ ports = [] }) =>
    ports.flatMap(({ hostPort }) => (hostPort ? [String(hostPort)] : [])),
  );
  if (containers.length === 0) {
    return undefined;
  }
  const detail = `${usersText('container', containers)} ${plural('hostPort', values.length)} ${values.join(', ')}`;
  return { reason: 'hostPort', detail };
};

export const hostProbes: PodCheck = (spec) => {
  const { containers, values } = offenders(spec, hostsOf);
  if (containers.length === 0) {
    return undefined;
  }
  const reason = 'probe or lifecycle host';
  const users = usersText('container', sortedUnique(containers));
  return { reason, detail: `${users} ${plural(reason, values.length)} ${quoted(values)}` };
};

function hostsOf({ livenessProbe, readinessProbe, startupProbe, lifecycle }: Container): readonly string[] {
  const handlers = [livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop];
  return handlers.flatMap((handler) =>
    [handler?.httpGet?.host ?? '', handler?.tcpSocket?.host ?? ''].filter((host) => host !== ''),
  );
}

export const privileged: PodCheck = (spec) => {
  const containers = containerNamesWhere(spec, ({ securityContext }) => securityContext?.privileged === true);
  if (containers.length === 0) {
    return undefined;
  }
  return {
    reason: 'privileged',
    detail: `${containersText(containers)} must not set securityContext.privileged=true`,
  };
};

export const procMount: PodCheck = (spec) => {
  const { containers, values } = offenders(spec, ({ securityContext }) =>
    [securityContext?.procMount ?? 'Default'].filter((type) => type !== 'Default'),
  );
  if (containers.length === 0) {
    return undefined;
  }
  return {
    reason: 'procMount',
    detail: `${containersText(containers)} must not set securityContext.procMount to ${quoted(values)}`,
  };
};

const seLinuxTypes = ['', 'container_t', 'container_init_t', 'container_kvm_t'];

export const seLinux: PodCheck = (spec) => seLinuxViolation(spec, seLinuxTypes);
export const seLinuxWithEngine: PodCheck = (spec) => seLinuxViolation(spec, [...seLinuxTypes, 'container_engine_t']);

function seLinuxViolation(spec: PodSpec, allowed: readonly string[]) {
  const types = new Set<string>();
  let setsUser = false;
  let setsRole = false;
  const isBad = ({ securityContext }: Container | PodSpec): boolean => {
    const { type = '', user = '', role = '' } = securityContext?.seLinuxOptions ?? {};
    const isBadType = !allowed.includes(type);
    if (isBadType) {
      types.add(type);
    }
    setsUser ||= user !== '';
    setsRole ||= role !== '';
    return isBadType || user !== '' || role !== '';
  };
  const isBadPod = isBad(spec);
  const containers = containerNamesWhere(spec, isBad);
  if (!isBadPod && containers.length === 0) {
    return undefined;
  }
  const data = [
    types.size > 0 ? `${plural('type', types.size)} ${quoted(sortedUnique(types))}` : '',
    setsUser ? 'user may not be set' : '',
    setsRole ? 'role may not be set' : '',
  ].filter((text) => text !== '');
  return {
    reason: 'seLinuxOptions',
    detail: `${settersText(isBadPod, containers)} set forbidden securityContext.seLinuxOptions: ${data.join('; ')}`,
  };
}

const SECCOMP_POD = 'seccomp.security.alpha.kubernetes.io/pod';
const SECCOMP_CONTAINER = 'container.seccomp.security.alpha.kubernetes.io/';

/** This check is for policy versions before 1.19, when seccomp profiles were annotations. */
export const seccompAnnotations: PodCheck = (spec, { annotations = {} }) => {
  const keys = [SECCOMP_POD, ...everyContainer(spec).map(({ name }) => `${SECCOMP_CONTAINER}${name}`)];
  const bad = keys.flatMap((key) => {
    const value = annotations[key];
    return value === undefined || isSeccompAnnotation(value) ? [] : [`${key}=${quote(value)}`];
  });
  if (bad.length === 0) {
    return undefined;
  }
  const listed = sortedUnique(bad);
  return { reason: 'seccompProfile', detail: `forbidden ${plural('annotation', listed.length)} ${listed.join(', ')}` };
};

function isSeccompAnnotation(value: string): boolean {
  return value === 'runtime/default' || value === 'docker/default' || value.startsWith('localhost/');
}

export const seccomp: PodCheck = (spec) => {
  const { isBadPod, containers, types } = forbiddenProfiles(spec, 'seccompProfile');
  if (!isBadPod && containers.length === 0) {
    return undefined;
  }
  return {
    reason: 'seccompProfile',
    detail: `${settersText(isBadPod, containers)} must not set securityContext.seccompProfile.type to ${quoted(types)}`,
  };
};

const sysctls10 = [
  'kernel.shm_rmid_forced',
  'net.ipv4.ip_local_port_range',
  'net.ipv4.tcp_syncookies',
  'net.ipv4.ping_group_range',
  'net.ipv4.ip_unprivileged_port_start',
];
const sysctls27 = [...sysctls10, 'net.ipv4.ip_local_reserved_ports'];
const sysctls29 = [
  ...sysctls27,
  'net.ipv4.tcp_keepalive_time',
  'net.ipv4.tcp_fin_timeout',
  'net.ipv4.tcp_keepalive_intvl',
  'net.ipv4.tcp_keepalive_probes',
];
const sysctls32 = [...sysctls29, 'net.ipv4.tcp_rmem', 'net.ipv4.tcp_wmem'];

function sysctlCheck(safe: readonly string[]): PodCheck {
  return (spec) => {
    const bad = (spec.securityContext?.sysctls ?? []).map(({ name }) => name).filter((name) => !safe.includes(name));
    return bad.length === 0 ? undefined : { reason: 'forbidden sysctls', detail: bad.join(', ') };
  };
}

/** Each key is the minor version from which its check applies. */
export const sysctls = {
  0: sysctlCheck(sysctls10),
  27: sysctlCheck(sysctls27),
  29: sysctlCheck(sysctls29),
  32: sysctlCheck(sysctls32),
};

export const windowsHostProcess: PodCheck = (spec) => {
  const isBadPod = spec.securityContext?.windowsOptions?.hostProcess === true;
  const containers = containerNamesWhere(
    spec,
    ({ securityContext }) => securityContext?.windowsOptions?.hostProcess === true,
  );
  if (!isBadPod && containers.length === 0) {
    return undefined;
  }
  return {
    reason: 'hostProcess',
    detail: `${settersText(isBadPod, containers)} must not set securityContext.windowsOptions.hostProcess=true`,
  };
};
