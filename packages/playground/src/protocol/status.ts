// What the Worker tells the page about a run, besides the console's view.
import type { Subject } from '@wherry/console/subject';
import type { Scene } from './recording.ts';

/** Above this speed a message is gone before it can be seen. */
export const MESSAGES_SPEED_MAX = 0.01;

/** A Raft message or a watch event on its way. */
export interface MessageView {
  readonly id: number;
  readonly kind: 'raft' | 'watch';
  /** The names of daemons. */
  readonly from: string;
  readonly to: string;
  readonly summary: string;
  /** A vote request or its answer has a label of a word or two. */
  readonly label?: string;
  /** Whether it changes nothing, like a heartbeat. */
  readonly isRoutine: boolean;
  /** How far it has travelled, from 0 to 1. */
  readonly progress: number;
}

export interface StoryLine {
  readonly phase: 'fault' | 'detection' | 'reaction' | 'impact' | 'recovery';
  /** The time since the episode's first fault. It is absent if the line is about the whole episode. */
  readonly afterMs?: number;
  readonly text: string;
}

export interface ExperimentStatus {
  readonly name: string;
  /** What has happened, in sentences. `afterMs` counts from the first. */
  readonly told: readonly { readonly afterMs: number; readonly text: string }[];
  /** Why a step has failed. */
  readonly problem?: string;
  /** The latest thing that has happened, as a sentence. */
  readonly caption?: string;
  /** A lesson has reached the step that answers its question, and no step has failed. */
  readonly hasResult?: true;
  readonly isCleaningUp?: true;
  /** The outcome is absent while the experiment runs. */
  readonly outcome?: {
    /** `passed`, `failed`, `stopped`, or why it could not run. */
    readonly verdict: string;
    /** The lines with which its result begins: what broke, and what that did. */
    readonly answer?: readonly string[];
    /** There is one list for each group of overlapping faults. */
    readonly episodes: readonly (readonly StoryLine[])[];
    readonly expectations: readonly {
      readonly name: string;
      readonly observed: string;
      /** Where a time went, as the lines of a table. */
      readonly parts?: readonly string[];
      readonly upstream: string;
      readonly held: boolean;
    }[];
    /** The invariants that were violated. */
    readonly violations: readonly string[];
  };
}

export interface ChallengeStatus {
  readonly check: 'none' | 'running' | 'solved' | 'unsolved';
  /** What the last check still found. */
  readonly symptom?: string;
  /** The solution's commands, with the values of this run. */
  readonly solution: readonly string[];
}

/** How far a cluster's start has come. */
export interface StartProgress {
  readonly text: string;
  /** The share that is done, from 0 to 1. */
  readonly share: number;
}

export interface RunStatus {
  readonly scene: Scene;
  /** What a lesson is about. */
  readonly subject?: Subject;
  readonly seed: number;
  /** The user can act only when it is `ready`. */
  readonly phase: 'starting' | 'replaying' | 'ready';
  readonly nowUs: number;
  /** The cluster's wall clock when `nowUs` was 0. */
  readonly epochMs: number;
  /** Virtual seconds for each real one: as asked for (0 is paused), and as reached. */
  readonly speed: number;
  readonly reached: number;
  /** The speed at which it goes on after a pause. */
  readonly playSpeed: number;
  readonly trace: string;
  /** Messages are listed only while time is paused or very slow, and at most 100 of them. */
  readonly messages: readonly MessageView[];
  readonly isCommandRunning: boolean;
  /** The text that a command waits for the user to edit. `count` tells one request from the next. */
  readonly editing?: { readonly name: string; readonly text: string; readonly count: number };
  /** Whether time runs ahead to the next thing that happens. */
  readonly isSkipping: boolean;
  /** The first election of the opening cluster, or that of a lesson, which is shown slowly. */
  readonly election?: 'slow' | 'over';
  readonly experiment?: ExperimentStatus;
  readonly challenge?: ChallengeStatus;
  /** When the lesson's result was reached or the challenge last solved. Absent if that was only replayed. */
  readonly achievedUs?: number;
}
