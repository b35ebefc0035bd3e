import type { Container } from '@wherry/api';
import type { ApiClient, Transport } from '@wherry/client';
import type { ContainerRun } from '../checks/container-runs.ts';
import type { Visit } from '../load/traffic.ts';
import type { ClusterInternals } from './internals.ts';
import type { LabCluster, Member } from './lab-cluster.ts';

/**
 * All that an experiment needs of a cluster, without sockets or files. `realCluster` makes one of a `LabCluster`, and
 * the simulation has its own.
 */
export interface ExperimentCluster
  extends Pick<
    LabCluster,
    | 'folder'
    | 'members'
    | 'daemons'
    | 'isStarting'
    | 'command'
    | 'readSource'
    | 'metrics'
    | 'storeHashes'
    | 'storedObjects'
    | 'storedHistory'
  > {
  /** A new connection of the administrator. The caller closes it. */
  connect(options?: ConnectOptions): Promise<Transport>;
  /** The log of every daemon that has run, and the API servers' audit logs. */
  logs(): Promise<readonly DaemonLog[]>;
  /**
   * How users reach a Service from outside.
   * @param service `namespace/name`
   * @throws Error if they cannot
   */
  reach(service: string, client: ApiClient): Promise<Visit>;
  /** Only a simulated cluster has it: what it lacks to run a container, as the subject of a sentence. */
  readonly whatIsNotSimulated?: (container: Container) => string | undefined;
  /** Only a simulated cluster shows them. */
  readonly internals?: ClusterInternals;
  /** Undefined if the containers are out of reach. */
  observeContainers?(): ContainerRuns | undefined;
  /** A serving certificate, its key and its new CA, as PEM. */
  certificate(dnsName: string): Promise<{ readonly cert: string; readonly key: string; readonly ca: string }>;
}

interface ConnectOptions {
  /** One API server, past the balancer. */
  readonly server?: Member | undefined;
  /** For load: this many clients share the transport. */
  readonly clients?: number;
}

export interface DaemonLog {
  /** The daemon that writes it. */
  readonly member: string;
  /** Unique among the cluster's logs. */
  readonly name: string;
  /** The cursor after the last line. The first line is at 0. */
  end(): Promise<number>;
  /** The complete lines from a cursor on, and the cursor after them. `isCut`: the first of them are gone. */
  read(from: number): Promise<{ readonly lines: readonly string[]; readonly next: number; readonly isCut: boolean }>;
}

/** Records when the containers of all pods run, as their runtime and not the API sees it. */
export interface ContainerRuns {
  start(): void;
  stop(): Promise<void>;
  readonly runs: readonly ContainerRun[];
}
