import { type ApiObject, isConditionTrue, labelsMatch, type Pod, parseLabelSelector } from '@wherry/api';
import type { CountQuery } from '../experiments/experiment.ts';
import { containsFields } from '../steps/contains-fields.ts';
import type { ObjectChange } from '../steps/object-query.ts';
import type { Point, Series } from './series.ts';

/** @param labNamespace the namespace of the lab's own objects, which count only if the query names it */
export function counterOf(query: CountQuery, labNamespace: string): (object: ApiObject) => boolean {
  const { namespace = 'default', selector = '', ready, terminating, contains = {} } = query;
  const filter = parseLabelSelector(selector);
  return (object) => {
    const { metadata = {}, status } = object as Pod;
    const own = metadata.namespace ?? '';
    const isInScope = own === '' || own === namespace || (namespace === '*' && own !== labNamespace);
    const isTerminating = metadata.deletionTimestamp !== undefined;
    const isReady = !isTerminating && isConditionTrue(status?.conditions, 'Ready');
    return (
      isInScope &&
      labelsMatch(filter, metadata.labels) &&
      isReady === (ready ?? isReady) &&
      isTerminating === (terminating ?? isTerminating) &&
      containsFields(object, contains)
    );
  };
}

/**
 * How many objects count, after each change. Changes of one millisecond are taken together, as those of a list are.
 * @param changes in order, beginning with one for each object that existed
 */
export function countSeries(changes: readonly ObjectChange[], counts: (object: ApiObject) => boolean): Series {
  const points: Point[] = [[0, 0]];
  let count = 0;
  for (const { atMs, before, after } of changes) {
    const difference = Number(after !== undefined && counts(after)) - Number(before !== undefined && counts(before));
    if (difference === 0) {
      continue;
    }
    count += difference;
    if (points.at(-1)?.[0] === atMs) {
      points.pop();
    }
    points.push([atMs, count]);
  }
  return points;
}
