// The runs of one browser tab. They have what a link lacks: the values of Secrets, the actions after a step back, and typed text.
import type { Recording } from '../protocol/recording.ts';

/** Chromium's history has as many entries. Beyond it, the run that was shown longest ago is forgotten. */
export const RUNS_MAX = 50;
const KEY = 'wherry-playground-runs';

/** What changes without an action. */
export interface Screen {
  /** The time at which a replay ends. */
  readonly untilUs: number;
  /** The part of a URL's fragment that holds the run. It is empty for a new cluster, and if the run does not fit. */
  readonly link: string;
  /** The student's answer to the lesson's question, as an index of its choices. */
  readonly prediction?: number;
  /** The chapter of the book whose link opened the run. */
  readonly chapter?: string;
  /** What is typed at the terminal's prompt, and has not been run. */
  readonly line?: string;
  /** What the user has made of a text that a command waits for. */
  readonly edited?: { readonly count: number; readonly original: string; readonly text: string };
}

export interface KeptRun {
  readonly id: string;
  readonly recording: Recording;
  readonly screen: Screen;
}

/** The tab's storage, which outlasts a reload. */
export interface TabStorage {
  get(key: string): string | undefined;
  /**
   * @param text undefined removes the key
   * @returns false if the browser refuses it. The key is then removed, so that no older text stays
   */
  set(key: string, text: string | undefined): boolean;
}

/** Keeps runs in memory, and in the storage as far as that has room. */
export class KeptRuns {
  readonly #storage: TabStorage;
  readonly #version: string;
  readonly #runs = new Map<string, KeptRun>();
  /** The keys of all runs, also those of other versions. The one that was shown last is at the end. */
  #keys: readonly string[];

  /** @param version a run that another one has kept may have another format, so it is not read */
  constructor(storage: TabStorage, version: string) {
    this.#storage = storage;
    this.#version = version;
    this.#keys = JSON.parse(storage.get(KEY) ?? '[]');
  }

  /** The ID of the run that was shown last, if this version has kept it. */
  get lastId(): string | undefined {
    const prefix = this.#keyOf('');
    const last = this.#keys.at(-1);
    return last?.startsWith(prefix) ? last.slice(prefix.length) : undefined;
  }

  get(id: string): KeptRun | undefined {
    const key = this.#keyOf(id);
    const known = this.#runs.get(key);
    if (known !== undefined) {
      return known;
    }
    const recording = this.#storage.get(`${key}:recording`);
    const screen = this.#storage.get(`${key}:screen`);
    if (recording === undefined || screen === undefined) {
      return undefined;
    }
    return { id, recording: JSON.parse(recording), screen: JSON.parse(screen) };
  }

  /** @returns false if the storage has refused a part that has changed */
  keep(run: KeptRun): boolean {
    const key = this.#keyOf(run.id);
    const before = this.#runs.get(key);
    this.#runs.set(key, run);
    if (this.#keys.at(-1) !== key) {
      this.#putLast(key);
    }
    const changed = (['recording', 'screen'] as const).filter((part) => run[part] !== before?.[part]);
    return changed.map((part) => this.#storage.set(`${key}:${part}`, JSON.stringify(run[part]))).every(Boolean);
  }

  #putLast(key: string): void {
    const keys = [...this.#keys.filter((each) => each !== key), key];
    for (const oldest of keys.slice(0, -RUNS_MAX)) {
      this.#runs.delete(oldest);
      this.#storage.set(`${oldest}:recording`, undefined);
      this.#storage.set(`${oldest}:screen`, undefined);
    }
    this.#keys = keys.slice(-RUNS_MAX);
    this.#storage.set(KEY, JSON.stringify(this.#keys));
  }

  #keyOf(id: string): string {
    return `${KEY}:${this.#version}:${id}`;
  }
}
