import type { ApiObject, Service } from '@wherry/api';
import type { FailureMode } from '@wherry/daemon';
import type { InvariantId } from '../checks/invariants.ts';
import type { ApiLoadRequest } from '../clients/request.ts';
import { isLimit } from '../faults/limits.ts';
import type { FaultRequest } from '../faults/request.ts';
import type { DaemonState } from '../members/member.ts';
import type { ParameterValues } from './parameters.ts';

/** How many of each component an experiment needs. The default is one of each daemon, and no nodes unless `needsNodes`. */
export interface ClusterSize {
  readonly stores: number;
  readonly apiservers: number;
  readonly schedulers: number;
  readonly controllerManagers: number;
  readonly nodes: number;
  readonly hollowNodes: number;
  /** DNS servers; one if absent. */
  readonly dns?: number;
  /**
   * The daemons with the same number share a machine and use each other. This applies in a simulation and on machines.
   */
  readonly topology?: 'kubeadm';
  /** The time in UTC at which a simulation starts, such as `02:59:30`. By default the seed decides. */
  readonly timeOfDay?: string;
}

/** How a cluster fails; see docs/learn/lab/mitigations.md. */
export interface ClusterFailures {
  /** `upstream` if absent. */
  readonly failures?: FailureMode | undefined;
  /** The mitigations that are on. A `mitigated` cluster has all, and lists none. */
  readonly mitigations?: readonly string[] | undefined;
}

/** What the nodes are like, hollow ones too. */
interface NodeTraits {
  /** The nodes are in `zone-1`, `zone-2` and so on, in turn. */
  readonly zones?: number;
  /** Quantities. `readExperiment` adds them to the flags of the kubelets. */
  readonly nodeCpu?: string | number;
  readonly nodeMemory?: string;
}

/** The options of `wherry up` that give flags to all daemons of a kind, in camel case. */
export const daemonFlagKeys = [
  'etcdArg',
  'kubeApiserverArg',
  'kubeSchedulerArg',
  'kubeControllerManagerArg',
  'kubeletArg',
  'kubeProxyArg',
  'hollowNodesArg',
] as const;

/** Each entry is `name=value`. */
export type DaemonFlags = { readonly [Key in (typeof daemonFlagKeys)[number]]?: readonly string[] };

export const defaultClusterSize: ClusterSize = {
  stores: 1,
  apiservers: 1,
  schedulers: 1,
  controllerManagers: 1,
  nodes: 0,
  hollowNodes: 0,
};

/** The size of a running cluster. The nodes of the control plane do not count, since they take no ordinary pods. */
export function sizeOf(daemons: readonly DaemonState[]): ClusterSize {
  const ofKind = (wanted: string) => daemons.filter(({ kind }) => kind === wanted);
  const controlPlanes = ofKind('apiserver').flatMap(({ machine }) => machine ?? []);
  return {
    stores: ofKind('store').length,
    apiservers: ofKind('apiserver').length,
    schedulers: ofKind('scheduler').length,
    controllerManagers: ofKind('controller-manager').length,
    nodes: ofKind('kubelet').filter(({ node = '' }) => !controlPlanes.includes(node)).length,
    hollowNodes: ofKind('hollow-nodes')[0]?.hollowNodes ?? 0,
    dns: Math.max(1, ofKind('dns').length),
    ...(controlPlanes.length > 0 && { topology: 'kubeadm' }),
  };
}

/** The flags of `wherry up` that would make a cluster large enough. */
export function missingFlags(
  present: { readonly [Part in keyof ClusterSize]?: ClusterSize[Part] | undefined },
  needed: ClusterSize,
): readonly string[] {
  const parts = Object.keys(defaultClusterSize) as Exclude<keyof ClusterSize, 'topology' | 'timeOfDay'>[];
  const missing = parts.filter((part) => (present[part] ?? 0) < (needed[part] ?? 0));
  if ((present.dns ?? 1) < (needed.dns ?? 1)) {
    missing.push('dns');
  }
  if (needed.topology !== undefined && present.topology !== needed.topology) {
    return [`${needed.topology}'s topology`];
  }
  if (needed.timeOfDay !== undefined && present.timeOfDay !== needed.timeOfDay) {
    return [`a simulated start at ${needed.timeOfDay}`];
  }
  const flagOf = (part: string) => part.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  return missing.map((part) => `--${flagOf(part)} ${needed[part]}`);
}

/** The fields of each kind of condition, as a file gives them. The first one has the name of the kind. */
interface ConditionFields {
  /** `acknowledged`: a write succeeded since the step before. `stopped`: none has for two seconds. */
  writes: { readonly writes: 'acknowledged' | 'stopped' };
  /** This kind of daemon has a leader. `changed`: whether the leader changed since the latest fault began. */
  leader: { readonly leader: string; readonly changed?: boolean };
  daemon: { readonly daemon: string; readonly state: 'running' | 'paused' | 'gone' };
  node: { readonly node: string; readonly ready: boolean };
  pods: {
    readonly pods: string;
    readonly ready: number;
    readonly namespace?: string;
    readonly onNode?: string;
    readonly notOnNode?: string;
  };
  /** The nodes, and the workloads of this namespace with their containers, are as their specs ask. */
  settled: { readonly settled: string };
  /** Each workload of a `load` step has the ready pods that it wants. `recovered` asks for no more than it ever had. */
  workloads: { readonly workloads: 'ready' | 'recovered' };
  /** No daemon has anything left to do, according to `models/due-actions`. Only a simulation can check this. */
  converged: { readonly converged: true };
  /** The number of ready endpoints of a Service (`namespace/name`). */
  endpoints: { readonly endpoints: string; readonly count: number };
  /** `resource/name` or `resource/namespace/name`. `exists` defaults to true; for `contains` see `containsFields`. */
  object: { readonly object: string; readonly exists?: boolean; readonly contains?: object };
  /** The output of a `wherry` command matches this regular expression, whatever its exit code. */
  run: { readonly run: string; readonly matches: string };
  /** Whether the last twenty requests of a `traffic` step all succeeded. */
  traffic: { readonly traffic: string; readonly is: 'succeeding' | 'failing' };
  /** Whether an event whose `daemon: text` matches this regular expression was logged since the run began. */
  event: { readonly event: string; readonly logged: boolean };
  /** Whether a fact was observed since the run began, or since a named step. `seen` defaults to true. */
  fact: { readonly fact: string; readonly seen?: boolean; readonly since?: string };
  /**
   * The condition has either `status` or `are`.
   * `status`: a client of this `clients` step has received a complete response with this code.
   * `are`: the latest attempt of every client succeeded, or that of more than half of them failed.
   */
  clients: { readonly clients: string; readonly status?: number; readonly are?: 'succeeding' | 'failing' };
}

export type ConditionKind = keyof ConditionFields;
export type RawCondition = ConditionFields[ConditionKind];

/** A condition that a step polls. Each kind has a row in steps/conditions.ts. */
export type Condition<Kind extends ConditionKind = ConditionKind> = {
  [Each in Kind]: { readonly kind: Each } & ConditionFields[Each];
}[Kind];

/** The parts of a run's story. */
export const phases = ['fault', 'detection', 'reaction', 'impact', 'recovery'] as const;
export type Phase = (typeof phases)[number];

/** The set-up reaches to the last step with `setup`, and the clean-up begins at the first with `cleanup`. */
export const stepPhases = ['setup', ...phases, 'cleanup'] as const;
export type StepPhase = (typeof stepPhases)[number];

/** A duration, optionally different for each timing profile. */
export type ProfileTime = number | { readonly upstream: number; readonly fast: number };

/** The target that stands for the nodes of a `NodeChoice`. */
export const CHOSEN_NODES = 'nodes';

/** Some of the cluster's nodes, which are chosen when their step runs. */
export interface NodeChoice {
  readonly selector?: string;
  /** The seed decides which. By default all that match. */
  readonly count?: number;
  /** A label. Only the nodes with the value whose loss does the loaded workloads most harm are chosen. */
  readonly worst?: string;
}

/** Manifests that `own-service` has read and chosen for one of its experiments. No file can give them. */
export interface PreparedLoad {
  /** The objects, in the order in which they are created. */
  readonly objects: readonly ApiObject[];
  /** The Service for requests, or why there is none. */
  readonly entry: Service | string;
  /** Selects the nodes that get pods. */
  readonly workers: string;
  /** The workloads that decide which nodes are the `worst`. */
  readonly judged: readonly string[];
  /** If set, pods stand as close together as their rules allow, and only the named workload requests CPU and memory. */
  readonly crowding?: { readonly keepsRequests?: string };
}

interface AnyStep {
  /** Names the step's moment, so that expectations can refer to it. */
  readonly name?: string;
  readonly note?: string;
  readonly phase?: StepPhase;
  /** If it fails, the run goes on and can pass. */
  readonly optional?: boolean;
}

export type Step = AnyStep &
  (
    | { readonly kind: 'wait'; readonly fromMs: number; readonly toMs: number }
    | { readonly kind: 'fault'; readonly request: FaultRequest; readonly nodes?: NodeChoice }
    /** Creates a user's manifests, leniently. `expose` is the Service (`namespace/name`) of a later `traffic` step. */
    | {
        readonly kind: 'load';
        readonly path: string;
        readonly namespace?: string;
        readonly expose?: string;
        readonly prepared?: PreparedLoad;
      }
    /** Drains the nodes one by one. Each stays cordoned for `forMs` after its drain. */
    | {
        readonly kind: 'drain';
        /** The command's `--kube-api-qps`. Only `own-service` sets it. */
        readonly qps?: number;
        readonly selector?: string;
        readonly forMs: ProfileTime;
        readonly withinMs: ProfileTime;
      }
    /** Ends the named fault, clients or traffic early, or removes what was loaded. */
    | { readonly kind: 'stop'; readonly step: string }
    /** With `fails`, objects are applied in order until one is rejected. */
    | { readonly kind: 'apply'; readonly objects: readonly ApiObject[]; readonly fails: boolean }
    /**
     * Runs a `wherry` command. `fails` expects a non-zero exit code; `matches` is a pattern that the output must match.
     * `saveAs` saves the match, or its first group, as `{{name}}` for later commands.
     */
    | {
        readonly kind: 'run';
        readonly command: string;
        readonly fails: boolean;
        readonly matches?: string;
        readonly saveAs?: string;
      }
    /** Starts concurrent API clients that run until a `stop` step. */
    | { readonly kind: 'clients'; readonly request: ApiLoadRequest }
    /** Sends requests to the NodePort of a Service (`namespace/name`) until a `stop` step. */
    | { readonly kind: 'traffic'; readonly service: string }
    /** Creates a TLS Secret with the name of a Service (`namespace/name`), and saves its CA in base64. */
    | { readonly kind: 'certificate'; readonly service: string; readonly saveAs: string }
    | { readonly kind: 'delete'; readonly object: string }
    | { readonly kind: 'until'; readonly condition: Condition; readonly withinMs: ProfileTime }
    /** The condition must be true now, and stay true for the whole duration. */
    | { readonly kind: 'assert'; readonly condition: Condition; readonly forMs: ProfileTime }
    /** Runs the branches at the same time, until all have completed or one has failed. */
    | { readonly kind: 'parallel'; readonly branches: readonly (readonly Step[])[] }
  );

/** A selector such as `name{label="value"}`, and the daemon whose series are summed. */
export interface MetricQuery {
  readonly metric: string;
  readonly daemon: string;
}

/** The objects that a count counts. */
export interface CountQuery {
  /** The plural of a built-in resource. */
  readonly resource: string;
  /** `*` for all but the lab's own. By default the namespace `default`. */
  readonly namespace?: string;
  readonly selector?: string;
  /** Whether the object has the condition Ready, and is not being deleted. */
  readonly ready?: boolean;
  readonly terminating?: boolean;
  /** See `containsFields`. */
  readonly contains?: object;
}

/** What is measured between two named steps. Without a bound it is a measurement, which cannot fail. */
export interface Expectation extends Partial<MetricQuery> {
  readonly name: string;
  /** May be absent for a `value`, which is read at `to`. */
  readonly from?: string;
  readonly to: string;
  /** `writeGap` is the longest time between acknowledged writes, and `workloads` the longest that a loaded workload
   * had no ready pod. Those from `value` on are of a metric or a count. */
  readonly measure:
    | 'time'
    | 'writeGap'
    | 'latency'
    | 'errorRate'
    | 'workloads'
    | 'value'
    | 'increase'
    | 'least'
    | 'most'
    | 'timeAtOrBelow';
  readonly count?: CountQuery;
  /** The value at or below which `timeAtOrBelow` counts; 0 if absent. */
  readonly level?: number;
  /** How often a metric is read between the steps. Without it, it is read only at them. */
  readonly everyMs?: number;
  /** The `traffic` or `clients` step whose latency or errors count. The default is the background writes. */
  readonly of?: string;
  /** @default 99 */
  readonly percentile?: number;
  /** A bound is given in milliseconds, in percent, or in the metric's unit. */
  readonly atLeast?: ProfileTime;
  readonly atMost?: ProfileTime;
  /** Upstream's documented behaviour; `source` matches where it is documented. */
  readonly upstream?: string;
  readonly source?: string;
}

/** The public report that an experiment replays. */
export interface Incident {
  /** Who had the outage, and when. */
  readonly where: string;
  readonly source: string;
  /** What the replay leaves out or scales down. */
  readonly differences: string;
  /** How much of the source was read for the replay. */
  readonly read?: string;
}

export interface Experiment {
  /** The file name without its extension. */
  readonly name: string;
  readonly title: string;
  /** The values with which the file was read. Absent if it has no parameters. */
  readonly parameters?: ParameterValues;
  /** The parameters whose values the file gives to Secrets. A record has their names only. */
  readonly secretParameters?: readonly string[];
  /** Set if a parameter does not have its default. */
  readonly hasOtherValues?: true;
  /** What broke and why, in a run that passes. */
  readonly summary?: string;
  /** What the experiment teaches, in a few plain sentences. */
  readonly description: string;
  readonly incident?: Incident;
  readonly cluster: ClusterSize & ClusterFailures & DaemonFlags & NodeTraits;
  readonly steps: readonly Step[];
  readonly expect: readonly Expectation[];
  /** The invariants that the run must violate to pass. */
  readonly expectViolations?: readonly InvariantId[];
  /** Writes acknowledged between these two steps may be lost, because the store is restored from a backup. */
  readonly allowDataLoss?: {
    readonly from: string;
    readonly to: string;
    /** The restore does not bump the revision, so the invariants about the order of revisions cannot hold. */
    readonly revisionGoesBack?: boolean;
  };
}

/** The steps, each followed by those of its branches. */
export const allSteps = (steps: readonly Step[]): readonly Step[] =>
  steps.flatMap((step) => (step.kind === 'parallel' ? [step, ...step.branches.flat()] : step));

/** Whether a step limits a daemon's CPU or memory. */
export const hasLimits = (steps: readonly Step[]): boolean =>
  allSteps(steps).some((step) => step.kind === 'fault' && isLimit(step.request.kind));

/**
 * Whether it is one of the experiments of `own-service`. They break only nodes, so they need no background load, and
 * a simulation can pass quickly through the minutes in which nothing happens.
 */
export const isQuiet = (steps: readonly Step[]): boolean =>
  steps.some((step) => step.kind === 'load' && step.prepared !== undefined);

/** Whether a step waits for the condition `converged`. Only then are the daemons held to upstream's times. */
export const awaitsConvergence = (steps: readonly Step[]): boolean =>
  allSteps(steps).some((step) => 'condition' in step && step.condition.kind === 'converged');

export const timeFor = (time: ProfileTime, profile: 'upstream' | 'fast'): number =>
  typeof time === 'number' ? time : time[profile];
