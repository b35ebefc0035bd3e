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

/** Formats an amount as it is written in a file: `1m30s`, `2m`, `25%`. */
export function formatAmount({ value, unit }: Amount): string {
  if (unit !== 's') {
    return `${Number(value.toPrecision(12))}${unit}`;
  }
  const text = formatDuration(Number((value * 1000).toPrecision(12)));
  return text.replace(/(?<=m)0s$/, '').replace(/(?<=h)0m$/, '');
}

/**
 * The amounts of these values in one unit; undefined unless they all have one on the same scale.
 * @param isCpu whether `10m` is known to mean thousandths, and not minutes
 */
export function amountsOf(values: readonly ParameterValue[], isCpu = false): readonly Amount[] | undefined {
  const thousandths = inThousandths(values, isCpu);
  if (thousandths !== undefined) {
    return thousandths;
  }
  const amounts = values.flatMap((value) => parseAmount(value) ?? []);
  if (amounts.length < values.length) {
    return undefined;
  }
  const units = new Set(amounts.map(({ unit }) => unit));
  return units.size === 1 ? amounts : inSmallestUnit(amounts);
}

/** `500m` is more likely CPU than minutes, and so is `50m` beside `2`. Whole numbers with an `m` are right for both. */
function inThousandths(values: readonly ParameterValue[], isCpu: boolean): readonly Amount[] | undefined {
  const texts = values.map(String);
  const withSuffix = texts.filter((text) => /^\d{1,15}m$/.test(text));
  const plain = texts.filter((text) => /^\d{1,12}(\.\d{1,3})?$/.test(text));
  const isQuantity = isCpu || plain.length > 0 || withSuffix.some((text) => Number.parseInt(text, 10) >= 100);
  if (withSuffix.length === 0 || withSuffix.length + plain.length < texts.length || !isQuantity) {
    return undefined;
  }
  const thousandthsOf = (text: string) =>
    text.endsWith('m') ? Number.parseInt(text, 10) : Math.round(1000 * Number(text));
  return texts.map((text) => ({ value: thousandthsOf(text), unit: 'm' }));
}

const unitScales = [
  { units: ['Ki', 'Mi', 'Gi'], factor: 1024 },
  { units: ['K', 'M', 'G'], factor: 1000 },
];

/** `256Mi` and `2Gi` are 256 and 2048 Mi. */
function inSmallestUnit(amounts: readonly Amount[]): readonly Amount[] | undefined {
  const scale = unitScales.find(({ units }) => amounts.every(({ unit }) => units.includes(unit)));
  const smallest = scale?.units.find((each) => amounts.some(({ unit }) => unit === each));
  if (scale === undefined || smallest === undefined) {
    return undefined;
  }
  const { units, factor } = scale;
  return amounts.map(({ value, unit }) => ({
    value: value * factor ** (units.indexOf(unit) - units.indexOf(smallest)),
    unit: smallest,
  }));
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

/** Works like `roundStep`, but with the steps of a clock. */
export function roundDurationStep(mostSeconds: number): number {
  if (mostSeconds > 3600) {
    return 3600 * roundStep(mostSeconds / 3600);
  }
  return LARGE_STEPS_SECONDS.find((step) => step <= mostSeconds) ?? roundStep(mostSeconds);
}
