import type { ApiObject, Resource } from '@wherry/api';
import { causalChain, withCauses } from './causes.ts';
import type { TimelineEvent } from './event.ts';

/** A change to an object followed by its causes, nearest first. */
type Change = readonly TimelineEvent[];

export interface ObjectHistory {
  /** Oldest first. */
  readonly changes: readonly Change[];
}

const SHOWN = 5;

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
  if (creation === undefined) return { changes: changes.map((event) => causalChain(events, event)) };
  // Compare revisions, not times: a plan is logged when it completes, possibly after reactions to its writes.
  const later = changes.filter((change) => change !== creation && revisionOf(change) > revisionOf(creation));
  return { changes: [creation, ...later].map((event) => causalChain(events, event)) };
}

const isCreation = ({ kind, text, details = [] }: TimelineEvent, key: string): boolean =>
  kind === 'request' ? text.endsWith(`: create ${key}`) : details.some((line) => line.startsWith(`create ${key} →`));

/** An event without a revision counts as later than the creation. */
const revisionOf = ({ wrote: [revision] = [] }: TimelineEvent): number =>
  revision === undefined ? Number.MAX_SAFE_INTEGER : Number(revision);

/** Shows the creation with its full chain of causes, then the most recent changes. */
export function historyText({ changes }: ObjectHistory, all: boolean): readonly string[] {
  const [first, ...later] = changes;
  if (first === undefined) return ['The logs on this machine record no changes to it'];
  const shown = all ? later : later.slice(-SHOWN);
  const skipped = later.length - shown.length;
  return [
    'Changes:',
    ...changeText(first),
    ...(skipped === 0 ? [] : [`  … ${skipped} more (--all shows them)`]),
    ...shown.flatMap((change) => changeText(all ? change : change.slice(0, 2))),
  ];
}

const changeText = (chain: Change): readonly string[] =>
  chain.map(({ atMs, lane, kind, text }, depth) => {
    const time = new Date(atMs).toISOString().slice(11, 23);
    const who = kind === 'request' ? '' : `${lane}: `;
    return `  ${time}  ${'   '.repeat(Math.max(0, depth - 1))}${depth === 0 ? '' : '└─ because '}${who}${text}`;
  });
