// The wait that has taken most of a run's time, and whose it was.
import { ownReasons } from '../explain/own-reasons.ts';
import { NO_SETTING, sumOf } from '../explain/parts.ts';
import type { ExpectationResult, RunResult, TimePart } from '../run/result.ts';
import { mainPeriod } from './marked-steps.ts';
import { roughly } from './statement.ts';

/** A shorter wait is no answer to anything. */
const WAIT_MS_MIN = 500;
/** Timers do not add up to a period as the parts of a time do, so a smaller one may not be the largest. */
const TIMER_SHARE_MIN = 0.1;
const OWN_REASONS: readonly string[] = Object.values(ownReasons);

/** A part of a measured time or, in a run that measures none, a timer that one of its steps has waited for. */
interface Candidate extends TimePart {
  /** The name of the measured time. */
  readonly of?: string;
}

/** The experiment's own waits do not count, because its author knows them. */
export function largestWaitOf(run: RunResult): string | undefined {
  const explained = run.expectations.flatMap(placedParts).filter(({ reason }) => reason !== undefined);
  const measured = run.expectations.flatMap((expectation) => {
    const { name } = expectation;
    const foreign = placedParts(expectation)
      .filter(({ reason = '' }) => !OWN_REASONS.includes(reason))
      .map((part) => (part.reason === undefined ? { ms: uncoveredMs(part, explained) } : part));
    const alike = Map.groupBy(foreign, ({ reason, setting, daemon }) => `${reason} ${setting} ${daemon}`);
    return [...alike.values()].map((same): Candidate => ({ ...sumOf(same), of: name }));
  });
  const hasTimes = run.expectations.some(({ parts }) => parts !== undefined);
  const [largest] = (hasTimes ? measured : decidingTimers(run)).toSorted((a, b) => b.ms - a.ms);
  if (largest === undefined || largest.ms < WAIT_MS_MIN) {
    return undefined;
  }
  const { ms, reason, setting = NO_SETTING } = largest;
  const isOneOfSeveral = run.expectations.filter(({ parts }) => parts !== undefined).length > 1;
  const share = `${roughly(ms)}${isOneOfSeveral ? ` of “${largest.of}”` : ''}`;
  if (reason === undefined) {
    return `The largest wait is not known: the record has no cause for ${share}.`;
  }
  const details = [ownerOf(largest), setting === NO_SETTING ? '' : `set by ${setting}`].filter((text) => text !== '');
  return `The largest wait was ${share}: ${reason}${details.length === 0 ? '' : ` (${details.join('; ')})`}.`;
}

/** A part with its start, if that is known. */
type PlacedPart = TimePart & { readonly fromMs?: number };

/** Only the parts of a `time` fill its period. */
function placedParts({ measure, period, parts = [] }: ExpectationResult): readonly PlacedPart[] {
  let fromMs = measure === 'time' ? period?.fromMs : undefined;
  return parts.map((part) => {
    if (fromMs === undefined) {
      return part;
    }
    fromMs += part.ms;
    return { ...part, fromMs: fromMs - part.ms };
  });
}

/** One time may lack the cause of a wait that another time has. This is how much of a part no other one explains. */
function uncoveredMs({ ms, fromMs }: PlacedPart, explained: readonly PlacedPart[]): number {
  if (fromMs === undefined) {
    return ms;
  }
  let leftMs = ms;
  let reachedMs = fromMs;
  for (const other of explained.toSorted((a, b) => (a.fromMs ?? 0) - (b.fromMs ?? 0))) {
    const startMs = Math.max(reachedMs, other.fromMs ?? Infinity);
    const endMs = Math.min(fromMs + ms, (other.fromMs ?? 0) + other.ms);
    if (endMs > startMs) {
      leftMs -= endMs - startMs;
      reachedMs = endMs;
    }
  }
  return leftMs;
}

/**
 * Returns the deciding timers within the gravest effect, if there is one. Others belong to something that went well.
 */
function decidingTimers(run: RunResult): readonly Candidate[] {
  const { fromMs: sinceMs, toMs: untilMs } =
    run.effects.find(({ kind, fromMs, toMs }) => kind !== 'none' && kind !== 'refusal' && toMs > fromMs) ??
    mainPeriod(run);
  const timers = run.timers.filter(
    ({ hasDecided, reason, fromMs, toMs }) =>
      hasDecided && !OWN_REASONS.includes(reason) && toMs > sinceMs && fromMs < untilMs,
  );
  const candidates = timers.map(({ lane, subject, fromMs, toMs, ...named }) => ({
    ...named,
    ms: Math.min(toMs, untilMs) - Math.max(fromMs, sinceMs),
    daemon: lane,
    ...(subject !== undefined && subject !== named.watches && { object: subject }),
  }));
  return candidates.filter(({ ms }) => ms >= TIMER_SHARE_MIN * (untilMs - sinceMs));
}

function ownerOf({ daemon, controller, watches, object }: TimePart): string {
  const about = object === undefined ? [] : [`for ${object}`];
  if (watches !== undefined) {
    return `the watch of ${watches}${daemon === undefined ? '' : ` in ${daemon}`}`;
  }
  // The scheduler and the kubelet each have one controller, of their own name.
  const who = controller === undefined || daemon?.startsWith(controller) ? daemon : `the ${controller}`;
  return [...(who === undefined ? [] : [who]), ...about].join(', ');
}
