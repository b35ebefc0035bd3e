import { ApiClient, LeaderElector, OwnWrites, WorkQueue } from '@wherry/client';
import { PodControl } from '../../packages/controller-manager/src/clients/pod-control.ts';
import { Cluster } from '../../packages/scheduler/src/cluster/cluster.ts';
import { VolumeReserver } from '../../packages/scheduler/src/scheduling/volume-reserver.ts';
import { onlyCuts, type Profile } from './profile.ts';
import { runSeed } from './run-seed.ts';

/** A plausible bug. `plant` injects it and returns a function that removes it. */
interface Bug {
  readonly name: string;
  readonly plant: () => () => void;
  /** Restricts the runs to those that can trigger it. */
  readonly profile?: Partial<Profile>;
}

/** Replaces a method of a class with one derived from the original. */
function wrong<T extends object, K extends keyof T>(
  prototype: T,
  name: K,
  make: (right: T[K]) => T[K] & ThisType<T>,
): () => () => void {
  return () => {
    const right = prototype[name];
    prototype[name] = make(right);
    return () => {
      prototype[name] = right;
    };
  };
}

const bugs: readonly Bug[] = [
  {
    name: 'plans are made before the caches show what was written',
    plant: wrong(OwnWrites.prototype, 'settled', () => () => true),
  },
  {
    name: 'a placed pod takes no room before the API server confirms it',
    plant: wrong(Cluster.prototype, 'assume', () => () => undefined),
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
    profile: { faults: onlyCuts, faultEveryMs: 5_000 },
  },
  {
    name: 'pods are bound before they have their volumes',
    plant: wrong(VolumeReserver.prototype, 'reserve', () => () => undefined),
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
      'done',
      (right) =>
        function (this: WorkQueue, key) {
          const { add } = this;
          this.add = () => undefined;
          right.call(this, key);
          this.add = add;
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
          if (verb !== 'release-finalizer') await right.call(this, sync, pod, verb, patch, subresource);
        },
    ),
  },
];

/** A bug must be detected within this many runs. */
const RUNS_MAX = 12;

export interface Hunt {
  readonly name: string;
  /** Runs until it was detected. */
  readonly runs: number;
  /** The checkers' message; undefined if the bug went undetected. */
  readonly failure: string | undefined;
}

/**
 * Injects a bug and runs seeds until it is detected.
 * @throws RangeError if `index` is out of range
 */
export async function hunt(index: number): Promise<Hunt> {
  const bug = bugs[index];
  if (bug === undefined) throw new RangeError(`There are ${bugs.length} mistakes, not ${index + 1}`);
  const { name, profile = {} } = bug;
  const undo = bug.plant();
  try {
    for (let runs = 1; ; runs++) {
      const { failure } = await runSeed(runs, { profile });
      if (failure !== undefined || runs === RUNS_MAX) return { name, runs, failure };
    }
  } finally {
    undo();
  }
}
