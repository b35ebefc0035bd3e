import type { ApiObject } from '@wherry/api';
import type { FaultRequest } from '../faults/request.ts';
import type { CrowdRequest } from '../load/crowd.ts';

/** How many of each component an experiment needs. The default is one of each daemon and no nodes. */
export interface ClusterSize {
  readonly stores: number;
  readonly apiservers: number;
  readonly schedulers: number;
  readonly controllerManagers: number;
  readonly nodes: number;
}

/** A condition that a step polls. */
export type Condition =
  /** `acknowledged`: a write succeeded since the step began. `stopped`: none has for two seconds. */
  | { readonly writes: 'acknowledged' | 'stopped' }
  /** This kind of daemon has a leader. `other`: whether the leader changed since the latest fault began. */
  | { readonly leader: string; readonly other?: boolean }
  | { readonly daemon: string; readonly state: 'running' | 'paused' | 'gone' }
  | { readonly node: string; readonly ready: boolean }
  | {
      readonly pods: string;
      readonly ready: number;
      readonly namespace?: string;
      readonly onNode?: string;
      readonly notOnNode?: string;
    }
  /** The number of ready endpoints of a Service (`namespace/name`). */
  | { readonly endpoints: string; readonly count: number }
  /** `resource/name` or `resource/namespace/name`. */
  | { readonly object: string; readonly exists: boolean }
  /** The output of a `wherry` command matches this regular expression, whatever its exit code. */
  | { readonly run: string; readonly says: string }
  /** Whether the last twenty requests of a `traffic` step all succeeded. */
  | { readonly traffic: string; readonly is: 'answered' | 'failing' }
  /** Whether an event whose `daemon: text` matches this regular expression was logged since the run began. */
  | { readonly event: string; readonly happened: boolean }
  /** A client of a `crowd` step has received a complete response with this status code. */
  | { readonly crowd: string; readonly answered: number };

/** A duration, optionally different for each timing profile. */
export type ProfileTime = number | { readonly upstream: number; readonly fast: number };

/** `as` names the time at which the step completes, for use in expectations. */
export type Step = { readonly as?: string; readonly note?: string } & (
  | { readonly kind: 'wait'; readonly fromMs: number; readonly toMs: number }
  | { readonly kind: 'fault'; readonly request: FaultRequest }
  /** Ends the named fault, crowd or traffic early. */
  | { readonly kind: 'mend'; readonly fault: string }
  /** With `fails`, objects are applied in order until one is rejected. */
  | { readonly kind: 'apply'; readonly objects: readonly ApiObject[]; readonly fails: boolean }
  /**
   * Runs a `wherry` command. `fails` expects a non-zero exit code; `says` is a pattern that the output must match.
   * `remember` saves the match, or its first group, as `{{name}}` for later commands.
   */
  | {
      readonly kind: 'run';
      readonly command: string;
      readonly fails: boolean;
      readonly says?: string;
      readonly remember?: string;
    }
  /** Starts concurrent API clients that run until a `mend` step. */
  | { readonly kind: 'crowd'; readonly request: CrowdRequest }
  /** Sends requests to the NodePort of a Service (`namespace/name`) until a `mend` step. */
  | { readonly kind: 'traffic'; readonly service: string }
  | { readonly kind: 'delete'; readonly object: string }
  | { readonly kind: 'until'; readonly condition: Condition; readonly withinMs: ProfileTime }
  /** The condition must stay true for the whole duration. */
  | { readonly kind: 'holds'; readonly condition: Condition; readonly forMs: ProfileTime }
);

/** Bounds on the time between two named steps, with the behaviour that upstream documents. */
export interface Expectation {
  readonly what: string;
  readonly from: string;
  readonly to: string;
  /** `pause` measures the longest gap between acknowledged writes instead of the elapsed time. */
  readonly measure: 'time' | 'pause';
  readonly atLeastMs?: ProfileTime;
  readonly atMostMs?: ProfileTime;
  /** Upstream's documented behaviour; `source` says where it is documented. */
  readonly upstream: string;
  readonly source: string;
}

export interface Experiment {
  /** The file name without its extension. */
  readonly name: string;
  readonly title: string;
  /** What it teaches, in a few plain sentences. */
  readonly learn: string;
  readonly cluster: ClusterSize;
  readonly steps: readonly Step[];
  readonly expect: readonly Expectation[];
  /** Writes acknowledged between these two steps may be lost, because the store is restored from a backup. */
  readonly forgets?: { readonly from: string; readonly to: string };
}

export const timeFor = (time: ProfileTime, profile: 'upstream' | 'fast'): number =>
  typeof time === 'number' ? time : time[profile];
