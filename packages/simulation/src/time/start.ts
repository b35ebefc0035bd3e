// When an experiment meets its cluster. On a real one chance decides that, so here the seed does.
import { seededRandom } from '@wherry/daemon';

const DAY_MS = 24 * 3_600_000;
/**
 * The timers that run from a daemon's start and decide ordinary times repeat within this: the nodes' Leases and checks,
 * the collection of pods, and the controllers' discovery.
 */
const AGE_MS_MAX = 30_000;
/** Keeps these draws apart from those of the daemons and of the steps, which start from the seed itself. */
const OWN_SERIES = 0x5bd1_e995;

export interface Start {
  /** When the cluster starts, since midnight in UTC. */
  readonly timeOfDayMs: number;
  /** How long it has been up when an experiment begins. */
  readonly ageMs: number;
}

/** @param timeOfDay such as `02:59` or `02:59:30`; it leaves nothing to the seed */
export function startOf(seed: number, timeOfDay?: string): Start {
  if (timeOfDay !== undefined) {
    const [hours = 0, minutes = 0, seconds = 0] = timeOfDay.split(':').map(Number);
    return { timeOfDayMs: ((hours * 60 + minutes) * 60 + seconds) * 1_000, ageMs: 0 };
  }
  const random = seededRandom(seed ^ OWN_SERIES);
  return { timeOfDayMs: random.integer(DAY_MS), ageMs: random.integer(AGE_MS_MAX) };
}
