import type { ForeignCourse } from '../src/course/course.ts';
import type { KeptRun, Screen } from '../src/link/kept-runs.ts';
import { handWritten, newRecording, toFragment } from '../src/link/link.ts';
import { type Origin, RunHistory } from '../src/link/run-history.ts';
import type { Calls, Output } from '../src/protocol/calls.ts';
import type { Action, Recording, Scene } from '../src/protocol/recording.ts';
import type { RunStatus, StartProgress } from '../src/protocol/status.ts';
import { browserTab } from './browser-tab.ts';
import { chapterCommands } from './chapter-link.ts';
import { Connection, type Notice, Replaced } from './connection.ts';
import { Files } from './files.ts';
import { courseOf, siteCourse } from './site-course.ts';

declare const WHERRY_VERSION: string;

const UNSHOWN_MAX = 1_000;
/** Ctrl-E and Ctrl-U: go to the end of the line, and erase all before it. */
const ERASE_LINE_KEYS = '\x05\x15';
/** The calls that act on the present, or let time pass at once. */
const MOVING_CALLS: readonly (keyof Calls)[] = ['act', 'step', 'skip'];
const SPEED_CALLS: readonly (keyof Calls)[] = ['pause', 'play', 'setSpeed'];

interface Terminal {
  show(output: readonly Output[]): void;
  input(keys: string): void;
  isAtPrompt(): boolean;
  offer(lines: readonly string[]): void;
  focus(): void;
}

export interface Toast {
  readonly text: string;
  readonly tone: 'bad' | 'busy' | 'idle';
  /** The run that was left, to which a button returns. */
  readonly earlierRun?: KeptRun;
}

const LOADING: StartProgress = { text: 'Loading the programs', share: 0 };

/** The page's state: the current run, and how it is replaced by another. */
export class Session {
  /** Undefined until the first cluster runs. */
  status: RunStatus | undefined;
  /** The cluster that is starting, and how far it has come. */
  start: { readonly scene: Scene; readonly progress: StartProgress } | undefined;
  toast: Toast | undefined;
  /** Whether the terminal has shown or offered a command. */
  isTerminalUsed = false;
  /** Where the current replay ends. */
  replayUntilUs = 0;
  /** Counts the new runs, which lack what was selected in the one before. */
  newRuns = 0;
  /** The editor's name of the file that the last link has used last. */
  linkedFile: string | undefined;
  /** Counts the calls after which the console should ask again at once. */
  changes = 0;
  /** Counts the occasions on which the map must leave the past, so that it shows the same moment as the terminal. */
  moves = 0;
  /** A teacher's course; undefined for the built-in one. */
  course: ForeignCourse | undefined = siteCourse;
  readonly listeners = new Set<() => void>();
  /** Whether a step passes over heartbeats. */
  skipsRoutine = true;
  /** The keys are the IDs of courses. */
  readonly #files = new Map<string | undefined, Files>();
  #terminal: Terminal | undefined;
  /** Output from before the terminal's code was loaded. */
  #unshown: Output[] = [];
  /** Commands of a link that wait for the terminal's code. */
  #unoffered: readonly string[] = [];
  /** The kept line of the prompt, which waits for the terminal's code and the end of the replay. */
  #untyped = '';
  #current: Connection | undefined;
  /** The last status that the current connection has reported. */
  #reported: RunStatus | undefined;
  #starting: Connection | undefined;
  /** Settles when no cluster is starting. */
  #started: Promise<unknown> = Promise.resolve();
  /** Until the user has acted or used the controls of time, a reload need not replay the time that has passed. */
  #isTouched = false;
  /** Whether the editor has had the files of the replayed commands already. */
  #hasFiles = false;
  /** Whether the user knows that the browser does not store this run. */
  #hasWarned = false;
  readonly #history = new RunHistory(
    browserTab,
    {
      start: (run, origin, onSet) => this.#start(run, origin, onSet),
      cancelStart: () => this.#endStart(),
      complain: (error) => this.complain(error),
    },
    WHERRY_VERSION,
  );

  /** Undefined until the first cluster runs. */
  get run(): KeptRun | undefined {
    return this.#history.shown;
  }

  get prediction(): number | undefined {
    return this.run?.screen.prediction;
  }

  get chapter(): string | undefined {
    return this.run?.screen.chapter;
  }

  /** The files of the current course. */
  get files(): Files {
    const host = { warn: (text: string) => this.say(text, 'bad'), onChange: () => this.#notify() };
    const files = this.#files.get(this.course?.id) ?? new Files(host, this.course);
    this.#files.set(this.course?.id, files);
    return files;
  }

  /** Shows the run of the current entry of the browser's history. */
  followHistory(): void {
    this.#history.follow().catch(this.complain);
  }

  returnTo(run: KeptRun): void {
    this.#history.returnTo(run).catch(this.complain);
  }

  /**
   * The run that it replaces stays in the browser's history.
   * @returns false if the old cluster goes on
   */
  async open(scene: Scene): Promise<boolean> {
    this.say(undefined);
    const recording = newRecording(WHERRY_VERSION, scene);
    // A student's own experiment may hold a Secret, so only `link` puts it into the URL.
    const link = handWritten(scene) ?? (scene.kind === 'course' ? await toFragment(recording) : '');
    return this.#history.open(recording, link);
  }

  /** Replays the run up to a time of the cluster's clock. Later actions follow again, unless the user acts first. */
  async rewind(atMs: number): Promise<void> {
    const epochMs = this.status?.epochMs ?? 0;
    if (await this.#history.rewind(Math.max(1, Math.round((atMs - epochMs) * 1000)))) {
      await this.#updateLink();
    }
  }

  /** Waits for a cluster that is starting. */
  async call<Name extends keyof Calls>(
    name: Name,
    ...args: Parameters<Calls[Name]>
  ): Promise<Awaited<ReturnType<Calls[Name]>>> {
    while (this.#starting !== undefined) {
      await this.#started;
    }
    if (this.#current === undefined) {
      throw new Error('No cluster runs.');
    }
    const changesRun = MOVING_CALLS.includes(name) || SPEED_CALLS.includes(name);
    this.#isTouched ||= changesRun;
    if (MOVING_CALLS.includes(name)) {
      this.moves++;
    }
    try {
      return await this.#current.call(name, ...args);
    } catch (error) {
      if (error instanceof Replaced && name === 'get') {
        return this.call(name, ...args);
      }
      throw error;
    } finally {
      if (changesRun) {
        this.#changed();
      }
    }
  }

  act(action: Action): Promise<unknown> {
    return this.call('act', action);
  }

  predict(choice: number): void {
    this.keep({ prediction: choice });
    this.#notify();
  }

  /** Keeps what the user has chosen or typed with the run. */
  keep(changes: Partial<Screen>): void {
    this.#history.noteScreen(changes);
  }

  /** Puts the run up to now into the URL. */
  async link(): Promise<string> {
    const current = this.#current;
    if (current === undefined) {
      throw new Error('No cluster runs.');
    }
    let link = '';
    try {
      link = await toFragment({ ...(await current.call('sharedRecording')), version: WHERRY_VERSION });
      return new URL(`#${link}`, location.href).href;
    } finally {
      if (current === this.#current) {
        this.keep({ link });
      }
    }
  }

  async #updateLink(): Promise<void> {
    // The URL then has no run. The error is shown when the user asks for the link.
    await this.link().catch(() => undefined);
  }

  attachTerminal(terminal: Terminal): void {
    this.#terminal = terminal;
    terminal.show(this.#unshown);
    this.#unshown = [];
    terminal.offer(this.#unoffered);
    this.#restoreLine();
  }

  /** Replaces what is at the terminal's prompt. */
  type(keys: string): void {
    this.#terminal?.input(ERASE_LINE_KEYS + keys);
    this.#terminal?.focus();
  }

  /** Runs a line, unless its keys would go to a command or to a shell in a pod. */
  enter(line: string): void {
    if (this.#terminal?.isAtPrompt()) {
      this.type(`${line}\r`);
    } else {
      this.say('The terminal is in use. End its command with Ctrl-C, or leave its shell with “exit”.');
    }
  }

  focusTerminal(): void {
    this.#terminal?.focus();
  }

  say(text: string | undefined, tone: Toast['tone'] = 'idle'): void {
    this.toast = text ? { text, tone } : undefined;
    this.#notify();
  }

  readonly complain = (error: unknown): undefined => {
    if (!(error instanceof Replaced)) {
      this.say(error instanceof Error ? error.message : String(error), 'bad');
    }
    return undefined;
  };

  #offerChapter(fragment: string): void {
    try {
      const commands = chapterCommands(fragment);
      if (this.#terminal === undefined) {
        this.#unoffered = commands;
      } else {
        this.#terminal.offer(commands);
      }
      const chapter = new URLSearchParams(fragment).get('chapter');
      if (chapter !== null) {
        this.keep({ chapter });
      }
      this.isTerminalUsed ||= commands.length > 0;
      this.#notify();
    } catch (error) {
      this.complain(error);
    }
  }

  /** The old cluster stays until the new one's scene is set, so a bad scene loses nothing. A replay ends paused. */
  #start(run: KeptRun, origin: Origin, onSet: () => void): Promise<boolean> {
    const recording = { ...run.recording, untilUs: run.screen.untilUs };
    const early: Notice[] = [];
    const next = new Connection((notice) => {
      if (next === this.#current) {
        this.#receive(notice);
      } else if (notice.kind !== 'starting') {
        early.push(notice);
      } else if (next === this.#starting) {
        this.start = { scene: recording.scene, progress: notice.progress };
        this.#notify();
      }
    });
    this.#starting?.close();
    this.#starting = next;
    this.start = { scene: recording.scene, progress: LOADING };
    if (this.status !== undefined) {
      this.status = { ...this.status, phase: 'starting' };
    }
    this.#notify();
    const started = next.call('start', recording, recording.untilUs > 0 ? 0 : 1, siteCourse?.files).then(
      (linked) => {
        if (this.#starting !== next) {
          return false;
        }
        const left = this.run;
        onSet();
        this.course = courseOf(recording.scene, linked, this.course);
        this.#current?.close();
        this.#current = next;
        this.#starting = undefined;
        this.start = undefined;
        this.#enterRun(run, origin, left);
        for (const notice of early) {
          this.#receive(notice);
        }
        this.#changed();
        return true;
      },
      (error: unknown) => {
        if (this.#starting === next) {
          this.#endStart();
          this.complain(error);
        }
        return false;
      },
    );
    this.#started = started;
    return started;
  }

  /** The old cluster goes on. */
  #endStart(): void {
    if (this.#starting === undefined) {
      return;
    }
    this.#starting.close();
    this.#starting = undefined;
    this.start = undefined;
    this.status = this.#reported;
    this.#changed();
  }

  /** @param left the run that was shown before */
  #enterRun({ id, recording, screen }: KeptRun, origin: Origin, left: KeptRun | undefined): void {
    this.replayUntilUs = screen.untilUs;
    this.#isTouched = false;
    this.#hasWarned = false;
    this.#hasFiles = origin === 'kept' || origin === 'rewound';
    this.#untyped = origin === 'kept' ? (screen.line ?? '') : '';
    if (origin === 'new') {
      this.newRuns++;
    }
    if (left !== undefined) {
      this.moves++;
    }
    this.#show([{ kind: 'restart', text: '' }]);
    if (left !== undefined && left.id !== id) {
      // A run in which the user has only started its experiment is not worth a message.
      const hasWork = left.recording.actions.some(([, { kind }]) => kind !== 'experiment');
      const text = `This is ${origin === 'new' ? 'a new' : 'another'} cluster. Your earlier run is kept.`;
      this.toast = hasWork ? { text, tone: 'idle', earlierRun: left } : undefined;
    }
    if (origin === 'link') {
      this.#adopt(recording);
    }
    if (origin !== 'rewound') {
      this.#offerChapter(screen.link);
    }
  }

  /** Takes a link's files, and says where the page differs from what its sender saw. */
  #adopt(recording: Recording): void {
    const names = [...this.files.adopt(recording)];
    this.linkedFile = names.at(-1)?.[1];
    const notes = names
      .filter(([wanted, given]) => wanted !== given)
      .map(([wanted, given]) => `The editor has this link’s ${wanted} as ${given}, beside your own.`);
    if (recording.version !== WHERRY_VERSION) {
      notes.unshift(`This link is from Wherry ${recording.version}. In ${WHERRY_VERSION} its run may differ.`);
    }
    if (notes.length > 0) {
      this.say(notes.join(' '), 'busy');
    }
  }

  #restoreLine(): void {
    if (this.#untyped === '' || this.#terminal === undefined || this.status?.phase !== 'ready') {
      return;
    }
    const keys = this.#untyped.replaceAll('\n', '\r');
    this.#untyped = '';
    this.#terminal.input(ERASE_LINE_KEYS + keys);
  }

  #noteAction(recording: Recording): void {
    const isStored = this.#history.noteAction(recording);
    if (!isStored && !this.#hasWarned) {
      this.#hasWarned = true;
      this.say('This browser does not store the run, so a reload has only what the address bar has.', 'busy');
    }
    void this.#updateLink();
  }

  #receive(notice: Notice): void {
    if (notice.kind === 'starting') {
      return;
    }
    if (notice.kind === 'action') {
      this.#noteAction(notice.recording);
      return;
    }
    if (notice.kind === 'file') {
      if (!notice.isReplayed || !this.#hasFiles) {
        this.files.take(notice);
      }
      this.#notify();
      return;
    }
    if (notice.kind === 'failure') {
      this.say(`The cluster has stopped: ${notice.message}`, 'bad');
      return;
    }
    if (notice.status.phase !== this.status?.phase) {
      this.changes++;
    }
    this.#reported = notice.status;
    this.status = this.#starting === undefined ? notice.status : { ...notice.status, phase: 'starting' };
    if (this.#isTouched && notice.status.nowUs > (this.run?.screen.untilUs ?? 0)) {
      this.keep({ untilUs: notice.status.nowUs });
    }
    if (notice.output.length > 0) {
      this.#show(notice.output);
    }
    this.#restoreLine();
    this.#notify();
  }

  #show(output: readonly Output[]): void {
    this.isTerminalUsed ||= output.some(({ kind }) => kind === 'line');
    if (this.#terminal !== undefined) {
      this.#terminal.show(output);
      return;
    }
    this.#unshown = [...this.#unshown, ...output].slice(-UNSHOWN_MAX);
  }

  #changed(): void {
    this.changes++;
    this.#notify();
  }

  #notify(): void {
    for (const listener of this.listeners) {
      listener();
    }
  }
}
