import { fromLink, newRecording, toFragment } from '../src/link/link.ts';
import type { Calls, Output } from '../src/protocol/calls.ts';
import type { Action, Recording, Scene } from '../src/protocol/recording.ts';
import type { RunStatus, StartProgress } from '../src/protocol/status.ts';
import { chapterCommands } from './chapter-link.ts';
import { Connection, type Notice, Replaced } from './connection.ts';
import { Files } from './files.ts';

declare const WHERRY_VERSION: string;

const UNSHOWN_MAX = 1_000;
const LEAVE_MS_MAX = 5_000;
/** Ctrl-E and Ctrl-U: go to the end of the line, and erase all before it. */
const ERASE_LINE_KEYS = '\x05\x15';

interface Terminal {
  show(output: readonly Output[]): void;
  input(keys: string): void;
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
  readonly files = new Files((text) => this.say(text, 'bad'));
  readonly listeners = new Set<() => void>();
  /** Whether a step passes over heartbeats. */
  skipsRoutine = true;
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

  /** Opens the run in the URL. After a bad link the cluster goes on, or a new one starts. */
  async followLink(): Promise<void> {
    // Back and Forward within a run change only the console's selection.
    if (this.#current !== undefined && (history.state === this.#mark || runInUrl() === this.#linked))
      return this.#writeUrl(this.#linked);
    const linked = runInUrl();
    // An entry of the history without a run in its URL is that of a new cluster.
    const fragment = linked === '' && history.state !== null ? 'seed=1' : location.hash;
    const recording = await fromLink(fragment, WHERRY_VERSION).catch(this.complain);
    const isReplay = recording !== undefined && recording.untilUs > 0;
    if (recording !== undefined && (await this.#start(recording, isReplay ? 0 : 1))) {
      this.#writeUrl(linked);
      this.files.adopt(recording);
      this.#offerChapter(linked);
      if (recording.version !== WHERRY_VERSION)
        this.say(`This link is from Wherry ${recording.version}. In ${WHERRY_VERSION} its run may differ.`, 'busy');
    } else if (this.#current === undefined && this.#starting === undefined) {
      await this.#start(newRecording(WHERRY_VERSION, { kind: 'application' }), 1);
    }
  }

  /**
   * The run that it replaces stays in the browser's history.
   * @returns false if the old cluster goes on
   */
  async open(scene: Scene): Promise<boolean> {
    this.say(undefined);
    const left = await this.#leave();
    const earlierRun = location.href;
    if (left === 'too long' && !confirm('This run is too long to be kept as a link. Discard it?')) return false;
    if (!(await this.#start(newRecording(WHERRY_VERSION, scene), 1))) return false;
    history.pushState(this.#mark, '');
    this.#writeUrl(scene.kind === 'application' || 'text' in scene ? '' : `${scene.kind}=${scene.name}`);
    if (left === 'kept') {
      this.toast = { text: 'This is a new cluster. Your earlier run is kept.', tone: 'idle', earlierRun };
      this.#notify();
    }
    return true;
  }

  /** Puts the run up to now into the URL, if the user has done more than start its experiment. */
  async #leave(): Promise<'kept' | 'too long' | 'untouched'> {
    if (this.#current === undefined || this.#starting !== undefined || this.#hasFailed) return 'untouched';
    // A Worker that hangs must not keep the user from a new cluster. The URL has the run up to its last action.
    const late = new Promise<'kept'>((resolve) => setTimeout(resolve, LEAVE_MS_MAX, 'kept'));
    const keep = async () => {
      const { actions } = await this.call('recording');
      if (actions.every(([, { kind }]) => kind === 'experiment')) return 'untouched' as const;
      await this.link();
      return 'kept' as const;
    };
    return Promise.race([late, keep().catch(() => 'too long' as const)]);
  }

  /** Replays the run up to a time of the cluster's clock. Later actions follow again, unless the user acts first. */
  async rewind(atMs: number): Promise<void> {
    const recording = await this.call('recording');
    const epochMs = this.status?.epochMs ?? 0;
    await this.#start({ ...recording, untilUs: Math.max(0, Math.round((atMs - epochMs) * 1000)) }, 0);
  }

  /** Waits for a cluster that is starting. */
  async call<Name extends keyof Calls>(
    name: Name,
    ...args: Parameters<Calls[Name]>
  ): Promise<Awaited<ReturnType<Calls[Name]>>> {
    while (this.#starting !== undefined) await this.#started;
    if (this.#current === undefined) throw new Error('No cluster runs.');
    try {
      return await this.#current.call(name, ...args);
    } catch (error) {
      if (error instanceof Replaced && name === 'get') return this.call(name, ...args);
      throw error;
    } finally {
      if (['act', 'step', 'skip', 'setSpeed'].includes(name)) this.#changed();
    }
  }

  /** The URL then holds the run, so that a reload loses nothing. */
  async act(action: Action): Promise<unknown> {
    const result = this.call('act', action);
    // The error is shown when the user asks for the link.
    const remember = () => this.link().catch(() => this.#writeUrl(''));
    return result.finally(remember);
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

  /** The old cluster stays until the new one's scene is set, so a bad scene loses nothing. */
  #start(recording: Recording, speed: number): Promise<boolean> {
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
    const started = next.call('start', recording, speed).then(
      () => {
        this.#current?.close();
        this.#current = next;
        this.#starting = undefined;
        this.start = undefined;
        this.replayUntilUs = recording.untilUs;
        this.generation++;
        this.#hasFailed = false;
        this.chapter = undefined;
        this.#mark = Math.random();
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
      this.files.take(notice);
      this.#notify();
      return;
    }
    if (notice.kind === 'failure') {
      this.#hasFailed = true;
      this.say(`The cluster has stopped: ${notice.message}`, 'bad');
      return;
    }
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
    const show = new URLSearchParams(location.hash.slice(1)).get('show');
    const fragment = [run, show && new URLSearchParams({ show })].filter(Boolean).join('&');
    history.replaceState(this.#mark, '', fragment === '' ? location.pathname + location.search : `#${fragment}`);
    this.#linked = runInUrl();
  }

  #changed(): void {
    this.changes++;
    this.#notify();
  }

  #notify(): void {
    for (const listener of this.listeners) listener();
  }
}

/** Without the console's selection, which Back and Forward change. */
function runInUrl(): string {
  const values = new URLSearchParams(location.hash.slice(1));
  values.delete('show');
  return String(values);
}
