// The adapters through which a kubelet reaches the API, the runtime and its machine.

import type { Node, Service } from '@wherry/api';
import type { ApiClient, InformerFactory } from '@wherry/client';
import type { Clock, Logger, Metrics, Mitigated, Random, Scope } from '@wherry/daemon';
import type { EventSink, PodEvents } from '../apiclient/pod-events.ts';
import type { PodSource } from '../apiclient/pod-source.ts';
import type { DeviceManager } from '../devices/device-manager.ts';
import type { MachineInfo } from '../host/plan/machine.ts';
import type { StateFile } from '../host/state-file.ts';
import type { PullLimits } from '../images/pull-queue.ts';
import type { Cni } from '../network/cni.ts';
import type { NetworkPlugin } from '../network/network-plugin.ts';
import type { NodeDescription } from '../node/plan/node-object.ts';
import type { PodEnvironment } from '../pods/pod-environment.ts';
import type { StaticPods } from '../pods/static-pods.ts';
import type { RunProbe } from '../probes/prober.ts';
import type { Runtime } from '../runtime/runtime.ts';
import type { ShutdownInhibitor } from '../shutdown/graceful-shutdown.ts';
import type { NodeStatsOptions } from '../stats/node-stats.ts';
import type { PodVolumes } from '../volumes/pod-volumes.ts';
import type { EvictionDependencies } from './eviction.ts';

/** What every node needs to run pods. */
export interface NodeAdapters {
  readonly client: ApiClient;
  readonly runtime: Runtime;
  /** Absent where the runtime alone connects pods, as upstream. */
  readonly networkPlugin?: NetworkPlugin;
  readonly cni?: Cni;
  readonly prober: RunProbe;
  readonly startServices: (parts: ServiceParts) => Promise<ContainerServices>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly scope: Scope;
}

/** The adapters of a kubelet that has a process to itself. If an optional one is absent, its feature is off. */
export interface KubeletAdapters extends NodeAdapters, Mitigated {
  /** These two clients have limits of their own. By default they are `client`. */
  readonly eventClient?: ApiClient;
  readonly heartbeatClient?: ApiClient;
  readonly machine: MachineInfo;
  readonly statics?: StaticPods | undefined;
  /** Closes the client's idle connections. It is called when heartbeats fail repeatedly, since those may be dead too. */
  readonly closeIdleConnections?: () => void;
  /** Graceful node shutdown uses this inhibitor. */
  readonly inhibitor?: ShutdownInhibitor;
  /** @returns a getter for the current pressure conditions */
  readonly startEviction?: (parts: EvictionDependencies) => () => readonly string[];
  /** Supplies the statistics of the machine and its disks. */
  readonly meters?: (volumes: PodVolumes) => NodeStatsOptions['place'];
  /** Called with each version of the node's object. */
  readonly onNode?: (node: Node) => void;
}

export interface ServiceParts {
  readonly description: NodeDescription;
  readonly events: PodEvents;
  /** Receives the events about objects other than pods. */
  readonly eventSink: EventSink;
  /** Queues a sync of the pod. */
  readonly wake: (podUid: string) => void;
  /** Sends the node's status now. */
  readonly reportStatus: () => Promise<void>;
  readonly services: () => readonly Service[];
  readonly pods?: PodSource;
  /** The informers for the objects that a node watches only once a pod needs them. */
  readonly informers: InformerFactory;
  /** Whether the pod has ended and has no containers left. */
  readonly isOver: (podUid: string) => boolean;
  readonly pulls?: PullLimits | undefined;
  readonly scope: Scope;
}

/** What containers need besides their runtime. */
export interface ContainerServices
  extends Pick<
    PodEnvironment,
    | 'runtimeHandler'
    | 'volumes'
    | 'claims'
    | 'checkpoints'
    | 'files'
    | 'logs'
    | 'puller'
    | 'makeSpec'
    | 'httpGet'
    | 'resyncMs'
    | 'needsResync'
  > {
  /** The relist period of `EventedPleg`. Absent for a runtime that never loses an event. */
  readonly relistMs?: number;
  /** Holds the pod address that was allocated last. */
  readonly lastAddress?: StateFile;
  readonly devices?: DeviceManager;
}
