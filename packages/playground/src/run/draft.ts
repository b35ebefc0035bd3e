import type { FaultRequest } from '@wherry/lab';
import type { SimulatedCluster } from '@wherry/simulation';
import type { ChangingCommand } from '@wherry/simulation/lab';
import type { Action } from '../protocol/recording.ts';

/** A change of the cluster. Faults are taken from the cluster, so it does not matter where they were asked for. */
export type Change =
  | Extract<Action, { readonly kind: 'console' }>
  | ({ readonly kind: 'run' } & ChangingCommand)
  | { readonly kind: 'fault'; readonly id: string; readonly request: FaultRequest; readonly leader?: string }
  | { readonly kind: 'undo'; readonly id: string };

/** A fault and its end for each action of a run. Later ones are not kept: they would not fit in a file. */
const CHANGES_MAX = 20_000;

/** The changes that have succeeded, from which an experiment file is made. */
export class Draft {
  readonly #cluster: SimulatedCluster;
  readonly #entries: { readonly atMs: number; readonly change: Change; hasSucceeded: boolean }[] = [];
  #beganMs = 0;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    cluster.faults.onChange = (id, request) => {
      const leader = cluster.store.slots.find(({ name }) => cluster.store.leads(name))?.name;
      this.add(
        request === undefined ? { kind: 'undo', id } : { kind: 'fault', id, request, ...(leader && { leader }) },
      );
    };
  }

  /** Times are since the scene was set. */
  get changes(): readonly { readonly atMs: number; readonly change: Change }[] {
    return this.#entries.filter(({ hasSucceeded }) => hasSucceeded);
  }

  get nowMs(): number {
    return this.#cluster.world.clock.now() - this.#beganMs;
  }

  /** The scene is set. */
  begin(): void {
    this.#beganMs = this.#cluster.world.clock.now();
    this.#entries.length = 0;
  }

  add(change: Change): void {
    const markSucceeded = this.reserve(change);
    markSucceeded();
  }

  /** @returns a function to call if the change succeeds */
  reserve(change: Change): () => void {
    const entry = { atMs: this.nowMs, change, hasSucceeded: false };
    if (this.#entries.length < CHANGES_MAX) this.#entries.push(entry);
    return () => {
      entry.hasSucceeded = true;
    };
  }

  /** Notes a POST of the console. It is called before the request has any effect. */
  async during<T>(action: Extract<Action, { readonly kind: 'console' }>, post: () => Promise<T>): Promise<T> {
    const { daemon } = action.body as { readonly daemon?: string };
    const verb = this.#cluster.processes.get(daemon ?? '')?.state === 'paused' ? 'resume' : 'start';
    const keep = this.reserve(
      action.path === 'revive' ? { kind: 'run', args: ['daemon', verb, daemon ?? ''], files: {} } : action,
    );
    const result = await post();
    keep();
    return result;
  }
}
