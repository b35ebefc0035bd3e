// When a condition on objects became true, by the changes of those objects.
import { type ApiObject, labelsMatch, objectKey, parseLabelSelector } from '@wherry/api';

/** One write of an object. It created the object if it has no `before`, and removed it if it has no `after`. */
export interface ObjectChange {
  readonly atMs: number;
  readonly before: ApiObject | undefined;
  readonly after: ApiObject | undefined;
  /** The revision of the write, even if the write has removed the object. */
  readonly revision?: bigint | number;
}

/** A condition as a function of the objects that it looks at. */
export interface ObjectQuery {
  /** Plurals. That of a custom resource may end in its group. */
  readonly resources: readonly string[];
  selects(object: ApiObject): boolean;
  holds(selected: readonly ApiObject[]): boolean;
}

export interface Selection {
  readonly namespace: string;
  readonly labelSelector: string;
}

export function selecting({ namespace, labelSelector }: Selection): ObjectQuery['selects'] {
  return ({ metadata }) =>
    metadata?.namespace === namespace && labelsMatch(parseLabelSelector(labelSelector), metadata.labels);
}

/**
 * The time of the change since which a query has held.
 * @param changes in order, beginning with one for each object that existed
 * @returns undefined if it does not hold after the last change, or has held before the first
 */
export function heldSinceMs(query: ObjectQuery, changes: readonly ObjectChange[]): number | undefined {
  const selected = new Map<string, ApiObject>();
  const isSelected = (object: ApiObject | undefined): object is ApiObject =>
    object !== undefined && query.selects(object);
  const replace = (old: ApiObject | undefined, next: ApiObject | undefined): void => {
    if (old !== undefined) {
      selected.delete(keyOf(old));
    }
    if (isSelected(next)) {
      selected.set(keyOf(next), next);
    }
  };
  const holds = () => query.holds([...selected.values()]);

  const relevant = changes.filter(({ before, after }) => isSelected(before) || isSelected(after));
  for (const { before, after } of relevant) {
    replace(before, after);
  }
  if (!holds()) {
    return undefined;
  }
  for (const { atMs, before, after } of relevant.toReversed()) {
    replace(after, before);
    if (!holds()) {
      return atMs;
    }
  }
  return undefined;
}

const keyOf = (object: ApiObject): string => `${object.kind}/${objectKey(object)}`;
