import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from '../../../harness/cluster.ts';
import type { Engine } from '../engine.ts';
import type { Daemons } from './daemons.ts';

/** Shorter than RestartSec in deploy/systemd, so that more faults fit into a run. */
const RESTART_MS = 2_000;
const LOOK_MS = 200;

/**
 * Restarts dead daemons, like systemd: victims of faults when the fault ends, and others two seconds after they exit.
 */
export class Supervisor {
  /** Daemons that exited without being killed, and when. */
  readonly endedByThemselves: { readonly name: string; readonly atMs: number }[] = [];
  readonly #cluster: Cluster;
  readonly #daemons: Daemons;
  readonly #engine: Engine;
  readonly #log: (text: string) => void;
  readonly #stop = new AbortController();
  readonly #held = new Set<string>();
  readonly #deadSinceMs = new Map<string, number>();
  #done: Promise<void> | undefined;

  constructor(cluster: Cluster, daemons: Daemons, engine: Engine, log: (text: string) => void) {
    this.#cluster = cluster;
    this.#daemons = daemons;
    this.#engine = engine;
    this.#log = log;
  }

  start(): void {
    this.#done = this.#run();
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#done;
  }

  /** Keeps a daemon down until `release`. */
  hold(name: string): void {
    this.#held.add(name);
  }

  /** Restarts a held daemon now. */
  release(name: string): void {
    this.#held.delete(name);
    this.#deadSinceMs.set(name, 0);
  }

  async #run(): Promise<void> {
    while (!this.#stop.signal.aborted) {
      if (!this.#engine.isRunning && !this.#held.has('engine')) {
        await this.#engine.start();
      }
      // Node daemons come last: entering a node needs the engine, which may be down.
      const names = this.#daemons.all().sort((a, b) => Number(a.node !== undefined) - Number(b.node !== undefined));
      for (const { name } of names) {
        await this.#look(name);
      }
      await sleep(LOOK_MS, undefined, { signal: this.#stop.signal }).catch(() => undefined);
    }
  }

  async #look(name: string): Promise<void> {
    if (this.#daemons.named(name).state !== 'gone') {
      this.#deadSinceMs.delete(name);
      return;
    }
    if (this.#held.has(name)) {
      return;
    }
    const sinceMs = this.#deadSinceMs.get(name);
    if (sinceMs === undefined) {
      this.endedByThemselves.push({ name, atMs: Date.now() });
      this.#log(`${name} has ended by itself`);
      this.#deadSinceMs.set(name, Date.now());
    } else if (Date.now() - sinceMs >= RESTART_MS) {
      await this.#restart(name);
    }
  }

  async #restart(name: string): Promise<void> {
    const { code, stderr } = await this.#cluster.wherry(['daemon', 'start', name]);
    if (code === 0) {
      return;
    }
    // Retried as by systemd, for example until the engine that holds the node's namespace is back.
    this.#log(`${name} does not start: ${stderr.trim()}`);
    this.#deadSinceMs.set(name, Date.now());
  }
}
