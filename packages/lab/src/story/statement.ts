import { roughly } from '@wherry/formats';
import type { Phase } from '../experiments/experiment.ts';
import type { TimelineEvent } from '../record/event.ts';
import type { RunResult } from '../run/result.ts';

type RequestTimes = Pick<RunResult['writes'], 'acknowledgedMs' | 'failedMs'>;

/** What a story is told from. An experiment's result has it. */
export interface StoryRecord
  extends Pick<RunResult, 'startedMs' | 'endedMs' | 'steps' | 'invariants' | 'outages' | 'spans' | 'events'> {
  readonly traffic?: RequestTimes;
  /** Absent outside an experiment. */
  readonly effects?: RunResult['effects'];
  /** Absent if nothing was written to measure the API. */
  readonly writes?: RequestTimes;
  /** Every daemon of the cluster. */
  readonly lanes?: RunResult['lanes'];
  /** The times in which consistent reads failed, if they were tried. The first was sent at `fromMs`, and failed at `failedMs`. */
  readonly failedReads?: readonly (Period & { readonly failedMs?: number })[];
}

/** One line of a story. It says only what the record shows. */
export interface Statement {
  readonly phase: Phase;
  readonly atMs: number;
  /** The lane of the timeline: a daemon, `node a`, `pod a`, `writes`, `traffic` or `lab`. */
  readonly lane: string;
  readonly text: string;
  /** The statement is about the whole episode, and has no moment of its own. */
  readonly isOverall?: true;
  /** A word or two for the timeline. */
  readonly label?: string;
  /** Index of the event that shows it. */
  readonly event?: number;
}

/** The statement as a sentence that can stand without its lane. */
export function sentenceOf({ phase, lane, text }: Statement): string {
  const hasSubject =
    phase === 'fault' || ['lab', 'writes', 'reads', 'traffic'].includes(lane) || /^(The |Ready again)/.test(text);
  return hasSubject ? text : `${lane} ${text.charAt(0).toLowerCase()}${text.slice(1)}`;
}

/** A period lasts from a fault until the next fault that does not overlap it, or until the end of the run. */
export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

export const isWithin = ({ fromMs, toMs }: Period, atMs: number): boolean => atMs >= fromMs && atMs < toMs;

/** Events at most this far apart may be told in one statement. */
const CLOSE_MS = 1_000;
/** How often an episode tells the same kind of event, at different times. */
export const REPEATS_MAX = 6;

/**
 * Splits a series wherever it pauses.
 * @param items in the order of time
 */
export function closeInTime<T>(items: readonly T[], timeOf: (item: T) => number): readonly (readonly [T, ...T[]])[] {
  const groups: [T, ...T[]][] = [];
  let lastMs = Number.NEGATIVE_INFINITY;
  for (const item of items) {
    if (timeOf(item) - lastMs <= CLOSE_MS) {
      groups.at(-1)?.push(item);
    } else {
      groups.push([item]);
    }
    lastMs = timeOf(item);
  }
  return groups;
}

/** A sentence about a group of events, with the time that they took unless that is short. */
export function withDuration(sentence: string, timesMs: readonly number[]): string {
  const tookMs = (timesMs.at(-1) ?? 0) - (timesMs[0] ?? 0);
  return tookMs > CLOSE_MS ? `${sentence} This takes ${roughly(tookMs)}.` : sentence;
}

export { counted, roughly } from '@wherry/formats';

/** `a, b and c`. */
export const enumerated = (items: readonly string[]): string =>
  [items.slice(0, -1).join(', '), items.at(-1)].filter(Boolean).join(' and ');

/** `store-2` gives `store`. */
export const kindOf = (lane: string): string => lane.replace(/-\d+$/, '');

/** A controller that keeps reacting to its own writes has chains as long as the run. */
const CAUSES_MAX = 20;

/** The event and its nearest causes, as far back as the start of the period. */
export function causesIn(
  events: readonly TimelineEvent[],
  last: TimelineEvent,
  { fromMs }: Period,
): readonly TimelineEvent[] {
  const chain = new Set([last]);
  for (const { cause = -1 } of chain) {
    const next = events[cause];
    if (next !== undefined && next.atMs >= fromMs && chain.size < CAUSES_MAX) {
      chain.add(next);
    }
  }
  return [...chain];
}
