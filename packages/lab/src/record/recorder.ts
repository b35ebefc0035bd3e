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

  constructor(cluster: LabCluster) {
    this.#cluster = cluster;
  }

  async start(): Promise<void> {
    for (const { path } of await this.#cluster.logs()) this.#from.set(path, (await stat(path)).size);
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
    const events = [...own, ...told.filter((event) => !isOwn(event))];
    if (events.length > EVENTS_MAX) {
      const atMs = events[EVENTS_MAX]?.atMs ?? 0;
      events.length = EVENTS_MAX;
      events.push({ atMs, lane: 'lab', kind: 'problem', text: `more than ${EVENTS_MAX} events: the rest is left out` });
    }
    return withCauses(events);
  }
}
