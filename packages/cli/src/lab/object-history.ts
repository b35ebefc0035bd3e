import type { ApiObject, Resource } from '@wherry/api';
import { causalChain, readLogs, type TimelineEvent, withCauses } from '@wherry/lab';
import type { ClusterLayout } from '../cluster/layout.ts';
import { logsOf } from './lab-cluster.ts';

/** A change of an object, and what led to it, nearest first. */
export type Change = readonly TimelineEvent[];

const SHOWN = 5;

/**
 * Who changed an object, oldest first, as the logs of this machine's daemons tell.
 * @param layout undefined for a cluster whose daemons run elsewhere
 */
export async function historyOf(
  layout: ClusterLayout | undefined,
  { resource }: Pick<Resource, 'resource'>,
  { metadata }: ApiObject,
): Promise<readonly Change[]> {
  if (layout === undefined) return [];
  const events = withCauses(await readLogs(logsOf(layout)));
  const key = [resource, metadata?.namespace, metadata?.name].filter((part) => part !== undefined).join('/');
  // One that had its name before was another object, even if it went in the same second.
  const madeMs = Math.floor(Date.parse(metadata?.creationTimestamp ?? '') / 1000) * 1000;
  const changes = events.filter(({ objects = [], atMs }) => objects.includes(key) && atMs >= madeMs);
  const creation = changes.findLast((change) => isCreation(change, key));
  if (creation === undefined) return changes.map((event) => causalChain(events, event));
  // A decision is told when all of it is done: others may have answered the object's creation by then.
  const later = changes.filter((change) => change !== creation && revisionOf(change) > revisionOf(creation));
  return [creation, ...later].map((event) => causalChain(events, event));
}

const isCreation = ({ kind, text, details = [] }: TimelineEvent, key: string): boolean =>
  kind === 'request' ? text.endsWith(`: create ${key}`) : details.some((line) => line.startsWith(`create ${key} →`));

/** Of what has none, nobody knows whether it came first. */
const revisionOf = ({ wrote: [revision] = [] }: TimelineEvent): number =>
  revision === undefined ? Number.MAX_SAFE_INTEGER : Number(revision);

/** The first change with its whole story, for that is why the object is there; of the others the latest. */
export function historyText(history: readonly Change[], all: boolean): readonly string[] {
  const [first, ...later] = history;
  if (first === undefined) return ['The logs on this machine tell nothing of its changes'];
  const shown = all ? later : later.slice(-SHOWN);
  const skipped = later.length - shown.length;
  return [
    'Changes:',
    ...changeText(first),
    ...(skipped === 0 ? [] : [`  … ${skipped} more (--all shows them)`]),
    ...shown.flatMap((change) => changeText(all ? change : change.slice(0, 2))),
  ];
}

const changeText = (story: Change): readonly string[] =>
  story.map(({ atMs, lane, kind, text }, depth) => {
    const time = new Date(atMs).toISOString().slice(11, 23);
    const who = kind === 'request' ? '' : `${lane}: `;
    return `  ${time}  ${'   '.repeat(Math.max(0, depth - 1))}${depth === 0 ? '' : '└─ because '}${who}${text}`;
  });
