import { stat } from 'node:fs/promises';
import type { LabCluster } from '../cluster.ts';
import { withCauses } from './causes.ts';
import type { TimelineEvent } from './event.ts';
import { readLogs } from './read-logs.ts';

const EVENTS_MAX = 200_000;

/** What all daemons say between two moments. They write their logs anyway, so a run costs them nothing more. */
export class Recorder {
  readonly #cluster: LabCluster;
  readonly #from = new Map<string, number>();
  /** Who led already at the start. */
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

  /** What daemons have said since `start`, one log after the other. */
  async told(): Promise<readonly TimelineEvent[]> {
    return readLogs(await this.#cluster.logs(), this.#from);
  }

  /**
   * Everything since `start`, in order, joined to its causes; with `own` events of the lab.
   * @param isOwn whether an event is only the lab's own use of the cluster
   */
  async stop(
    own: readonly TimelineEvent[],
    isOwn: (event: TimelineEvent) => boolean,
  ): Promise<readonly TimelineEvent[]> {
    const told = await this.told();
    const events = [...this.#leaders, ...own, ...told.filter((event) => !isOwn(event))];
    if (events.length > EVENTS_MAX) {
      const atMs = events[EVENTS_MAX]?.atMs ?? 0;
      events.length = EVENTS_MAX;
      events.push({ atMs, lane: 'lab', kind: 'problem', text: `more than ${EVENTS_MAX} events: the rest is left out` });
    }
    return withCauses(events);
  }
}
