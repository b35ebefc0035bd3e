// A Job's index lists: ascending intervals such as `1,3-5`.
// Upstream: pkg/apis/batch/validation/validation.go, validateIndexesFormat.

/** The number of indexes in the list, or an error message. */
export function countIndexes(text: string, completions: number): number | string {
  if (text === '') {
    return 0;
  }
  let total = 0;
  let last = -1;
  for (const interval of text.split(',')) {
    const bounds = interval.split('-');
    if (bounds.length > 2) {
      return `the fragment "${interval}" violates the requirement that an index interval can have at most two parts separated by '-'`;
    }
    const [low = '', high = low] = bounds;
    if (!/^\d+$/.test(low) || !/^\d+$/.test(high)) {
      return `cannot convert string to integer for index: "${/^\d+$/.test(low) ? high : low}"`;
    }
    const first = Number(low);
    const end = Number(high);
    if (first >= completions) {
      return `too large index: "${low}"`;
    }
    if (first <= last) {
      return `non-increasing order, previous: ${last}, current: ${first}`;
    }
    if (end >= completions) {
      return `too large index: "${high}"`;
    }
    if (bounds.length === 2 && end <= first) {
      return `non-increasing order, previous: ${first}, current: ${end}`;
    }
    total += end - first + 1;
    last = end;
  }
  return total;
}

/** The first index that is in both lists. Malformed intervals are skipped, and reported elsewhere. */
export function firstSharedIndex(left: string, right: string): number | undefined {
  const others = intervals(right);
  for (const [low, high] of intervals(left)) {
    const other = others.find(([start, end]) => low <= end && start <= high);
    if (other !== undefined) {
      return Math.max(low, other[0]);
    }
  }
  return undefined;
}

function intervals(text: string): readonly (readonly [low: number, high: number])[] {
  return text.split(',').flatMap((interval) => {
    const [low = '', high = low, ...more] = interval.split('-');
    return /^\d+$/.test(low) && /^\d+$/.test(high) && more.length === 0 ? [[Number(low), Number(high)] as const] : [];
  });
}
