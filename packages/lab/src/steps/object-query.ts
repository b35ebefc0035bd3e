// When a condition on objects became true, by the changes of those objects.
import {
  type ApiObject,
  type EndpointSlice,
  labelsMatch,
  type Node,
  objectKey,
  type Pod,
  parseLabelSelector,
} from '@wherry/api';
import { settledResources } from '../checks/settled.ts';
import type { Condition } from '../experiments/experiment.ts';
import { judgeEndpoints, judgeNode, judgeObject, judgePods, slicesOf, unmetSpecsOf } from './judge-objects.ts';

/** One write of an object. It created the object if it has no `before`, and removed it if it has no `after`. */
export interface ObjectChange {
  readonly atMs: number;
  readonly before: ApiObject | undefined;
  readonly after: ApiObject | undefined;
  /** That of the write, also if it has removed the object. */
  readonly revision?: bigint | number;
}

/** A condition as a function of the objects that it looks at. */
export interface ObjectQuery {
  /** Plurals. That of a custom resource may end in its group. */
  readonly resources: readonly string[];
  selects(object: ApiObject): boolean;
  holds(selected: readonly ApiObject[]): boolean;
}

/** @returns undefined for a condition that is not about objects */
export function objectQuery(condition: Condition): ObjectQuery | undefined {
  if ('node' in condition) {
    return {
      resources: ['nodes'],
      selects: ({ metadata }) => metadata?.name === condition.node,
      holds: ([node]) => node !== undefined && judgeNode(condition, node as Node) === true,
    };
  }
  if ('pods' in condition) {
    return {
      resources: ['pods'],
      selects: selecting({ namespace: condition.namespace ?? 'default', labelSelector: condition.pods }),
      holds: (pods) => judgePods(condition, pods as Pod[]) === true,
    };
  }
  if ('endpoints' in condition) {
    return {
      resources: ['endpointslices'],
      selects: selecting(slicesOf(condition.endpoints)),
      holds: (slices) => judgeEndpoints(condition, slices as EndpointSlice[]) === true,
    };
  }
  if ('object' in condition) {
    const [plural = '', first = '', second] = condition.object.split('/');
    const keys = second === undefined ? [first, `default/${first}`] : [second, `${first}/${second}`];
    return {
      resources: [plural],
      selects: (object) => keys.includes(objectKey(object)),
      holds: ([object]) => judgeObject(condition, object) === true,
    };
  }
  if ('workloads' in condition) {
    // It also depends on the faults, so `recoveredMs` dates it.
    return { resources: ['pods'], selects: () => true, holds: () => false };
  }
  if ('settled' in condition) {
    return {
      resources: settledResources.map(({ resource }) => resource),
      selects: ({ kind, metadata }) => kind === 'Node' || (metadata?.namespace ?? metadata?.name) === condition.settled,
      holds: (objects) => unmetSpecsOf(objects).length === 0,
    };
  }
  return undefined;
}

function selecting({ namespace, labelSelector }: ReturnType<typeof slicesOf>): ObjectQuery['selects'] {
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
