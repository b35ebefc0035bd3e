// What the server sends to the page. The page imports these types, so this file imports nothing.

export type Tone = 'good' | 'busy' | 'bad' | 'idle';

/** An API object in one line. */
export interface Item {
  /** `resource.group/namespace/name`; the namespace may be empty. */
  readonly key: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly status: string;
  readonly tone: Tone;
}

/** The first items of a list that may be long. */
export interface Some<T = Item> {
  readonly items: readonly T[];
  readonly total: number;
}

export interface NodeView extends Item {
  readonly pods: Some;
  /** How many of its pods are neither ready nor finished. */
  readonly unready: number;
}

export interface Endpoint {
  /** The pod's key; absent for an address that is not a pod's. */
  readonly pod?: string;
  readonly ready: boolean;
}

export interface ServiceView extends Item {
  readonly endpoints: Some<Endpoint>;
  readonly ready: number;
}

/** A pod, as its workload has it. */
export interface ReplicaView extends Item {
  readonly node?: string;
  readonly createdMs: number;
  readonly restarts: number;
  /** The pod was deleted a moment ago. */
  readonly isDeleted?: true;
}

/** The pods of one revision of a workload. */
export interface PodGroup {
  readonly revision?: number;
  /** In a Deployment, this is the group's ReplicaSet, and `wanted` is the number of pods that it asks for. */
  readonly replicaSet?: Item;
  readonly wanted?: number;
  readonly pods: Some<ReplicaView>;
}

/** A Deployment, StatefulSet, DaemonSet or Job, or another owner of pods that belongs to no Deployment. */
export interface WorkloadView extends Item {
  /** The reason of a condition by which it has failed. */
  readonly problem?: string;
  /** The oldest revision first. */
  readonly groups: readonly PodGroup[];
}

export interface NamespaceView extends Item {
  readonly contents: readonly {
    readonly kind: string;
    readonly total: number;
    readonly terminating: number;
    /** Some of those that hold the terminating ones. */
    readonly finalizers: readonly string[];
  }[];
}

/** The last renewal of a node's Lease, and the time between two. */
export interface HeartbeatView {
  readonly atMs: number;
  readonly everyMs: number;
}

export interface ObjectMap {
  readonly nodes: readonly NodeView[];
  /** Whether there are so many nodes that they come without their pods. */
  readonly dense: boolean;
  readonly unscheduled: Some;
  readonly services: Some<ServiceView>;
  readonly workloads?: Some<WorkloadView>;
  /** The pods that have no owner, or whose owner is gone. */
  readonly unowned?: Some<ReplicaView>;
  readonly namespaces?: readonly NamespaceView[];
}

/** What one member of the store says of itself. etcd tells only its role and two indexes. */
export interface RaftView {
  readonly role: string;
  readonly term?: number;
  readonly lastIndex?: number;
  readonly committed?: number;
  readonly applied?: number;
  /** A voter that does not lead reports how long it has heard no leader, and after how long it asks for votes. */
  readonly electionTimer?: { readonly elapsedMs: number; readonly timeoutMs: number };
  /** The member that has its vote in this term. */
  readonly votedFor?: string;
  /** A candidate or pre-candidate reports the votes that it has, including its own, and the number of voters. */
  readonly votes?: { readonly granted: number; readonly voters: number };
  readonly entries?: readonly { readonly index: number; readonly term: number; readonly what: string }[];
}

export interface DaemonView {
  readonly name: string;
  readonly kind: string;
  readonly node?: string;
  /** The machine that the daemon runs on in a kubeadm cluster. Unlike `node`, it is set for the control plane too. */
  readonly machine?: string;
  /** `unknown` is for a time before the console started. */
  readonly state: 'running' | 'paused' | 'gone' | 'unknown';
  readonly healthy: boolean;
  /** The daemon runs but has not answered its probe within a second, so `healthy` and `leader` say nothing. */
  readonly isUnanswered?: true;
  readonly leader: boolean;
  /** How often it was started again after it had exited by itself. */
  readonly restarts?: number;
  readonly lastExit?: { readonly code: number; readonly reason: string };
  /** Whether the daemon has exited by itself, and waits to be restarted. */
  readonly backingOff?: boolean;
  /** Whether the daemon is upstream's program. */
  readonly official?: boolean;
  /** Whether the daemon runs with --enable-fault-injection. */
  readonly injectable: boolean;
  /** Whether the pods of a kubelet are real. */
  readonly runsContainers?: boolean;
  /** Requests a second that it serves; for a store member, commits. */
  readonly rate?: number;
  readonly raft?: RaftView;
  readonly load?: LoadView;
}

/** How busy an API server is. A figure that is unknown is absent. */
export interface LoadView {
  /** The requests that wait or are being served, without watches. */
  readonly queue?: number;
  /** The mean of the requests that have ended since the reading before. */
  readonly latencyMs?: number;
  /** Responses with 429 a second. */
  readonly rejected?: number;
  readonly memoryBytes?: number;
  /** The CPU use since the previous reading, in percent of one core. */
  readonly cpuPercent?: number;
}

/** The load of one daemon over the last minutes, oldest first. */
export interface LoadHistory {
  readonly daemon: string;
  readonly points: readonly (LoadView & { readonly atMs: number })[];
}

export interface FaultView {
  readonly id: string;
  readonly kind: string;
  readonly text: string;
  readonly owner: string;
  readonly beganAtMs: number;
  readonly endsAtMs: number;
  /** The names of the daemons and nodes, and the keys of the pods, that it was aimed at. */
  readonly targets: readonly string[];
  /** Pairs of daemons whose traffic it drops or delays. */
  readonly links: readonly (readonly [string, string])[];
  readonly oneWay?: true;
}

/** A timer that is about to change something. */
export interface CountdownView {
  /** A daemon's name, or the key of a node or a pod. */
  readonly target: string;
  /** What happens at its end: `NotReady`, `evicted`. */
  readonly outcome: string;
  readonly reason: string;
  readonly setting?: string;
  /** The countdown was last reset at `fromMs`, and its deadline is `toMs`. */
  readonly fromMs: number;
  readonly toMs: number;
}

/** The arguments of `wherry fault add`. */
export interface FaultOrder {
  readonly kind: string;
  readonly targets: readonly string[];
  readonly for: string;
  readonly delay?: string;
  readonly percent?: string;
}

/** An event in a daemon's log. */
export interface Activity {
  readonly atMs: number;
  readonly lane: string;
  readonly kind: string;
  readonly text: string;
}

/** An event, with its repeats folded into it. */
export interface ActivityRow extends Activity {
  /** `items` are the first that differ from it and from each other. */
  readonly repeats?: Some<Activity> & { readonly lastMs: number };
}

/** Faults that overlap, and what followed from them. */
export interface StoryView {
  readonly title: string;
  readonly fromMs: number;
  /** The lines are in chronological order. */
  readonly lines: readonly {
    readonly phase: string;
    readonly atMs: number;
    readonly lane: string;
    readonly text: string;
  }[];
  /** A sentence for each part of this time that the console's record lacks. */
  readonly notKnown: readonly string[];
}

/** A time with a fault, or without an API that serves reads. */
export interface BandView {
  readonly kind: 'fault' | 'outage';
  readonly text: string;
  /** A fault of the lab, and not a daemon that is down for another reason. */
  readonly isInjected?: boolean;
  readonly fromMs: number;
  readonly toMs: number;
}

export interface ChangeView {
  readonly revision: number;
  readonly verb: 'created' | 'changed' | 'deleted';
  readonly item: Item;
}

export interface PastView {
  readonly revision: number;
  readonly atMs?: number;
  /** The objects that differ between this revision and now. */
  readonly since: Some<ChangeView>;
  /** The last change up to this revision, and the revision of the next one. */
  readonly last?: ChangeView & { readonly diff: string };
  readonly next?: number;
}

/** The requests that the console sends to a Service. */
export interface ProbeView {
  readonly service: string;
  /** `answered` and `failed` count the requests of the last few seconds. */
  readonly answered: number;
  readonly failed: number;
  /** The totals count all requests since the first. */
  readonly total: { readonly answered: number; readonly failed: number };
  /** The keys of the pods whose names are in the answers. */
  readonly pods: readonly string[];
}

export interface ExperimentView {
  readonly name: string;
  readonly title: string;
  readonly description: string;
  /** The flags of `wherry up` that this cluster lacks for it. */
  readonly lacks: readonly string[];
  /** The experiment reaches beyond its own objects, and this cluster belongs to the user. */
  readonly needsOwnCluster?: true;
}

/** The clients of a `clients` step. */
export interface ClientsView {
  readonly name: string;
  readonly total: number;
  readonly isStopped: boolean;
  /** `served` and `failing` count clients by their latest attempt. The others have not ended their first one. */
  readonly served: number;
  readonly failing: number;
  /** `waiting` and `ended` count the clients' requests, and `waitedMs` is the total time that the ended ones took. */
  readonly waiting: number;
  readonly ended: number;
  readonly waitedMs: number;
}

export interface RunView {
  readonly experiment: string;
  readonly lines: readonly string[];
  /** The verdict is absent while the experiment runs. */
  readonly verdict?: string;
  readonly hasReport: boolean;
}

export interface View {
  readonly cluster: string;
  /** How the cluster fails, in a few words. */
  readonly failures?: string;
  /** Whether Wherry's API servers send their requests to all members of the store, and not to its leader alone. */
  readonly asksAllMembers?: boolean;
  readonly countdowns?: readonly CountdownView[];
  readonly nowMs: number;
  /** The newest and the oldest revision that can be shown. */
  readonly revision: number;
  readonly oldest: number;
  /** The oldest time that can be shown. */
  readonly oldestMs: number;
  /** The number of changes in each equal part of the time from then to now. */
  readonly density: readonly number[];
  readonly bands: readonly BandView[];
  readonly past?: PastView;
  /** What is down, in sentences. */
  readonly problems: readonly string[];
  /** What the console itself is late with, in sentences. */
  readonly delays: readonly string[];
  /** A sentence, if the machine is overloaded. */
  readonly overload?: string;
  /** Whether the map's objects may be outdated, because no API server answers or a watch is behind. */
  readonly stale: boolean;
  readonly daemons: readonly DaemonView[];
  /** The load of the API servers. */
  readonly load?: readonly LoadHistory[];
  readonly faults: readonly FaultView[];
  readonly map: ObjectMap;
  /** The keys are the names of the nodes. Past heartbeats are not kept. */
  readonly heartbeats?: Readonly<Record<string, HeartbeatView>>;
  /** Bytes a second that pods receive and send, by key. In a simulation, the requests a second that they get. */
  readonly podTraffic: Readonly<Record<string, number>>;
  /** Set for a simulated cluster. `lacks` has the kinds of faults that it cannot make, with the reasons. */
  readonly simulation?: { readonly lacks: Readonly<Record<string, string>> };
  readonly probe?: ProbeView;
  /** The clients of the experiment that the console runs on this cluster. Their past is not kept. */
  readonly clients?: readonly ClientsView[];
  /** In a simulation, the requests that others send to Services, such as an experiment. */
  readonly otherRequests?: readonly ProbeView[];
  /** Maps the key of a pod to a sentence that says which part of the pod is not simulated. */
  readonly notSimulated?: Readonly<Record<string, string>>;
  /** The requests a second that a probe sends. */
  readonly probeRate: number;
  /** The newest row comes first. */
  readonly activity: readonly ActivityRow[];
  /** The newest story comes first. */
  readonly stories: readonly StoryView[];
  readonly run?: RunView;
}

export interface ObjectView {
  readonly item: Item;
  /** Says so if this is not the version that was asked for. */
  readonly note?: string;
  /** Whether there may be a newer version. */
  readonly stale: boolean;
  readonly yaml: string;
  /** Unified diffs, newest first. */
  readonly changes: Some<ChangeView & { readonly diff: string; readonly atMs?: number }>;
  /** The diff from the object's version at a past revision to its current version. */
  readonly diffToNow?: string;
  readonly events: readonly Item[];
  /** The object's owner, its node, and what it owns, runs or selects. */
  readonly related: Some;
}

/** A titled piece of plain text: a log, or the output of `wherry why`. */
export interface Section {
  readonly title: string;
  readonly text: string;
}
