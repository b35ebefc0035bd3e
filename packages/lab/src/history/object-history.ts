import type { ApiObject, Resource } from '@wherry/api';
import { causalChain, withCauses } from '../explain/writers.ts';
import type { TimelineEvent } from '../record/event.ts';
import { type Episode, episodesOf } from './episodes.ts';

/** A change to an object followed by its causes, nearest first. */
type Change = readonly TimelineEvent[];

export interface ObjectHistory {
  /** `resource/namespace/name`. */
  readonly key: string;
  /** The writes to the object itself, oldest first. `why -o json` prints these. */
  readonly changes: readonly Change[];
  readonly episodes: readonly Episode[];
}

/** @param logged the events of all daemons' logs, after `withoutOwnRequests` */
export function objectHistory(
  logged: readonly TimelineEvent[],
  { resource }: Pick<Resource, 'resource'>,
  { metadata }: ApiObject,
): ObjectHistory {
  const events = withCauses(logged);
  const key = [resource, metadata?.namespace, metadata?.name].filter((part) => part !== undefined).join('/');
  // Exclude an earlier object of the same name, even if it was deleted within the same second.
  const createdMs = Math.floor(Date.parse(metadata?.creationTimestamp ?? '') / 1000) * 1000;
  const changes = events.filter(({ objects = [], atMs }) => objects.includes(key) && atMs >= createdMs);
  const creation = changes.findLast((change) => isCreation(change, key));
  // Compare revisions, not times: a plan is logged when it completes, possibly after reactions to its writes.
  const own =
    creation === undefined
      ? changes
      : [creation, ...changes.filter((change) => change !== creation && revisionOf(change) > revisionOf(creation))];
  return { key, changes: own.map((event) => causalChain(events, event)), episodes: episodesOf(events, key, own) };
}

const isCreation = ({ kind, text, details = [] }: TimelineEvent, key: string): boolean =>
  kind === 'request' ? text.endsWith(`: create ${key}`) : details.some((line) => line.startsWith(`create ${key} →`));

/** An event without a revision counts as later than the creation. */
const revisionOf = ({ wrote: [revision] = [] }: TimelineEvent): number =>
  revision === undefined ? Number.MAX_SAFE_INTEGER : Number(revision);
