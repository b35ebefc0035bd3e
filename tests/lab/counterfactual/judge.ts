// Tests the parts of a time by playing the same seed again, without a fault or with another value of a setting.
import type { RunResult, TimePart } from '@wherry/lab';
import { type Drawn, fileOf } from './draw.ts';

/** A time that differs by less has not changed. */
const SAME_MS = 500;
/** Two runs that take equally long may differ by a period of the kubelet's lists in how they divide the time. */
const PHASE_MS = 1_100;

export type Play = (file: string) => Promise<RunResult>;

export interface Verdict {
  readonly totalMs: number;
  readonly unexplainedMs: number;
  /** Of the rest, in parts whose own fault or setting was changed. Back-offs and the like have none. */
  readonly testedMs: number;
  readonly wrong: readonly { readonly ms: number; readonly why: string }[];
}

const timeOf = ({ expectations }: RunResult) => expectations[0];
const sumMs = (parts: readonly TimePart[]) => parts.reduce((sum, { ms }) => sum + ms, 0);

/** Longer than any period that could hide the change. A retry period must stay below the deadline of its renewals. */
function enlarged(setting: string, value: number): number {
  return setting === '--leader-elect-retry-period' ? 8 : value + 40;
}

/** @returns undefined if a fault has made a step fail, so that nothing was measured */
export async function judge(drawn: Drawn, play: Play): Promise<Verdict | undefined> {
  const run = await play(fileOf(drawn));
  const { observedMs: totalMs, parts } = timeOf(run);
  if (totalMs === undefined) {
    return undefined;
  }
  const isSame = (other: RunResult) => Math.abs((timeOf(other).observedMs ?? Number.NaN) - totalMs) < SAME_MS;
  const named = Map.groupBy(withEnds(run), (part) => changeOf(part, run, drawn));
  const wrong = [];

  // What has a part moves the time.
  for (const [setting, own] of named) {
    const value = drawn.values[setting];
    const values = { ...drawn.values, [setting]: enlarged(setting, value) };
    if (value !== undefined && isSame(await play(fileOf({ ...drawn, values })))) {
      wrong.push({ ms: sumMs(own), why: `${setting} does not move the time` });
    }
  }

  // A fault that leaves the time unchanged has no part of it, and brings about no other part.
  for (const fault of drawn.faults) {
    const without = await play(fileOf({ ...drawn, faults: drawn.faults.filter((other) => other !== fault) }));
    for (const [reason, own] of isSame(without) ? Map.groupBy(parts, (part) => part.reason) : []) {
      const ms = sumMs(own) - sumMs(timeOf(without).parts.filter((part) => part.reason === reason));
      if (reason !== undefined && ms > PHASE_MS) {
        wrong.push({ ms, why: `"${reason}" comes with ${fault.note}, which does not move the time` });
      }
    }
  }
  const unexplainedMs = sumMs(parts.filter(({ reason }) => reason === undefined));
  return { totalMs, unexplainedMs, testedMs: totalMs - sumMs(named.get(undefined) ?? []), wrong };
}

function withEnds(run: RunResult): readonly (TimePart & { readonly toMs: number; readonly next?: TimePart })[] {
  const from = run.steps.find(({ name }) => name === 'from');
  let toMs = from.momentMs ?? from.endedMs;
  return timeOf(run).parts.map((part, index, all) => {
    toMs += part.ms;
    return { ...part, toMs, next: all[index + 1] };
  });
}

/** The key of `values` or the note of the fault that a part names, if the experiment can change that. */
function changeOf({ setting, object, toMs, next }, run: RunResult, drawn: Drawn): string | undefined {
  const { steps } = run;
  const { values } = drawn;
  // Two waits can end at once. The fault that follows tells which one is meant.
  if (setting === 'wait' && next?.setting === 'for') {
    return `wait for ${changeOf(next, run, drawn)}`;
  }
  if (setting === 'wait') {
    const waits = steps.filter(({ note }) => note?.startsWith('wait'));
    return waits.sort((a, b) => Math.abs(a.endedMs - toMs) - Math.abs(b.endedMs - toMs))[0].note;
  }
  if (setting === 'for' || setting === 'delay') {
    return steps.find(({ what }) => what.includes(object))?.note;
  }
  return setting in values ? setting : undefined;
}
