import { type Pod, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { ContainerObserver } from '../checks/container-observer.ts';
import { overlaps } from '../checks/container-runs.ts';
import { lateResponses } from '../checks/late-responses.ts';
import { duplicateLeaders, termLed } from '../checks/leaders.ts';
import { podProblems } from '../checks/pod-rules.ts';
import { hashProblems } from '../checks/store-hashes.ts';
import { WatchHistory } from '../checks/watch-history.ts';
import type { LabCluster } from '../cluster/lab-cluster.ts';
import { type LostWriteWindow, NumberedWriter } from '../load/numbered-writer.ts';
import { Reader } from '../load/reader.ts';
import type { TrafficRequest } from '../load/traffic.ts';
import type { TimelineEvent } from '../record/event.ts';
import { type Finding, judgeInvariants } from './invariants.ts';
import type { InvariantResult } from './result.ts';

/** The namespace of the lab's background writes. */
export const NAMESPACE = 'wherry-lab';
const NO_STORE = 'the store is out of reach';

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
    const { writer, pods } = this;
    const reader = this.#reader;
    const runs = this.#containers?.runs ?? [];
    const changes = pods.events.filter(({ revision }) => revision > pods.firstRevision);
    const isBound = pods.events.some(({ object }) => (object.spec?.nodeName ?? '') !== '');
    const isDeleted = pods.events.some(({ type, object }) => type === 'DELETED' || object.metadata?.deletionTimestamp);
    const isAnswered = visits.some(({ answer }) => answer !== undefined);
    const hasLeader = events.some((event) => termLed(event) !== undefined);
    return judgeInvariants({
      'no-lost-write': finding(await writer.problems(forgotten), writer.acknowledged > 0, 'no write was acknowledged'),
      'one-leader-per-term': finding(duplicateLeaders(events), hasLeader, hasStore ? 'no member led' : NO_STORE),
      'same-history': hasStore ? await this.#compareMembers() : { problems: [], unchecked: NO_STORE },
      linearizable: finding(reader.problems(forgotten), reader.lists > 0, 'no read was answered'),
      'monotonic-resource-version': finding(reader.stepsBack, reader.lists > 1, 'fewer than two lists were answered'),
      'ordered-watch': finding(pods.problems, changes.length > 0, 'no pod changed'),
      'one-node-per-pod': finding(podProblems(pods.events), isBound, 'no pod was bound'),
      'one-pod-per-name': finding(overlaps(runs), runs.length > 0, 'no containers to look at'),
      'no-request-after-grace': finding(
        lateResponses(visits, pods.events),
        isAnswered && isDeleted,
        isAnswered ? 'no pod was deleted' : 'no traffic to pods',
      ),
    });
  }

  async #compareMembers(): Promise<Finding> {
    const { storeHashes } = this.#cluster;
    if (storeHashes === undefined) return { problems: [], unchecked: NO_STORE };
    let answered = 0;
    const fetchHashes = async () => {
      const hashes = await storeHashes();
      answered = hashes.length;
      return hashes;
    };
    const problems = await hashProblems(fetchHashes, this.#reader.revision, this.#clock);
    return finding(problems, answered > 1, 'there is no second member to compare with');
  }
}

const finding = (problems: readonly string[], hasEvidence: boolean, otherwise: string): Finding => ({
  problems,
  unchecked: hasEvidence ? undefined : otherwise,
});
