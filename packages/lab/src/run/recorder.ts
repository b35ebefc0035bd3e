// Reads the daemons' logs into the events of a run.
//
// The problem. Asking the daemons what they do would add load, and would fail exactly when they do.
//
// The idea. They log anyway. The recorder notes where each log ends at the start, and reads on from there.
//
// The invariant. What could not be read is recorded as a gap. So a missing line is never taken as proof that nothing
// happened.

import { messageOf } from '@wherry/formats';
import type { Cluster } from '../cluster/cluster.ts';
import { isAuditLine } from '../record/audit-event.ts';
import type { DaemonLog } from '../record/daemon-log.ts';
import { inOrderOfTime, type TimelineEvent } from '../record/event.ts';
import { type Gap, gapInLog, NO_AUDIT_LOG, NO_LOGS } from '../record/gaps.ts';
import { parseRecordedEvent } from '../record/log-event.ts';
import { meaningOf } from '../record/meanings.ts';
import { withoutOwnRequests } from '../record/own-requests.ts';
import { NAMESPACE } from './invariant-checker.ts';

const EVENTS_MAX = 200_000;

/** How far a log has been read, and its last events. */
interface Progress {
  readonly next: number;
  readonly events: readonly TimelineEvent[];
}

const UNREAD: Progress = { next: 0, events: [] };

/** Collects what all daemons log between `start` and `stop`. They log anyway, so recording adds no load. */
export class Recorder {
  readonly #cluster: Pick<Cluster, 'logs' | 'members'>;
  readonly #eventsMax: number;
  /** The keys are the names of the logs. */
  readonly #read = new Map<string, Progress>();
  /** The leaders at the start. */
  readonly #leaders: TimelineEvent[] = [];
  /** The keys are the texts of the gaps. */
  readonly #gaps = new Map<string, Gap>();
  /** The requests of the background load show whether there is an audit log. */
  #isAudited = false;
  #hasWritten = false;

  constructor(cluster: Pick<Cluster, 'logs' | 'members'>, eventsMax = EVENTS_MAX) {
    this.#cluster = cluster;
    this.#eventsMax = eventsMax;
  }

  async start(nowMs: number): Promise<void> {
    const logs = await this.#cluster.logs();
    const leaders = (await this.#cluster.members()).filter(({ leader }) => leader);
    for (const log of logs) {
      const next = await log.end().catch((error: unknown) => this.#noteUnreadable(log, error));
      this.#read.set(log.name, { next: next ?? 0, events: [] });
    }
    for (const log of logs.filter(({ member }) => leaders.some(({ name }) => name === member))) {
      const read = await log.read(0).catch((error: unknown) => this.#noteUnreadable(log, error));
      const events = (read?.lines ?? []).flatMap((line) => parseRecordedEvent(log.member, line) ?? []);
      const elected = events.findLast(({ kind, atMs }) => kind === 'leader' && atMs <= nowMs);
      if (elected !== undefined) {
        this.#leaders.push({ ...elected, atMs: nowMs });
      }
    }
  }

  /** What the events that were read so far lack. */
  get gaps(): readonly Gap[] {
    if (this.#read.size === 0) {
      return [NO_LOGS];
    }
    const lacksAuditLog = this.#hasWritten && !this.#isAudited;
    return [...(lacksAuditLog ? [NO_AUDIT_LOG] : []), ...this.#gaps.values()];
  }

  /**
   * The events logged since `start`, grouped by log.
   * @param hasWritten whether an audit log would by now have a write that the background load has made since `start`
   */
  async logged(hasWritten = false): Promise<readonly TimelineEvent[]> {
    for (const log of await this.#cluster.logs()) {
      this.#read.set(log.name, await this.#readOn(log, this.#read.get(log.name) ?? UNREAD));
    }
    this.#hasWritten ||= hasWritten;
    return withoutOwnRequests([...this.#read.values()].flatMap(({ events }) => events));
  }

  /** The leaders at the start and the events logged since, in the order of time. */
  async inOrder(): Promise<readonly TimelineEvent[]> {
    return [...this.#leaders, ...(await this.logged())].sort((a, b) => a.atMs - b.atMs);
  }

  /**
   * All events since `start` plus the lab's `own` events, in the order of time.
   * @param hasWritten whether a write of the background load was acknowledged since `start`
   */
  async stop(own: readonly TimelineEvent[], hasWritten: boolean): Promise<readonly TimelineEvent[]> {
    const events = inOrderOfTime([...this.#leaders, ...own, ...(await this.logged(hasWritten))]);
    if (events.length > this.#eventsMax) {
      const text = `what happened after the first ${this.#eventsMax} events, because a record has no more`;
      this.#note({ of: ['events', 'requests'], text });
    }
    return events.slice(0, this.#eventsMax);
  }

  async #readOn(log: DaemonLog, before: Progress): Promise<Progress> {
    const read = await log.read(before.next).catch((error: unknown) => this.#noteUnreadable(log, error));
    if (read === undefined) {
      return before;
    }
    const { lines, next, isCut } = read;
    const others = lines.filter((line) => !isOwnRequest(line));
    this.#isAudited ||= others.length < lines.length;
    const added = others.flatMap((line) => parseRecordedEvent(log.member, line) ?? []);
    if (isCut) {
      this.#note(gapInLog(log.member, 'its log has dropped older lines'));
    }
    if (added.some((event) => event.kind === 'problem' && meaningOf(event)?.kind === 'audit-events-lost')) {
      this.#note(gapInLog(log.member, 'it could not write to its audit log'));
    }
    if (before.events.length + added.length > this.#eventsMax) {
      this.#note(gapInLog(log.member, `it has logged more than ${this.#eventsMax} events`));
    }
    return { next, events: added.length === 0 ? before.events : before.events.concat(added).slice(-this.#eventsMax) };
  }

  #noteUnreadable({ member }: DaemonLog, error: unknown): undefined {
    this.#note(gapInLog(member, `its log cannot be read: ${messageOf(error)}`));
    return undefined;
  }

  #note(gap: Gap): void {
    this.#gaps.set(gap.text, gap);
  }
}

/** An audit event of the background load. There are thousands, so the report draws them as a curve. */
const isOwnRequest = (line: string): boolean => line.includes(`/namespaces/${NAMESPACE}/`) && isAuditLine(line);
