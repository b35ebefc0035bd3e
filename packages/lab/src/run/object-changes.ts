import { type ApiObject, type Resource, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { ownValue } from '@wherry/formats';
import { WatchHistory } from '../checks/watch-history.ts';
import { allSteps, type Experiment, type Step } from '../experiments/experiment.ts';
import { kindOf, type StoreHistory, type Write } from '../models/history/store-history.ts';
import { objectQuery } from '../steps/conditions.ts';
import type { ObjectChange } from '../steps/object-query.ts';
import { type InvariantChecker, NAMESPACE } from './invariant-checker.ts';

type Sources = Pick<InvariantChecker, 'models' | 'watchers'>;

/** A run tells what happened to the user's objects of these resources, and to pods and ReplicaSets. */
const resourcesWithEffects = ['deployments', 'statefulsets', 'daemonsets', 'jobs', 'endpointslices', 'namespaces'];
/** A run without a step of these kinds has no objects of the user's. */
const writingKinds: readonly Step['kind'][] = ['apply', 'load', 'run', 'delete', 'drain'];

/** When objects changed: by the store's writes in a simulation, and elsewhere by the events of the lab's watches. */
export class ObjectChanges {
  readonly #sources: Sources;
  readonly #client: ApiClient;
  readonly #clock: Clock;
  /** The keys are the plural names of the resources. */
  readonly #watches: Map<string, WatchHistory<ApiObject>>;
  /** The watches that no invariant needs. */
  readonly #own: WatchHistory<ApiObject>[] = [];
  /** A change before this time may only stand for an object that already existed. */
  #completeFromMs = 0;

  constructor(sources: Sources, client: ApiClient, clock: Clock) {
    this.#sources = sources;
    this.#client = client;
    this.#clock = clock;
    const { pods, nodes, replicaSets: replicasets } = sources.watchers;
    this.#watches = new Map(Object.entries({ pods, nodes, replicasets }));
  }

  /** Watches the built-in resources of the steps whose time is measured or told, those of counts and effects, and `more`. */
  async start({ steps, expect }: Pick<Experiment, 'steps' | 'expect'>, more: readonly string[] = []): Promise<void> {
    const needed = [
      ...allSteps(steps).flatMap(datedResources),
      ...expect.flatMap(({ count }) => count?.resource ?? []),
      ...(allSteps(steps).some(({ kind }) => writingKinds.includes(kind)) ? resourcesWithEffects : []),
    ];
    const plurals = this.#sources.models === undefined ? needed : [];
    for (const plural of [...plurals, ...more]) {
      const resource = ownValue<Resource>(resources, plural);
      if (resource === undefined || this.#watches.has(plural)) {
        continue;
      }
      const watch = new WatchHistory(`the watcher of ${plural}`, this.#client, resource, this.#clock, true);
      this.#watches.set(plural, watch);
      this.#own.push(watch);
      await watch.start();
    }
    this.#completeFromMs = this.#clock.now() + 1;
  }

  async stop(): Promise<void> {
    await Promise.all(this.#own.map((watch) => watch.stop()));
  }

  get completeFromMs(): number {
    return this.#completeFromMs;
  }

  /** @returns undefined if one of the resources is not observed */
  of(plurals: readonly string[]): readonly ObjectChange[] | undefined {
    const history = this.#sources.models?.history;
    const all: (readonly ObjectChange[])[] = [];
    for (const plural of plurals) {
      const changes = history === undefined ? this.#watched(plural) : writesOf(history, plural);
      if (changes === undefined) {
        return undefined;
      }
      all.push(changes);
    }
    return all.flat().sort((a, b) => a.atMs - b.atMs);
  }

  /** In a simulation, tells whether an object has changed, other than a Lease or an object of the background load. */
  get hasChanged(): ((sinceMs: number) => boolean) | undefined {
    const { models } = this.#sources;
    return (
      models &&
      ((sinceMs) => {
        const last = models.history?.writes.findLast((write) => write.atMs < sinceMs || !isRoutine(write));
        return last !== undefined && last.atMs >= sinceMs;
      })
    );
  }

  #watched(plural: string): readonly ObjectChange[] | undefined {
    const kind = ownValue<Resource>(resources, plural)?.kind ?? '';
    const latest = new Map<string, ApiObject | undefined>();
    return this.#watches.get(plural)?.events.map(({ type, key, object, atMs, revision }) => {
      const before = latest.get(key);
      // The items of a list have no kind.
      const after = type === 'DELETED' ? undefined : { ...object, kind };
      latest.set(key, after);
      return { atMs, before, after, revision };
    });
  }
}

function datedResources(step: Step): readonly string[] {
  const isDated = step.kind === 'until' && (step.name ?? step.phase) !== undefined;
  return isDated ? (objectQuery(step.condition)?.resources ?? []) : [];
}

function writesOf(history: StoreHistory, plural: string): readonly Write[] {
  const builtIn = ownValue<Resource>(resources, plural);
  if (builtIn !== undefined) {
    return history.between(kindOf(builtIn), 0);
  }
  // A custom resource is stored below /registry/<group>/<plural>.
  return history.writes.filter(({ storeKey }) => {
    const [, , group, name] = storeKey.split('/');
    return plural === name || plural === `${name}.${group}`;
  });
}

const isRoutine = ({ storeKey, key }: Write): boolean =>
  /^\/registry\/(master)?leases\//.test(storeKey) || key.startsWith(`${NAMESPACE}/`);
