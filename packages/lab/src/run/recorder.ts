import { stat } from 'node:fs/promises';
import type { LabCluster } from '../cluster/lab-cluster.ts';
import { withCauses } from '../record/causes.ts';
import type { TimelineEvent } from '../record/event.ts';
import { readLogs } from '../record/read-logs.ts';

const EVENTS_MAX = 200_000;

/** Collects what all daemons log between `start` and `stop`. They log anyway, so recording adds no load. */
export class Recorder {
  readonly #cluster: LabCluster;
  readonly #from = new Map<string, number>();
  /** The leaders at the start. */
  readonly #leaders: TimelineEvent[] = [];

  constructor(cluster: LabCluster) {
    this.#cluster = cluster;
  }

  async start(nowMs: number): Promise<void> {
    const logs = await this.#cluster.logs();
    for (const { path } of logs) this.#from.set(path, (await stat(path)).size);
    for (const { name } of (await this.#cluster.members()).filter(({ leader }) => leader)) {
      const past = await readLogs(logs.filter(({ member }) => member === name));
      const elected = past.findLast(({ kind, atMs }) => kind === 'leader' && atMs < nowMs);
      if (elected !== undefined) this.#leaders.push({ ...elected, atMs: nowMs });
    }
  }

  /** The events logged since `start`, grouped by log. */
  async logged(): Promise<readonly TimelineEvent[]> {
    return readLogs(await this.#cluster.logs(), this.#from);
  }

  /**
   * All events since `start` plus the lab's `own` events, sorted and linked to their causes.
   * @param isOwn selects the events caused by the lab's background load, which are dropped
   */
  async stop(
    own: readonly TimelineEvent[],
    isOwn: (event: TimelineEvent) => boolean,
  ): Promise<readonly TimelineEvent[]> {
    const logged = await this.logged();
    const events = [...this.#leaders, ...own, ...logged.filter((event) => !isOwn(event))];
    if (events.length > EVENTS_MAX) {
      const atMs = events[EVENTS_MAX]?.atMs ?? 0;
      events.length = EVENTS_MAX;
      events.push({ atMs, lane: 'lab', kind: 'problem', text: `more than ${EVENTS_MAX} events: the rest is left out` });
    }
    return withCauses(events);
  }
}
