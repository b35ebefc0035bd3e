import type { ApiObject, Resource } from '@wherry/api';
import { causalChain, withCauses } from '../explain/writers.ts';
import { isAuditLine } from '../record/audit-event.ts';
import type { TimelineEvent } from '../record/event.ts';
import { type Gap, gapInLog, NO_AUDIT_LOG, NO_LOGS } from '../record/gaps.ts';
import { eventsOfLogs, type LogText, parseLogEvent } from '../record/log-event.ts';
import { createsObject } from '../record/meanings.ts';
import { type Episode, episodesOf } from './episodes.ts';

/** A change to an object followed by its causes, nearest first. */
type Change = readonly TimelineEvent[];

export interface ObjectHistory {
  /** `resource/namespace/name`. */
  readonly key: string;
  /** The writes to the object itself, oldest first. `why -o json` prints these. */
  readonly changes: readonly Change[];
  readonly episodes: readonly Episode[];
  /** What the logs lack of the object's lifetime. */
  readonly gaps: readonly Gap[];
}

/** @param logs those of all daemons */
export function objectHistory(
  logs: readonly LogText[],
  { resource }: Pick<Resource, 'resource'>,
  { metadata }: ApiObject,
): ObjectHistory {
  const events = withCauses(eventsOfLogs(logs));
  const key = [resource, metadata?.namespace, metadata?.name].filter((part) => part !== undefined).join('/');
  // Exclude an earlier object of the same name, even if it was deleted within the same second.
  const createdMs = Math.floor(Date.parse(metadata?.creationTimestamp ?? '') / 1000) * 1000;
  const changes = events.filter(({ objects = [], atMs }) => objects.includes(key) && atMs >= createdMs);
  const creation = changes.findLast((change) => createsObject(change, key));
  // Compare revisions, not times: a plan is logged when it completes, possibly after reactions to its writes.
  const own =
    creation === undefined
      ? changes
      : [creation, ...changes.filter((change) => change !== creation && revisionOf(change) > revisionOf(creation))];
  const gaps = gapsSince(createdMs, logs);
  return {
    key,
    changes: own.map((event) => causalChain(events, event)),
    episodes: episodesOf(events, key, own),
    gaps: own.length === 0 && gaps.length === 0 ? [NEVER_LOGGED] : gaps,
  };
}

/** The audit policy leaves some resources out, and an API server creates some objects without a request. */
const NEVER_LOGGED: Gap = { of: ['requests'], text: 'who has created or changed it, because no log records that' };

function gapsSince(createdMs: number, logs: readonly LogText[]): readonly Gap[] {
  if (logs.length === 0) {
    return [NO_LOGS];
  }
  const gaps = logs.flatMap((log) => {
    if (log.problem !== undefined) {
      return gapInLog(log.member, `its log cannot be read: ${log.problem}`);
    }
    return log.isCut && firstMs(log) >= createdMs ? gapInLog(log.member, 'its log has dropped older lines') : [];
  });
  const isAudited = logs.some(({ lines }) => lines.some(isAuditLine));
  return isAudited ? gaps : [...gaps, NO_AUDIT_LOG];
}

function firstMs({ member, lines }: LogText): number {
  for (const line of lines) {
    const event = parseLogEvent(member, line);
    if (event !== undefined) {
      return event.atMs;
    }
  }
  return Number.POSITIVE_INFINITY;
}

/** An event without a revision counts as later than the creation. */
const revisionOf = ({ wrote: [revision] = [] }: TimelineEvent): number =>
  revision === undefined ? Number.MAX_SAFE_INTEGER : Number(revision);
