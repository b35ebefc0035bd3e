import type { ApiObject } from '@wherry/api';
import type { ServerConnection, Source } from '@wherry/client';
import type { Containers } from '../checks/container-observer.ts';
import type { StoreHash } from '../checks/store-hashes.ts';
import type { StoredHistory } from '../checks/watch-gaps.ts';

/** A daemon of the cluster. */
export interface Member {
  /** For example `store-2`, `kubelet-node-1`. */
  readonly name: string;
  /** For example `store`, `scheduler`. */
  readonly kind: string;
  /** The node that it runs on, for kubelets and proxies. */
  readonly node?: string;
  /** In kubeadm's simulated topology, the machine that it shares with other daemons of the control plane. */
  readonly machine?: string;
  /** How many hollow nodes it runs, if it is their daemon. */
  readonly hollowNodes?: number;
  /** `host:port` of each listener. */
  readonly addresses: readonly string[];
  readonly state: 'running' | 'paused' | 'gone';
  /** Whether it is the leader of its kind. False for kinds that elect none. */
  readonly leader: boolean;
  /** How often it was started again after it had exited by itself. Absent if it never exited by itself. */
  readonly restarts?: number;
  /** Whether it is gone for now, and waits for such a start. */
  readonly backingOff?: boolean;
  /** The group ID that marks the sockets of one of upstream's programs, whose links are broken from outside. */
  readonly group?: number;
  /** The kinds of daemons, or `docker`, to which it has no connection that a link fault applies to, unlike a simulated one. */
  readonly unbreakablePeers?: readonly string[];
  /** The memory that it uses, without cached files. Absent if it is gone, or the system does not tell. */
  readonly memoryBytes?: number;
}

export type DaemonState = Pick<Member, 'name' | 'kind' | 'state' | 'memoryBytes'>;

/** The contents of a file, a folder, a URL, `-` or a kustomization, each with its name, as `apply` reads them. */
export type ReadSource = (
  source: string | { readonly kustomization: string },
  recursive: boolean,
) => Promise<readonly (readonly [string, Source])[]>;

/** The operations that the lab needs on a cluster. The CLI implements them, because it manages the processes. */
export interface LabCluster {
  readonly name: string;
  /** A scratch folder for experiments: `{{folder}}` in their commands. */
  readonly folder: string;
  members(): Promise<readonly Member[]>;
  /** Like `members`, without asking the daemons anything. Without it, a run does not notice exits. */
  readonly daemons?: () => readonly DaemonState[];
  /** Whether a daemon runs and is not healthy yet. Without it, no step waits for a daemon that was restarted. */
  readonly isStarting?: (member: string) => Promise<boolean>;
  /** Kills the daemon without a graceful shutdown. */
  kill(member: string): Promise<void>;
  /** Gives a stopped store member a new peer address without telling the other members. */
  readdress(member: string): Promise<void>;
  pause(member: string): Promise<void>;
  resume(member: string): Promise<void>;
  /** Does nothing if the daemon is running, or a fault keeps it down. */
  start(member: string): Promise<void>;
  /** Kills the node's kubelet, proxy and containers, like a power failure. */
  killNode(node: string): Promise<void>;
  startNode(node: string): Promise<void>;
  /** Connects a node to the cluster network, or disconnects it. */
  plug(node: string, connected: boolean): Promise<void>;
  /** Runs a `wherry` command against this cluster. */
  command(words: readonly string[]): Promise<{ readonly code: number; readonly output: string }>;
  readonly readSource?: ReadSource;
  /** An admin connection to the API server. */
  connection(): Promise<ServerConnection>;
  /**
   * A daemon's metrics in Prometheus' text format.
   * @throws Error if it does not answer
   */
  readonly metrics?: (member: string) => Promise<string>;
  /** Hashes of the store members that respond, all at one revision. */
  readonly storeHashes?: () => Promise<readonly StoreHash[]>;
  /**
   * Objects as the store has them, not an API server's cache.
   * @param path such as `configmaps/default`
   */
  readonly storedObjects?: (path: string) => Promise<readonly ApiObject[]>;
  /**
   * The store's own history, as far as it is not compacted.
   * @param prefixes of keys, such as `pods/`
   */
  readonly storedHistory?: (prefixes: readonly string[], afterRevision: number) => Promise<StoredHistory>;
  /** The containers of all pods, if a single engine runs them. */
  containers?(): Containers | undefined;
  /** Log files of every daemon that has run, including the API servers' audit logs. */
  logs(): Promise<readonly { readonly member: string; readonly path: string }[]>;
}
