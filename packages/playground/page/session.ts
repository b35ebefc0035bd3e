import { FRAGMENT_KEYS } from '@wherry/console/page';
import type { ForeignCourse } from '../src/course/course.ts';
import { fromLink, handWritten, newRecording, toFragment } from '../src/link/link.ts';
import type { Calls, Output } from '../src/protocol/calls.ts';
import type { Action, Recording, Scene } from '../src/protocol/recording.ts';
import type { RunStatus, StartProgress } from '../src/protocol/status.ts';
import { chapterCommands } from './chapter-link.ts';
import { Connection, type Notice, Replaced } from './connection.ts';
import { Files } from './files.ts';
import { keepRecording, keepScreen, keptRun, type Screen } from './kept-run.ts';
import { courseOf, siteCourse } from './site-course.ts';

declare const WHERRY_VERSION: string;

const UNSHOWN_MAX = 1_000;
const LEAVE_MS_MAX = 5_000;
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
  /** The link of an earlier run, to which a button returns. */
  readonly earlierRun?: string;
}

const LOADING: StartProgress = { text: 'Loading the programs', share: 0 };

/** The page's state: the current run, and how it is replaced by another. */
export class Session {
  /** Undefined until the first cluster runs. */
  status: RunStatus | undefined;
  /** The cluster that is starting, and how far it has come. */
  start: { readonly scene: Scene; readonly progress: StartProgress } | undefined;
  toast: Toast | undefined;
  /** The chapter of the book whose link opened this run. */
  chapter: string | undefined;
  /** Whether the terminal has shown or offered a command. */
  isTerminalUsed = false;
  /** Where the current replay ends. */
  replayUntilUs = 0;
  /** Counts the runs. */
  generation = 0;
  /** Counts the calls after which the console should ask again at once. */
  changes = 0;
  /** Counts the occasions on which the map must leave the past, so that it shows the same moment as the terminal. */
  moves = 0;
  /** The student's answer to the lesson's question, as an index of its choices. */
  prediction: number | undefined;
  /** A teacher's course; undefined for the built-in one. */
  course: ForeignCourse | undefined = siteCourse;
  readonly listeners = new Set<() => void>();
  /** Whether a step passes over heartbeats. */
  skipsRoutine = true;
  /** By the course's ID. */
  readonly #files = new Map<string | undefined, Files>();
  #terminal: Terminal | undefined;
  /** Output from before the terminal's code was loaded. */
  #unshown: Output[] = [];
  /** Commands of a link that wait for the terminal's code. */
  #unoffered: readonly string[] = [];
  #current: Connection | undefined;
  #starting: Connection | undefined;
  /** Settles when no cluster is starting. */
  #started: Promise<unknown> = Promise.resolve();
  /** The part of the URL's fragment that names this run. */
  #linked = '';
  /** Marks the entries of the browser's history that belong to this run. */
  #mark = 0;
  #hasFailed = false;
  /** Until the user has acted or used the controls of time, a reload need not replay the time that has passed. */
  #isTouched = false;
  /** Whether the editor has had the files of the replayed commands already. */
  #hasFiles = false;
  /** The link of the run that `open` has left. */
  #left: string | undefined;

  /** Those of the course. */
  get files(): Files {
    const host = { warn: (text: string) => this.say(text, 'bad'), onChange: () => this.#notify() };
    const files = this.#files.get(this.course?.id) ?? new Files(host, this.course);
    this.#files.set(this.course?.id, files);
    return files;
  }

  /** Opens the run in the URL. After a bad link the cluster goes on, or a new one starts. */
  async followLink(): Promise<void> {
    // Back and Forward within a run change only the console's selection.
    if (this.#current !== undefined && (history.state === this.#mark || runInUrl() === this.#linked))
      return this.#writeUrl(this.#linked);
    const linked = runInUrl();
    if (this.#current === undefined && (await this.#resume(linked))) return;
    const isOwn = history.state !== null || linked === this.#left;
    // An entry of the history without a run in its URL is that of a new cluster.
    const fragment = linked === '' && history.state !== null ? 'seed=1' : location.hash;
    const recording = await fromLink(fragment, WHERRY_VERSION).catch(this.complain);
    if (recording !== undefined && (await this.#start(recording))) {
      this.#writeUrl(linked);
      this.files.adopt(recording, isOwn);
      this.#offerChapter(linked);
      if (recording.version !== WHERRY_VERSION)
        this.say(`This link is from Wherry ${recording.version}. In ${WHERRY_VERSION} its run may differ.`, 'busy');
    } else if (this.#current === undefined && this.#starting === undefined) {
      await this.#start(newRecording(WHERRY_VERSION, { kind: 'application' }));
    }
  }

  /** @returns whether the tab had a run before it was reloaded, and that has started */
  async #resume(linked: string): Promise<boolean> {
    const kept = keptRun(history.state, WHERRY_VERSION);
    if (kept === undefined || !(await this.#start(kept.recording, kept.screen))) return false;
    this.#writeUrl(linked);
    if (new URLSearchParams(linked).has('chapter')) this.#offerChapter(linked);
    return true;
  }

  /**
   * The run that it replaces stays in the browser's history.
   * @returns false if the old cluster goes on
   */
  async open(scene: Scene): Promise<boolean> {
    this.say(undefined);
    const left = await this.#leave();
    const earlierRun = location.href;
    this.#left = runInUrl();
    if (left === 'too long' && !confirm('This run is too long to be kept as a link. Discard it?')) return false;
    const recording = newRecording(WHERRY_VERSION, scene);
    // A student's own experiment may hold a Secret, so only `link` puts it into the URL.
    const fragment = handWritten(scene) ?? (scene.kind === 'course' ? await toFragment(recording) : '');
    if (!(await this.#start(recording))) return false;
    history.pushState(this.#mark, '');
    this.#writeUrl(fragment);
    if (left === 'kept') {
      this.toast = { text: 'This is a new cluster. Your earlier run is kept.', tone: 'idle', earlierRun };
      this.#notify();
    }
    return true;
  }

  /** Puts the run up to now into the URL. One in which the user has only started its experiment counts as untouched. */
  async #leave(): Promise<'kept' | 'too long' | 'untouched'> {
    if (this.#current === undefined || this.#starting !== undefined || this.#hasFailed) return 'untouched';
    // A Worker that hangs must not keep the user from a new cluster. The URL has the run up to its last action.
    const late = new Promise<'kept'>((resolve) => setTimeout(resolve, LEAVE_MS_MAX, 'kept'));
    const keep = async () => {
      const { actions } = await this.call('recording');
      if (actions.length > 0) await this.link();
      return actions.every(([, { kind }]) => kind === 'experiment') ? 'untouched' : 'kept';
    };
    return Promise.race([late, keep().catch(() => 'too long' as const)]);
  }

  /** Replays the run up to a time of the cluster's clock. Later actions follow again, unless the user acts first. */
  async rewind(atMs: number): Promise<void> {
    const recording = await this.call('recording');
    const epochMs = this.status?.epochMs ?? 0;
    const untilUs = Math.max(1, Math.round((atMs - epochMs) * 1000));
    if (await this.#start({ ...recording, untilUs }, this)) this.#writeUrl(this.#linked);
  }

  /** Waits for a cluster that is starting. */
  async call<Name extends keyof Calls>(
    name: Name,
    ...args: Parameters<Calls[Name]>
  ): Promise<Awaited<ReturnType<Calls[Name]>>> {
    while (this.#starting !== undefined) await this.#started;
    if (this.#current === undefined) throw new Error('No cluster runs.');
    const changesRun = MOVING_CALLS.includes(name) || SPEED_CALLS.includes(name);
    this.#isTouched ||= changesRun;
    if (MOVING_CALLS.includes(name)) this.moves++;
    try {
      return await this.#current.call(name, ...args);
    } catch (error) {
      if (error instanceof Replaced && name === 'get') return this.call(name, ...args);
      throw error;
    } finally {
      if (changesRun) this.#changed();
    }
  }

  /** The tab and the URL then hold the run. */
  act(action: Action): Promise<unknown> {
    return this.call('act', action).finally(() => this.#remember());
  }

  async #remember(): Promise<void> {
    const mark = this.#mark;
    const recording = await this.call('recording');
    if (mark !== this.#mark) return;
    keepRecording(mark, { ...recording, version: WHERRY_VERSION });
    // The error is shown when the user asks for the link.
    await this.link().catch(() => this.#writeUrl(''));
  }

  predict(choice: number): void {
    this.prediction = choice;
    this.#notify();
  }

  /** Puts the run up to now into the URL. */
  async link(): Promise<string> {
    const { generation } = this;
    const fragment = await toFragment({ ...(await this.call('sharedRecording')), version: WHERRY_VERSION });
    if (generation === this.generation) this.#writeUrl(fragment);
    return new URL(`#${fragment}`, location.href).href;
  }

  attachTerminal(terminal: Terminal): void {
    this.#terminal = terminal;
    terminal.show(this.#unshown);
    this.#unshown = [];
    terminal.offer(this.#unoffered);
  }

  /** Replaces what is at the terminal's prompt. */
  type(keys: string): void {
    this.#terminal?.input(ERASE_LINE_KEYS + keys);
    this.#terminal?.focus();
  }

  /** Runs a line, unless its keys would go to a command or to a shell in a pod. */
  enter(line: string): void {
    if (this.#terminal?.isAtPrompt()) this.type(`${line}\r`);
    else this.say('The terminal is in use. End its command with Ctrl-C, or leave its shell with “exit”.');
  }

  focusTerminal(): void {
    this.#terminal?.focus();
  }

  say(text: string | undefined, tone: Toast['tone'] = 'idle'): void {
    this.toast = text ? { text, tone } : undefined;
    this.#notify();
  }

  readonly complain = (error: unknown): undefined => {
    if (!(error instanceof Replaced)) this.say(error instanceof Error ? error.message : String(error), 'bad');
    return undefined;
  };

  #offerChapter(fragment: string): void {
    try {
      const commands = chapterCommands(fragment);
      if (this.#terminal === undefined) this.#unoffered = commands;
      else this.#terminal.offer(commands);
      this.chapter = new URLSearchParams(fragment).get('chapter') ?? undefined;
      this.isTerminalUsed ||= commands.length > 0;
      this.#notify();
    } catch (error) {
      this.complain(error);
    }
  }

  /**
   * The old cluster stays until the new one's scene is set, so a bad scene loses nothing. A replay ends paused.
   * @param same given if this is the user's own run once more
   */
  #start(recording: Recording, same?: Pick<Screen, 'prediction' | 'chapter'>): Promise<boolean> {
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
    if (this.status !== undefined) this.status = { ...this.status, phase: 'starting' };
    this.#notify();
    const started = next.call('start', recording, recording.untilUs > 0 ? 0 : 1, siteCourse?.files).then(
      (linked) => {
        this.course = courseOf(recording.scene, linked, this.course);
        this.#current?.close();
        this.#current = next;
        this.#starting = undefined;
        this.start = undefined;
        this.replayUntilUs = recording.untilUs;
        if (this.generation > 0) this.moves++;
        this.generation++;
        this.#hasFailed = false;
        this.#isTouched = false;
        this.#hasFiles = same !== undefined;
        this.chapter = same?.chapter;
        this.prediction = same?.prediction;
        this.#mark = Math.random();
        keepRecording(this.#mark, recording);
        this.#show([{ kind: 'restart', text: '' }]);
        for (const notice of early) this.#receive(notice);
        this.#changed();
        return true;
      },
      (error: unknown) => {
        next.close();
        if (this.#starting !== next) return false;
        this.#starting = undefined;
        this.start = undefined;
        if (this.status !== undefined) this.status = { ...this.status, phase: 'ready' };
        this.complain(error);
        return false;
      },
    );
    this.#started = started;
    return started;
  }

  #receive(notice: Notice): void {
    if (notice.kind === 'starting') return;
    if (notice.kind === 'file') {
      if (!notice.isReplayed || !this.#hasFiles) this.files.take(notice);
      this.#notify();
      return;
    }
    if (notice.kind === 'failure') {
      this.#hasFailed = true;
      this.say(`The cluster has stopped: ${notice.message}`, 'bad');
      return;
    }
    if (notice.status.phase !== this.status?.phase) this.changes++;
    this.status = this.#starting === undefined ? notice.status : { ...notice.status, phase: 'starting' };
    if (notice.output.length > 0) this.#show(notice.output);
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

  #writeUrl(run: string): void {
    const ofConsole = [...new URLSearchParams(location.hash.slice(1))].filter(([key]) => isOfConsole(key));
    const fragment = [run, String(new URLSearchParams(ofConsole))].filter(Boolean).join('&');
    history.replaceState(this.#mark, '', fragment === '' ? location.pathname + location.search : `#${fragment}`);
    this.#linked = runInUrl();
  }

  #changed(): void {
    this.changes++;
    this.#notify();
  }

  #notify(): void {
    const { status, replayUntilUs, prediction, chapter } = this;
    const untilUs = this.#isTouched && status !== undefined ? Math.max(replayUntilUs, status.nowUs) : replayUntilUs;
    if (this.#current !== undefined) keepScreen(this.#mark, { untilUs, prediction, chapter });
    for (const listener of this.listeners) listener();
  }
}

const isOfConsole = (key: string): boolean => FRAGMENT_KEYS.some((each) => each === key);

/** Without the console's selection and moment, which Back and Forward change. */
function runInUrl(): string {
  const values = [...new URLSearchParams(location.hash.slice(1))];
  return String(new URLSearchParams(values.filter(([key]) => !isOfConsole(key))));
}
