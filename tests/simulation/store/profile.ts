import type { Random } from '@wherry/daemon';
import { CLOCK_RATE_MAX } from './checkers/lease-checker.ts';
import type { Kind } from './clients.ts';
import type { FaultKind } from './faults.ts';
import type { NetworkFaults } from './world/network.ts';

/** The parameters of a run, drawn from its seed. */
export interface Profile {
  readonly seconds: number;
  readonly founders: number;
  /** Mean time between two faults, and between two requests. */
  readonly faultEveryMs: number;
  readonly requestEveryMs: number;
  /** The relative weight of each fault; may be zero. */
  readonly faults: Readonly<Record<FaultKind, number>>;
  readonly requests: Readonly<Record<Kind, number>>;
  readonly network: NetworkFaults;
  readonly keys: number;
  readonly valueBytes: number;
  readonly snapshotCount: number;
  readonly keptEntries: number;
  /** Maximum clock drift. */
  readonly clockDrift: number;
  /** Largest latency of an ordinary disk write. */
  readonly diskMs: number;
  /** Safety must not depend on these options. */
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  readonly failures: 'upstream' | 'mitigated';
}

const faultWeights: Readonly<Record<FaultKind, number>> = {
  kill: 4,
  powerLoss: 3,
  powerLossOfAll: 1,
  killInWrite: 5,
  pause: 2,
  cut: 2,
  cutOneWay: 2,
  isolate: 2,
  badNetwork: 2,
  heal: 3,
  transfer: 2,
  storm: 3,
  burst: 3,
  addMember: 2,
  addLearner: 2,
  promote: 3,
  removeMember: 2,
  changeVoters: 2,
  slowDisk: 1,
  fullDisk: 1,
  failedSync: 2,
  damagedFile: 1,
  clockJump: 1,
};

export const requestWeights: Readonly<Record<Kind, number>> = {
  put: 8,
  delete: 2,
  swap: 4,
  several: 2,
  read: 6,
  readAll: 2,
  readPast: 1,
  compact: 0.5,
  grant: 0.7,
  keepAlive: 3,
  revoke: 0.2,
};

/** These faults and no others. */
export function only(chosen: Partial<Record<FaultKind, number>>): Readonly<Record<FaultKind, number>> {
  const none = Object.fromEntries(Object.keys(faultWeights).map((kind) => [kind, 0])) as Record<FaultKind, number>;
  return { ...none, ...chosen };
}

/**
 * Draws a profile. Most faults are enabled in only half of the runs, because faults that always occur together mask
 * each other's effects.
 */
export function drawProfile(random: Random): Profile {
  const dice = random.next();
  const one = <T>(choices: readonly T[]): T => choices[random.integer(choices.length)] as T;
  const some = <K extends string>(all: Readonly<Record<K, number>>, chance: number): Record<K, number> => {
    const chosen: Record<K, number> = { ...all };
    for (const kind of Object.keys(all) as K[]) {
      if (random.next() > chance) {
        chosen[kind] = 0;
      }
    }
    return chosen;
  };
  const isBad = random.next() < 0.3;
  // Reuses lower digits of the same random number, which do not affect the run's length.
  const percentile = Math.floor(dice * 10_000) % 100;
  return {
    seconds: dice < 0.8 ? 8 : dice < 0.95 ? 30 : 120,
    founders: one([3, 3, 3, 3, 3, 1, 2, 4, 5, 5]),
    faultEveryMs: one([300, 700, 1500, 3000]),
    requestEveryMs: one([10, 30, 30, 100]),
    faults: { ...some(faultWeights, 0.5), heal: faultWeights.heal },
    requests: { ...some(requestWeights, 0.7), put: requestWeights.put, read: requestWeights.read },
    network: {
      loss: isBad ? random.next() * 0.1 : 0,
      duplication: isBad ? random.next() * 0.1 : 0,
      truncation: random.next() < 0.3 ? random.next() : 0,
      delayMsMax: one([0.3, 1, 1, 10]),
    },
    keys: one([2, 4, 8]),
    valueBytes: one([0, 0, 0, 100, 100, 3000]),
    snapshotCount: one([10, 50, 50, 200, 10_000]),
    keptEntries: one([0, 5, 20, 100]),
    clockDrift: random.next() < 0.5 ? CLOCK_RATE_MAX - 1 : 0,
    diskMs: one([0.2, 1, 1, 5]),
    // Each is off alone in 2 % of the runs, and both in 2 %.
    preVote: percentile >= 4,
    checkQuorum: percentile < 2 || percentile >= 6,
    failures: percentile % 4 === 1 ? 'mitigated' : 'upstream',
  };
}
