import { type ApiObject, type Node, type Pod, type ReplicaSet, type Resource, resources } from '@wherry/api';
import { type ApiClient, withTimeout } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { Finding } from '../checks/invariants.ts';
import { dueEvents, type StoredHistory, watchGaps } from '../checks/watch-gaps.ts';
import { type OnBreak, WatchHistory, type WatchScope } from '../checks/watch-history.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { SELECTED } from '../load/numbered-writer.ts';

/** How long a watcher gets for the last changes. A connection that a fault has left silent is dropped within 60 s. */
const CATCH_UP_MS_MAX = 70_000;
const HISTORY_MS_MAX = 60_000;
const POLL_MS = 50;

interface WatcherOptions {
  /** @default true */
  readonly mayExpire?: boolean;
  readonly scope?: WatchScope;
  readonly onBreak?: OnBreak;
}

interface Watcher {
  readonly history: WatchHistory<ApiObject>;
  /** Where the store keeps what it can see. */
  readonly prefix: string;
  readonly selects: (object: ApiObject) => boolean;
}

/** The lab's watchers, and the check of each against the store's own history. */
export class Watchers {
  readonly pods: WatchHistory<Pod>;
  readonly nodes: WatchHistory<Node>;
  readonly replicaSets: WatchHistory<ReplicaSet>;
  readonly #all: Watcher[] = [];
  readonly #client: ApiClient;
  readonly #clock: Clock;

  /**
   * @param podsMayExpire whether the watcher of pods may get 410. The others always may, because their objects change
   * so seldom, or so often, that their revision leaves the history
   */
  constructor(client: ApiClient, clock: Clock, namespace: string, podsMayExpire: boolean, onPodsBreak: OnBreak) {
    this.#client = client;
    this.#clock = clock;
    this.pods = this.#add(resources.pods, 'pods/', { mayExpire: podsMayExpire, onBreak: onPodsBreak });
    this.nodes = this.#add(resources.nodes, 'minions/');
    this.replicaSets = this.#add(resources.replicasets, 'replicasets/');
    const scope = { namespace, labelSelector: SELECTED, eventsPerWatch: 10 };
    this.#add(resources.configmaps, `configmaps/${namespace}/writer-0-`, { scope });
  }

  #add<T extends ApiObject>(resource: Resource<T>, prefix: string, options: WatcherOptions = {}): WatchHistory<T> {
    const { mayExpire = true, scope, onBreak } = options;
    const name = `the watcher of ${resource.resource}`;
    const history = new WatchHistory(name, this.#client, resource, this.#clock, mayExpire, scope, onBreak);
    const selects = ({ metadata }: ApiObject) => scope === undefined || metadata?.labels?.[SELECTED] !== undefined;
    this.#all.push({ history, prefix, selects });
    return history;
  }

  async start(): Promise<void> {
    for (const { history } of this.#all) {
      await history.start();
    }
  }

  async stop(): Promise<void> {
    await Promise.all(this.#all.map(({ history }) => history.stop()));
  }

  /** Call when the load has stopped. Lets the watchers catch up, and stops them. */
  async check(storedHistory: Cluster['storedHistory']): Promise<Finding> {
    const first = Number(this.pods.firstRevision);
    const prefixes = this.#all.map(({ prefix }) => prefix);
    let found: Finding;
    try {
      if (storedHistory === undefined) {
        throw new Error('it is out of reach');
      }
      const stored = await withTimeout(this.#clock, HISTORY_MS_MAX, (signal) =>
        Promise.race([storedHistory(prefixes, first), aborted(signal)]),
      );
      const findings = await Promise.all(this.#all.map((watcher) => this.#compare(watcher, stored)));
      const isPart = stored.afterRevision > first || stored.isTruncated;
      const part = `the store's history is at hand only for the revisions ${stored.afterRevision + 1} to ${stored.untilRevision}`;
      found = {
        problems: findings.flatMap(({ problems }) => problems),
        unchecked: findings.find(({ unchecked }) => unchecked)?.unchecked ?? (isPart ? part : undefined),
      };
    } catch (error) {
      found = { problems: [], unchecked: `the events were not compared with the store's history: ${messageOf(error)}` };
    }
    await this.stop();
    // Without the whole history, a list still shows whether the last change of each pod was seen.
    const missed = found.unchecked === undefined ? [] : await this.pods.missed().catch(() => []);
    return {
      ...found,
      problems: [...this.#all.flatMap(({ history }) => history.problems), ...found.problems, ...missed],
    };
  }

  async #compare({ history, prefix, selects }: Watcher, stored: StoredHistory): Promise<Finding> {
    const changes = stored.changes.filter(({ key }) => key.startsWith(prefix));
    const due = dueEvents(changes, selects);
    const last = due.at(-1)?.revision ?? 0n;
    const endMs = this.#clock.monotonicMs() + CATCH_UP_MS_MAX;
    while (history.revision < last && this.#clock.monotonicMs() < endMs) {
      await this.#clock.sleep(POLL_MS);
    }
    const problems = watchGaps(history, due, stored);
    if (history.revision >= last) {
      return { problems };
    }
    const behind = `${history.name} is still at ${history.revision}, and the last change was at ${last}`;
    return (await history.isServed()) ? { problems: [...problems, behind] } : { problems, unchecked: behind };
  }
}

const aborted = (signal: AbortSignal): Promise<never> =>
  new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason), { once: true }));
