import { type ApiObject, resources } from '@wherry/api';
import { ApiClient, type Transport } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { overlaps } from '../checks/container-runs.ts';
import type { Finding } from '../checks/invariants.ts';
import { lateResponses } from '../checks/late-responses.ts';
import { duplicateLeaders, termLed } from '../checks/leaders.ts';
import { misplacedPods } from '../checks/placement.ts';
import { podProblems } from '../checks/pod-rules.ts';
import { BROKEN_MS_MAX, CATCH_UP_MS_MAX, compareHashes } from '../checks/store-hashes.ts';
import { surplusPods } from '../checks/surplus-pods.ts';
import { type WatchHistory, withoutReplays } from '../checks/watch-history.ts';
import type { Cluster, ContainerRuns } from '../cluster/cluster.ts';
import type { Exit } from '../facts/facts.ts';
import { REVISION_WENT_BACK, WATCH_ENDED, WATCH_EXPIRED } from '../facts/names.ts';
import type { Observations } from '../facts/observations.ts';
import { observedTransport } from '../facts/observed-transport.ts';
import { History } from '../load/history.ts';
import { type LostWriteWindow, NumberedWriter } from '../load/numbered-writer.ts';
import { type Pace, REQUEST_TIMEOUT_MS } from '../load/pace.ts';
import { PodWriter } from '../load/pod-writer.ts';
import { Reader } from '../load/reader.ts';
import type { TrafficRequest } from '../load/traffic.ts';
import type { Member } from '../members/member.ts';
import { ModelChecker } from '../models/model-checker.ts';
import type { TimelineEvent } from '../record/event.ts';
import { type Gap, lacks } from '../record/gaps.ts';
import { actionsOf } from '../record/meanings.ts';
import { checkHistory } from './check-history.ts';
import { crashes, knowsOwnWrites } from './explained-by-faults.ts';
import { judgeInvariants } from './invariants.ts';
import type { InvariantResult, Outage } from './result.ts';
import { Watchers } from './watchers.ts';

/** The namespace of the lab's background writes. */
export const NAMESPACE = 'wherry-lab';
/** The pauses of each writer and reader, in all runs that are compared by their facts. */
const COMMON_LOAD = { writeMs: 100, readMs: 200, timeoutMs: REQUEST_TIMEOUT_MS };
/** The common load would use up most of a small share of a core, and a third of the CPU of a search among workloads. */
const LIGHT_LOAD = { writeMs: 500, readMs: 1_000, timeoutMs: REQUEST_TIMEOUT_MS };
const DIRECT_READ_MS = 200;
const WHILE_HEALTHY = 'while the control plane was known to be healthy';
const REWOUND = 'a restore took the revision back';
const NO_STORE = 'the store is out of reach';

interface Circumstances {
  /** Whether the watcher of pods may get 410. */
  readonly podsMayExpire: boolean;
  readonly slowsDown: boolean;
  readonly hasLightLoad: boolean;
  /** Whether the invariant `in-time` is checked. */
  readonly hasDeadlines: boolean;
  readonly observations: Observations;
  readonly pace: Pace;
}

/** What happened in a run, apart from the background load. */
interface Happened {
  readonly startedMs: number;
  readonly events: readonly TimelineEvent[];
  readonly outages: readonly Outage[];
  readonly exits: readonly Exit[];
  readonly visits: readonly TrafficRequest[];
  readonly forgotten: LostWriteWindow | undefined;
  readonly gaps: readonly Gap[];
  readonly endsBroken: boolean;
}

/** Runs writers, readers and watchers for a whole run, and checks the invariants against what they observed. */
export class InvariantChecker {
  readonly writer: NumberedWriter;
  readonly watchers: Watchers;
  /** Undefined unless the cluster is simulated. */
  readonly models: ModelChecker | undefined;
  readonly #podWriter: PodWriter;
  readonly #writesPodsRarely: boolean;
  readonly #pace: Pace;
  readonly #load: typeof COMMON_LOAD;
  readonly #observations: Observations;
  readonly #history: History;
  readonly #client: ApiClient;
  /** The client of the background load, whose answers are observed. */
  readonly #loadClient: ApiClient;
  readonly #readers: Reader[] = [];
  /** The clients of the readers that bypass the balancer. */
  readonly #directClients: ApiClient[] = [];
  readonly containers: ContainerRuns | undefined;
  readonly #cluster: Cluster;
  readonly #clock: Clock;

  constructor(
    cluster: Cluster,
    transport: Transport,
    clock: Clock,
    { podsMayExpire, slowsDown, hasLightLoad, hasDeadlines, observations, pace }: Circumstances,
  ) {
    this.#pace = pace;
    this.#load = hasLightLoad ? LIGHT_LOAD : COMMON_LOAD;
    // If the last write before an API server's restart is to a pod, every watch of pods resumes, and nobody lists them
    // again. Under a light load that would happen in many runs. A simulation slows these writes down by itself.
    this.#writesPodsRarely = hasLightLoad && !slowsDown;
    this.#observations = observations;
    this.#cluster = cluster;
    this.#clock = clock;
    this.#client = new ApiClient(transport);
    this.#loadClient = new ApiClient(observedTransport(transport, clock, observations));
    this.#history = new History(clock);
    this.writer = new NumberedWriter({
      client: this.#loadClient,
      clock,
      namespace: NAMESPACE,
      everyMs: this.#load.writeMs,
      timeoutMs: this.#load.timeoutMs,
      history: this.#history,
      pace,
    });
    this.#podWriter = new PodWriter(this.#client, clock, NAMESPACE);
    this.watchers = new Watchers(this.#client, clock, NAMESPACE, podsMayExpire, (isExpired) => {
      observations.note(WATCH_ENDED);
      if (isExpired) {
        observations.note(WATCH_EXPIRED);
      }
    });
    this.containers = cluster.observeContainers?.();
    this.models = cluster.internals && new ModelChecker(cluster.internals, clock, hasDeadlines);
  }

  async start(): Promise<void> {
    this.models?.start();
    const shared = {
      clock: this.#clock,
      namespace: NAMESPACE,
      writer: this.writer,
      history: this.#history,
      readers: this.#readers,
      pace: this.#pace,
      everyMs: this.#load.readMs,
      onStepBack: () => this.#observations.note(REVISION_WENT_BACK),
    };
    this.#readers.push(new Reader({ ...shared, name: 'reader', client: this.#loadClient }));
    // A stale read shows only on another API server than the writer's, and the balancer may never choose that one.
    const servers = (await this.#cluster.members()).filter(({ kind }) => kind === 'apiserver');
    const directServers = servers.length > 1 ? servers : [];
    for (const server of directServers) {
      const client = new ApiClient(await this.#cluster.connect({ server }));
      this.#directClients.push(client);
      this.#readers.push(new Reader({ ...shared, name: `reader of ${server.name}`, client, everyMs: DIRECT_READ_MS }));
    }
    await this.watchers.start();
    this.#podWriter.start(this.#pace, this.#writesPodsRarely);
    this.writer.start();
    for (const reader of this.#readers) {
      reader.start();
    }
    this.containers?.start();
  }

  /** Stops all but the watchers, which `invariants` lets catch up. */
  async stopLoad(): Promise<void> {
    await Promise.all([this.stopRequests(), this.containers?.stop()]);
  }

  /** Stops the writers and the readers. */
  async stopRequests(): Promise<void> {
    this.#pace.quicken();
    await Promise.all([this.writer, this.#podWriter, ...this.#readers].map((each) => each.stop()));
    await Promise.all(this.#directClients.splice(0).map((client) => client.close()));
  }

  /**
   * Call after `stopLoad`. An invariant that could not be checked is reported as such, with the reason, never as passed.
   */
  async invariants({
    startedMs,
    events,
    outages,
    exits,
    visits,
    forgotten,
    gaps,
    endsBroken,
  }: Happened): Promise<readonly InvariantResult[]> {
    const hasStore = (await this.#cluster.logs()).some(({ member }) => member.startsWith('store'));
    const { writer, watchers } = this;
    // Each request to such a store would wait for its timeout.
    const isStoreDown = endsBroken && !hasQuorum(await this.#cluster.members());
    const stepsBack = this.#readers.flatMap((reader) => reader.stepsBack);
    // Every watcher then misses changes, so only what the lab's watchers saw before the restore is judged.
    const rewoundMs = forgotten?.revisionGoesBack === true && stepsBack.length > 0 ? forgotten.fromMs : undefined;
    const rewound = rewoundMs === undefined ? undefined : { problems: [], unchecked: REWOUND };
    const watched =
      rewound ??
      (await watchers.check(this.models?.storedHistory ?? (isStoreDown ? failForStore : this.#cluster.storedHistory)));
    const seenBy = <T extends ApiObject>(watcher: WatchHistory<T>) =>
      withoutReplays(watcher.events).filter(({ atMs }) => rewoundMs === undefined || atMs < rewoundMs);
    const pods = seenBy(watchers.pods);
    const nodes = seenBy(watchers.nodes);
    const replicaSets = seenBy(watchers.replicaSets);
    const members = await this.#cluster.members();
    const managerKnows = knowsOwnWrites('controller-manager', outages, events, startedMs);
    const schedulerKnows = knowsOwnWrites('scheduler', outages, events, startedMs);
    const bindings = events.filter((event) => actionsOf(event)[0]?.verb === 'bind');
    const scheduled = new Set(bindings.flatMap(({ objects = [] }) => objects));
    const surplus = surplusPods(pods, replicaSets, ({ atMs }) => members.length > 0 && managerKnows(atMs));
    const misplaced = misplacedPods(
      pods,
      nodes,
      ({ key, atMs }) => scheduled.has(`pods/${key}`) && schedulerKnows(atMs),
    );
    const storedObjects = isStoreDown ? failForStore : this.#cluster.storedObjects;
    const runs = this.containers?.runs ?? [];
    const isBound = pods.some(({ object }) => (object.spec?.nodeName ?? '') !== '');
    const isDeleted = pods.some(({ type, object }) => type === 'DELETED' || object.metadata?.deletionTimestamp);
    const isAnswered = visits.some(({ answer }) => answer !== undefined);
    const hasLeader = events.some((event) => termLed(event) !== undefined);
    const incomplete = lacks(gaps, 'events') && 'the record lacks events';
    return judgeInvariants({
      ...(await checkHistory({
        history: this.#history,
        clock: this.#clock,
        read: async () =>
          storedObjects?.(`configmaps/${NAMESPACE}`) ??
          (
            await this.#client.list(resources.configmaps, { namespace: NAMESPACE })
          ).items,
        readsStore: storedObjects !== undefined,
        isForgotten: (name) => forgotten !== undefined && writer.touches(name, forgotten),
      })),
      'one-leader-per-term': {
        problems: aroundRestore(events, forgotten).flatMap(duplicateLeaders),
        unchecked: hasStore ? (incomplete ?? (hasLeader ? undefined : 'no member led')) : NO_STORE,
      },
      'same-history':
        hasStore && !isStoreDown
          ? await this.#compareMembers(rewound ? 0n : (this.#readers[0]?.revision ?? 0n), endsBroken)
          : { problems: [], unchecked: NO_STORE },
      'monotonic-resource-version':
        rewound ??
        finding(
          stepsBack,
          this.#readers.some(({ lists }) => lists > 1),
          'fewer than two lists were answered',
        ),
      'ordered-watch': watched,
      'one-node-per-pod': finding(aroundRestore(pods, forgotten).flatMap(podProblems), isBound, 'no pod was bound'),
      'one-pod-per-name': finding(overlaps(runs), runs.length > 0, 'no containers to look at'),
      'no-request-after-grace': finding(
        lateResponses(visits, pods),
        isAnswered && isDeleted,
        isAnswered ? 'no pod was deleted' : 'no traffic to pods',
      ),
      'no-surplus-pods': finding(surplus.problems, surplus.judged > 0, `no ReplicaSet got a pod ${WHILE_HEALTHY}`),
      'pods-fit-nodes': finding(
        misplaced.problems,
        misplaced.judged > 0,
        `no scheduler logged a binding ${WHILE_HEALTHY}`,
      ),
      'no-crash': finding(crashes(exits, members, outages, events), members.length > 0, 'the daemons are out of reach'),
      ...this.models?.findings(outages),
      ...(forgotten?.revisionGoesBack === true && unorderedRevisions),
    });
  }

  async #compareMembers(readRevision: bigint, endsBroken: boolean): Promise<Finding> {
    const { storeHashes } = this.#cluster;
    if (storeHashes === undefined) {
      return { problems: [], unchecked: NO_STORE };
    }
    return compareHashes(storeHashes, readRevision, this.#clock, endsBroken ? BROKEN_MS_MAX : CATCH_UP_MS_MAX);
  }
}

/** True also for a cluster whose store is not among its daemons. */
function hasQuorum(members: readonly Member[]): boolean {
  const stores = members.filter(({ kind }) => kind === 'store');
  return stores.length === 0 || 2 * stores.filter(({ state }) => state === 'running').length > stores.length;
}

const failForStore = (): Promise<never> => Promise.reject(new Error('the store has no quorum'));

const revisionWentBack: Finding = { problems: [], unchecked: 'a restore has taken the revision back' };

/** The invariants that assume that a revision is used only once. */
const unorderedRevisions = {
  linearizable: revisionWentBack,
  'same-history': revisionWentBack,
  'monotonic-resource-version': revisionWentBack,
  'ordered-watch': revisionWentBack,
};

/** A restore takes back what it forgets, such as a binding or a term, so the events before and after it are judged apart. */
function aroundRestore<T extends { readonly atMs: number }>(
  events: readonly T[],
  forgotten: LostWriteWindow | undefined,
): readonly (readonly T[])[] {
  if (forgotten === undefined) {
    return [events];
  }
  return [events.filter(({ atMs }) => atMs < forgotten.fromMs), events.filter(({ atMs }) => atMs >= forgotten.toMs)];
}

const finding = (problems: readonly string[], hasEvidence: boolean, otherwise: string): Finding => ({
  problems,
  unchecked: hasEvidence ? undefined : otherwise,
});
