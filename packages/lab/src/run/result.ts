import type { ValueCurve } from '../counts/series.ts';
import type { ClusterFailures, Expectation, Incident, StepPhase } from '../experiments/experiment.ts';
import type { ParameterValues } from '../experiments/parameters.ts';
import type { Exit, Facts } from '../facts/facts.ts';
import type { Observation } from '../facts/observations.ts';
import type { TimelineEvent } from '../record/event.ts';
import type { Gap } from '../record/gaps.ts';
import type { HostLoad } from '../record/host-load.ts';
import type { Obstacle } from '../steps/obstacles.ts';
import type { WorkloadResult } from '../workloads/harm.ts';
import type { Survey } from '../workloads/survey.ts';

/** The result of a run. It is stored as JSON, and the report is rendered from it alone. */
export interface RunResult extends ClusterFailures {
  readonly experiment: string;
  readonly title: string;
  /** The value of each parameter, if the experiment has any. */
  readonly parameters?: ParameterValues;
  /** The text of the experiment's file, and the manifests that its steps apply. Absent if it was not played from a file. */
  readonly file?: string;
  readonly manifests?: readonly Manifest[];
  /** The experiment's own. It describes only a run that has passed. */
  readonly summary?: string;
  readonly description: string;
  readonly incident?: Incident;
  readonly profile: 'upstream' | 'fast';
  /** Seed of the random waits. */
  readonly seed: number;
  /** The command that repeats the run. */
  readonly command: string;
  /** Versions of Node.js, and of the API server. */
  readonly node: string;
  readonly server: string;
  /** Milliseconds since the Unix epoch, like all times in a result. */
  readonly startedMs: number;
  readonly endedMs: number;
  /** What a `load` step has assumed about its manifests, or left out of them. */
  readonly assumptions?: readonly string[];
  /** What `own-service` has found. Such a result combines several runs, and their timelines are in `reports`. */
  readonly survey?: Survey;
  /** The files lie beside this run's own report. */
  readonly reports?: readonly { readonly title: string; readonly file: string }[];
  readonly steps: readonly StepResult[];
  readonly expectations: readonly ExpectationResult[];
  readonly invariants: readonly InvariantResult[];
  /** What the run did to the user's objects and clients, the gravest first. */
  readonly effects: readonly Effect[];
  readonly writes: Outcomes;
  /** Requests to an application, if the experiment has a `traffic` step. */
  readonly traffic?: Outcomes;
  /** The load over time, if the experiment has clients or limits. */
  readonly curves?: readonly Curve[];
  /** The table by which the daemons of a simulated run with limits were charged. The first row is its head. */
  readonly costs?: { readonly measuredOn: string; readonly rows: readonly (readonly string[])[] };
  /** Which daemons were affected by a fault, and when. */
  readonly outages: readonly Outage[];
  /** Each fault that was in force, whoever began it. */
  readonly faults: readonly FaultResult[];
  /** Periods of leadership, and states of nodes and pods. */
  readonly spans: readonly Span[];
  /** The waits that decided a time or a step of the story, and those that counted down. */
  readonly timers: readonly Timer[];
  /** Every daemon of the cluster. */
  readonly lanes: readonly string[];
  readonly events: readonly TimelineEvent[];
  /** What the lab's clients saw. */
  readonly observations: readonly Observation[];
  readonly exits: readonly Exit[];
  /** Derived from the rest of the record by `factsOf`. Absent if none of them is known. */
  readonly facts?: Facts;
  /** The description of the failed step, if it has kept the run from doing all that the experiment does. */
  readonly endedAt?: string;
  /** What the record lacks, if anything. */
  readonly gaps?: readonly Gap[];
  /** The API took no write after the last step and the end of all faults. That does not fail the run. */
  readonly endsBroken?: true;
  /** Whether all steps, expectations and invariants passed. */
  readonly held: boolean;
  /** `inconclusive`: only times missed their bounds, and the host was overloaded. `measured`: `own-service` had no bound. */
  readonly verdict: 'passed' | 'failed' | 'inconclusive' | 'measured';
  readonly host?: HostLoad;
  /** The run was on virtual time, so its times are not measurements. */
  readonly simulated?: true;
  /** A hash of all events of a simulated run. Equal seeds give equal hashes. */
  readonly trace?: string;
  /** The bugs that were switched on in the cluster. */
  readonly bugs?: readonly string[];
  /** The versions of upstream's programs that ran in the place of Wherry's: `{ etcd: '3.4.23' }`. */
  readonly official?: Readonly<Record<string, string>>;
}

export interface Manifest {
  /** A path or a URL as a command names it, or the description of an `apply` step. */
  readonly source: string;
  /** Absent for a URL, for a file that could not be read, and beyond the limit of a record. */
  readonly text?: string;
}

interface Outcomes {
  readonly acknowledgedMs: readonly number[];
  readonly failedMs: readonly number[];
  /** How long each acknowledged request took, in the order of `acknowledgedMs`. Empty if that is not known. */
  readonly tookMs: readonly number[];
  /** How long each failed request took, in the order of `failedMs`. Empty if that is not known. */
  readonly failedAfterMs: readonly number[];
}

export interface Curve {
  /** The name of a `clients` step, or for `memory` that of a daemon. */
  readonly of: string;
  /**
   * `working` counts the clients whose latest attempt succeeded, and `queue` the requests that wait for an answer.
   * `latency` is in milliseconds and `memory` in bytes. The others are rates a second.
   */
  readonly kind: 'working' | 'queue' | 'latency' | 'served' | 'rejected' | 'failed' | 'memory';
  /** The value is null where there is none. */
  readonly points: readonly (readonly [atMs: number, value: number | null])[];
}

/** How long a step took. A condition has taken until its event, which a poll sees later. */
export function stepMs({ what, startedMs, endedMs, momentMs }: StepResult): number {
  const doneMs = what.startsWith('until ') ? (momentMs ?? endedMs) : endedMs;
  return Math.max(0, doneMs - startedMs);
}

export interface StepResult {
  readonly what: string;
  /** The step's `name` in the file. */
  readonly name?: string;
  readonly note?: string;
  /** Where the experiment puts it in the story. */
  readonly phase?: StepPhase;
  readonly startedMs: number;
  readonly endedMs: number;
  /**
   * The step's moment, if not its end: the start of a fault, the fault's end for `stop`, the event's time for `until`.
   */
  readonly momentMs?: number;
  /** Why the step failed. */
  readonly problem?: string;
  /** Why an optional step failed. It then has no `problem`. */
  readonly ignoredProblem?: string;
  /**
   * The step waits for something that this cluster cannot show, so it has neither passed nor failed. `ignoredProblem`
   * says why.
   */
  readonly isNotKnown?: true;
  /** Who was not ready when the step gave up waiting, and why. `problem` names the first of them. */
  readonly obstacles?: readonly Obstacle[];
  /** The end of what the step's last command printed, if that is known to hold no Secret. Otherwise a note. */
  readonly output?: string;
  /** The step changes objects or adds load. */
  readonly isChange?: true;
  /** Set on the step from which the first expectation is measured. */
  readonly isOrigin?: true;
  /** Set on the failed step that a run adds at its end for a fault that has hit nothing. */
  readonly isUnhitFault?: true;
}

/** A step as it is told while the run goes on. */
export interface LiveStep extends StepResult {
  /** What the step has printed or been told that could hold a Secret. No result includes it. */
  readonly unrecorded?: string;
}

export interface FaultResult extends Pick<Outage, 'what' | 'fromMs' | 'toMs'> {
  /** The number of hits is absent if it is not known. */
  readonly hits?: number;
  /** What `hits` counts, in the singular: `request`, `packet`, `daemon`. */
  readonly unit: string;
}

/** The gravest first. `none` says that something was not harmed. */
export const effectKinds = [
  'refusal',
  'traffic',
  'stalled-rollout',
  'no-pod',
  'no-endpoint',
  'failed-job',
  'clients',
  'rollout',
  'fewer-pods',
  'eviction',
  'restart',
  'terminating',
  'none',
] as const;

export interface Effect {
  readonly kind: (typeof effectKinds)[number];
  /** The text is a whole sentence. */
  readonly text: string;
  readonly fromMs: number;
  readonly toMs: number;
  /** The index of the step that the record links to it or, without `isLinked`, of the last change before it. */
  readonly step?: number;
  readonly isLinked?: true;
}

export interface Outage {
  readonly what: string;
  /** The name of a fault, `stop` for `wherry down`, `down` for an end whose cause is unknown, or `unknown`. */
  readonly kind: string;
  /** The names of the affected daemons. */
  readonly members: readonly string[];
  /** The nodes that have lost their power or their network. */
  readonly nodes?: readonly string[];
  /**
   * The daemons at each end of a network fault. With `oneWay`, only traffic from the first to the second is affected.
   */
  readonly sides?: readonly [readonly string[], readonly string[]];
  readonly oneWay?: true;
  /** The target of a fault that hits some clients of the API. */
  readonly clients?: string;
  /** Only a fault that delays has this field. */
  readonly delayMs?: number;
  /** The limit in bytes that `limit-memory` sets for each member. */
  readonly memoryBytes?: Readonly<Record<string, number>>;
  readonly fromMs: number;
  readonly toMs: number;
}

/** A period on one lane of the timeline. */
export interface Span {
  readonly lane: string;
  readonly what: string;
  readonly good: boolean;
  readonly fromMs: number;
  readonly toMs: number;
}

/** A wait of one daemon, from its last reset to its deadline. */
export interface Timer {
  /** A daemon, `writes` for the background load, or `clients`. */
  readonly lane: string;
  readonly reason: string;
  readonly setting?: string;
  /** The object, node, resource or `clients` step that it is about. */
  readonly subject?: string;
  /** The controller within the timer's daemon, or the resource of the watch. */
  readonly controller?: string;
  readonly watches?: string;
  readonly fromMs: number;
  readonly toMs: number;
  /** When the timer was reset or given up, if it did not run out. */
  readonly cancelledMs?: number;
  /** Something that the run measures or tells had to wait for it. */
  readonly hasDecided?: true;
}

/** A part of a measured time. One that the record does not explain has only `ms`. */
export interface TimePart {
  readonly ms: number;
  readonly reason?: string;
  /** The id of the one declared wait that it is. */
  readonly wait?: string;
  /** The flag or field that sets its length, or `none`. */
  readonly setting?: string;
  /** The one object that it is about, as `resource/namespace/name`, or the fault. */
  readonly object?: string;
  /** The container's name, if the wait concerns one container of a pod. */
  readonly container?: string;
  /** Who waited. Absent for the waits of the experiment and its clients. */
  readonly daemon?: string;
  /** The controller within that daemon, or the resource of the watch. */
  readonly controller?: string;
  readonly watches?: string;
}

/** Why a value never came. */
export type Absence =
  /** The expectation's step waited, and gave up this long after the step from which the time is measured. */
  | { readonly kind: 'not-within'; readonly ms: number }
  /** The run ended, or an optional step failed, before there was anything to measure. */
  | { readonly kind: 'not-reached' }
  /** This cluster or this run could not show it. */
  | { readonly kind: 'not-measurable' };

export interface FigurePeriod {
  /** What the two steps do. A value that is read at one step has no `from`. */
  readonly from?: string;
  readonly to: string;
  /** Milliseconds since the Unix epoch. They are absent if a step did not complete, or the figure is of several runs. */
  readonly fromMs?: number;
  readonly toMs?: number;
}

export interface ExpectationResult {
  readonly name: string;
  readonly measure: Expectation['measure'];
  /** The period is absent if its last step was never played. */
  readonly period?: FigurePeriod;
  /** A time or a latency. Absent if one of the two steps never completed. */
  readonly observedMs?: number;
  /** Where a time or a gap between writes went, in order. */
  readonly parts?: readonly TimePart[];
  /** The ids of upstream's waits whose condition it met, and that Wherry lacks. Absent if there is none. */
  readonly differences?: readonly string[];
  /** An error rate in percent, a count, or what a metric showed. */
  readonly observed?: number;
  /** A count between two steps, or a metric that was read between them. */
  readonly curve?: ValueCurve;
  /** What the period did to each workload. Only the measure `workloads` has this field. */
  readonly workloads?: readonly WorkloadResult[];
  /** Set if there is no value. */
  readonly absence?: Absence;
  /** Why nothing was measured although both steps completed. */
  readonly problem?: string;
  /** The bounds for the run's profile, as text: `at most 2 s`. Empty for a measurement, which always holds. */
  readonly wanted: string;
  /** This text and `source` are empty if the experiment does not give them. */
  readonly upstream: string;
  readonly source: string;
  /** What a run on upstream's programs took. `upstream` is only quoted from `source`. */
  readonly measured?: { readonly observedMs: number; readonly profile: string; readonly programs: string };
  readonly held: boolean;
}

export interface InvariantResult {
  /** For example `no-lost-write`. */
  readonly id: string;
  readonly verdict: 'held' | 'violated' | 'not-checked';
  readonly what: string;
  readonly problems: readonly string[];
  /** Why this run could not check the invariant. */
  readonly unchecked?: string;
  /** The experiment expects a violation, and fails without one. */
  readonly isViolationExpected?: true;
  /** How many cases of each kind the check has judged, if it counts them. */
  readonly judged?: Readonly<Record<string, number>>;
}
