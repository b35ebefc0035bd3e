// The services of a project that the lab makes, and the flags with which their daemons differ from deploy/entrypoint.sh.
import { join } from 'node:path';
import type { ClusterLayout } from '@wherry/clusters/home';
import { bugs, failureFlagsFor, replaceFlags, scrapeFlags, timings } from '@wherry/presets';
import { resourcePrefix } from '../../container/record.ts';
import { LOOPBACK } from '../../specs/addresses.ts';
import { hollowCertificates } from '../../specs/hollow-nodes.ts';
import { evictionThresholds } from '../../specs/node-specs.ts';
import { IMAGE_LABEL } from '../project.ts';
import { API_PORT, type Daemon, daemonsOf, PEER_PORT, STORE_PORT } from '../roles.ts';
import type { ComposeRecord } from './record.ts';

export interface PlannedService {
  readonly name: string;
  readonly role: string;
  /** Each entry has the form `host port:container port`. */
  readonly ports: readonly string[];
}

export const settingsFolder = ({ folder }: ClusterLayout): string => join(folder, 'settings');
export const peerUrl = (member: string): string => `https://${member}:${PEER_PORT}`;

/** With one API server there is no balancer, as on `wherry up`. */
export const serverUrl = ({ apiserverPorts }: ComposeRecord): string =>
  `https://${apiserverPorts.length > 1 ? 'balancer' : 'apiserver-1'}:${API_PORT}`;

export function servicesOf(record: ComposeRecord): readonly PlannedService[] {
  const { apiPort, apiserverPorts, storePorts, nodes, hollowNodes } = record;
  const several = (count: number, role: string, prefix = role) =>
    Array.from({ length: count }, (_, index) => ({ name: `${prefix}-${index + 1}`, role, ports: [] }));
  const published = (role: string, ports: readonly number[], inside: number) =>
    ports.map((port, index) => ({ name: `${role}-${index + 1}`, role, ports: [`${port}:${inside}`] }));
  const one = (role: string, isNeeded: boolean, ...ports: string[]) => (isNeeded ? [{ name: role, role, ports }] : []);
  return [
    ...published('store', storePorts, STORE_PORT),
    ...published('apiserver', apiserverPorts, API_PORT),
    ...one('balancer', apiserverPorts.length > 1, `${apiPort}:${API_PORT}`),
    ...several(record.schedulers, 'scheduler'),
    ...several(record.controllerManagers, 'controller-manager'),
    ...one('dns', nodes > 0),
    ...several(nodes > 0 ? record.dns : 0, 'dns').slice(1),
    ...one('metrics-server', nodes > 0),
    ...several(nodes, 'worker', 'node'),
    ...one('hollow-nodes', hollowNodes > 0),
  ];
}

export const namesOf = (record: ComposeRecord, wanted: string): readonly string[] =>
  servicesOf(record).flatMap(({ name, role }) => (role === wanted ? name : []));

export const plannedDaemons = (record: ComposeRecord): readonly Daemon[] =>
  servicesOf(record).flatMap(({ name, role }) => daemonsOf(name, role));

/** The privileges of docker-compose.yml, which a release does not have. A test compares the two. */
export const controlPlanePrivileges = { read_only: true, cap_drop: ['ALL'], restart: 'unless-stopped' };
export const workerPrivileges = {
  privileged: true,
  sysctls: [
    'net.ipv4.ip_forward=1',
    'net.ipv4.conf.all.rp_filter=0',
    'net.ipv4.conf.default.rp_filter=0',
    'net.ipv4.conf.all.send_redirects=0',
    'net.ipv4.conf.default.send_redirects=0',
  ],
  tmpfs: ['/run', '/tmp'],
  restart: 'unless-stopped',
};

/** The file does not depend on the daemons' flags, so that no container is ever replaced, which would lose its log. */
export function composeFile(layout: ClusterLayout, record: ComposeRecord): object {
  const bind = (source: string, target: string, isWritable = false) => ({
    type: 'bind',
    // Compose expands variables.
    source: source.replaceAll('$', '$$$$'),
    target,
    read_only: !isWritable,
    bind: { selinux: 'z' },
  });
  const services = servicesOf(record).map(({ name, role, ports }) => {
    const own = {
      store: [bind(layout.data, '/data', true)],
      apiserver: [bind(layout.logs, '/var/lib/wherry/logs', true)],
      worker: [`${name}:/var/lib/wherry`],
    }[role];
    const confined = {
      ...controlPlanePrivileges,
      user: record.user,
      security_opt: [`no-new-privileges:\${WHERRY_NO_NEW_PRIVILEGES:-true}`],
    };
    const service = {
      ...(role === 'worker' ? workerPrivileges : confined),
      image: record.image,
      pull_policy: 'never',
      command: [role],
      hostname: name,
      labels: [`${IMAGE_LABEL}=compose`],
      environment: { WHERRY_FAULT_INJECTION: 'true' },
      ports: ports.map((pair) => `${LOOPBACK}:${pair}`),
      volumes: [
        bind(role === 'store' ? join(layout.pki, 'etcd') : layout.pki, '/credentials'),
        bind(layout.kubeconfigs, '/kubeconfigs'),
        bind(settingsFolder(layout), '/settings'),
        ...(own ?? []),
      ],
    };
    return [name, service];
  });
  const volumes = namesOf(record, 'worker').map((name) => [name, {}]);
  return { name: resourcePrefix(layout), services: Object.fromEntries(services), volumes: Object.fromEntries(volumes) };
}

/** Each of these flags replaces the flag of the same name in entrypoint.sh. */
export function flagsOf(record: ComposeRecord, daemon: Daemon): readonly string[] {
  const { kind } = daemon;
  const own = bugs.filter((bug) => bug.daemon === kind && record.bugs?.includes(bug.name));
  const flags = [
    ...wiringOf(record, daemon),
    ...failureFlagsFor(kind, record),
    ...own.map(({ name }) => `--bug=${name}`),
  ];
  const extra = Object.entries(record.extraFlags?.[kind] ?? {}).map(([name, value]) => `--${name}=${value}`);
  return replaceFlags(flags, extra);
}

/** The certificates that a daemon reads only when it starts, besides its kubeconfig, as paths below pki/. */
export function certificatesOf(record: ComposeRecord, { name, kind, node }: Daemon): readonly string[] {
  const own: Record<string, readonly string[]> = {
    store: [`etcd/${name}/server`, `etcd/${name}/peer`],
    apiserver: ['apiserver', 'apiserver-etcd-client', 'apiserver-kubelet-client', 'front-proxy-client'],
    scheduler: ['scheduler'],
    'metrics-server': ['metrics-server'],
    kubelet: [`nodes/${node}/kubelet`],
    'hollow-nodes': hollowServing(record),
  };
  return [kind === 'store' ? 'etcd/ca' : 'ca', ...(own[kind] ?? [])].map((file) => `${file}.crt`);
}

/** @returns undefined for a daemon that is no client of the API */
export function kubeconfigNameOf({ kind, node }: Daemon): string | undefined {
  if (['store', 'apiserver', 'balancer'].includes(kind)) {
    return undefined;
  }
  return kind === 'kubelet' ? node : kind;
}

const hollowServing = (record: ComposeRecord): readonly string[] =>
  hollowCertificates(record).flatMap(({ name, usages }) => (usages.includes('server') ? name : []));

export const initialCluster = (record: ComposeRecord): string =>
  namesOf(record, 'store')
    .map((member) => `${member}=${peerUrl(member)}`)
    .join();

function wiringOf(record: ComposeRecord, daemon: Daemon): readonly string[] {
  const { name, kind, node } = daemon;
  const timing = timings[record.profile];
  const kubeconfig = `--kubeconfig=/kubeconfigs/${kubeconfigNameOf(daemon)}.conf`;
  const serving = (files: readonly string[]) => [
    `--tls-cert-file=${files.map((file) => `/credentials/${file}.crt`)}`,
    `--tls-private-key-file=${files.map((file) => `/credentials/${file}.key`)}`,
  ];
  switch (kind) {
    case 'store':
      return [
        `--data-dir=/data/${name}`,
        // "wherry store" on this host dials the addresses that the members advertise.
        `--advertise-client-urls=https://${LOOPBACK}:${record.storePorts[namesOf(record, 'store').indexOf(name)]}`,
        `--initial-cluster=${initialCluster(record)}`,
        // After a membership change, a member with an empty data directory must join instead of bootstrapping.
        ...(record.storeMembers === undefined ? [] : ['--initial-cluster-state=existing']),
        `--cert-file=/credentials/${name}/server.crt`,
        `--key-file=/credentials/${name}/server.key`,
        `--peer-cert-file=/credentials/${name}/peer.crt`,
        `--peer-key-file=/credentials/${name}/peer.key`,
      ];
    case 'apiserver':
      return [
        `--etcd-servers=${namesOf(record, 'store').map((member) => `https://${member}:${STORE_PORT}`)}`,
        '--etcd-cafile=/credentials/etcd/ca.crt',
        '--audit-policy-file=/settings/audit-policy.yaml',
        ...timing.apiserver,
      ];
    case 'balancer':
      return [`--backend=${namesOf(record, 'apiserver').map((server) => `${server}:${API_PORT}`)}`];
    case 'scheduler':
      return [kubeconfig, ...timing.leaderElection];
    case 'controller-manager':
      return [
        kubeconfig,
        '--use-service-account-credentials=true',
        ...timing.leaderElection,
        ...timing.controllerManager,
      ];
    case 'dns':
      return [kubeconfig, ...(name === 'dns' ? [] : [`--publish-name=kube-${name.replace('-', '-wherry-')}`])];
    case 'metrics-server':
      return [kubeconfig, ...scrapeFlags(record.nodes, record.profile)];
    case 'kubelet':
      return [
        kubeconfig,
        ...serving([`nodes/${node}/kubelet`]),
        `--capacity-divisor=${record.nodes}`,
        `--eviction-hard=${Object.entries(evictionThresholds).map((threshold) => threshold.join('<'))}`,
        ...timing.kubelet,
      ];
    case 'hollow-nodes':
      return [
        kubeconfig,
        `--hollow-nodes=${record.hollowNodes}`,
        '--client-ca-file=/credentials/ca.crt',
        ...serving(hollowServing(record)),
        ...timing.hollowNodes,
      ];
    default:
      return [kubeconfig];
  }
}
