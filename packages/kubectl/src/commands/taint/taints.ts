import type { Taint } from '@wherry/api';
import { CommandError } from '../../errors/command-error.ts';

const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

export interface TaintChanges {
  readonly set: readonly Taint[];
  /** An undefined effect removes all taints with the key. */
  readonly removed: readonly { readonly key: string; readonly effect: string | undefined }[];
}

/** Parses `key=value:Effect`, `key:Effect`, `key:Effect-` and `key-`. */
export function parseTaints(args: readonly string[]): TaintChanges {
  const set: Taint[] = [];
  const removed: { key: string; effect: string | undefined }[] = [];
  for (const arg of args) {
    const isRemoval = arg.endsWith('-');
    const [left = '', effect, ...more] = (isRemoval ? arg.slice(0, -1) : arg).split(':');
    const [key = '', value, ...rest] = left.split('=');
    if (key === '' || more.length + rest.length > 0) {
      throw new CommandError(`invalid taint spec: ${arg}`);
    }
    if (effect !== undefined && !EFFECTS.includes(effect)) {
      throw new CommandError(`invalid taint effect: ${effect}, unsupported taint effect`);
    }
    if (isRemoval) {
      removed.push({ key, effect });
    } else if (effect === undefined) {
      throw new CommandError(`invalid taint spec: ${arg}`);
    } else {
      set.push({ key, effect, ...(value === undefined ? {} : { value }) });
    }
  }
  for (const [index, { key, effect }] of set.entries()) {
    if (set.slice(0, index).some((one) => one.key === key && one.effect === effect)) {
      throw new CommandError(`duplicated taints with the same key and effect: ${key}:${effect}`);
    }
    if (removed.some((one) => one.key === key && (one.effect ?? effect) === effect)) {
      throw new CommandError(
        `can not both modify and remove the following taint(s) in the same command: ${key}:${effect}`,
      );
    }
  }
  return { set, removed };
}

/** @throws CommandError if a taint to remove is missing, or a taint to set exists and `overwrite` is false */
export function changedTaints(
  node: string,
  current: readonly Taint[],
  changes: TaintChanges,
  overwrite: boolean,
): readonly Taint[] {
  const { set, removed } = changes;
  const hasSameKeyAndEffect = (a: Taint, b: Taint): boolean => a.key === b.key && a.effect === b.effect;
  if (!overwrite && current.some((taint) => set.some((added) => hasSameKeyAndEffect(added, taint)))) {
    throw new CommandError(`node ${node} already has a taint(s) with same effect(s) and --overwrite is false`);
  }
  for (const { key, effect } of removed) {
    if (!current.some((taint) => taint.key === key && (effect === undefined || taint.effect === effect))) {
      throw new CommandError(`taint "${key}${effect === undefined ? '' : `:${effect}`}" not found`);
    }
  }
  const kept = current.filter(
    (taint) =>
      !set.some((added) => hasSameKeyAndEffect(added, taint)) &&
      !removed.some(({ key, effect }) => key === taint.key && (effect === undefined || effect === taint.effect)),
  );
  return [...set, ...kept];
}
