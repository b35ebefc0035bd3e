import { withTimeout } from '@wherry/client';
import { type Clock, pause } from '@wherry/daemon';
import { messageOf, withoutUndefined } from '@wherry/formats';
import { gapInLog, type HostLoad, meaningOf, measureLoad } from '@wherry/lab';
import type { WatchedCluster } from '../cluster/watched-cluster.ts';
import { ActivityLog } from '../history/activity-log.ts';
import { CountdownLog } from '../history/countdown-log.ts';
import { DaemonSamples } from '../history/daemon-samples.ts';
import { GapLog } from '../history/gap-log.ts';
import { OutageLog } from '../history/outage-log.ts';
import type { RevisionTimes } from '../history/revision-times.ts';
import type { DaemonView } from '../view/view.ts';
import type { Watching } from './watching.ts';

const SAMPLE_EVERY_MS = 1_000;
const LOAD_EVERY_MS = 5_000;
/** Reading the logs takes less than this on an idle machine. */
export const LOGS_LATE_MS = 3_000;

/** What can be seen without the API: the daemons' processes, health ports and logs, the faults, and the machine's load. */
export class DaemonWatcher {
  readonly samples: DaemonSamples;
  readonly outages: OutageLog;
  activity: ActivityLog;
  countdowns = new CountdownLog();
  /** No event up to this time is missing from `activity`. */
  logsReadMs = 0;
  /** When lines of the logs were lost. */
  gaps = new GapLog();
  /** The time of the first sample. */
  startedMs: number | undefined;
  load: HostLoad | undefined;
  /** Why sampling or reading the logs last failed. */
  readonly failures = new Map<string, string>();
  readonly #cluster: WatchedCluster;
  readonly #clock: Clock;
  readonly #watching: Watching;

  constructor(cluster: WatchedCluster, watching: Watching) {
    this.#cluster = cluster;
    this.#clock = watching.clock;
    this.#watching = watching;
    this.samples = new DaemonSamples(watching.limits.samples);
    this.activity = new ActivityLog(watching.limits.events);
    this.outages = new OutageLog((text) => {
      this.activity.endFolds();
      watching.tell({ text });
    });
  }

  /** @param times learns from the logs when revisions were written */
  async run(times: RevisionTimes, signal: AbortSignal): Promise<void> {
    const repeat = async (what: string, work: () => Promise<void>) => {
      do {
        await work().then(
          () => this.failures.delete(what),
          (error: unknown) => this.failures.set(what, messageOf(error)),
        );
      } while (await pause(this.#clock, SAMPLE_EVERY_MS, signal));
    };
    await Promise.all([
      repeat('the daemons', () => this.#sample()),
      repeat('the logs', () => this.#read(times, signal)),
      this.#cluster.host.cpus && repeat('the load of its machine', () => this.#measureLoad(signal)),
    ]);
  }

  /** Notes the faults at once, as each sample does. */
  noteFaults(daemons = this.samples.last?.daemons ?? []): void {
    this.outages.noteFaults(this.#clock.now(), this.#cluster.faults(), daemons);
  }

  /** The nodes that a fault has taken away, or of whose daemons none runs. */
  lostNodes(): ReadonlySet<string> {
    const faults = this.outages.faultsAt(this.#clock.now());
    const taken = faults.filter(({ kind }) => kind === 'kill-node' || kind === 'disconnect-node');
    const byNode = Map.groupBy(this.samples.last?.daemons ?? [], ({ node = '' }) => node);
    const off = [...byNode].filter(([, daemons]) => daemons.every(({ state }) => state === 'gone'));
    return new Set([...taken.flatMap(({ targets }) => targets), ...off.map(([node]) => node)]);
  }

  async #sample(): Promise<void> {
    const daemons = await this.#cluster.host.daemons();
    const lastMs = this.samples.last?.atMs ?? this.#clock.now();
    this.startedMs ??= lastMs;
    const change = this.samples.add(this.#clock.now(), daemons);
    this.noteFaults(daemons);
    this.outages.noteDaemons(lastMs, daemons);
    if (change !== undefined) {
      this.#watching.tell({ text: change });
    }
  }

  async #read(times: RevisionTimes, signal: AbortSignal): Promise<void> {
    this.activity = new ActivityLog(this.#watching.limits.events);
    this.countdowns = new CountdownLog();
    this.gaps = new GapLog();
    this.logsReadMs = 0;
    const onGap = (member: string, why: string) => {
      this.gaps.add(gapInLog(member, why).text, this.logsReadMs, this.#clock.now());
    };
    const onRead = (untilMs: number) => {
      this.logsReadMs = untilMs;
      this.failures.delete('the logs');
    };
    for await (const event of this.#cluster.events({ signal, onRead, onGap })) {
      if (event.kind === 'problem' && meaningOf(event)?.kind === 'audit-events-lost') {
        this.gaps.add(gapInLog(event.lane, 'it could not write to its audit log').text, event.atMs, event.atMs);
      }
      for (const revision of event.wrote ?? []) {
        times.note(Number(revision), event.atMs);
      }
      this.countdowns.add(event);
      const row = this.activity.add(event);
      if (row !== undefined) {
        this.#watching.tell({ text: `${row.lane}: ${row.text}`, isDetail: true });
      }
    }
  }

  async #measureLoad(signal: AbortSignal): Promise<void> {
    const { cpus } = this.#cluster.host;
    const measure = async (end: AbortSignal) => cpus && measureLoad(cpus, this.#clock, AbortSignal.any([signal, end]));
    this.load = await withTimeout(this.#clock, LOAD_EVERY_MS, measure);
  }

  /** The daemons at a past time. Before the first sample their state is not known: a killed daemon logs nothing. */
  at(atMs: number): readonly DaemonView[] {
    const unknown = ({ name, kind, node, machine, injectable }: DaemonView): DaemonView => ({
      name,
      kind,
      ...withoutUndefined({ node, machine }),
      injectable,
      state: 'unknown',
      healthy: false,
      leader: false,
    });
    return this.samples.at(atMs) ?? this.samples.first?.daemons.map(unknown) ?? [];
  }
}
