import { type ApiObject, objectKey } from '@wherry/api';
import type { Effect } from '../run/result.ts';
import type { ObjectChange } from '../steps/object-query.ts';
import { type Period, roughly } from '../story/statement.ts';

/** An effect before its step is known. */
export interface Finding extends Omit<Effect, 'step' | 'isLinked'> {
  /** The object whose write has begun it, as `resource/namespace/name`. */
  readonly object?: string;
  /** What has refused a request: the resources of which it may be an object, and the name that its manifest has. */
  readonly refuser?: { readonly resources: readonly string[]; readonly name: string };
}

/** One version of an object, for as long as it was the latest. */
export interface Version<T> extends Period {
  readonly object: T;
}

/** The versions of each object, in order. */
export function versionsOf<T extends ApiObject>(changes: readonly ObjectChange[]): readonly (readonly Version<T>[])[] {
  const byObject = Map.groupBy(changes, ({ before, after }) => (after ?? before)?.metadata?.uid);
  return [...byObject.values()].map((own) =>
    own.flatMap(({ atMs, after }, index) =>
      after === undefined ? [] : { object: after as T, fromMs: atMs, toMs: own[index + 1]?.atMs ?? Infinity },
    ),
  );
}

export const keyOf = (resource: string, object: ApiObject): string => `${resource}/${objectKey(object)}`;

/** `Deployment default/web` gives `Deployment web`. */
export const withoutDefault = (label: string): string => label.replace(' default/', ' ');

export const overlapMs = (a: Period, b: Period): number =>
  Math.max(0, Math.min(a.toMs, b.toMs) - Math.max(a.fromMs, b.fromMs));

export const totalMs = (periods: readonly Period[]): number =>
  periods.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);

/** The parts of these periods within another. Those that touch become one, which keeps the fields of the first. */
export function joinedWithin<T extends Period>(periods: readonly T[], within: Period): readonly T[] {
  const joined: T[] = [];
  for (const period of periods.filter((each) => overlapMs(each, within) > 0)) {
    const toMs = Math.min(period.toMs, within.toMs);
    const last = joined.at(-1);
    if (last?.toMs === period.fromMs) {
      joined[joined.length - 1] = { ...last, toMs };
    } else {
      joined.push({ ...period, fromMs: Math.max(period.fromMs, within.fromMs), toMs });
    }
  }
  return joined;
}

/** `for 20s`, or `for 20s, until the end` if the last of the periods lasts as long as the steps. */
export function lasting(periods: readonly Period[], main: Period): string {
  const times = periods.length > 1 ? ` in all, in ${periods.length} periods` : '';
  return `for ${roughly(totalMs(periods))}${times}${periods.at(-1)?.toMs === main.toMs ? ', until the end' : ''}`;
}

/** Returns the period from the start of the first of these periods to the end of the last. */
export const spanOf = (periods: readonly Period[]): Period => ({
  fromMs: periods[0]?.fromMs ?? 0,
  toMs: periods.at(-1)?.toMs ?? 0,
});
