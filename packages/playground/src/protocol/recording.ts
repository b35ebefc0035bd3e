// What determines a run. A link holds exactly this.

/** Maps the paths of files to their texts. */
type Texts = Readonly<Record<string, string>>;

/** The cluster on which a run begins. */
export type Scene =
  /** Three store members, three nodes, and an application that gets requests. */
  | { readonly kind: 'application' }
  /**
   * The cluster that an experiment needs. `text` is its file, unless it is built in. With `asLesson`, an experiment
   * that has a lesson is set up before the run begins. `files` are those that its steps name.
   */
  | {
      readonly kind: 'experiment';
      readonly name: string;
      readonly text?: string;
      readonly files?: Texts;
      readonly asLesson?: true;
    }
  | { readonly kind: 'challenge'; readonly name: string }
  /** A teacher's lesson or challenge, by its path in the course. Without `files`, it is of the site's course. */
  | { readonly kind: 'course'; readonly file: string; readonly files?: Texts };

/** Something that the user does to the cluster. Looking at it is no action, and never changes the run. */
export type Action =
  /** A POST of the console's page. */
  | { readonly kind: 'console'; readonly path: string; readonly body: object }
  /** A line of the terminal, with the editor's files that it names. */
  | { readonly kind: 'command'; readonly line: string; readonly files?: Texts }
  /** What the running command has asked for: a line, or an edited text. Without one it is Ctrl-D. */
  | { readonly kind: 'answer'; readonly text?: string }
  /** Interrupts the running command, as Ctrl-C does. */
  | { readonly kind: 'interrupt' }
  /** Loses a message that is on its way. */
  | { readonly kind: 'drop'; readonly message: number }
  /** Starts the scene's experiment. */
  | { readonly kind: 'experiment' }
  /** Checks whether the scene's challenge is solved. */
  | { readonly kind: 'check' };

interface Mode {
  readonly failures?: 'upstream' | 'mitigated';
  readonly mitigation?: readonly string[];
  /** The mode of a scene whose file names none. It is `upstream` if absent. Only `migrateRecording` sets it. */
  readonly defaultFailures?: 'mitigated';
}

export interface Recording {
  /** The version of Wherry. Another version gives another run. */
  readonly version: string;
  readonly seed: number;
  readonly scene: Scene;
  /** Like the options of `lab run`, the mode changes how the scene's cluster fails. */
  readonly mode: Mode;
  /**
   * The actions are in order of time. After a step back, some are later than `untilUs`. Times are whole microseconds
   * since the cluster's creation.
   */
  readonly actions: readonly (readonly [atUs: number, action: Action])[];
  /** The time at which a replay ends. */
  readonly untilUs: number;
}
