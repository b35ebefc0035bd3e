// The kubelet's settings.

import { milliValue, quantityToNumber, type Taint } from '@wherry/api';
import { pick } from '@wherry/formats';
import type { Threshold } from '../eviction/plan/eviction.ts';
import type { HostCapacity, MachineInfo } from '../host/plan/machine.ts';
import type { CredentialPlaces } from '../images/node-credentials.ts';
import type { ImageGcPolicy } from '../images/plan/image-gc.ts';
import type { PullVerification } from '../images/plan/pull-verification.ts';
import type { PullLimits } from '../images/pull-queue.ts';
import type { PodLogsSettings } from '../logs/pod-logs.ts';
import type { NodeDescription } from '../node/plan/node-object.ts';
import type { NodePlacesSettings } from '../plugins/node-places.ts';
import type { ShutdownGrace } from '../shutdown/plan/shutdown-order.ts';
import { allocatableOf, type ReservedAmounts } from './reservation.ts';

export interface KubeletConfig extends Pick<NodeDescription, 'hasCloudProvider' | 'providerId'> {
  readonly nodeName: string;
  /** One address, or one for each IP family with the primary first. */
  readonly nodeIps: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly Taint[];
  readonly register: boolean;
  readonly rootDirectory: string;
  readonly resolvConf: string;
  /** Why that file could not be read at the start. */
  readonly resolvConfProblem?: string | undefined;
  readonly clusterDns: readonly string[];
  readonly clusterDomain: string;
  /** CIDRs of all pods of the cluster. */
  readonly clusterCidrs: readonly string[];
  /** CIDRs of this node's pods. If empty, they come from the Node object. */
  readonly podCidrs: readonly string[];
  /** `--pod-network=vxlan`. */
  readonly asksForOverlay?: boolean;
  readonly podsMax: number;
  /** Lowers `podsMax` on a node with few cores. 0 or absent for no such limit. */
  readonly podsPerCore?: number;
  /** Images in the node's status; -1 for all. By default 50. */
  readonly statusImagesMax?: number;
  readonly cpu: string | undefined;
  readonly memory: string | undefined;
  readonly capacityDivisor: number;
  /** What the node keeps from its pods. Undefined on hollow nodes, which evict nothing. */
  readonly reserved?: { readonly amounts: ReservedAmounts; readonly hardThresholds: readonly Threshold[] };
  readonly port: number;
  readonly statusCheckMs: number;
  readonly leaseSeconds: number;
  /** How long a node status waits for the runtime. Absent on a hollow node. */
  readonly runtimeTimeoutMs?: number;
  readonly drainMs: number;
  readonly allowedUnsafeSysctls: readonly string[];
  /** File or folder with manifests of static pods. */
  readonly manifestPath: string | undefined;
  readonly suggestsImageLoad?: boolean;
  readonly pulls?: PullLimits;
  readonly pullVerification?: PullVerification;
  /** Where the node's own registry credentials may be. Absent on a node without a disk. */
  readonly credentialPlaces?: CredentialPlaces;
  /** The period of a pod's sync; by default upstream's. */
  readonly syncFrequencyMs?: number;
  /** The longest crash back-off; by default upstream's. */
  readonly restartBackoffMsMax?: number;
  /** Whether it also keeps the files and mounts that only the official kubelet needs, so that this one can take over. */
  readonly hasUpstreamFiles?: boolean | undefined;
  readonly hasSeccompDefault?: boolean;
  /** The feature gate ContainerStopSignals is off. */
  readonly ignoresStopSignals?: boolean;
  /** Absent on a node without a disk. */
  readonly logs?: PodLogsSettings;
  /** Set if the node shares its machine, and has files of its own for hostPath and local volumes. */
  readonly nodePlaces?: NodePlacesSettings | undefined;
  readonly imageGc: ImageGcPolicy;
  readonly eviction: {
    readonly thresholds: readonly Threshold[];
    readonly transitionMs: number;
    readonly softGraceMs: number;
  };
  /** Grace periods of a graceful node shutdown. */
  readonly shutdown: ShutdownGrace;
}

/**
 * The node's capacity is the configured one, or else its share of the host's.
 * @throws Error if more is reserved
 */
export function describeNode(
  config: KubeletConfig,
  host: HostCapacity & Pick<MachineInfo, 'architecture'>,
): NodeDescription {
  const share = (amount: number) => Math.floor(amount / config.capacityDivisor);
  const capacity = {
    cpuMillis: config.cpu === undefined ? share(host.cpuMillis) : milliValue(config.cpu),
    memoryBytes: config.memory === undefined ? share(host.memoryBytes) : quantityToNumber(config.memory),
    ephemeralStorageBytes: share(host.diskBytes),
  };
  const { reserved, podsPerCore = 0, statusImagesMax } = config;
  const cores = Math.ceil(capacity.cpuMillis / 1000);
  return {
    name: config.nodeName,
    ips: config.nodeIps,
    architecture: host.architecture,
    labels: config.labels,
    taints: config.taints,
    ...pick(config, 'hasCloudProvider', 'providerId'),
    ...capacity,
    ...(reserved && { allocatable: allocatableOf(capacity, reserved.amounts, reserved.hardThresholds) }),
    podsMax: podsPerCore > 0 ? Math.min(config.podsMax, podsPerCore * cores) : config.podsMax,
    ...(statusImagesMax !== undefined && { statusImagesMax }),
    kubeletPort: config.port,
  };
}
