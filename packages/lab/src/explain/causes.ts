// Finds what a point of a run had to wait for. It follows only the links that the record states:
//
// 1. Work needs its inputs, the waits of its key, and a daemon that serves or leads. The last of these is its cause.
// 2. If it went on later than that, something else has held it up. That counts only if the work needed it and went on
//    as soon as it ended: a wait of its whole daemon, or whatever gave it the API back.
// 3. A wait counts from when it got what it `awaits`, and the chain goes on there. If it never did, all of it counts.
//
// Anything else is unexplained. A fault or a timer that merely ends nearby is no cause.

import { inOrderOfTime, type TimelineEvent } from '../record/event.ts';
import type { RecordedWait } from '../record/waits.ts';
import type { PlayedRun } from '../run/played-run.ts';
import type { Outage } from '../run/result.ts';
import { AT_ONCE_MS, type Cause, causeAt, latest, type Point } from './chain.ts';
import type { Need, Needs } from './needs.ts';
import { writeJustBefore } from './official-waits.ts';
import { ownReasons, ownWait } from './own-reasons.ts';
import type { Steps } from './steps.ts';
import type { Writes } from './writes.ts';

/** Two logs date one moment this far apart at most. */
const SLACK_MS = 20;
/** A wait that counts from a timestamp of the API begins up to a second before the write that has set it. */
const TIMESTAMP_MS = 1_000;
/** A request and its answer, between three daemons, pass a link that delays at most this often. */
const DELAYS_MAX = 6;

/** A run's record, indexed. */
export interface Evidence {
  readonly run: PlayedRun;
  readonly needs: Needs;
  readonly writes: Writes;
  readonly steps: Steps;
  /** By lane, the waits that ran out, and the events in which a daemon began to serve or to lead. */
  readonly waits: ReadonlyMap<string, readonly RecordedWait[]>;
  readonly starts: ReadonlyMap<string, readonly TimelineEvent[]>;
}

/** One for each chain. */
export class Causes {
  readonly #evidence: Evidence;
  /** The events and waits that the chain has passed. */
  readonly #passed = new Set<object>();

  constructor(evidence: Evidence) {
    this.#evidence = evidence;
  }

  /** @returns undefined if the record does not tell */
  of(point: Point): Cause | undefined {
    const { atMs, event, step } = point;
    if (event !== undefined) {
      this.#passed.add(event);
    }
    const own = step === undefined ? this.#lastNeeded(point) : this.#evidence.steps.causeOf(step.of, step.edge);
    const queue = this.#queueAt(point);
    if (queue !== undefined || (own !== undefined && atMs - own.atMs <= AT_ONCE_MS)) {
      return queue ?? own;
    }

    const sinceMs = atMs - AT_ONCE_MS;
    const heldUp = latest(this.#waitsOfDaemon(point, sinceMs)) ?? latest(this.#releases(point, sinceMs, atMs));
    const failed = this.#faultStart(this.#evidence.needs.hindering(point), sinceMs, atMs);
    return this.#delayAfter(own, point) ?? heldUp ?? failed ?? this.#officialGuess(point) ?? own;
  }

  /**
   * Where the chain enters a wait, and what came before that.
   * @param heldUp the work that has waited
   */
  before(wait: RecordedWait, heldUp: Point): { readonly point: Point; readonly cause: Cause | undefined } {
    this.#passed.add(wait);
    const { writes } = this.#evidence;
    const work = heldUp.lanes.includes(wait.lane) ? heldUp : undefined;
    const started = [
      ...writes.ofRevisions(wait.causes ?? []),
      ...(wait.objects ?? []).flatMap((path) => writes.ofPath(path)),
    ];
    const atEnd: Point = {
      atMs: Math.min(wait.toMs, heldUp.atMs),
      lanes: [wait.lane],
      controller: wait.controller ?? work?.controller,
      key: wait.key ?? work?.key,
      inputs: [...started, ...(work?.inputs ?? [])],
      awaits: wait.awaits,
    };
    const within = this.#withoutHarmlessDelay(this.#within(wait, atEnd), wait);
    if (within !== undefined) {
      return { point: { ...atEnd, atMs: within.atMs }, cause: within };
    }
    const atStart = { ...atEnd, atMs: wait.fromMs };
    return { point: atStart, cause: this.#timestampOf(started, atStart) ?? this.of(atStart) };
  }

  /** If a plan was late, but was due within the same retry or period anyway, its delay has changed nothing. */
  #withoutHarmlessDelay(within: Cause | undefined, { kind, fromMs }: RecordedWait): Cause | undefined {
    const point = within?.point;
    if (point?.event?.kind !== 'plan' || (kind !== 'retry' && kind !== 'period')) {
      return within;
    }
    this.#passed.add(point.event);
    const due = this.#lastNeeded(point);
    return due !== undefined && due.atMs > fromMs && point.atMs - due.atMs > AT_ONCE_MS ? due : within;
  }

  /** A wait may count from a timestamp that was written only later. What led to that timestamp is then its cause. */
  #timestampOf(started: readonly TimelineEvent[], atStart: Point): Cause | undefined {
    const untilMs = atStart.atMs + TIMESTAMP_MS;
    const [first] = started.toSorted((a, b) => a.atMs - b.atMs);
    if (first === undefined || first.atMs <= untilMs) {
      return undefined;
    }
    return causeAt({ ...this.#evidence.writes.pointOf(first), atMs: untilMs, event: undefined });
  }

  /** The moment within a wait from which on only its end was missing. */
  #within(wait: RecordedWait, atEnd: Point): Cause | undefined {
    const { kind, fromMs } = wait;
    // A daemon that has just begun to lead has had no earlier check, and has heard no earlier heartbeat.
    const starts = this.#starts(atEnd.lanes).filter((event) => event.atMs > fromMs && event.atMs <= atEnd.atMs);
    const started = starts.filter((event) => !this.#passed.has(event)).map((event) => this.#ofEvent(event));
    if (kind === 'silence') {
      const faults = this.#evidence.needs.silencing(atEnd, fromMs, atEnd.atMs);
      const silenced = this.#faultStart(faults, fromMs - SLACK_MS, atEnd.atMs) ?? this.#lateHeartbeat(atEnd, fromMs);
      return latest([silenced, ...started]);
    }
    // An attempt meets only one of its obstacles, so the earlier attempts tell of the others.
    const earlier = kind === 'retry' ? this.#waitsOfKey(atEnd).map((cause) => cause.wait) : [];
    const awaited = [wait, ...earlier].flatMap((each) =>
      each?.reason === wait.reason && each.awaits ? [each.awaits] : [],
    );
    const releases = [...new Set(awaited)].flatMap((awaits) =>
      this.#releases({ ...atEnd, awaits }, fromMs, atEnd.atMs),
    );
    // The timeout of another request has freed only that.
    const released = releases.filter((cause) => cause.wait?.kind !== 'timeout' || cause.wait.awaits !== undefined);
    if (kind !== 'period') {
      return latest(released);
    }
    // The check at the end of a period finds what has happened within it.
    const waits = [...this.#waitsOfKey(atEnd), ...this.#waitsOfDaemon(atEnd, fromMs)];
    const ended = waits.filter((cause) => cause.wait?.kind !== 'period' && cause.atMs > fromMs);
    return latest([...released, ...started, ...ended, ...this.#inputsWithin(atEnd, fromMs)]);
  }

  /** Rule 1. */
  #lastNeeded(point: Point): Cause | undefined {
    const { atMs, lanes, controller = 'kubelet', key = '', event } = point;
    const { run, writes, steps } = this.#evidence;
    const isEarlier = (other: TimelineEvent) => other.atMs <= atMs && !this.#passed.has(other);
    const answered = run.result.events[event?.cause ?? -1];
    const input = answered && !this.#passed.has(answered) ? this.#ofEvent(answered) : this.#lastInput(point);
    const plan = writes
      .plansOf(key)
      .findLast((other) => isEarlier(other) && lanes.includes(other.lane) && other.controller === controller);
    // If it is not known which daemon did the work, it was the one that leads.
    const starts = this.#starts(lanes).filter(
      (other) => isEarlier(other) && (lanes.length === 1 || other.becomes === 'leader'),
    );
    const step = lanes.includes('lab') ? steps.startOfAction(atMs) : undefined;
    const events = [plan, latest(starts)].map((each) => each && this.#ofEvent(each));
    return latest([...this.#waitsOfKey(point), input, ...events, step && causeAt(step)]);
  }

  /** Of several writes to one object, the first would have been enough. */
  #inputsWithin({ atMs, inputs = [] }: Point, fromMs: number): readonly Cause[] {
    const within = inputs.filter((write) => write.atMs > fromMs && write.atMs <= atMs && !this.#passed.has(write));
    const byObject = Map.groupBy(inOrderOfTime(within), ({ objects }) => objects?.[0]);
    return [...byObject.values()].flatMap(([first]) => (first === undefined ? [] : this.#ofEvent(first)));
  }

  #lastInput({ atMs, controller, inputs = [], event }: Point): Cause | undefined {
    const untilMs = event === undefined ? atMs + TIMESTAMP_MS : atMs;
    const input = latest(inputs.filter((write) => write.atMs <= untilMs && !this.#passed.has(write)));
    if (input === undefined || input.atMs <= atMs + SLACK_MS || controller !== 'kubelet') {
      return input && this.#ofEvent(input);
    }
    // A kubelet counts from when it saw a write. The write's plan was logged later, when all its requests were answered.
    this.#passed.add(input);
    return causeAt({ ...this.#evidence.writes.pointOf(input), atMs, event: undefined });
  }

  #waitsOfKey(point: Point): readonly Cause[] {
    const waits = point.key === undefined ? [] : this.#waits(point.lanes, Number.NEGATIVE_INFINITY, point.atMs);
    return waits.filter(({ wait }) => wait?.key === point.key && isOfController(wait, point));
  }

  /** The wait of a watch holds up only the work that has read its resource. */
  #waitsOfDaemon(point: Point, sinceMs: number): readonly Cause[] {
    const read = (point.inputs ?? []).flatMap(({ objects = [] }) => objects.map((object) => object.split('/')[0]));
    const holds = (wait: RecordedWait) =>
      wait.watches === undefined || read.length === 0 || read.includes(wait.watches);
    return this.#waits(point.lanes, sinceMs, point.atMs).filter(
      ({ wait }) => wait !== undefined && wait.key === undefined && isOfController(wait, point) && holds(wait),
    );
  }

  /** A queue holds up each request for as long as it lasts. */
  #queueAt(point: Point): Cause | undefined {
    const { atMs, lanes } = point;
    const wait = lanes
      .flatMap((lane) => this.#evidence.waits.get(lane) ?? [])
      .filter((each) => each.kind === 'queue' && isOfController(each, point) && !this.#passed.has(each))
      .find(({ fromMs, toMs }) => fromMs < atMs && toMs >= atMs - AT_ONCE_MS);
    return wait && { atMs: Math.min(wait.toMs, atMs), wait };
  }

  /** What can have provided the need in that time: a write, the end of a fault, or a daemon that had been waiting or starting. */
  #releases(need: Need, sinceMs: number, atMs: number): readonly Cause[] {
    const { needs, writes, steps } = this.#evidence;
    const isWithin = (eachMs: number) => eachMs > sinceMs && eachMs <= atMs + SLACK_MS;
    if (typeof need.awaits === 'object') {
      const written = need.awaits.flatMap((path) => writes.ofPath(path));
      return written
        .filter((write) => write.atMs > sinceMs && write.atMs <= atMs && !this.#passed.has(write))
        .map((write) => this.#ofEvent(write));
    }
    const providers = needs.providers(need).filter((lane) => !needs.isSpare(lane, sinceMs));
    const starts = this.#starts(providers).filter((event) => isWithin(event.atMs) && !this.#passed.has(event));
    const waits = this.#waits(providers, sinceMs, atMs).filter(
      ({ wait }) => wait?.key === undefined && wait?.watches === undefined,
    );
    const ofNetwork = need.awaits === 'network' ? [] : this.#waits(need.lanes, sinceMs, atMs).filter(isOfNetwork);
    const ends = needs.blocking(need).filter(({ toMs }) => isWithin(toMs));
    return [
      ...starts.map((event) => this.#ofEvent(event)),
      ...waits,
      ...ofNetwork,
      ...ends.map((outage) => steps.endOfFault(outage)),
    ];
  }

  /** The first of the faults that began in that time. */
  #faultStart(outages: readonly Outage[], sinceMs: number, atMs: number): Cause | undefined {
    const begun = outages.filter(({ fromMs }) => fromMs > sinceMs && fromMs <= atMs + SLACK_MS);
    const [first] = begun.sort((a, b) => a.fromMs - b.fromMs);
    return first && { atMs: first.fromMs, point: this.#evidence.steps.startOfFault(first) };
  }

  /** A heartbeat that TCP has retransmitted starts a silence anew. The silence of a member counts in whole ticks. */
  #lateHeartbeat(need: Need, fromMs: number): Cause | undefined {
    const lanes = [...need.lanes, ...this.#evidence.needs.providers(need)];
    return latest(this.#waits(lanes, fromMs - AT_ONCE_MS, fromMs + AT_ONCE_MS).filter(isOfNetwork));
  }

  /** A fault that delays logs nothing. It explains a gap in the work that it hinders, if that is a multiple of its delay. */
  #delayAfter(own: Cause | undefined, point: Point): Cause | undefined {
    if (own === undefined) {
      return undefined;
    }
    const gapMs = point.atMs - own.atMs;
    const outage = this.#evidence.needs.hindering(point).find(({ delayMs = Number.NaN, fromMs, toMs }) => {
      const fits = gapMs >= delayMs && gapMs < (DELAYS_MAX + 1) * delayMs && gapMs % delayMs <= AT_ONCE_MS;
      return fits && fromMs <= own.atMs && own.atMs <= toMs;
    });
    const wait = outage && ownWait(ownReasons.delay, 'delay', own.atMs, point.atMs, outage.what);
    return wait && { atMs: point.atMs, wait, point: { ...point, atMs: own.atMs, event: undefined } };
  }

  #officialGuess(point: Point): Cause | undefined {
    const { run, writes } = this.#evidence;
    const write = run.isOfficial ? writeJustBefore(point, writes, this.#passed) : undefined;
    return write && this.#ofEvent(write);
  }

  #ofEvent(event: TimelineEvent): Cause {
    return causeAt(this.#evidence.writes.pointOf(event));
  }

  #starts(lanes: readonly string[]): readonly TimelineEvent[] {
    return lanes.flatMap((lane) => this.#evidence.starts.get(lane) ?? []);
  }

  /** Those that ended in that time. */
  #waits(lanes: readonly string[], sinceMs: number, atMs: number): readonly Cause[] {
    return lanes
      .flatMap((lane) => this.#evidence.waits.get(lane) ?? [])
      .filter((wait) => (wait.followedMs ?? wait.toMs) > sinceMs && wait.toMs <= atMs + SLACK_MS && wait.fromMs < atMs)
      .filter((wait) => !this.#passed.has(wait))
      .map((wait) => ({ atMs: wait.toMs, wait }));
  }
}

const isOfNetwork = ({ wait }: Cause): boolean => wait?.awaits === 'network';

/** A request without a plan has no controller, so the wait's key decides alone. */
function isOfController(wait: RecordedWait | undefined, { controller }: Point): boolean {
  if (wait?.controller === undefined) {
    return true;
  }
  return controller === undefined ? wait.key !== undefined : shortName(wait.controller) === shortName(controller);
}

const shortName = (controller: string): string => controller.replace(/-controller$/, '');
