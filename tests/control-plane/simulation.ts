import { resources } from '@wherry/api';
import { type Random, seededRandom } from '@wherry/daemon';
import { unmetSpecs } from '@wherry/lab';
import { Timeline, Trace } from '@wherry/simulation';
import { checkIdle } from './checkers/idle.ts';
import { watchInvariants } from './checkers/invariants.ts';
import { Faults } from './faults.ts';
import { AT_ONCE, storageClass, volume, WITH_POD } from './load/objects.ts';
import { User } from './load/user.ts';
import { type Workload, workloads } from './load/workloads.ts';
import { drawProfile, fineNetwork, fineStore, type Profile } from './profile.ts';
import { Cluster } from './world/cluster.ts';

/** Time for the cluster to start before the first fault. */
const START_MS = 6_000;
/** The cluster must converge within this time after the last fault. */
const SETTLE_MS_MAX = 400_000;
const LOOK_MS = 5_000;
const VOLUMES = 12;

export interface SimulationOptions {
  readonly profile?: Partial<Profile>;
  /** Gets each event as a line. */
  readonly print?: (line: string) => void;
}

/** The real control plane code on a simulated clock and network. The seed determines the whole run. */
export class ControlPlaneSimulation {
  readonly profile: Profile;
  readonly timeline = new Timeline(setImmediate);
  readonly trace: Trace;
  readonly random: Random;
  readonly cluster: Cluster;
  readonly faults: Faults;
  readonly #user: User;
  #isLoaded = true;

  constructor(seed: number, options: SimulationOptions = {}) {
    const { timeline } = this;
    this.trace = new Trace(timeline, options.print);
    this.random = seededRandom(seed);
    const { trace, random } = this;
    this.profile = { ...drawProfile(random), ...options.profile };
    const { apiServers, nodes } = this.profile;
    const conditions = { network: fineNetwork(), store: fineStore() };
    this.cluster = new Cluster({ timeline, random, trace, apiServers, nodes, ...conditions });
    const { cluster } = this;
    this.#user = new User({ client: cluster.users, random, timeline, trace });
    this.faults = new Faults({ timeline, random, trace, cluster, user: this.#user, weights: this.profile.faults });
    watchInvariants(cluster, timeline, this.profile.faults.deletePod > 0);
  }

  /** Runs under faults, ends them, and checks that the cluster converges to its specs and then stays idle. */
  async run(): Promise<void> {
    const { profile, random, timeline, cluster } = this;
    cluster.start();
    await timeline.advance(START_MS);
    const load = this.#load();
    Object.assign(cluster.network.conditions, profile.network);
    Object.assign(cluster.storeConditions, profile.store);
    const endMs = timeline.nowMs + profile.seconds * 1000;
    while (timeline.nowMs < endMs) {
      await timeline.advance(-Math.log(1 - random.next()) * profile.faultEveryMs);
      this.faults.inject();
    }
    this.#isLoaded = false;
    this.faults.end();
    Object.assign(cluster.network.conditions, fineNetwork());
    Object.assign(cluster.storeConditions, fineStore());
    this.trace.note([9], () => '      no more faults');
    await this.#settle(load);
    await checkIdle(cluster, timeline);
  }

  /** Runs the simulated users, each with its own workload. */
  async #load(): Promise<void> {
    const { profile, random } = this;
    const user = this.#user;
    await Promise.all([AT_ONCE, WITH_POD].map((name) => user.create(resources.storageclasses, storageClass(name))));
    const volumes = Array.from({ length: VOLUMES }, (_, i) => {
      const node = `node-${String.fromCharCode(97 + (i % profile.nodes))}-1`;
      return i % 2 === 0 ? volume(`at-once-${i}`, AT_ONCE) : volume(`with-pod-${i}`, WITH_POD, node);
    });
    volumes.push(volume('alone', AT_ONCE, undefined, 'ReadWriteOncePod'));
    await Promise.all(volumes.map((each) => user.create(resources.persistentvolumes, each)));
    const run = async ({ start, change, end }: Workload): Promise<void> => {
      await start();
      for (;;) {
        await user.wait(-Math.log(1 - random.next()) * profile.changeEveryMs);
        if (!this.#isLoaded) break;
        await change();
      }
      await end?.();
    };
    await Promise.all(profile.load.map((name) => run(workloads[name](user, 'default', name))));
  }

  async #settle(load: Promise<void>): Promise<void> {
    const { timeline, cluster } = this;
    let isLoadOver = false;
    void load.then(() => {
      isLoadOver = true;
    });
    const endMs = timeline.nowMs + SETTLE_MS_MAX;
    for (;;) {
      await timeline.advance(LOOK_MS);
      const left = isLoadOver ? unmetSpecs(cluster.truth, this.#user.wanted) : ['users are not done'];
      if (left.length === 0) return;
      if (timeline.nowMs >= endMs) throw new Error(`Not settled: ${left.slice(0, 5).join('; ')}`);
    }
  }
}
