// The one interface to a cluster, as kind's `Provider` is (pkg/cluster/internal/providers/provider.go).
//
// The problem. A cluster may be simulated, be processes of this computer, containers of docker-compose, or machines that kubeadm
// has installed. Experiments, the console and the commands should mean the same on all of them.
//
// The idea. Each kind implements `Cluster`, and everything else is written once against it.
//
// The invariant. No user of a `Cluster` asks which kind it has. What a kind lacks is an absent method, and its row in
// `needs/kinds.ts` says so before anything starts.
import type { ApiObject, Container } from '@wherry/api';
import type { ApiClient, Source, Transport } from '@wherry/client';
import type { FailureMode } from '@wherry/daemon';
import type { ContainerRun } from '../checks/container-runs.ts';
import type { StoreHash } from '../checks/store-hashes.ts';
import type { StoredHistory } from '../checks/watch-gaps.ts';
import type { LimitStep } from '../faults/limits.ts';
import type { PacketLoss } from '../faults/packet-loss.ts';
import type { PodStep } from '../faults/plan.ts';
import type { FaultPlan, Faults } from '../faults/record.ts';
import type { FaultRequest } from '../faults/request.ts';
import type { LostNodes, Visit } from '../load/traffic.ts';
import type { Need } from '../members/capabilities.ts';
import type { DaemonState, Member } from '../members/member.ts';
import type { DaemonLog } from '../record/daemon-log.ts';
import type { ClusterInternals } from './internals.ts';
import type { ClusterStatus } from './status.ts';

export interface Cluster {
  readonly name: string;
  /** The flag that selects it in a command, such as `--compose=shop`. Absent if `--name` does. */
  readonly flag?: string;
  /** The folder holds the record of faults, and is `{{folder}}` in the commands of experiments. */
  readonly folder: string;
  setup(): Promise<ClusterSetup>;
  /** Why a run that has not made this cluster cannot do this on it, although its kind can, as the end of a sentence. */
  whyNotForGuest?(need: Need): Promise<string | undefined>;

  // The cluster's members.

  /** Asks no daemon anything, since a run calls it twice a second. A cluster that is down has none. */
  daemons(): Promise<readonly DaemonState[]>;
  /** Also asks the daemons which of them lead, and waits only briefly for each. */
  members(): Promise<readonly Member[]>;
  /** @param isBrief for a caller that asks again and again: it may wait less for each daemon, and leave out the notes */
  status(isBrief?: boolean): Promise<ClusterStatus>;
  /** Whether a daemon runs and is not healthy yet. */
  isStarting(member: string): Promise<boolean>;
  /**
   * Waits for daemons that were just started or resumed, except for those that a fault holds.
   * @param isWhole nothing that they depend on is known to be down, so they must get healthy. Otherwise the wait is short
   * @returns a sentence for each that runs and is not healthy
   * @throws Error if one has ended, or is not healthy in a whole cluster
   */
  untilHealthy(members: readonly string[], isWhole: boolean): Promise<readonly string[]>;

  // The cluster's API.

  /** The path of the administrator's kubeconfig. A simulated cluster has none. */
  readonly kubeconfig?: string;
  /** A new connection of the administrator. The caller closes it. */
  connect(options?: ConnectOptions): Promise<Transport>;
  /** Runs a `wherry` command against this cluster. */
  command(words: readonly string[]): Promise<{ readonly code: number; readonly output: string }>;
  readonly readSource?: ReadSource;
  /**
   * How users reach a Service from outside.
   * @param service `namespace/name`
   * @throws Error if they cannot
   */
  reach(service: string, client: ApiClient, lost: LostNodes): Promise<Visit>;
  /** A serving certificate, its key and its new CA, as PEM. */
  certificate(dnsName: string): Promise<{ readonly cert: string; readonly key: string; readonly ca: string }>;

  // What the cluster shows besides the API. Without one of these, a run says that the matter is not known.

  /** The log of every daemon that has run, and the API servers' audit logs. */
  logs(): Promise<readonly DaemonLog[]>;
  /**
   * A daemon's metrics in Prometheus' text format.
   * @throws Error if it does not answer
   */
  readonly metrics?: (member: string) => Promise<string>;
  /** The page `/raft` of a member of Wherry's store, as JSON. Undefined if it has none, or does not answer. */
  readonly raftState?: (member: string) => Promise<string | undefined>;
  /** Where the schedulers tell of their attempts. Undefined if they are of a kind that records none. */
  readonly schedulerUrls?: () => Promise<readonly string[] | undefined>;
  /** Hashes of the store members that respond, all at one revision. */
  readonly storeHashes?: () => Promise<readonly StoreHash[]>;
  /**
   * ConfigMaps as the store has them, not an API server's cache: at least their names, revisions and data.
   * @param path such as `configmaps/default`
   */
  readonly storedObjects?: (path: string) => Promise<readonly ApiObject[]>;
  /**
   * The store's own history, as far as it is not compacted.
   * @param prefixes of keys, such as `pods/`
   */
  readonly storedHistory?: (prefixes: readonly string[], afterRevision: number) => Promise<StoredHistory>;
  /** Undefined if the containers are out of reach. */
  observeContainers?(): ContainerRuns | undefined;
  /** Says what a simulation lacks to run a container, as the subject of a sentence. Other clusters lack this method. */
  readonly whatIsNotSimulated?: (container: Container) => string | undefined;
  /** Only a simulated cluster exposes its internals. */
  readonly internals?: ClusterInternals;

  // The cluster's faults. `perform` and `undo` carry out a plan's steps with the methods below.

  readonly faults: Faults;
  /**
   * @param id the fault's ID
   * @throws Error if the target does not exist, or this cluster cannot make the fault
   */
  planFault(request: FaultRequest, id: string): Promise<FaultPlan>;
  /**
   * Kills the daemon without a graceful shutdown. Nothing starts it again before `start`.
   * @param command the user's, if no fault asks for this
   */
  kill(member: string, command?: string): Promise<void>;
  /**
   * Does nothing if the daemon is running, or a fault keeps it down.
   * @param command the user's, if no fault asks for this. It waits for other commands that change the cluster
   * @returns whether it has started a process
   */
  start(member: string, command?: string): Promise<boolean>;
  /**
   * After a failed start: readies a store member that another tool has added. Absent if no other tool can.
   * @returns whether it is one, so that a start now works
   * @throws Error with the command that adds it, if the store has no such member
   */
  adoptStoreMember?(member: string, failure: unknown): Promise<boolean>;
  pause(member: string): Promise<void>;
  resume(member: string): Promise<void>;
  /**
   * Kills all that runs on the node, like a power failure.
   * @returns what that was, such as `2 daemons, 3 containers`, if it is known
   */
  killNode?(node: string): Promise<string | undefined>;
  startNode?(node: string): Promise<void>;
  /** Connects a node to the cluster network, or disconnects it. */
  plug?(node: string, isConnected: boolean): Promise<void>;
  /**
   * Takes the data of a store member that does not run, as the loss of its disk would.
   * @returns where the data is now, if it is kept
   */
  loseData?(member: string): Promise<string | undefined>;
  /** Gives a stopped store member a new peer address without telling the other members. */
  readdress?(member: string): Promise<void>;
  /** Makes a daemon read the record of faults again. One that does not run reads it when it starts. */
  refreshFaults?(member: string): Promise<void>;
  /** Kills a daemon together with its machine. `start` undoes it. */
  powerOff?(member: string): Promise<void>;
  killEngine?(): Promise<void>;
  /** Does nothing if the engine is running. */
  startEngine?(): Promise<void>;
  /** Runs `nft` in a member's network namespace. Does nothing if the namespace is gone. */
  nft?(member: string, script: string): Promise<void>;
  /** How many packets a step has dropped at this member; undefined if that is not known. */
  countLoss?(member: string, loss: PacketLoss): Promise<number | undefined>;
  limit?(step: LimitStep): Promise<void>;
  /** Does nothing if the limit was never set. */
  endLimit?(step: LimitStep): Promise<void>;
  breakPod?(step: PodStep, forMs: number): Promise<void>;
  /** Does nothing if the pod is gone. */
  restorePod?(step: PodStep): Promise<void>;
}

/** How a cluster was set up. */
export interface ClusterSetup {
  readonly profile: 'upstream' | 'fast';
  /** Absent if it is not known how the cluster fails, as for one that is only reached by its API. */
  readonly failures?: FailureMode | undefined;
  readonly mitigations?: readonly string[] | undefined;
  readonly bugs?: readonly string[] | undefined;
  /** The versions of those of upstream's programs that it runs, by their names, such as `kube-apiserver`. */
  readonly official?: Readonly<Record<string, string>> | undefined;
}

interface ConnectOptions {
  /** Connects directly to this API server, and not through the balancer. */
  readonly server?: Member | undefined;
  /** The number of clients that share the transport to generate load. */
  readonly clients?: number;
}

/** The contents of a file, a folder, a URL, `-` or a kustomization, each with its name, as `apply` reads them. */
export type ReadSource = (
  source: string | { readonly kustomization: string },
  recursive: boolean,
) => Promise<readonly (readonly [string, Source])[]>;

/** Records when the containers of all pods run, as their runtime and not the API sees it. */
export interface ContainerRuns {
  start(): void;
  stop(): Promise<void>;
  readonly runs: readonly ContainerRun[];
}
