import type { ObjectRecord } from '@wherry/console';
import type { FaultRequest } from '@wherry/lab';
import type { SimulatedCluster } from '@wherry/simulation';
import type { ChangingCommand } from '@wherry/simulation/lab';
import type { Action } from '../protocol/recording.ts';

/** A change of the cluster. Faults are taken from the cluster, so it does not matter where they were asked for. */
export type Change =
  | { readonly kind: 'run'; readonly command: ChangingCommand }
  | { readonly kind: 'fault'; readonly id: string; readonly request: FaultRequest; readonly leader?: string }
  | { readonly kind: 'undo'; readonly id: string };

export interface Entry {
  readonly atMs: number;
  readonly change: Change;
  /** The pods of that moment, and the other objects that a controller has named. Another run has other names and places. */
  readonly objects: readonly ObjectRecord[];
}

/** Far more than fit in a file, since those that have failed are left out of it. */
const ENTRIES_MAX = 2_000;

/** What the user has changed, from which an experiment file is made. */
export class Draft {
  readonly entries: Entry[] = [];
  /** When the scene was set. */
  beganMs = 0;
  /** Whether there were more changes than it keeps. */
  hasOverflown = false;
  readonly #cluster: SimulatedCluster;
  readonly #objects: () => Iterable<ObjectRecord>;

  constructor(cluster: SimulatedCluster, objects: () => Iterable<ObjectRecord>) {
    this.#cluster = cluster;
    this.#objects = objects;
    cluster.faults.onChange = (id, request) => {
      const leader = cluster.store.slots.find(({ name }) => cluster.store.leads(name))?.name;
      this.add(
        request === undefined ? { kind: 'undo', id } : { kind: 'fault', id, request, ...(leader && { leader }) },
      );
    };
  }

  /** The scene is set. */
  begin(): void {
    this.beganMs = this.#cluster.world.clock.now();
    this.entries.length = 0;
  }

  add(change: Change): void {
    this.hasOverflown ||= this.entries.length >= ENTRIES_MAX;
    if (this.hasOverflown) {
      return;
    }
    const mayDiffer = ({ item: { kind }, parent }: ObjectRecord) =>
      kind === 'Pod' || kind === 'PersistentVolume' || (parent !== undefined && kind !== 'Event');
    const objects = [...this.#objects()].filter(mayDiffer);
    this.entries.push({ atMs: this.#cluster.world.clock.now(), change, objects });
  }

  /** Notes a POST of the console as the command that does the same. */
  async during<T>(action: Extract<Action, { readonly kind: 'console' }>, post: () => Promise<T>): Promise<T> {
    const args = this.#argumentsOf(action);
    if (args === undefined) {
      return post();
    }
    const command: ChangingCommand = { args, manifests: [], files: new Map(), writes: [] };
    this.add({ kind: 'run', command });
    const result = await post();
    command.end = { atMs: this.#cluster.world.clock.now(), outcome: 'succeeded' };
    return result;
  }

  #argumentsOf({ path, body }: Extract<Action, { readonly kind: 'console' }>): readonly string[] | undefined {
    const { daemon, key, force } = body as Readonly<Record<string, unknown>>;
    if (path === 'revive') {
      const isPaused = this.#cluster.processes.get(String(daemon))?.state === 'paused';
      return ['daemon', isPaused ? 'resume' : 'start', String(daemon)];
    }
    if (path !== 'delete') {
      return undefined;
    }
    const [, namespace = '', name = ''] = String(key).split('/');
    return ['delete', 'pod', name, '-n', namespace, '--wait=false', ...(force ? ['--force', '--grace-period=0'] : [])];
  }
}
