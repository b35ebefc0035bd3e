// Builds the Node object that this kubelet registers.
import {
  type Node,
  type NodeStatus,
  type NodeSystemInfo,
  PROVIDED_NODE_IP,
  quantityOf,
  type Taint,
  uninitializedTaint,
} from '@wherry/api';

export interface NodeAmounts {
  readonly cpuMillis: number;
  readonly memoryBytes: number;
  readonly ephemeralStorageBytes: number;
}

/** A description of a node. The amounts that it inherits are the node's capacity. */
export interface NodeDescription extends NodeAmounts {
  readonly name: string;
  /** One address, or one for each IP family with the primary first. */
  readonly ips: readonly string[];
  readonly architecture: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Given at registration only. */
  readonly taints: readonly Taint[];
  /** A cloud controller initializes the node and owns its addresses. */
  readonly hasCloudProvider?: boolean;
  /** Given at registration only. */
  readonly providerId?: string;
  /** The default is the capacity less upstream's default eviction thresholds. */
  readonly allocatable?: NodeAmounts;
  readonly podsMax: number;
  /** Images in its status; -1 for all. By default 50. */
  readonly statusImagesMax?: number;
  readonly kubeletPort: number;
}

/** Upstream's default hard eviction thresholds. */
export const MEMORY_THRESHOLD_BYTES = 100 * 1024 * 1024;
const STORAGE_THRESHOLD_SHARE = 0.1;

/**
 * The reserve is at most a tenth of the capacity, because a virtual node's share of its host may be smaller than the
 * threshold.
 */
export const defaultMemoryReserve = (capacityBytes: number): number =>
  Math.min(MEMORY_THRESHOLD_BYTES, Math.ceil(capacityBytes / 10_240) * 1024);

const inWholeKi = (bytes: number): number => Math.floor(bytes / 1024) * 1024;

export function nodeAllocatable(description: NodeDescription): NodeAmounts {
  const { cpuMillis, memoryBytes, ephemeralStorageBytes } = description;
  return (
    description.allocatable ?? {
      cpuMillis,
      memoryBytes: inWholeKi(memoryBytes - defaultMemoryReserve(memoryBytes)),
      ephemeralStorageBytes: inWholeKi(ephemeralStorageBytes * (1 - STORAGE_THRESHOLD_SHARE)),
    }
  );
}

function amounts(description: NodeDescription, allocatable: boolean): Record<string, string> {
  const { cpuMillis, memoryBytes, ephemeralStorageBytes } = allocatable ? nodeAllocatable(description) : description;
  const text = (bytes: number) => (allocatable && bytes % 1024 !== 0 ? String(bytes) : `${Math.floor(bytes / 1024)}Ki`);
  return {
    cpu: cpuMillis % 1000 === 0 ? String(cpuMillis / 1000) : `${cpuMillis}m`,
    memory: text(memoryBytes),
    'ephemeral-storage': quantityOf(ephemeralStorageBytes),
    'hugepages-1Gi': '0',
    'hugepages-2Mi': '0',
    pods: String(description.podsMax),
  };
}

export function nodeLabels(description: NodeDescription): Record<string, string> {
  return {
    'beta.kubernetes.io/arch': description.architecture,
    'beta.kubernetes.io/os': 'linux',
    'kubernetes.io/arch': description.architecture,
    'kubernetes.io/hostname': description.name,
    'kubernetes.io/os': 'linux',
    ...description.labels,
  };
}

/** The value of the annotation by which a cloud controller chooses among the machine's addresses. */
export const providedIps = ({ hasCloudProvider, ips }: NodeDescription): string | undefined =>
  hasCloudProvider ? ips.join() : undefined;

/** Without this annotation the attach-detach controller leaves the node's volumes alone. */
export const CONTROLLER_ATTACHES_ANNOTATION = 'volumes.kubernetes.io/controller-managed-attach-detach';

export function newNode(description: NodeDescription, status: NodeStatus): Node {
  const { providerId: providerID } = description;
  const provided = providedIps(description);
  const taints = [...description.taints, ...(description.hasCloudProvider ? [uninitializedTaint] : [])];
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: description.name,
      labels: nodeLabels(description),
      annotations: {
        ...(provided && { [PROVIDED_NODE_IP]: provided }),
        [CONTROLLER_ATTACHES_ANNOTATION]: 'true',
      },
    },
    spec: { ...(providerID && { providerID }), ...(taints.length > 0 && { taints }) },
    status,
  };
}

export function nodeResources(description: NodeDescription): Required<Pick<NodeStatus, 'capacity' | 'allocatable'>> {
  return { capacity: amounts(description, false), allocatable: amounts(description, true) };
}

/** The node's status without features, conditions and images. */
export function nodeStatusBase(description: NodeDescription, nodeInfo: NodeSystemInfo): NodeStatus {
  return {
    addresses: [
      ...description.ips.map((address) => ({ type: 'InternalIP', address })),
      { type: 'Hostname', address: description.name },
    ],
    ...nodeResources(description),
    daemonEndpoints: { kubeletEndpoint: { Port: description.kubeletPort } },
    nodeInfo,
  };
}

/** Adds device plugin resources to capacity and allocatable. */
export function withDevices(
  status: NodeStatus,
  devices: Readonly<Record<string, { readonly capacity: number; readonly allocatable: number }>>,
): NodeStatus {
  const each = (which: 'capacity' | 'allocatable') =>
    Object.fromEntries(Object.entries(devices).map(([resource, amounts]) => [resource, String(amounts[which])]));
  return {
    ...status,
    capacity: { ...status.capacity, ...each('capacity') },
    allocatable: { ...status.allocatable, ...each('allocatable') },
  };
}
