// The wait that has taken most of a run's time, and whose it was.
import { ownReasons } from '../explain/own-reasons.ts';
import { NO_SETTING, sumOf } from '../explain/parts.ts';
import type { RunResult, TimePart } from '../run/result.ts';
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
  const measured = run.expectations.flatMap(({ name, parts = [] }) => {
    const foreign = parts.filter(({ reason = '' }) => !OWN_REASONS.includes(reason));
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
    return `Largest wait: not known. The record has no cause for ${share}.`;
  }
  const details = [ownerOf(largest), setting === NO_SETTING ? '' : `set by ${setting}`].filter((text) => text !== '');
  return `Largest wait: ${share}, ${reason}${details.length === 0 ? '' : ` (${details.join('; ')})`}.`;
}

/** Those within the gravest effect, if there is one. Others belong to something that has gone well. */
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
