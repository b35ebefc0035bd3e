// The axes of a study's plots. Positions go from 0 to 1.
import { describeValue, type ParameterValue } from '../experiments/parameters.ts';
import { amountsOf, canonicalValue, roundStep } from '../study/amount.ts';

/** Values that span this factor or more get a logarithmic axis. */
const LOGARITHMIC_FACTOR_MIN = 30;
/** Closer than this on the axis, two values hide each other's dots. A search tries such values. */
const DISTANCE_MIN = 0.02;
const VALUE_STEPS_MIN = 3;

export interface Tick {
  readonly at: number;
  readonly label: string;
}

export interface ParameterScale {
  readonly kind: 'linear' | 'logarithmic' | 'even';
  /** Whether the values are amounts, so that a line may connect them. */
  readonly isOrdered: boolean;
  /** There is one tick for each distinct value, from left to right. */
  readonly ticks: readonly Tick[];
  readonly positionOf: (value: ParameterValue) => number;
}

/** @param isEven puts the values at equal distances even if they are amounts */
export function parameterScale(all: readonly ParameterValue[], isEven: boolean): ParameterScale {
  const values = [...new Map(all.map((value) => [canonicalValue(value), value])).values()];
  const amounts = amountsOf(values)?.map(({ value }) => value);
  const sorted = values
    .map((value, index) => ({ value, number: amounts?.[index] ?? index }))
    .sort((a, b) => a.number - b.number);
  const least = sorted[0]?.number ?? 0;
  const most = sorted.at(-1)?.number ?? 0;

  let kind: ParameterScale['kind'] = least > 0 && most >= LOGARITHMIC_FACTOR_MIN * least ? 'logarithmic' : 'linear';
  const place = (number: number, index: number): number => {
    switch (kind) {
      case 'even':
        return sorted.length === 1 ? 0.5 : index / (sorted.length - 1);
      case 'linear':
        return (number - least) / (most - least);
      case 'logarithmic':
        return Math.log(number / least) / Math.log(most / least);
    }
  };
  const toScale = sorted.map(({ number }, index) => place(number, index));
  const isCrowded = toScale.slice(1).some((at, index) => at - (toScale[index] ?? 0) < DISTANCE_MIN);
  const hasRoom = sorted.length * DISTANCE_MIN < 1;
  if (isEven || amounts === undefined || least === most || (isCrowded && hasRoom)) {
    kind = 'even';
  }
  const positions = new Map(sorted.map(({ value, number }, index) => [canonicalValue(value), place(number, index)]));
  const positionOf = (value: ParameterValue) => positions.get(canonicalValue(value)) ?? 0;
  const ticks = sorted.map(({ value }) => ({ at: positionOf(value), label: describeValue(value) }));
  return { kind, isOrdered: amounts !== undefined, ticks, positionOf };
}

export interface ValueScale {
  readonly ticks: readonly Tick[];
  readonly positionOf: (value: number) => number;
}

/** The scale includes zero, so that small differences look small. */
export function valueScale(values: readonly number[]): ValueScale {
  const least = values.reduce((a, b) => Math.min(a, b), 0);
  const most = values.reduce((a, b) => Math.max(a, b), 0);
  const stepMin = values.every(Number.isInteger) ? 1 : 0;
  const step = Math.max(stepMin, roundStep((most - least || 1) / VALUE_STEPS_MIN));
  const first = Math.floor(least / step);
  const last = Math.max(first + 1, Math.ceil(most / step));
  const positionOf = (value: number) => (value / step - first) / (last - first);
  const ticks = Array.from({ length: last - first + 1 }, (_, index) => {
    const value = Number(((first + index) * step).toPrecision(12));
    return { at: positionOf(value), label: value.toLocaleString('en-US', { maximumFractionDigits: 12 }) };
  });
  return { ticks, positionOf };
}
