// Values that are a count or a percentage, such as `maxSurge: 25%`.
// Upstream: k8s.io/apimachinery/pkg/util/intstr/intstr.go, GetScaledValueFromIntOrPercent.
import { percentProblems } from '../names/names.ts';

export type IntOrString = number | string;

/**
 * A number itself, or the given percentage of `total`.
 * @returns undefined for a string that is not a percentage
 */
export function scaledValue(value: IntOrString, total: number, rounding: 'up' | 'down'): number | undefined {
  if (typeof value === 'number') {
    return value;
  }
  if (percentProblems(value).length > 0) {
    return undefined;
  }
  const share = (Number(value.slice(0, -1)) * total) / 100;
  return rounding === 'up' ? Math.ceil(share) : Math.floor(share);
}

/** 25 for `25%`; undefined for numbers and other strings. */
export function percentOf(value: IntOrString): number | undefined {
  if (typeof value === 'number' || percentProblems(value).length > 0) {
    return undefined;
  }
  return Number(value.slice(0, -1));
}
