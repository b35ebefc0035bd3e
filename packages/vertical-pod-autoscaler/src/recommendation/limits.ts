// Scales limits with requests, keeping their original ratio.
// Upstream: vertical-pod-autoscaler/pkg/utils/vpa/limit_and_request_scaling.go.
import { compareQuantities, formatQuantity, type LimitRange, parseQuantity } from '@wherry/api';
import type { Quantities } from '../api/types.ts';

const resources = ['cpu', 'memory'] as const;

/** The constraints of a namespace's LimitRanges; unconstrained resources are absent. */
interface Range {
  readonly min: Quantities;
  readonly max: Quantities;
  /** The limit of containers that set none. */
  readonly default: Quantities;
}

/** The constraints of type Container and of type Pod. */
export interface Ranges {
  readonly container: Range;
  readonly pod: Range;
}

/** Merges a namespace's LimitRanges, taking the strictest value of each constraint. */
export function mergeLimitRanges(ranges: readonly LimitRange[]): Ranges {
  return { container: rangeOf(ranges, 'Container'), pod: rangeOf(ranges, 'Pod') };
}

function rangeOf(ranges: readonly LimitRange[], wanted: string): Range {
  const items = ranges.flatMap(({ spec }) => spec?.limits ?? []).filter(({ type }) => type === wanted);
  const strictest = (field: keyof Range, sign: 1 | -1): Quantities => {
    const found: Record<string, string | number> = {};
    for (const [resource, amount] of items.flatMap((item) => Object.entries(item[field] ?? {}))) {
      const known = found[resource];
      if (known === undefined || compareQuantities(amount, known) * sign > 0) {
        found[resource] = amount;
      }
    }
    return found;
  };
  return { min: strictest('min', 1), max: strictest('max', -1), default: strictest('default', -1) };
}

export interface Resources {
  readonly requests?: Quantities;
  readonly limits?: Quantities;
}

/** The limits that keep their ratio to the new requests. */
export function proportionalLimits({ requests = {}, limits = {} }: Resources, wanted: Quantities, range: Range) {
  const found: Record<string, string | number> = {};
  for (const resource of resources) {
    const limit = limits[resource] ?? range.default[resource] ?? 0;
    const request = requests[resource] ?? 0;
    const next = wanted[resource] ?? 0;
    if (isZero(limit) || isZero(next)) {
      continue;
    }
    // A missing request defaults to the limit, so the ratio is 1.
    found[resource] = isZero(request) ? next : scaled(resource, limit, next, request);
  }
  return found;
}

/** The range of requests whose proportional limits stay within the LimitRange. */
export function requestBounds({ requests = {}, limits = {} }: Resources, range: Range) {
  const minimums: Record<string, string | number> = {};
  const maximums: Record<string, string | number> = {};
  for (const resource of resources) {
    const limit = limits[resource] ?? range.default[resource] ?? 0;
    const request = requests[resource] ?? 0;
    const min = range.min[resource] ?? 0;
    const max = range.max[resource] ?? 0;
    const boundary = (of: string | number) => (isZero(request) ? of : scaled(resource, request, of, limit));
    // The request itself must not be below the minimum either.
    minimums[resource] = isZero(limit) || compareQuantities(boundary(min), min) < 0 ? min : boundary(min);
    if (!isZero(limit)) {
      maximums[resource] = boundary(max);
    }
  }
  return { minimums, maximums };
}

const isZero = (amount: string | number): boolean => compareQuantities(amount, 0) === 0;

/** `amount * wanted / base`, rounded down to whole millicores or bytes. */
function scaled(resource: string, amount: string | number, wanted: string | number, base: string | number): string {
  const { nano, format } = parseQuantity(amount);
  const exact = (nano * parseQuantity(wanted).nano) / parseQuantity(base).nano;
  const unit = resource === 'cpu' ? 1_000_000n : 1_000_000_000n;
  return formatQuantity({ nano: exact - (exact % unit), format });
}
