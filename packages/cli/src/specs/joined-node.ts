import { join } from 'node:path';
import { type ClusterLayout, readVersionedIfExists, writeVersioned } from '@wherry/clusters/home';
import type { Shape } from '@wherry/formats';
import { hintFor, replaceFlags } from '@wherry/presets';
import { CLUSTER_CIDR, CLUSTER_DOMAIN, clusterCidrFlag, DNS_IP } from '../state/config.ts';
import { type DaemonSpec, flagName } from '../state/daemon-spec.ts';
import { configOverrides } from '../state/extra-flags.ts';
import { ipv6PodNetwork } from '../state/ranges/subnet.ts';
import { requireConfig } from '../state/stored-config.ts';
import { LOOPBACK } from './addresses.ts';
import type { HostInfo } from './host-info.ts';
import { KUBELET_HEALTH_PORT, KUBELET_PORT, PROXY_HEALTH_PORT, PROXY_METRICS_PORT } from './node-specs.ts';
import { daemonSpecs } from './specs.ts';

/** joined.json: the configuration of this host as a node of a remote cluster. */
export interface JoinedNode {
  readonly name: string;
  /** The node has one address, or one per IP family, separated by a comma. */
  readonly address: string;
  /** URL of the API server, as the cluster publishes it. */
  readonly server: string;
  readonly runtime: 'docker' | 'hollow';
  /** The Docker engine, for example `unix:///var/run/docker.sock`. */
  readonly engine: string;
  /** Extra flags for the two daemons. */
  readonly kubeletArgs: readonly string[];
  readonly proxyArgs: readonly string[];
}

const recordShape: Shape = {
  name: 'string',
  address: 'string',
  runtime: 'string',
  kubeletArgs: ['string'],
  proxyArgs: ['string'],
};

const recordFile = (layout: ClusterLayout): string => join(layout.folder, 'joined.json');

/** @returns undefined when this folder holds no joined node */
export function readJoined(layout: ClusterLayout): JoinedNode | undefined {
  const advice = `The same ${hintFor(layout, 'join')} line writes it anew; ${hintFor(layout, 'reset --force')} removes the node`;
  return readVersionedIfExists(recordFile(layout), recordShape, advice);
}

/** @throws Failure when the folder holds neither a cluster nor a joined node */
export function requireKnown(layout: ClusterLayout): void {
  if (readJoined(layout) === undefined) {
    requireConfig(layout);
  }
}

/**
 * All daemons of the cluster or joined node in this folder.
 * @throws Failure if it holds neither
 */
export function knownSpecs(layout: ClusterLayout, host: HostInfo): readonly DaemonSpec[] {
  const joined = readJoined(layout);
  return joined === undefined ? daemonSpecs(requireConfig(layout), layout, host) : joinedSpecs(joined, layout);
}

export async function writeJoined(layout: ClusterLayout, node: JoinedNode): Promise<void> {
  await writeVersioned(recordFile(layout), node);
}

/** The files of a joined node, named as in kubeadm. */
export function joinedFiles(layout: ClusterLayout) {
  return {
    authority: join(layout.pki, 'ca.crt'),
    bootstrap: join(layout.kubeconfigs, 'bootstrap-kubelet.conf'),
    kubeconfig: join(layout.kubeconfigs, 'kubelet.conf'),
    certificate: join(layout.pki, 'kubelet-client-current.pem'),
  };
}

/** The daemons of a joined node. Its containers are labelled with the folder's name. */
export function joinedSpecs(node: JoinedNode, layout: ClusterLayout): readonly DaemonSpec[] {
  const specs = [kubelet(node, layout), ...(node.runtime === 'docker' ? [proxy(node, layout)] : [])];
  return specs.map((spec) => ({ ...spec, flags: replaceFlags(spec.flags, usersFlags(node, spec)) }));
}

export function usersFlags(node: JoinedNode, { kind }: DaemonSpec): readonly string[] {
  return kind === 'kubelet' ? node.kubeletArgs : node.proxyArgs;
}

function kubelet(node: JoinedNode, layout: ClusterLayout): DaemonSpec {
  const files = joinedFiles(layout);
  return {
    name: `kubelet-${node.name}`,
    kind: 'kubelet',
    order: 0,
    node: node.name,
    flags: [
      `--kubeconfig=${files.kubeconfig}`,
      `--bootstrap-kubeconfig=${files.bootstrap}`,
      `--cert-dir=${layout.pki}`,
      '--rotate-certificates=true',
      '--rotate-server-certificates=true',
      `--hostname-override=${node.name}`,
      `--node-ip=${node.address}`,
      `--root-dir=${join(layout.data, node.name)}`,
      `--runtime=${node.runtime}`,
      `--container-runtime-endpoint=${node.engine}`,
      `--cni-conf-dir=${layout.cni}`,
      `--cluster-name=${layout.name}`,
      `--cluster-cidr=${podNetworks(node)}`,
      `--cluster-dns=${DNS_IP}`,
      `--cluster-domain=${CLUSTER_DOMAIN}`,
      `--client-ca-file=${files.authority}`,
      ...(enforcesPolicies(node.proxyArgs) ? ['--network-policy-wait=30s'] : []),
      ...configOverrides(node.kubeletArgs.map(flagName)),
    ],
    files: [files.authority],
    addresses: [`${primaryAddress(node)}:${portFlag(node.kubeletArgs, 'port', KUBELET_PORT)}`],
    probe: { scheme: 'http', host: LOOPBACK, port: portFlag(node.kubeletArgs, 'healthz-port', KUBELET_HEALTH_PORT) },
  };
}

/** The proxy uses the kubelet's credentials, and reloads them after a rotation. */
function proxy(node: JoinedNode, layout: ClusterLayout): DaemonSpec {
  return {
    name: `proxy-${node.name}`,
    kind: 'proxy',
    order: 1,
    node: node.name,
    flags: [
      `--kubeconfig=${joinedFiles(layout).kubeconfig}`,
      `--hostname-override=${node.name}`,
      `--cluster-cidr=${podNetworks(node)}`,
      `--healthz-bind-address=0.0.0.0:${PROXY_HEALTH_PORT}`,
      `--metrics-bind-address=${LOOPBACK}:${PROXY_METRICS_PORT}`,
    ],
    files: [],
    addresses: [`${primaryAddress(node)}:${PROXY_HEALTH_PORT}`],
    probe: { scheme: 'http', host: LOOPBACK, port: PROXY_HEALTH_PORT },
  };
}

const primaryAddress = ({ address }: JoinedNode): string => address.split(',')[0] ?? '';

/** The default pod CIDRs of `wherry up` and docs/operate/three-hosts.md. --kubelet-arg and --proxy-arg override them. */
const podNetworks = ({ address }: JoinedNode): string =>
  clusterCidrFlag(address.includes(':') ? { ipv6: { clusterCidr: ipv6PodNetwork(CLUSTER_CIDR) } } : {});

function enforcesPolicies(proxyArgs: readonly string[]): boolean {
  return !proxyArgs.includes('--proxy-mode=userspace') && !proxyArgs.includes('--network-policy=false');
}

function portFlag(flags: readonly string[], name: string, fallback: number): number {
  const given = flags.findLast((flag) => flag.startsWith(`--${name}=`));
  return given === undefined ? fallback : Number(given.slice(name.length + 3));
}
