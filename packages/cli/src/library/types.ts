// The public types of `import … from 'wherry'`. A release ships this file as its declarations, so it imports nothing.

/** A file, a folder (its `.yaml`, `.yml` and `.json` files), a `file:` URL of either, or a Kubernetes object. */
export type Manifest = string | object;

/** `AbortSignal`, whether the project has the types of Node.js or those of the DOM. */
export type Signal = typeof globalThis extends { AbortSignal: { prototype: infer Type } } ? Type : never;

export interface ClusterOptions {
  /**
   * Hollow nodes: pods get Running and Ready, and no container runs.
   * @default 0
   */
  readonly hollowNodes?: number | undefined;
  /**
   * Nodes that run real containers. They need a Docker engine.
   * @default 0
   */
  readonly nodes?: number | undefined;
  /**
   * Members of the store: 1, 3, 5 or 7.
   * @default 1
   */
  readonly stores?: number | undefined;
  /**
   * More than one run behind a balancer; Linux only.
   * @default 1
   */
  readonly apiservers?: number | undefined;
  /** @default 1 */
  readonly schedulers?: number | undefined;
  /** @default 1 */
  readonly controllerManagers?: number | undefined;
  /**
   * `fast` notices dead nodes and leaders within seconds.
   * @default 'upstream'
   */
  readonly profile?: 'upstream' | 'fast' | undefined;
  /**
   * With `upstream` the cluster behaves as Kubernetes does, and `mitigated` has every mitigation.
   * @default 'upstream'
   */
  readonly failures?: 'upstream' | 'mitigated' | undefined;
  /** Names from `wherry lab mitigations`, to switch on one by one. */
  readonly mitigations?: readonly string[] | undefined;
  /** Add-ons that the cluster goes without, so that the test can bring its own. */
  readonly disable?: readonly ('dns' | 'ingress' | 'local-path' | 'metrics-server')[] | undefined;
  /** Applied before the cluster is returned, see `Cluster.apply`. */
  readonly manifests?: Manifest | readonly Manifest[] | undefined;
  /** Extra arguments for `wherry up`, for example `['--kube-apiserver-arg', 'max-requests-inflight=10']`. */
  readonly upArgs?: readonly string[] | undefined;
  /**
   * `virtual` simulates the whole cluster in one process, whose time passes only in `advance` and while it answers a
   * request. `nodes` then need no Docker.
   * @default 'real'
   */
  readonly clock?: 'real' | 'virtual' | undefined;
  /**
   * On a virtual clock, the same seed and the same requests give the same cluster.
   * @default 1
   */
  readonly seed?: number | undefined;
  /**
   * Runs the lab's background load and records the cluster from its start, so that `check` can judge it.
   * @default false
   */
  readonly invariants?: boolean | undefined;
  /** Cancels the start, and removes what it has made. It has no effect on a cluster that was returned. */
  readonly signal?: Signal | undefined;
}

export interface Cluster {
  /** Unique; `wherry status --name <name>` shows a cluster with a real clock while it runs. */
  readonly name: string;
  /** Path of the administrator's kubeconfig. */
  readonly kubeconfig: string;
  /**
   * Applies manifests on the server side, with strict field validation: Namespaces and CustomResourceDefinitions first,
   * and when those are usable, the others in their order.
   */
  apply(manifests: Manifest | readonly Manifest[]): Promise<void>;
  /**
   * Starts a fault, as `wherry fault add` does.
   * @param targets for example `'store-leader'`, a client such as `'agent/my-operator'`, or the two ends of a link: `['apiserver', 'store']`
   */
  fault(kind: FaultKind, targets: string | readonly string[], options?: FaultOptions): Promise<Fault>;
  /** Ends all faults. */
  clearFaults(): Promise<void>;
  /**
   * Runs the `wherry` command against this cluster, for example `cluster.wherry('get', 'pods', '-o', 'json')`.
   * @returns its standard output, at most 64 MiB
   * @throws Error with the command's message when it fails
   */
  wherry(...args: string[]): Promise<string>;
  /**
   * Lets virtual time pass. The timers of a program outside the cluster are not affected.
   * @throws Error if the cluster has a real clock
   */
  advance(duration: Duration): Promise<void>;
  /** The cluster's time. A virtual clock starts at 2025-01-01T00:00:00Z. */
  now(): Promise<Date>;
  /** Removes the cluster: processes, containers and files. A second call waits for the first. */
  stop(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

/** What `startCluster({ invariants: true })` returns. */
export interface CheckedCluster extends Cluster {
  /**
   * Ends all faults, waits until the cluster takes writes, checks the lab's invariants and writes its report. It covers the
   * time since the start, and can be called once.
   */
  check(): Promise<CheckResult>;
}

export interface CheckResult {
  /** Empty if the cluster has recovered and no invariant was violated. */
  readonly problems: readonly string[];
  readonly invariants: readonly {
    /** The invariant's ID, for example `no-lost-write`. */
    readonly id: string;
    readonly what: string;
    readonly verdict: 'held' | 'violated' | 'not-checked';
    readonly problems: readonly string[];
    /** Why it was not checked. */
    readonly unchecked?: string | undefined;
  }[];
  /** The path of the HTML report, which outlasts the cluster. */
  readonly report: string;
}

/** `wherry fault kinds` explains each. */
export type FaultKind =
  | 'kill'
  | 'change-address'
  | 'pause'
  | 'kill-node'
  | 'power-loss'
  | 'disconnect-node'
  | 'partition'
  | 'delay'
  | 'packet-loss'
  | 'slow-cpu'
  | 'limit-cpu'
  | 'limit-memory'
  | 'slow-disk'
  | 'full-disk'
  | 'failing-disk'
  | 'torn-write'
  | 'corrupt-disk'
  | 'clock'
  | 'stale-cache'
  | 'drop-watches'
  | 'corrupt-field'
  | 'lag-watch'
  | 'stall-watch'
  | 'lose-response'
  | 'refuse-requests'
  | 'delay-requests'
  | 'cut-off';

/** Milliseconds, or a duration such as `'200ms'` or `'1m30s'`. */
export type Duration = number | string;

export interface FaultOptions {
  /**
   * The fault ends by itself after this time.
   * @default '1h', which is also the maximum
   */
  readonly for?: Duration | undefined;
  /** The delay of the faults `delay`, `slow-disk`, `stale-cache`, `lag-watch` and `delay-requests`. */
  readonly delay?: Duration | undefined;
  /** The maximum random delay that the fault `delay` adds. */
  readonly jitter?: Duration | undefined;
  /**
   * The percentage of packets that `packet-loss` drops, 0 to 100. For `slow-cpu` and `limit-cpu` it is the percentage
   * of one core, 1 to 100.
   */
  readonly percent?: number | undefined;
  /** The limit of `limit-memory`: `'400Mi'`, or `'+100Mi'` for that much more than the daemon uses. */
  readonly memory?: string | undefined;
  /** The offset of the fault `clock`, which may be negative. */
  readonly skew?: Duration | undefined;
  /** The speed of the fault `clock`, 0.01 to 100. */
  readonly rate?: number | undefined;
  /** Makes `partition`, `delay` and `packet-loss` affect only traffic from the first target to the second. */
  readonly oneWay?: boolean | undefined;
  /** The field that `corrupt-field` changes, for example `deployments/default/web:spec.replicas=9`. */
  readonly field?: string | undefined;
  /** Limits a client's fault to its requests for this resource, for example `pods` or `jobs.batch/status`. */
  readonly resource?: string | undefined;
  /** Limits a client's fault to its requests with this verb, for example `create`. */
  readonly verb?: string | undefined;
  /** The status code of `refuse-requests` (503 by default) and of `lose-response` (504). */
  readonly status?: number | undefined;
  /** Limits `refuse-requests` and `lose-response` to this many requests. */
  readonly times?: number | undefined;
  /** How many writes succeed before `cut-off` takes effect. */
  readonly after?: number | undefined;
  /** Makes `stall-watch` drop the held events at its end, so that the client gets 410 and lists again. */
  readonly expire?: boolean | undefined;
}

export interface Fault {
  readonly id: string;
  /** Ends the fault; killed daemons are started again. Harmless when the fault or the cluster has ended already. */
  clear(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

/**
 * Starts a cluster on free loopback ports. It is removed by `stop()`, or when this process ends in any way.
 * @throws TypeError for bad options; Error when the cluster does not start or a manifest is refused. Nothing is left then.
 */
export declare function startCluster(options: ClusterOptions & { readonly invariants: true }): Promise<CheckedCluster>;
export declare function startCluster(options?: ClusterOptions): Promise<Cluster>;
