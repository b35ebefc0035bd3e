import { registerHooks } from 'node:module';
import { ApiClient, LeaderElector, OwnWrites, WorkQueue } from '@wherry/client';
import { PodControl } from '../../../packages/controller-manager/src/clients/pod-control.ts';
import { Cluster } from '../../../packages/scheduler/src/cluster/cluster.ts';
import { VolumeReserver } from '../../../packages/scheduler/src/scheduling/volume-reserver.ts';
import type { Profile } from './profile.ts';

/** A plausible bug. `plant` injects it into this thread, before the simulation is imported. */
interface Bug {
  readonly name: string;
  readonly plant: () => void;
  /** The texts of `REVERTED_FILE` that `plant` replaces. */
  readonly replaces?: readonly string[];
  /** Restricts the runs to those that can trigger it. */
  readonly profile?: Partial<Profile>;
}

/** Replaces a method of a class with one derived from the original. */
function wrong<T extends object, K extends keyof T>(
  prototype: T,
  name: K,
  make: (right: T[K]) => T[K] & ThisType<T>,
): () => void {
  return () => {
    prototype[name] = make(prototype[name]);
  };
}

export const REVERTED_FILE = 'packages/controller-manager/src/controllers/node-lifecycle/controller.ts';

/** Changes the text of the node lifecycle controller as it is loaded, because its methods are private. */
function reverted(edits: Readonly<Record<string, string>>): Pick<Bug, 'plant' | 'replaces'> {
  const load = (url, context, nextLoad) => {
    const loaded = nextLoad(url, context);
    if (!url.endsWith(REVERTED_FILE)) {
      return loaded;
    }
    let source = String(loaded.source);
    for (const [fixed, before] of Object.entries(edits)) {
      if (!source.includes(fixed)) {
        throw new Error(`Cannot plant the bug: ${url} no longer has "${fixed}"`);
      }
      source = source.replace(fixed, before);
    }
    return { ...loaded, source };
  };
  return { plant: () => void registerHooks({ load }), replaces: Object.keys(edits) };
}

export const bugs: readonly Bug[] = [
  {
    name: 'plans are made before the caches show what was written',
    plant: wrong(OwnWrites.prototype, 'settled', () => () => true),
  },
  {
    name: 'a placed pod takes no room before the API server confirms it',
    plant: wrong(Cluster.prototype, 'assume', () => () => undefined),
    profile: { load: ['turns'] },
  },
  {
    name: 'every candidate acquires the lease',
    plant: wrong(LeaderElector.prototype, 'run', () => (_scope, lead) => lead()),
  },
  {
    name: 'a leader that has lost its lease goes on',
    plant: wrong(
      LeaderElector.prototype,
      'run',
      (right) =>
        function (this: LeaderElector, scope, lead) {
          right.call(this, scope, lead, () => undefined);
        },
    ),
    profile: { faults: { cutOff: 1 }, faultEveryMs: 5_000 },
  },
  {
    name: 'pods are bound before they have their volumes',
    plant: wrong(VolumeReserver.prototype, 'reserve', () => () => undefined),
    profile: { load: ['db'] },
  },
  {
    name: 'a status overwrites whatever was written since it was made',
    plant: wrong(
      ApiClient.prototype,
      'update',
      (right) =>
        function (this: ApiClient, resource, object, options = {}) {
          const { resourceVersion: _, ...metadata } = object.metadata ?? {};
          const meant = options.subresource === 'status' ? { ...object, metadata } : object;
          return right.call(this, resource, meant, options) as never;
        },
    ),
  },
  {
    name: 'a key that changes while it is worked on is not looked at again',
    plant: wrong(
      WorkQueue.prototype,
      'add',
      (right) =>
        function (this: WorkQueue, key) {
          const isBeingProcessed = this.addedMs(key) !== undefined;
          if (!isBeingProcessed) {
            right.call(this, key);
          }
        },
    ),
  },
  {
    name: 'a pod of a Job is counted, and still held',
    plant: wrong(
      PodControl.prototype,
      'patch',
      (right) =>
        async function (this: PodControl, sync, pod, verb, patch, subresource) {
          if (verb !== 'release-finalizer') {
            await right.call(this, sync, pod, verb, patch, subresource);
          }
        },
    ),
    profile: { load: ['job'] },
  },
  {
    name: 'nodes are judged by a stale cache of Leases',
    ...reverted({ 'this.#skipped = await leaseCheck.skipped(nodes, signal);': '' }),
    profile: { faults: { apiOutage: 1, touch: 3 }, leaderLeaseSeconds: 45, failures: 'upstream' },
  },
  {
    name: 'a silent node is tainted under the zone states of the pass before',
    ...reverted({
      "({ metadata }) => !unready.has(metadata?.name ?? '')":
        "({ status }) => isConditionTrue(status?.conditions, 'Ready')",
      'if (!this.#unready.has(node.metadata.name))': 'if (false)',
    }),
    profile: { faults: { cutOffAllNodes: 1, touch: 3 } },
  },
];
