import type { Random } from '@wherry/daemon';
import type { Timeline, Trace } from '@wherry/simulation';
import { isRefusal } from '../../../packages/store/src/mvcc/refusal.ts';
import type { NodeId } from '../../../packages/store/src/raft/types.ts';
import type { Clients } from './clients.ts';
import type { Member } from './world/member.ts';
import type { Members } from './world/members.ts';
import type { Conditions } from './world/network.ts';

/** A dead member is restarted within this time. */
const DOWN_MS_MAX = 3000;
const MEMBERS_MAX = 6;

export type FaultKind = keyof Faults['kinds'];

export interface FaultParts {
  readonly timeline: Timeline;
  readonly random: Random;
  readonly trace: Trace;
  readonly network: Conditions;
  readonly cluster: Members;
  readonly clients: Clients;
  readonly weights: Readonly<Record<FaultKind, number>>;
}

/** Injects faults and operator actions. */
export class Faults {
  /** Faults injected so far. */
  count = 0;
  /** Whether dead members are restarted. */
  revives = true;
  /** Maximum additional latency of a durable write. */
  slowDiskMs = 0;
  readonly #parts: FaultParts;
  readonly #sum: number;
  #isOver = false;

  constructor(parts: FaultParts) {
    this.#parts = parts;
    this.#sum = Object.values(parts.weights).reduce((sum, weight) => sum + weight, 0);
  }

  readonly kinds = {
    kill: () => this.#kill(this.#pick(), false),
    powerLoss: () => this.#kill(this.#pick(), true),
    powerLossOfAll: () => {
      for (const member of this.#parts.cluster.members) {
        this.#kill(member, true);
      }
    },
    killInWrite: () => this.#killInWrite(this.#pick()),
    pause: () => this.#pause(this.#pick()),
    cut: () => this.#cut(true),
    cutOneWay: () => this.#cut(false),
    isolate: () => {
      const { network, cluster } = this.#parts;
      network.isolate(
        this.#pick().id,
        cluster.members.map(({ id }) => id),
      );
    },
    badNetwork: () => this.#badNetwork(),
    heal: () => this.#parts.network.heal(),
    transfer: () => this.#parts.cluster.leader?.replica.transfer(this.#pick().id),
    storm: () => this.#storm(4),
    burst: () => this.#burst(20),
    addMember: () => this.#add(false),
    addLearner: () => this.#add(true),
    promote: () => this.#promote(),
    removeMember: () => this.#remove(),
    changeVoters: () => this.#changeVoters(),
    slowDisk: () => this.#slowDisk(),
    fullDisk: () => this.#fullDisk(this.#pick()),
    failedSync: () => {
      this.#pick().disk.failingSyncs = 1;
    },
    damagedFile: () => this.#damage(this.#pick()),
    clockJump: () => {
      const { life } = this.#pick();
      if (life !== undefined) {
        life.skewMs += (this.#parts.random.next() - 0.5) * 10_000;
      }
    },
  };

  inject(): void {
    const { random, weights, trace } = this.#parts;
    let dice = random.next() * this.#sum;
    for (const [kind, weight] of Object.entries(weights) as [FaultKind, number][]) {
      dice -= weight;
      if (dice >= 0) {
        continue;
      }
      this.count++;
      trace.note([20, kind.length], () => `      ${kind}`);
      this.kinds[kind]();
      return;
    }
  }

  /** Stops injecting faults and ends the active ones. */
  end(): void {
    this.#isOver = true;
    this.slowDiskMs = 0;
    this.#parts.network.heal();
    for (const member of this.#parts.cluster.members) {
      member.disk.capacityBytes = Number.POSITIVE_INFINITY;
      member.disk.failingSyncs = 0;
      member.life?.resume();
      member.untrap();
      member.start();
    }
  }

  /** Restarts a dead member after a random delay. */
  revive(member: Member): void {
    const { timeline, random } = this.#parts;
    if (!this.revives) {
      return;
    }
    const isQuick = random.next() < 0.4;
    timeline.after(this.#isOver ? 50 : random.next() * (isQuick ? 20 : DOWN_MS_MAX), () => member.start());
  }

  #kill(member: Member, power: boolean): void {
    member.kill(power);
  }

  #killInWrite(member: Member): void {
    const power = this.#parts.random.next() < 0.7;
    member.trap(1 + this.#parts.random.integer(12), () => member.kill(power));
  }

  #pause(member: Member): void {
    const { timeline, random } = this.#parts;
    const { life } = member;
    life?.pause();
    timeline.after(random.next() ** 2 * 6000, () => life?.resume());
  }

  #cut(bothWays: boolean): void {
    const one = this.#pick();
    const other = this.#pick();
    if (one === other) {
      return;
    }
    this.#parts.network.cut(one.id, other.id);
    if (bothWays) {
      this.#parts.network.cut(other.id, one.id);
    }
  }

  #badNetwork(): void {
    const { network, random } = this.#parts;
    const delayMsMax = random.next() < 0.5 ? 100 : 5;
    network.faults = { loss: random.next() * 0.3, duplication: 0.1, truncation: random.next(), delayMsMax };
  }

  /** Kills and at once restarts members during elections, to test that their votes are durable. */
  #storm(rounds: number): void {
    const { cluster, random, timeline, clients } = this.#parts;
    if (rounds === 0 || this.#isOver) {
      return;
    }
    cluster.leader?.replica.transfer(this.#pick().id);
    timeline.after(random.next() * 25, () => {
      this.#burst(random.integer(15));
      const member = this.#pick();
      timeline.after(random.next() * 2, () => {
        member.kill(random.next() < 0.8);
        member.start();
        const [running] = cluster.running;
        if (running !== undefined) {
          clients.operate(running);
        }
        this.#storm(rounds - 1);
      });
    });
  }

  /** Sends many requests at once, so that they share one disk write. */
  #burst(count: number): void {
    const { cluster, clients } = this.#parts;
    const running = cluster.leader ?? this.#pick().running;
    if (running === undefined) {
      return;
    }
    for (let i = 0; i < count; i++) {
      clients.operate(running);
    }
  }

  #add(isLearner: boolean): void {
    const { cluster } = this.#parts;
    const { running } = this.#pick();
    const { length } = cluster.members.filter(({ isGone }) => !isGone);
    if (running !== undefined && length < MEMBERS_MAX) {
      void cluster.add(running, isLearner);
    }
  }

  #promote(): void {
    const { cluster } = this.#parts;
    const { running } = this.#pick();
    const learner = running?.replica.raft.inspect.configuration.learners[0];
    if (running !== undefined && learner !== undefined) {
      void cluster.promote(running, learner);
    }
  }

  #remove(): void {
    const { cluster } = this.#parts;
    const { running } = this.#pick();
    const target = this.#pick().id;
    if (running === undefined || cluster.isDamaged) {
      return;
    }
    void cluster.remove(running, target);
  }

  /** Changes which members are voters, directly or through a joint configuration. No member is added or removed. */
  #changeVoters(): void {
    const { cluster, random } = this.#parts;
    const { leader } = cluster;
    if (leader === undefined || cluster.isDamaged || cluster.hasTwoVoters) {
      return;
    }
    const { configuration } = leader.replica.raft.inspect;
    const kinds = ['addVoter', 'addVoter', 'addLearner'] as const;
    const transitions = ['auto', 'jointImplicit', 'jointExplicit'] as const;
    const ids = leader.replica.cluster.members.map(({ id }) => id);
    const wanted = new Set(
      Array.from({ length: 1 + random.integer(2) }, () => ids[random.integer(ids.length)] as NodeId),
    );
    const changes = [...wanted].map((id) => ({ kind: kinds[random.integer(3)] ?? 'addVoter', id }));
    const change =
      configuration.outgoing.length > 0
        ? ({ transition: 'auto', changes: [] } as const)
        : { transition: transitions[random.integer(3)] ?? 'auto', changes };
    leader.replica.reconfigure({ change, added: [] }, (outcome) => {
      const how = isRefusal(outcome) ? outcome.refused : 'done';
      this.#parts.trace.note([21, how.length], () => `      voters changed: ${how}`);
    });
  }

  #slowDisk(): void {
    const { random, timeline } = this.#parts;
    this.slowDiskMs = 10 ** (1 + random.next() * 2);
    timeline.after(random.next() * 3000, () => {
      this.slowDiskMs = 0;
    });
  }

  #fullDisk({ disk }: Member): void {
    const { random, timeline } = this.#parts;
    disk.capacityBytes = disk.usedBytes;
    timeline.after(random.next() * 5000, () => {
      disk.capacityBytes = Number.POSITIVE_INFINITY;
    });
  }

  /** Corrupts a member's disk, which it must detect. One member at a time, and only if the others have all the data. */
  #damage(member: Member): void {
    if (!this.#parts.cluster.canSpare) {
      return;
    }
    const damaged = this.#parts.random.next() < 0.5 ? member.corrupt() : member.loseEndOfLog();
    void damaged.then((isCorrupted) => {
      if (isCorrupted) {
        member.kill();
      }
    });
  }

  #pick(): Member {
    const members = this.#parts.cluster.members.filter(({ isGone }) => !isGone);
    return members[this.#parts.random.integer(members.length)] as Member;
  }
}
