// Values of parameters that lie on a scale: durations, and numbers with or without a unit.
import { formatDuration, parseDuration } from '@wherry/formats';
import type { ParameterValue } from '../experiments/parameters.ts';

export interface Amount {
  readonly value: number;
  /** `s` for any duration, which is then in seconds. Otherwise what follows the number, such as `%`, `Mi` or nothing. */
  readonly unit: string;
}

export function parseAmount(given: ParameterValue): Amount | undefined {
  const text = String(given);
  const durationMs = /[smh]$/.test(text) ? parseDuration(text) : undefined;
  if (durationMs !== undefined) {
    return { value: durationMs / 1000, unit: 's' };
  }
  const [, digits, unit = ''] = /^(-?\d{1,15}(?:\.\d+)?)(%|[KMG]i?)?$/.exec(text) ?? [];
  return digits === undefined ? undefined : { value: Number(digits), unit };
}

/** As a file takes it: `1m30s`, `2m`, `25%`. */
export function formatAmount({ value, unit }: Amount): string {
  if (unit !== 's') {
    return `${Number(value.toPrecision(12))}${unit}`;
  }
  const text = formatDuration(Number((value * 1000).toPrecision(12)));
  return text.replace(/(?<=m)0s$/, '').replace(/(?<=h)0m$/, '');
}

/** The amounts of these values; undefined unless they all have one, and in the same unit. */
export function amountsOf(values: readonly ParameterValue[]): readonly Amount[] | undefined {
  // `500m` is more likely CPU than minutes. Whole numbers with an `m` are right for both.
  const thousandths = values.map((value) => Number(/^(\d+)m$/.exec(String(value))?.[1]));
  if (Math.max(...thousandths) >= 100) {
    return thousandths.map((value) => ({ value, unit: 'm' }));
  }
  const amounts = values.flatMap((value) => parseAmount(value) ?? []);
  const units = new Set(amounts.map(({ unit }) => unit));
  return amounts.length === values.length && units.size === 1 ? amounts : undefined;
}

/** Equal for two spellings of one duration, such as `60s` and `1m`. */
export function canonicalValue(value: ParameterValue): string {
  const amount = parseAmount(value);
  return amount?.unit === 's' ? formatAmount(amount) : String(value);
}

/** The largest of 1, 2 and 5 times a power of ten that is at most `most`. */
export function roundStep(most: number): number {
  const power = 10 ** Math.floor(Math.log10(most) + 1e-9);
  const factor = [5, 2].find((each) => each * power <= most * (1 + 1e-9)) ?? 1;
  return factor * power;
}

const LARGE_STEPS_SECONDS = [3600, 1800, 600, 300, 120, 60, 30, 15];

/** As `roundStep`, but with the steps of a clock. */
export function roundDurationStep(mostSeconds: number): number {
  if (mostSeconds > 3600) {
    return 3600 * roundStep(mostSeconds / 3600);
  }
  return LARGE_STEPS_SECONDS.find((step) => step <= mostSeconds) ?? roundStep(mostSeconds);
}
