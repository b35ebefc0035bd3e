// The messages between the page and the Worker.
import type { CourseFiles, ForeignCourse } from '../course/course.ts';
import type { Action, Recording } from './recording.ts';
import type { RunStatus, StartProgress } from './status.ts';

/** What the page can ask of a run. Each rejects with a message for the user. */
export interface Calls {
  /**
   * Resolves when the scene is set, and then replays the actions. A Worker takes it once.
   * @param courseFiles those of the site's course
   * @returns the lesson or challenge, if the scene holds one itself
   */
  start(recording: Recording, speed: number, courseFiles?: CourseFiles): Promise<ForeignCourse | undefined>;
  /** A GET of the console's page. */
  get(path: string): Promise<unknown>;
  act(action: Action): Promise<unknown>;
  /** Resolves when time stands still. */
  pause(): Promise<void>;
  play(): Promise<void>;
  /**
   * Virtual seconds for each real one, whenever time is not paused. Until this is called, and again from the start of a
   * lesson's run or of a check, the run sets its own speed.
   */
  setSpeed(speed: number): Promise<void>;
  /** Pauses just after the next message is sent. */
  step(skipsRoutine: boolean): Promise<void>;
  /**
   * Runs ahead to the next thing that happens, which may be the end of the terminal's command.
   * @returns what that is
   */
  skip(): Promise<string>;
  /** A message on its way, as YAML. */
  message(id: number): Promise<string>;
  /** The candidates for the last word of a line. */
  complete(line: string, files: readonly string[]): Promise<readonly string[]>;
  /** What the editor marks in a file. */
  fileProblems(name: string, text: string): Promise<readonly FileProblem[]>;
  /** The recording without the values of Secrets, for a link. */
  sharedRecording(): Promise<Recording>;
  /** The run as an experiment file. */
  experimentFile(): Promise<string>;
  /** The HTML of the last experiment's report. */
  report(): Promise<string>;
}

/**
 * What the terminal shows: a command's line, its text, and its end. A command that wants a line sends its `prompt`,
 * and then the `answer`. After `restart` it is another run's.
 */
export interface Output {
  readonly kind: 'line' | 'stdout' | 'stderr' | 'prompt' | 'answer' | 'end' | 'restart';
  readonly text: string;
}

/** A file that a command has written; without a text if it has removed it. */
export interface FileChange {
  readonly name: string;
  readonly text: string | undefined;
  /** The command was replayed, so the editor may have a newer text. */
  readonly isReplayed: boolean;
}

export interface FileProblem {
  /** Lines are counted from 1. */
  readonly line: number;
  readonly text: string;
}

export interface Call {
  readonly id: number;
  readonly name: keyof Calls;
  readonly args: readonly unknown[];
}

export type FromWorker =
  | { readonly kind: 'result'; readonly id: number; readonly value: unknown }
  | { readonly kind: 'refusal'; readonly id: number; readonly message: string }
  | { readonly kind: 'status'; readonly status: RunStatus; readonly output: readonly Output[] }
  | { readonly kind: 'starting'; readonly progress: StartProgress }
  /** The user's action is recorded. Its result may come much later. */
  | { readonly kind: 'action'; readonly recording: Recording }
  | ({ readonly kind: 'file' } & FileChange)
  /** The run cannot go on. */
  | { readonly kind: 'failure'; readonly message: string };
