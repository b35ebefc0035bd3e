// Builds the record of a run by hand, for the tests of its explanation.
import { explainRun } from '../explain/explain-run.ts';
import type { PlayedRun } from '../run/played-run.ts';
import type { RunResult } from '../run/result.ts';

export const MANAGER = 'controller-manager-1';
const STORES = ['store-1', 'store-2', 'store-3'];
const lanes = [...STORES, 'apiserver-1', MANAGER, 'scheduler-1', 'kubelet-n', 'kubelet-other', 'hollow-nodes'];

type Fields = Readonly<Record<string, unknown>>;
type Logged = Fields & { readonly atMs: number; readonly text: string };

export function plan(
  atMs: number,
  controller: string,
  key: string,
  read: readonly string[],
  wrote: readonly string[],
  objects: readonly string[] = ['pods/default/a'],
): Logged {
  return {
    atMs,
    lane: MANAGER,
    kind: 'plan',
    text: `${controller} ${key}: why`,
    controller,
    key,
    read,
    wrote,
    objects,
  };
}

/** The record of a wait, logged at its start. */
export function wait(kind: string, reason: string, fromMs: number, toMs: number, fields: Fields = {}): Logged {
  const { lane = MANAGER, ...more } = fields;
  const logged = {
    id: reason,
    kind,
    reason,
    setting: `--${reason}`,
    ms: toMs - fromMs,
    leftMs: toMs - fromMs,
    ...more,
  };
  return { atMs: fromMs, lane, kind: 'other', text: 'wait', wait: logged };
}

export function request(atMs: number, user: string, path: string, more: Fields = {}): Logged {
  return {
    atMs,
    lane: 'apiserver-1',
    kind: 'request',
    text: `${user} (client): update ${path}`,
    request: { user, verb: 'update', path, receivedMs: atMs, ...more },
    ...(more['isRefused'] ? {} : { objects: [path.split('/').slice(0, 3).join('/')] }),
  };
}

export function becomes(atMs: number, lane: string, what: string): Logged {
  return { atMs, lane, kind: 'leader', text: `is ${what}`, becomes: what };
}

export function fault(
  kind: string,
  members: readonly string[],
  fromMs: number,
  toMs: number,
  more: Fields = {},
): Fields {
  return { what: `${kind} it`, kind, members, fromMs, toMs, ...more };
}

export function step(fields: Fields, startedMs: number, endedMs: number, result: Fields = {}): Fields {
  return { step: fields, result: { what: fields['kind'], startedMs, endedMs, ...result } };
}

interface Circumstances {
  readonly outages?: readonly Fields[];
  readonly steps?: readonly Fields[];
  readonly changes?: Readonly<Record<string, readonly Fields[]>>;
  readonly isOfficial?: boolean;
  readonly exits?: readonly Fields[];
  readonly writes?: Fields;
  readonly clientWaits?: readonly Fields[];
  readonly otherLanes?: readonly string[];
}

/** Explains these periods. */
export function explainedPeriods(
  events: readonly Logged[],
  periods: readonly Fields[],
  circumstances: Circumstances = {},
): RunResult {
  const { outages = [], steps = [], changes = {}, isOfficial = false, exits = [] } = circumstances;
  const { writes = { failedMs: [] }, clientWaits = [], otherLanes = [] } = circumstances;
  const expectations = periods.map(() => ({}));
  const result = { startedMs: 0, events, outages, lanes: [...lanes, ...otherLanes], exits, expectations, writes };
  const changesOf = (resource: string): readonly Fields[] => changes[resource] ?? [];
  return explainRun({ result, steps, periods, changesOf, clientWaits, isOfficial } as unknown as PlayedRun);
}

/** Explains the time from 0 to the last of the events. */
export function explained(events: readonly Logged[], circumstances: Circumstances = {}): RunResult {
  const last = events.at(-1) as Logged;
  const measured = events.with(-1, { ...last, text: `${last.text} (measured)` });
  const condition = { kind: 'event', event: 'measured', logged: true };
  const until = step({ kind: 'until', name: 'to', condition }, 0, last.atMs + 100, { momentMs: last.atMs });
  const steps = [...(circumstances.steps ?? []), until];
  return explainedPeriods(measured, [{ fromMs: 0, toMs: last.atMs, step: 'to' }], { ...circumstances, steps });
}

/** Each part of the first period as its length, and its reason if it has one. */
export function partsIn({ expectations: [first] }: RunResult): readonly (readonly (number | string)[])[] {
  return (first?.parts ?? []).map(({ ms, reason }) => (reason === undefined ? [ms] : [ms, reason]));
}

export function partsOf(events: readonly Logged[], circumstances?: Circumstances): ReturnType<typeof partsIn> {
  return partsIn(explained(events, circumstances));
}
