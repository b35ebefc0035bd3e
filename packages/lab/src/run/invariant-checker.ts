import { type Pod, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { ContainerObserver } from '../checks/container-observer.ts';
import { overlaps } from '../checks/container-runs.ts';
import { lateResponses } from '../checks/late-responses.ts';
import { duplicateLeaders } from '../checks/leaders.ts';
import { podProblems } from '../checks/pod-rules.ts';
import { hashProblems } from '../checks/store-hashes.ts';
import { WatchHistory } from '../checks/watch-history.ts';
import type { LabCluster } from '../cluster/lab-cluster.ts';
import { type LostWriteWindow, NumberedWriter } from '../load/numbered-writer.ts';
import { Reader } from '../load/reader.ts';
import type { TrafficRequest } from '../load/traffic.ts';
import type { TimelineEvent } from '../record/event.ts';
import type { InvariantResult } from './result.ts';

/** The namespace of the lab's background writes. */
export const NAMESPACE = 'wherry-lab';

/** Runs a writer, a reader and watchers for a whole run, and checks the invariants against what they observed. */
export class InvariantChecker {
  readonly writer: NumberedWriter;
  readonly pods: WatchHistory<Pod>;
  readonly #reader: Reader;
  readonly #containers: ContainerObserver | undefined;
  readonly #cluster: LabCluster;
  readonly #clock: Clock;

  /** @param forgets whether the store is restored from a backup during the run */
  constructor(cluster: LabCluster, client: ApiClient, clock: Clock, forgets: boolean) {
    this.#cluster = cluster;
    this.#clock = clock;
    this.writer = new NumberedWriter({ client, clock, namespace: NAMESPACE, everyMs: 20 });
    this.#reader = new Reader({ client, clock, namespace: NAMESPACE, writer: this.writer });
    this.pods = new WatchHistory('the watcher of pods', client, resources.pods, clock, forgets);
    const containers = cluster.containers?.();
    this.#containers = containers && new ContainerObserver(containers, clock);
  }

  async start(): Promise<void> {
    await this.pods.start();
    this.writer.start();
    this.#reader.start();
    this.#containers?.start();
  }

  async stop(): Promise<void> {
    await Promise.all([this.writer.stop(), this.#reader.stop(), this.pods.stop(), this.#containers?.stop()]);
  }

  /**
   * Call after `stop`. An invariant that could not be checked is reported as such, with the reason, never as passed.
   */
  async invariants(
    events: readonly TimelineEvent[],
    visits: readonly TrafficRequest[],
    forgotten: LostWriteWindow | undefined,
  ): Promise<readonly InvariantResult[]> {
    const hasStore = (await this.#cluster.logs()).some(({ member }) => member.startsWith('store'));
    const { storeHashes } = this.#cluster;
    const noStore = 'the store is out of reach';
    const found: Readonly<Record<string, readonly string[] | string>> = {
      'no acknowledged write is lost': await this.writer.problems(forgotten),
      'the store has one leader in each term': hasStore ? duplicateLeaders(events) : noStore,
      'all members of the store have the same history':
        hasStore && storeHashes ? await hashProblems(storeHashes, this.#reader.revision, this.#clock) : noStore,
      'reads are linearizable': this.#reader.problems(forgotten),
      'the resourceVersion never goes back': this.#reader.stepsBack,
      'a watcher sees all changes in their order': this.pods.problems,
      'a pod is bound to one node': podProblems(this.pods.events),
      'two pods of one name never run at once': this.#containers
        ? overlaps(this.#containers.runs)
        : 'no containers to look at',
      'no request reaches a pod after its grace period':
        visits.length > 0 ? lateResponses(visits, this.pods.events) : 'no traffic to pods',
    };
    return Object.entries(found).map(([what, problems]) =>
      typeof problems === 'string' ? { what, problems: [], unchecked: problems } : { what, problems },
    );
  }
}
