import type { ApiObject } from '@wherry/api';
import type { FaultRequest } from '../faults/request.ts';
import type { CrowdRequest } from '../load/crowd.ts';

/** What a cluster needs for an experiment; what is not named is there once. */
export interface ClusterWish {
  readonly stores: number;
  readonly apiservers: number;
  readonly schedulers: number;
  readonly controllerManagers: number;
  readonly nodes: number;
}

/** Something that is so or not, looked at again and again. */
export type Condition =
  /** A write was acknowledged after the step began; or none has been for two seconds. */
  | { readonly writes: 'acknowledged' | 'stopped' }
  /** Somebody leads; `other`: whether it is another than when the latest fault was made. */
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
  /** Addresses of a Service that get traffic: `namespace/name`. */
  | { readonly endpoints: string; readonly count: number }
  /** `resource/name` or `resource/namespace/name`. */
  | { readonly object: string; readonly exists: boolean }
  /** A command of `wherry` prints something that matches this regular expression, however it ends. */
  | { readonly run: string; readonly says: string }
  /** Of the traffic that a step made, the last twenty requests were all answered, or not. */
  | { readonly traffic: string; readonly is: 'answered' | 'failing' }
  /** Whether, since the run began, there was an event whose `daemon: text` matches this regular expression. */
  | { readonly event: string; readonly happened: boolean }
  /** A client of the crowd that a step made has got such an answer, to its end. */
  | { readonly crowd: string; readonly answered: number };

/** Times that differ between the profiles of a cluster. */
export type ProfileTime = number | { readonly upstream: number; readonly fast: number };

/** `as` gives the moment at which a step is done a name, for expectations. */
export type Step = { readonly as?: string; readonly note?: string } & (
  | { readonly kind: 'wait'; readonly fromMs: number; readonly toMs: number }
  | { readonly kind: 'fault'; readonly request: FaultRequest }
  /** Ends the fault of that name before its time. */
  | { readonly kind: 'mend'; readonly fault: string }
  /** `fails`: one after the other, until one is refused. */
  | { readonly kind: 'apply'; readonly objects: readonly ApiObject[]; readonly fails: boolean }
  /**
   * A command of `wherry`, on this cluster; `fails`: it has to end with another code than 0; `says`: what it has to print.
   * `remember` keeps that, or the first group of it, for `{{name}}` in later commands.
   */
  | {
      readonly kind: 'run';
      readonly command: string;
      readonly fails: boolean;
      readonly says?: string;
      readonly remember?: string;
    }
  /** Clients that stay until this is mended. */
  | { readonly kind: 'crowd'; readonly request: CrowdRequest }
  /** Requests to the node port of a Service (`namespace/name`), until this is mended. */
  | { readonly kind: 'traffic'; readonly service: string }
  | { readonly kind: 'delete'; readonly object: string }
  | { readonly kind: 'until'; readonly condition: Condition; readonly withinMs: ProfileTime }
  /** It has to stay so. */
  | { readonly kind: 'holds'; readonly condition: Condition; readonly forMs: ProfileTime }
);

/** A time between two moments, beside what upstream documents. */
export interface Expectation {
  readonly what: string;
  readonly from: string;
  readonly to: string;
  /** `pause`: the longest time without an acknowledged write between the two, instead of the time between them. */
  readonly measure: 'time' | 'pause';
  readonly atLeastMs?: ProfileTime;
  readonly atMostMs?: ProfileTime;
  /** What upstream says, in its own figures, and where. */
  readonly upstream: string;
  readonly source: string;
}

export interface Experiment {
  /** The file's name without its ending. */
  readonly name: string;
  readonly title: string;
  /** What it teaches, in a few plain sentences. */
  readonly learn: string;
  readonly cluster: ClusterWish;
  readonly steps: readonly Step[];
  readonly expect: readonly Expectation[];
  /** Writes acknowledged between these two moments may be gone: the store went back to a backup. */
  readonly forgets?: { readonly from: string; readonly to: string };
}

export const timeFor = (time: ProfileTime, profile: 'upstream' | 'fast'): number =>
  typeof time === 'number' ? time : time[profile];
