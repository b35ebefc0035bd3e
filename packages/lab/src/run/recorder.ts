import type { DaemonLog, ExperimentCluster } from '../cluster/experiment-cluster.ts';
import { inOrderOfTime, type TimelineEvent } from '../record/event.ts';
import { parseLogEvent } from '../record/log-event.ts';
import { withoutOwnRequests } from '../record/own-requests.ts';
import { NAMESPACE } from './invariant-checker.ts';

const EVENTS_MAX = 200_000;

/** How far a log has been read, and its last `EVENTS_MAX` events. */
interface Progress {
  readonly next: number;
  readonly events: readonly TimelineEvent[];
}

/** Collects what all daemons log between `start` and `stop`. They log anyway, so recording adds no load. */
export class Recorder {
  readonly #cluster: ExperimentCluster;
  /** By the log's name. */
  readonly #read = new Map<string, Progress>();
  /** The leaders at the start. */
  readonly #leaders: TimelineEvent[] = [];

  constructor(cluster: ExperimentCluster) {
    this.#cluster = cluster;
  }

  async start(nowMs: number): Promise<void> {
    const logs = await this.#cluster.logs();
    for (const log of logs) this.#read.set(log.name, { next: await log.end(), events: [] });
    const leaders = (await this.#cluster.members()).filter(({ leader }) => leader);
    for (const log of logs.filter(({ member }) => leaders.some(({ name }) => name === member))) {
      const elected = (await readOn(log)).events.findLast(({ kind, atMs }) => kind === 'leader' && atMs <= nowMs);
      if (elected !== undefined) this.#leaders.push({ ...elected, atMs: nowMs });
    }
  }

  /** The events logged since `start`, grouped by log. */
  async logged(): Promise<readonly TimelineEvent[]> {
    for (const log of await this.#cluster.logs()) this.#read.set(log.name, await readOn(log, this.#read.get(log.name)));
    return withoutOwnRequests([...this.#read.values()].flatMap(({ events }) => events));
  }

  /** The leaders at the start and the events logged since, in the order of time. */
  async inOrder(): Promise<readonly TimelineEvent[]> {
    return [...this.#leaders, ...(await this.logged())].sort((a, b) => a.atMs - b.atMs);
  }

  /** All events since `start` plus the lab's `own` events, in the order of time. */
  async stop(own: readonly TimelineEvent[]): Promise<readonly TimelineEvent[]> {
    const events = [...this.#leaders, ...own, ...(await this.logged())];
    if (events.length > EVENTS_MAX) {
      const atMs = events[EVENTS_MAX]?.atMs ?? 0;
      events.length = EVENTS_MAX;
      events.push({ atMs, lane: 'lab', kind: 'problem', text: `more than ${EVENTS_MAX} events: the rest is left out` });
    }
    return inOrderOfTime(events);
  }
}

async function readOn(log: DaemonLog, before: Progress = { next: 0, events: [] }): Promise<Progress> {
  const { lines, next } = await log.read(before.next);
  const added = lines.flatMap((line) => (isOwnRequest(line) ? [] : (parseLogEvent(log.member, line) ?? [])));
  return { next, events: added.length === 0 ? before.events : before.events.concat(added).slice(-EVENTS_MAX) };
}

/** An audit event of the background load. There are thousands, so the report draws them as a curve. */
const isOwnRequest = (line: string): boolean =>
  line.includes(`/namespaces/${NAMESPACE}/`) && line.includes('"audit.k8s.io/v1"');
