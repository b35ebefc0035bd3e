import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { DEADLINE_MS } from '../../harness/deadline.ts';
import { nextReport, STATE } from './kubelet.ts';
import { type Snapshot, snapshotOf } from './normalise.ts';
import { at, type Item, pathOf, rowOf } from './objects.ts';
import type { Side } from './side.ts';
import { type Verdict, verdictOf } from './verdict.ts';

export interface Scenario {
  /** It brings its own nodes, and no other scenario runs meanwhile. Others share the node `shared`. */
  readonly alone?: boolean;
  /** It needs the metrics APIs of `metrics-server.ts`. */
  readonly metrics?: boolean;
  /** False if its events are not compared. */
  readonly events?: boolean;
  readonly play: (play: Play) => Promise<void>;
}

export interface Patience {
  /** Sides that agree have settled when nothing has changed for this long. */
  readonly agreedMs: number;
  /** Sides that differ have settled when nothing has changed for this long. */
  readonly differingMs: number;
  readonly events: boolean;
}

export interface Step extends Verdict {
  /** The change that led to it. */
  readonly after?: string;
  /** The differences that it had until the official controllers were made to look again. */
  readonly beforeResync?: readonly string[];
  readonly official: Snapshot;
  readonly wherry: Snapshot;
}

const observing = new Set(['Deployment', 'ReplicaSet', 'ReplicationController', 'StatefulSet', 'DaemonSet']);

/** One scenario on both clusters: every write goes to both. */
export class Play {
  readonly name: string;
  readonly seed: number;
  readonly steps: Step[] = [];
  /** The official one, unless its snapshots are recorded, and then Wherry's. */
  readonly sides: readonly Side[];
  readonly #recorded: readonly Snapshot[] | undefined;
  readonly #patience: Patience;
  readonly #reported = new Set<string>();
  #comparesEvents = false;
  #draws = 0;

  /** @param recorded the official side's snapshot at each step */
  constructor(name: string, sides: readonly Side[], patience: Patience, seed: number, recorded?: readonly Snapshot[]) {
    this.#recorded = recorded;
    this.name = name;
    this.seed = seed;
    this.sides = sides;
    this.#patience = patience;
  }

  /** A whole number below `count`, decided by the seed. */
  below(count: number): number {
    return (
      createHash('sha256')
        .update(`${this.seed} ${this.name} ${this.#draws++}`)
        .digest()
        .readUInt32BE() % count
    );
  }

  pick<T>(...choices: readonly T[]): T {
    return choices[this.below(choices.length)] as T;
  }

  /** In order, each with its `status` if it has one. A string `uid:Kind/name` becomes that object's uid. */
  async create(...items: readonly Item[]): Promise<void> {
    await this.#onBoth(async (side) => {
      for (const item of items) {
        await this.createOn(side, item);
      }
    });
  }

  async createOn(side: Side, item: Item, tolerated: readonly number[] = []): Promise<void> {
    const path = pathOf(item.kind, item.metadata.namespace ?? this.name);
    const body = await this.withUids(side, { apiVersion: rowOf(item.kind)[0], ...item }, tolerated);
    if (body === undefined) {
      return;
    }
    const { kind } = await side.send('POST', path, body, tolerated);
    if (item.status === undefined || kind === 'Node' || kind === 'Status') {
      return;
    }
    await side.send('PATCH', `${path}/${item.metadata.name}/status`, { status: item.status });
  }

  /** @param target `Kind/name` or `Kind/name/subresource`, after `namespace:` if that is not the scenario's */
  async patch(target: string, patch: object): Promise<void> {
    await this.#onBoth(async (side) => side.send('PATCH', this.path(target), await this.withUids(side, patch)));
  }

  async delete(target: string, options: object = { propagationPolicy: 'Background' }): Promise<void> {
    await this.#onBoth((side) => side.send('DELETE', this.path(target), options));
  }

  /** Patches the first `count` running pods whose names match; without a patch, deletes them. */
  async changePods(names: RegExp, count: number, patch?: object): Promise<void> {
    await this.#onBoth(async (side) => {
      const pods = this.#items(side)
        .filter(({ kind, metadata }) => kind === 'Pod' && names.test(metadata.name) && !metadata.deletionTimestamp)
        .filter((pod) => at(pod, 'status.phase') === 'Running')
        .sort((a, b) => orderOf(a).localeCompare(orderOf(b), 'en'));
      for (const { metadata } of pods.slice(0, count)) {
        await side.send(patch === undefined ? 'DELETE' : 'PATCH', this.path(`Pod/${metadata.name}`), patch, [404]);
      }
    });
  }

  /** Makes the scripted kubelet report another state. */
  setPods(names: RegExp, count: number, state: string): Promise<void> {
    return this.changePods(names, count, { metadata: { annotations: { [STATE]: state } } });
  }

  /**
   * Waits until both sides have settled, and records the differences that no earlier step had.
   * @param until `Kind name:path=value`, or `Kind name` for an object that must be gone: what both must reach first
   */
  async settle(...until: readonly string[]): Promise<void> {
    this.record(await this.compare(undefined, until));
  }

  record(step: Step): void {
    for (const difference of step.differences) {
      this.#reported.add(difference);
    }
    this.steps.push(step);
  }

  /**
   * Waits until both sides have settled.
   * @param after names the last change in each difference
   */
  async compare(after: string | undefined, until: readonly string[] = []): Promise<Step> {
    const startMs = Date.now();
    let changes = -1;
    let changedMs = startMs;
    for (;;) {
      await sleep(150);
      const count = this.sides.reduce((sum, side) => sum + side.contents(this.name).changes, 0);
      if (count !== changes) {
        changes = count;
        changedMs = Date.now();
      }
      const quietMs = Date.now() - changedMs;
      const isLate = Date.now() - startMs > DEADLINE_MS;
      if (quietMs < this.#patience.agreedMs && !isLate) {
        continue;
      }
      const step = this.#step(until, after);
      const isBusy = this.sides.some((side) => this.#items(side).some(isAwaited));
      const isUnreached = step.differences.some((text) => text.startsWith('never'));
      const mayChange = (step.differences.length > 0 || isBusy) && quietMs < this.#patience.differingMs;
      if ((!isUnreached && !mayChange) || isLate) {
        return step;
      }
      await sleep(350);
    }
  }

  /** The last step. Each official controller writes its events one by one, so they lag far behind its objects. */
  async settleEvents(): Promise<void> {
    this.#comparesEvents = this.#patience.events;
    await this.settle();
  }

  /** Removes what could affect the scenarios that follow: nodes, their devices, pods and DaemonSets. */
  async clear(): Promise<void> {
    await this.#onBoth(async (side) => {
      for (const kind of ['DaemonSet', 'ReplicaSet', 'Pod', 'Node', 'ResourceSlice', 'DeviceTaintRule']) {
        for (const { metadata } of this.#items(side).filter((item) => item.kind === kind)) {
          await side.send('DELETE', this.path(`${kind}/${metadata.name}`), { gracePeriodSeconds: 0 }, [404]);
        }
      }
    });
  }

  #step(until: readonly string[], after: string | undefined): Step {
    const recorded = this.#recorded === undefined ? [] : [this.#recorded[this.steps.length] ?? {}];
    const [official, wherry] = [...recorded, ...this.sides.map((side) => this.#snapshot(side))];
    const { differences, allowed } = verdictOf(this.name, official, wherry);
    const unreached = Object.entries({ official, wherry }).flatMap(([side, snapshot]) =>
      until.filter((goal) => !isReached(snapshot, goal)).map((goal) => `never on ${side}: ${goal}`),
    );
    const isNew = (difference: string) => !this.#reported.has(difference);
    const named = differences.map((difference) => (after === undefined ? difference : `${difference} after ${after}`));
    return { after, differences: [...named, ...unreached].filter(isNew), allowed, official, wherry };
  }

  #snapshot(side: Side): Snapshot {
    const entries = Object.entries(snapshotOf(side.contents(this.name)));
    return Object.fromEntries(entries.filter(([key]) => this.#comparesEvents || !key.startsWith('Event ')));
  }

  /** @returns undefined if an object that it names is gone, and `tolerated` has 404 */
  async withUids(side: Side, value: object, tolerated: readonly number[] = []): Promise<object | undefined> {
    let text = JSON.stringify(value);
    for (const [whole, target = ''] of text.matchAll(/"uid:([^"]+)"/g)) {
      const named = await side.send('GET', this.path(target), undefined, tolerated);
      if (named.kind === 'Status') {
        return undefined;
      }
      text = text.replace(whole, JSON.stringify(named.metadata.uid));
    }
    return JSON.parse(text);
  }

  #items(side: Side): readonly Item[] {
    return [...side.contents(this.name).present.values()];
  }

  path(target: string): string {
    const [namespace, path = ''] = target.includes(':') ? target.split(':') : [this.name, target];
    const [kind = '', ...rest] = path.split('/');
    return [pathOf(kind, namespace), ...rest].join('/');
  }

  async #onBoth(action: (side: Side) => Promise<unknown>): Promise<void> {
    await Promise.all(this.sides.map(action));
  }
}

/** The same on both sides, whatever names were generated. */
function orderOf(pod: Item): string {
  const { name, annotations } = pod.metadata;
  const index = annotations?.['batch.kubernetes.io/job-completion-index'];
  return [index, at(pod, 'status.message'), at(pod, 'spec.containers.0.image'), at(pod, 'spec.nodeName'), name].join();
}

/** Whether a controller, the scheduler or the kubelet has yet to react to it. */
function isAwaited(item: Item): boolean {
  if (item.metadata.deletionTimestamp === undefined && observing.has(item.kind)) {
    return at(item, 'status.observedGeneration') !== item.metadata.generation;
  }
  if (item.kind === 'Job') {
    return at(item, 'spec.managedBy') === undefined && Object.keys(item.status ?? {}).length === 0;
  }
  if (item.kind !== 'Pod') {
    return false;
  }
  const isUnseen = at(item, 'spec.nodeName') === undefined && at(item, 'status.conditions') === undefined;
  return (isUnseen && at(item, 'spec.schedulerName') === 'default-scheduler') || nextReport(item) !== undefined;
}

function isReached(snapshot: Snapshot, goal: string): boolean {
  const [, key = goal, path, value] = /^(.*):([\w.]+)=(.*)$/.exec(goal) ?? [];
  return path === undefined ? !(key in snapshot) : `${at(snapshot[key], path)}` === value;
}
