import { checkStore } from '../../harness/linearizability/check-store.ts';
import { within } from '../../harness/linearizability/limits.ts';
import { hasWritten, type SeenKey, storeModel } from '../../harness/linearizability/store-model.ts';
import type { SerializableRead, Traffic } from './traffic.ts';
import type { Batch, Event } from './watching.ts';

const CHECK_MS_MAX = 60_000;

interface Watched {
  readonly name: string;
  /** The watch's start revision. */
  readonly from: number;
  readonly batches: readonly Batch[];
}

/**
 * Checks etcd's watch guarantees: events are ordered, unique and complete, those of one revision arrive together, and
 * none arrives at or below a revision that was reported complete.
 *
 * @param history all events, from revision 2 on
 */
export function checkWatch({ name, from, batches }: Watched, history: readonly Event[]): string[] {
  const due = history.filter(({ revision }) => revision >= from);
  let next = 0;
  let complete = from - 1;
  for (const { revision, events } of batches) {
    for (const event of events) {
      const told = `${name} was told ${text(event)}`;
      if (event.revision <= complete) {
        return [`${told} after everything up to ${complete}`];
      }
      if (text(event) !== text(due[next])) {
        return [`${told} where ${text(due[next])} was due`];
      }
      next += 1;
    }
    const missing = due[next];
    if (missing !== undefined && missing.revision <= revision) {
      return [`${name} was told that ${revision} is complete, without ${text(missing)}`];
    }
    // Progress notifications may repeat, also from a lagging member; events may not.
    complete = Math.max(complete, revision);
  }
  return [];
}

const text = (event: Event | undefined) =>
  event === undefined ? 'nothing' : `${event.kind} ${event.key}=${event.value}@${event.revision}`;

/** The keys that existed at a revision. */
export function stateAt(history: readonly Event[], revision: number): readonly SeenKey[] {
  const keys = new Map<string, SeenKey>();
  for (const event of history) {
    if (event.revision > revision) {
      break;
    }
    if (event.kind === 'delete') {
      keys.delete(event.key);
    } else {
      keys.set(event.key, { key: event.key, value: event.value, modRevision: event.revision });
    }
  }
  return [...keys.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
}

/** A serializable read may be stale, but must equal the state at the revision that it reports. */
export function checkSerializable(reads: readonly SerializableRead[], history: readonly Event[]): string[] {
  return reads.flatMap(({ client, revision, seen }) => {
    const [saw, was] = [seen, stateAt(history, revision)].map((keys) => JSON.stringify(keys));
    return saw === was ? [] : [`${client} read at revision ${revision}: ${saw}, there was ${was}`];
  });
}

/** Checks the clients' responses against the watch history and real time. */
export function checkTraffic({ operations, refused }: Traffic, batches: readonly Batch[]): string[] {
  const history = batches.flatMap(({ events }) => events);
  const written = new Set(history.map(({ key, value }) => `${key}=${value}`));
  const revisions = new Set(history.map(({ revision }) => revision));
  const lost = operations
    .filter(({ input, output }) => output !== undefined && hasWritten(input, output) && !revisions.has(output.revision))
    .map(({ client, input, output }) => `Lost: ${client}: ${storeModel.describe(input, output)}`);
  const undead = refused
    .flatMap(({ success, failure = [] }) => [...success, ...failure])
    .filter((action) => action.kind === 'put' && written.has(`${action.key}=${action.value}`))
    .map((action) => `Refused, yet it happened: ${JSON.stringify(action)}`);
  const events = batches.flatMap((batch) => batch.events.map((event) => ({ ...event, atMs: batch.atMs })));
  const verdict = checkStore(operations, within(CHECK_MS_MAX), events);
  return [...lost, ...undead, ...(verdict.kind === 'linearizable' ? [] : [`${verdict.kind}: ${verdict.why}`])];
}
