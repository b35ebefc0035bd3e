import { only, type Profile } from './profile.ts';
import { StoreSimulation } from './simulation.ts';
import type { Member, Running } from './world/member.ts';
import { noFaults } from './world/network.ts';

/** A scripted sequence of events that random runs rarely produce. Throws if an invariant is violated. */
export type Scenario = (seed: number) => Promise<void>;

const calm: Partial<Profile> = {
  founders: 3,
  faults: only({}),
  network: noFaults,
  clockDrift: 0,
  diskMs: 0.2,
  valueBytes: 0,
  snapshotCount: 10_000,
  preVote: true,
  checkQuorum: true,
  failures: 'upstream',
};

/** A cluster with no faults other than the scenario's. */
export class Stage extends StoreSimulation {
  constructor(seed: number, profile: Partial<Profile> = {}) {
    super(seed, { profile: { ...calm, ...profile } });
    this.faults.revives = false;
  }

  async until<T>(what: string, found: () => T | undefined): Promise<T> {
    for (let waited = 0; waited < 20_000; waited++) {
      const value = found();
      if (value !== undefined) {
        return value;
      }
      await this.advance(1);
    }
    throw new Error(`Waited in vain for ${what}`);
  }

  /** Starts the cluster, and returns its first leader and the followers. */
  async begin(): Promise<{ readonly leader: Member; readonly followers: readonly Member[] }> {
    this.start();
    const leader = await this.leaderAmong(this.cluster.members);
    await this.advance(1000);
    return { leader, followers: this.cluster.members.filter((member) => member !== leader) };
  }

  leaderAmong(members: readonly Member[]): Promise<Member> {
    return this.until('a leader', () => members.find(({ running }) => running?.replica.isLeader === true));
  }

  write(member: Member, count: number): void {
    for (let i = 0; i < count; i++) {
      this.clients.put(member.running as Running);
    }
  }

  /** Ends the scenario's faults and runs the final checks. */
  override async finish(): Promise<void> {
    this.faults.revives = true;
    await super.finish();
  }
}
