import { resources } from '@wherry/api';
import { ApiClient } from '@wherry/client';
import { seededRandom } from '@wherry/daemon';
import { unmetSpecs } from '@wherry/lab';
import { SimulatedCluster } from '@wherry/simulation';
import { leaks } from './checkers/allocations.ts';
import { checkIdle } from './checkers/idle.ts';
import { watchInvariants } from './checkers/invariants.ts';
import { orphans } from './checkers/orphans.ts';
import { checkPlans } from './checkers/plans.ts';
import { Faults } from './faults.ts';
import { AT_ONCE, storageClass, volume, WITH_POD } from './load/objects.ts';
import { User } from './load/user.ts';
import { type Workload, workloads } from './load/workloads.ts';
import { drawProfile, type Profile, settingsOf } from './profile.ts';
import { Requests } from './requests.ts';
import { StoredObjects } from './stored-objects.ts';

/** The cluster must converge within this time after the last fault. */
const SETTLE_MS_MAX = 400_000;
const LOOK_MS = 5_000;
const VOLUMES = 12;

export interface SimulationOptions {
  readonly profile?: Partial<Profile>;
  /** Gets each event as a line. */
  readonly print?: (line: string) => void;
}

/** A simulated cluster under random load and faults. The seed determines the whole run. */
export class ControlPlaneSimulation {
  readonly profile: Profile;
  readonly cluster: SimulatedCluster;
  readonly requests: Requests;
  readonly faults: Faults;
  readonly #stored: StoredObjects;
  readonly #user: User;
  #isLoaded = true;

  constructor(seed: number, { profile, print }: SimulationOptions = {}) {
    this.profile = { ...drawProfile(seededRandom(seed)), ...profile };
    this.cluster = new SimulatedCluster({ ...settingsOf(this.profile), seed, nextTurn: setImmediate, print });
    this.requests = new Requests(this.cluster.world);
    this.#stored = new StoredObjects(this.cluster);
    const { cluster, requests } = this;
    const { timeline, random, trace } = cluster.world;
    this.#user = new User({ client: new ApiClient(cluster.transport()), random, timeline, trace });
    const parts = { cluster, requests, stored: this.#stored };
    this.faults = new Faults({ ...parts, user: this.#user, weights: this.profile.faults });
    watchInvariants({ ...parts, deletesPods: this.profile.faults.deletePod !== undefined });
  }

  /** Runs under faults, ends them, and checks that the cluster converges to its specs and then stays idle. */
  async run(): Promise<void> {
    const { profile, cluster, requests } = this;
    const { timeline, random, trace, network } = cluster.world;
    await cluster.run(cluster.up());
    const load = this.#load();
    const { latencyMs } = network;
    network.latencyMs = () => random.next() * profile.latencyMsMax;
    requests.worsen(profile.requests);
    const lag = { kind: 'cache', lagMs: profile.cacheLagMs } as const;
    cluster.process('apiserver-1').host?.linkFaults.add(lag, 'the profile', profile.seconds * 1000);
    const endMs = timeline.nowMs + profile.seconds * 1000;
    while (timeline.nowMs < endMs) {
      await cluster.advance(this.#user.around(profile.faultEveryMs));
      this.faults.inject();
    }
    this.#isLoaded = false;
    this.faults.end();
    network.latencyMs = latencyMs;
    requests.conditions = undefined;
    trace.line('no more faults');
    if (profile.settles) {
      await this.#settle(load);
    }
    checkPlans(cluster, this.#stored);
  }

  /** Runs the simulated users, each with its own workload. */
  async #load(): Promise<void> {
    const { profile } = this;
    const user = this.#user;
    await Promise.all([AT_ONCE, WITH_POD].map((name) => user.create(resources.storageclasses, storageClass(name))));
    const volumes = Array.from({ length: VOLUMES }, (_, i) => {
      const node = `node-${1 + (i % profile.nodes)}`;
      return i % 2 === 0 ? volume(`at-once-${i}`, AT_ONCE) : volume(`with-pod-${i}`, WITH_POD, node);
    });
    volumes.push(volume('alone', AT_ONCE, undefined, 'ReadWriteOncePod'));
    await Promise.all(volumes.map((each) => user.create(resources.persistentvolumes, each)));
    const run = async ({ start, change, end }: Workload): Promise<void> => {
      await start();
      for (;;) {
        await user.wait(user.around(profile.changeEveryMs));
        if (!this.#isLoaded) {
          break;
        }
        await change();
      }
      await end?.();
    };
    await Promise.all(profile.load.map((name) => run(workloads[name](user, 'default', name))));
  }

  async #settle(load: Promise<void>): Promise<void> {
    const stored = this.#stored;
    let isLoadOver = false;
    void load.then(() => {
      isLoadOver = true;
    });
    await this.#until(async () =>
      isLoadOver ? [...unmetSpecs(stored, this.#user.wanted), ...(await orphans(stored))] : ['users are not done'],
    );
    await checkIdle(stored, this.cluster.world.timeline);
    await this.#until(async () => leaks(this.cluster, stored));
  }

  async #until(problems: () => Promise<readonly string[]>): Promise<void> {
    const { cluster } = this;
    for (let waitedMs = 0; ; waitedMs += LOOK_MS) {
      await cluster.advance(LOOK_MS);
      const left = await problems();
      if (left.length === 0) {
        return;
      }
      if (waitedMs >= SETTLE_MS_MAX) {
        throw new Error(`Not settled: ${left.slice(0, 5).join('; ')}`);
      }
    }
  }
}
