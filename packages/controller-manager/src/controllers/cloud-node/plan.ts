// Upstream: controllers/node and controllers/nodelifecycle of k8s.io/cloud-provider.
import {
  isConditionTrue,
  type Node,
  type NodeAddress,
  PROVIDED_NODE_IP,
  type Taint,
  uninitializedTaint,
} from '@wherry/api';
import type { Machine } from '../../runtime/machines.ts';

const shutdownTaint: Taint = { key: 'node.cloudprovider.kubernetes.io/shutdown', effect: 'NoSchedule' };

const providerId = (cluster: string, machine: string): string => `wherry://${cluster}/${machine}`;

const hasTaint = (node: Node, { key }: Taint): boolean => (node.spec?.taints ?? []).some((taint) => taint.key === key);

const taintsWithout = (node: Node, { key }: Taint): readonly Taint[] =>
  (node.spec?.taints ?? []).filter((taint) => taint.key !== key);

/**
 * Upstream's controllers take every node for their provider's, and delete those that it does not know. Here hosts that
 * joined, hollow nodes and the nodes of other providers share a cluster, so only this provider's IDs count.
 */
const isOwn = (node: Node, cluster: string): boolean =>
  (node.spec?.providerID ?? '').startsWith(providerId(cluster, ''));

function machineOf(node: Node, cluster: string, machines: readonly Machine[]): Machine | undefined {
  const id = node.spec?.providerID || providerId(cluster, node.metadata?.name ?? '');
  return machines.find(({ name }) => providerId(cluster, name) === id);
}

export const awaitsInitialization = (node: Node, cluster: string): boolean =>
  hasTaint(node, uninitializedTaint) && (!node.spec?.providerID || isOwn(node, cluster));

export interface Initialization {
  readonly addresses: readonly NodeAddress[];
  readonly labels: Readonly<Record<string, string>>;
  readonly spec: { readonly providerID: string; readonly taints: readonly Taint[] };
}

/**
 * @returns undefined if no machine has the node's name or ID
 * @throws if the machine lacks an address that the kubelet was given
 */
export function planInitialization(
  node: Node,
  cluster: string,
  machines: readonly Machine[],
): Initialization | undefined {
  const machine = machineOf(node, cluster, machines);
  if (machine === undefined) {
    return undefined;
  }
  const ips = node.metadata?.annotations?.[PROVIDED_NODE_IP]?.split(',') ?? machine.addresses;
  const foreign = ips.find((ip) => !machine.addresses.includes(ip));
  if (foreign !== undefined) {
    throw new Error(
      `Cannot initialize node ${node.metadata?.name}: its --node-ip ${foreign} is not among its machine's addresses [${machine.addresses.join(', ')}]`,
    );
  }
  return {
    addresses: [
      ...ips.map((address) => ({ type: 'InternalIP', address })),
      { type: 'Hostname', address: machine.name },
    ],
    labels: { 'beta.kubernetes.io/instance-type': 'wherry', 'node.kubernetes.io/instance-type': 'wherry' },
    spec: { providerID: providerId(cluster, machine.name), taints: taintsWithout(node, uninitializedTaint) },
  };
}

export const isNodeReady = (node: Node): boolean => isConditionTrue(node.status?.conditions, 'Ready');

export const needsMonitoring = (node: Node, cluster: string): boolean =>
  isOwn(node, cluster) && !node.metadata?.deletionTimestamp && (!isNodeReady(node) || hasTaint(node, shutdownTaint));

export type LifecyclePlan = { readonly why: string } & (
  | { readonly kind: 'delete' }
  | { readonly kind: 'taint'; readonly taints: readonly Taint[] }
);

/**
 * Plans for a node that needs monitoring.
 * @param machines not read if the node is Ready
 */
export function planLifecycle(node: Node, cluster: string, machines: readonly Machine[]): LifecyclePlan | undefined {
  const others = taintsWithout(node, shutdownTaint);
  if (isNodeReady(node)) {
    return { kind: 'taint', taints: others, why: 'the node is Ready again' };
  }
  const machine = machineOf(node, cluster, machines);
  if (machine === undefined) {
    return { kind: 'delete', why: 'the node is not Ready, and its machine is gone' };
  }
  if (!machine.isStopped || hasTaint(node, shutdownTaint)) {
    return undefined;
  }
  return {
    kind: 'taint',
    taints: [...others, shutdownTaint],
    why: 'the node is not Ready, and its machine is stopped',
  };
}
