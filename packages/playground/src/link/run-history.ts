// Which run a tab shows. An entry of the browser's history cannot be changed once the user has left it, so it must not
// hold a state of the run. It holds the run's ID, and Back, Forward and a reload all show that run as it was left.
// The link in an entry's URL is for other people. It is read only if the tab does not have the run.
import type { Recording } from '../protocol/recording.ts';
import { type KeptRun, KeptRuns, type Screen, type TabStorage } from './kept-runs.ts';
import { fromLink, newRecording } from './link.ts';

/** An entry of the browser's history. */
export interface Entry {
  /** Undefined if the user has just opened its URL. */
  readonly id: string | undefined;
  readonly link: string;
}

export interface Tab {
  readonly storage: TabStorage;
  /** Whether a reload has loaded this page. */
  readonly isReloaded: boolean;
  entry(): Entry;
  push(entry: Entry): void;
  replace(entry: Entry): void;
  newId(): string;
}

/** How a run comes to be shown. */
export type Origin = 'new' | 'link' | 'kept' | 'rewound';

export interface Clusters {
  /**
   * Replays a run. The cluster before it goes on until the scene is set, and a start that is under way is given up.
   * @param onSet called just before the new cluster replaces the old one
   * @returns whether it has
   */
  start(run: KeptRun, origin: Origin, onSet: () => void): Promise<boolean>;
  /** Gives up a start that is under way. */
  cancelStart(): void;
  complain(error: unknown): void;
}

export class RunHistory {
  readonly #tab: Tab;
  readonly #clusters: Clusters;
  readonly #version: string;
  readonly #runs: KeptRuns;
  #shown: KeptRun | undefined;
  /** The run that was asked for last. Each request is a new object. */
  #wanted: { readonly id: string } | undefined;

  constructor(tab: Tab, clusters: Clusters, version: string) {
    this.#tab = tab;
    this.#clusters = clusters;
    this.#version = version;
    this.#runs = new KeptRuns(tab.storage, version);
  }

  /** Undefined until the first cluster runs. */
  get shown(): KeptRun | undefined {
    return this.#shown;
  }

  /** Shows the run of the current entry. After a bad link the cluster goes on, or a new one starts. */
  async follow(): Promise<void> {
    const entry = this.#tab.entry();
    const { link } = entry;
    const id = entry.id ?? this.#runMeantBy(link) ?? this.#tab.newId();
    this.#tab.replace({ id, link });
    this.#writeLink();
    if (id === this.#wanted?.id) {
      return;
    }
    const wanted = this.#want(id);
    if (id === this.#shown?.id) {
      return;
    }

    const kept = this.#runs.get(id);
    const run = kept ?? (await this.#linkedRun(id, link));
    if (wanted !== this.#wanted) {
      return;
    }
    const hasStarted = run !== undefined && (await this.#start(run, kept === undefined ? 'link' : 'kept'));
    if (hasStarted || wanted !== this.#wanted) {
      return;
    }

    // A kept run keeps its entry, since it may start at the next attempt.
    const move = kept === undefined ? 'replace' : 'push';
    if (this.#shown === undefined) {
      await this.open(newRecording(this.#version, { kind: 'application' }), '', move);
      return;
    }
    this.#want(this.#shown.id);
    if (kept === undefined) {
      this.#tab.replace({ id: this.#shown.id, link: this.#shown.screen.link });
    }
  }

  /**
   * Starts a new run, in an entry of its own.
   * @returns false if the old cluster goes on
   */
  async open(recording: Recording, link: string, move: 'push' | 'replace' = 'push'): Promise<boolean> {
    const id = this.#tab.newId();
    this.#want(id);
    return this.#start({ id, recording, screen: { untilUs: 0, link } }, 'new', () => this.#tab[move]({ id, link }));
  }

  /** Shows an earlier run again, in a new entry. */
  returnTo({ id, screen }: KeptRun): Promise<void> {
    this.#tab.push({ id, link: screen.link });
    return this.follow();
  }

  /** Replays the run up to an earlier time. It stays the same run, in all of its entries. */
  async rewind(untilUs: number): Promise<boolean> {
    const run = this.#shown;
    if (run === undefined || run.id !== this.#wanted?.id) {
      return false;
    }
    return this.#start({ ...run, screen: { ...run.screen, untilUs } }, 'rewound');
  }

  /**
   * @param recording that of the shown run, just after an action of the user
   * @returns false if a reload will not have it
   */
  noteAction(recording: Recording): boolean {
    const run = this.#shown;
    return (
      run !== undefined && this.#keep({ ...run, recording, screen: { ...run.screen, untilUs: recording.untilUs } })
    );
  }

  noteScreen(changes: Partial<Screen>): void {
    if (this.#shown !== undefined) {
      this.#keep({ ...this.#shown, screen: { ...this.#shown.screen, ...changes } });
      this.#writeLink();
    }
  }

  /** Finds the run of a history entry that has no ID. */
  #runMeantBy(link: string): string | undefined {
    // Chromium drops an entry's state if its URL is replaced while a reload is under way.
    if (this.#wanted === undefined && this.#tab.isReloaded) {
      return this.#runs.lastId;
    }
    return link === '' || link === this.#shown?.screen.link ? this.#shown?.id : undefined;
  }

  #want(id: string): object {
    this.#clusters.cancelStart();
    this.#wanted = { id };
    return this.#wanted;
  }

  async #linkedRun(id: string, link: string): Promise<KeptRun | undefined> {
    try {
      const recording = (await fromLink(link, this.#version)) ?? newRecording(this.#version, { kind: 'application' });
      return { id, recording, screen: { untilUs: recording.untilUs, link } };
    } catch (error) {
      this.#clusters.complain(error);
      return undefined;
    }
  }

  async #start(run: KeptRun, origin: Origin, addEntry?: () => void): Promise<boolean> {
    const wanted = this.#wanted;
    const hasStarted = await this.#clusters.start(run, origin, () => {
      this.#keep(run);
      addEntry?.();
      this.#writeLink();
    });
    if (!hasStarted && origin === 'new' && wanted === this.#wanted && this.#shown !== undefined) {
      this.#want(this.#shown.id);
    }
    return hasStarted;
  }

  #keep(run: KeptRun): boolean {
    this.#shown = run;
    return this.#runs.keep(run);
  }

  /** While another run starts, the current history entry already belongs to that run. */
  #writeLink(): void {
    const { id, link } = this.#tab.entry();
    const run = this.#shown;
    if (run !== undefined && id === run.id && link !== run.screen.link) {
      this.#tab.replace({ id, link: run.screen.link });
    }
  }
}
