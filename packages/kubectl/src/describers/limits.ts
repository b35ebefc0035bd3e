import { type LimitRange, parseQuantity, quantityOf, quantityValue, type ResourceQuota } from '@wherry/api';
import { type Describer, describeName } from './describer.ts';
import { type Outline, sortedEntries } from './outline.ts';

export const limitHeading = [
  'Type',
  'Resource',
  'Min',
  'Max',
  'Default Request',
  'Default Limit',
  'Max Limit/Request Ratio',
];

/** A row for each resource that a range limits. */
export function limitRows(ranges: readonly LimitRange[]): readonly (readonly string[])[] {
  return ranges
    .flatMap(({ spec }) => spec?.limits ?? [])
    .flatMap(({ type, min, max, default: limit, defaultRequest, maxLimitRequestRatio }) => {
      const lists = [min, max, defaultRequest, limit, maxLimitRequestRatio];
      const names = new Set(lists.flatMap((list) => Object.keys(list ?? {})));
      return [...names].sort().map((name) => [type, name, ...lists.map((list) => list?.[name] ?? '-')]);
    });
}

export const describeLimitRange: Describer<LimitRange> = (range, outline) => {
  describeName(outline, range).rows(limitHeading, limitRows([range]));
};

const scopeMeanings: Readonly<Record<string, string>> = {
  Terminating:
    'Matches all pods that have an active deadline. These pods have a limited lifespan on a node before being actively terminated by the system.',
  NotTerminating:
    'Matches all pods that do not have an active deadline. These pods usually include long running pods whose container command is not expected to terminate.',
  BestEffort:
    'Matches all pods that do not have resource requirements set. These pods have a best effort quality of service.',
  NotBestEffort:
    'Matches all pods that have at least one resource requirement set. These pods have a burstable or guaranteed quality of service.',
};

export function describeScopes(outline: Outline, { spec }: ResourceQuota, bullet: string): void {
  const scopes = (spec?.scopes ?? []).toSorted();
  if (scopes.length > 0) {
    outline.field('Scopes', scopes.join(', '));
  }
  for (const scope of scopes) {
    const meaning = scopeMeanings[scope];
    if (meaning !== undefined) {
      outline.row(`${bullet} ${meaning}`);
    }
  }
}

export const describeQuota: Describer<ResourceQuota> = (quota, outline) => {
  describeScopes(describeName(outline, quota), quota, ' *');
  const { hard = {}, used = {} } = quota.status ?? {};
  const rows = sortedEntries(hard).map(([name, limit]) => [name, inFormatOf(limit, used[name] ?? '0'), limit]);
  outline.rows(['Resource', 'Used', 'Hard'], rows);
};

/** Returns the amount in the format of `model`, so that the reader need not compare `1Gi` with `536870912`. */
function inFormatOf(model: string, amount: string): string {
  const { format } = parseQuantity(model);
  return parseQuantity(amount).format === format ? amount : quantityOf(quantityValue(amount), format);
}
