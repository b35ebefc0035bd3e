import { roughly } from '@wherry/formats';
import type { TimePart } from '../run/result.ts';
import { NO_SETTING, sumOf } from './parts.ts';

/** With more parts than this, those with the same reason are added up. */
const PARTS_MAX = 10;
const SETTING_INDENT = ' '.repeat(13);
export const UNEXPLAINED = 'not known';

/** The parts as a reader gets them: in order, or if they are many, each reason once, where it first comes. */
export function shownParts(parts: readonly TimePart[]): readonly (TimePart & { readonly times: number })[] {
  const lines: TimePart[] = [];
  for (const part of parts) {
    const before = lines.at(-1);
    if (before !== undefined && wordsOf(before) === wordsOf(part)) {
      lines[lines.length - 1] = sumOf([before, part]);
    } else {
      lines.push(part);
    }
  }
  if (lines.length <= PARTS_MAX) {
    return lines.map((part) => ({ ...part, times: 1 }));
  }
  return [...Map.groupBy(lines, wordsOf).values()].map((same) => ({ ...sumOf(same), times: same.length }));
}

/** Adds up the parts that have the same wait and reason. Each sum stands where its first part stood. */
export function partsByReason(parts: readonly TimePart[]): readonly TimePart[] {
  return [...Map.groupBy(parts, (part) => `${part.wait} ${wordsOf(part)}`).values()].map(sumOf);
}

/** Adds up the parts that have the same reason, even if they belong to different waits. */
export function partsByWords(parts: readonly TimePart[]): readonly TimePart[] {
  return [...Map.groupBy(parts, wordsOf).values()].map(sumOf);
}

const wordsOf = ({ reason, setting }: TimePart): string => `${reason} ${setting}`;

/** What sets a part's length, and for one of a second or more its object. */
function settingText({ ms, setting = NO_SETTING, object }: TimePart): string {
  return [setting === NO_SETTING ? undefined : setting, ms < 1000 ? undefined : object].filter(Boolean).join(', ');
}

/** A table of the parts. A setting for which a line of `width` has no room gets a line of its own. */
export function partLines(parts: readonly TimePart[], width = Number.POSITIVE_INFINITY): readonly string[] {
  const rows = shownParts(parts).map(({ ms, reason = UNEXPLAINED, times, ...named }) => ({
    start: `${roughly(ms).padStart(9)}  ${reason}${times > 1 ? `, ${times} times` : ''}`,
    setting: settingText({ ms, ...named }),
  }));
  const column = Math.max(0, ...rows.map(({ start, setting }) => (setting === '' ? 0 : start.length))) + 2;
  return rows.flatMap(({ start, setting }) => {
    if (setting === '') {
      return start;
    }
    if (column + setting.length <= width) {
      return start.padEnd(column) + setting;
    }
    const pieces = SETTING_INDENT.length + setting.length <= width ? [setting] : setting.split(/(?<=,) /);
    return [start, ...pieces.map((piece) => SETTING_INDENT + piece)];
  });
}
