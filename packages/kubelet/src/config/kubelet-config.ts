// What a kubelet is told, and what it is given to work with.

import { milliValue, quantityToNumber, type Taint } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Clock, Logger, Metrics, Random, Scope } from '@wherry/daemon';
import type { PodEvents } from '../apiclient/pod-events.ts';
import type { Threshold } from '../eviction/plan/eviction.ts';
import type { RunCommand } from '../host/commands.ts';
import { goArchitecture, hostCapacity } from '../host/machine-info.ts';
import type { GarbageLimits } from '../images/plan/image-gc.ts';
import type { Wiring } from '../network/network-plugin.ts';
import type { NodeDescription } from '../node/plan/node-object.ts';
import type { ContainerServices } from '../pods/pod-environment.ts';
import type { RunProbe } from '../probes/prober.ts';
import type { Runtime } from '../runtime/runtime.ts';
import type { Machine } from '../shutdown/graceful-shutdown.ts';
import type { ShutdownGrace } from '../shutdown/plan/shutdown-order.ts';

export interface KubeletConfig {
  readonly nodeName: string;
  /** One, or one of each family, the primary first. */
  readonly nodeIps: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly Taint[];
  readonly register: boolean;
  readonly rootDirectory: string;
  readonly resolvConf: string;
  readonly clusterDns: readonly string[];
  readonly clusterDomain: string;
  /** Networks of all pods. */
  readonly clusterCidrs: readonly string[];
  /** Networks of this node's pods; none: those of its Node object. */
  readonly podCidrs: readonly string[];
  readonly podsMax: number;
  readonly cpu: string | undefined;
  readonly memory: string | undefined;
  readonly capacityDivisor: number;
  readonly port: number;
  readonly statusCheckMs: number;
  readonly leaseSeconds: number;
  readonly drainMs: number;
  readonly allowedUnsafeSysctls: readonly string[];
  /** File or folder with manifests of static pods. */
  readonly manifestPath: string | undefined;
  readonly imageGarbage: GarbageLimits;
  readonly eviction: {
    readonly thresholds: readonly Threshold[];
    readonly transitionMs: number;
    readonly softGraceMs: number;
  };
  /** What the machine waits for before it goes off. */
  readonly shutdown: ShutdownGrace;
}

export interface KubeletAdapters {
  readonly client: ApiClient;
  readonly runtime: Runtime;
  readonly wiring: Wiring;
  readonly prober: RunProbe;
  readonly run: RunCommand;
  /** Undefined where nothing waits for the pods when the machine goes off. */
  readonly machine?: Machine;
  /** Set on a hollow node, whose containers read no files and answer no requests. */
  readonly stubs?: ((events: PodEvents) => ContainerServices) | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly scope: Scope;
}

/** The node as configured: the host's capacity, or its share, or what was given. */
export async function describeNode(config: KubeletConfig): Promise<NodeDescription> {
  const host = await hostCapacity(config.rootDirectory);
  const share = (amount: number) => Math.floor(amount / config.capacityDivisor);
  return {
    name: config.nodeName,
    ips: config.nodeIps,
    architecture: goArchitecture(),
    labels: config.labels,
    taints: config.taints,
    cpuMillis: config.cpu === undefined ? share(host.cpuMillis) : Number(milliValue(config.cpu)),
    memoryBytes: config.memory === undefined ? share(host.memoryBytes) : quantityToNumber(config.memory),
    ephemeralStorageBytes: share(host.diskBytes),
    podsMax: config.podsMax,
    kubeletPort: config.port,
  };
}
