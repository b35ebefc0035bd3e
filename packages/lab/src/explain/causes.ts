// Finds what a point of a run had to wait for.
//
// Of all that a step needed, the one that came last has decided when it happened. Candidates are looked for in two
// rounds. First come those that the record ties to the step itself: the writes that it read, and the waits of its key.
// Only if it did not follow one of these at once does something else count that ended just before it: a wait or a fault
// of its daemon, or of the daemons that serve the API. So a timer that only runs out nearby explains nothing.

import type { TimelineEvent } from '../record/event.ts';
import type { RecordedWait } from '../record/waits.ts';
import {
  AT_ONCE_MS,
  type Cause,
  type ExplainedOutage,
  type ExplainedRun,
  type ExplainedStep,
  latest,
  NEAR_MS,
  type Point,
} from './chain.ts';
import { ownReasons } from './own-reasons.ts';
import { SERVES } from './restart-waits.ts';
import { isOfExperiment, subjectOfPlan, userOf, type Writes } from './writes.ts';

/** Two logs date one moment this far apart at most. */
const SLACK_MS = 20;
/** A wait that counts from a timestamp of the API begins up to a second before the write that has set it. */
const TIMESTAMP_MS = 1_000;
const TAKEOVER_MS_MAX = 10_000;

export const servesApi = (lane: string): boolean => /^(store|apiserver|balancer)/.test(lane);

/** A daemon has begun or ceased to serve, or to lead. */
const isChangeOfRole = ({ kind, text }: TimelineEvent): boolean =>
  kind === 'life' || kind === 'leader' || SERVES.test(text);
const isReturn = ({ text }: TimelineEvent): boolean => SERVES.test(text) || /^(leader in term|ready)/.test(text);
const isRepeated = ({ kind }: RecordedWait): boolean => kind === 'period' || kind === 'retry';

export class Causes {
  readonly #run: ExplainedRun;
  readonly #writes: Writes;
  readonly #waitsByLane: ReadonlyMap<string, readonly RecordedWait[]>;
  readonly #rolesByLane: ReadonlyMap<string, readonly TimelineEvent[]>;
  readonly #apiLanes: readonly string[];
  /** The events, waits and outages that the chain has passed. */
  readonly #passed = new Set<object>();

  /** One for each chain. */
  constructor(run: ExplainedRun, writes: Writes) {
    this.#run = run;
    this.#writes = writes;
    const ranOut = run.waits.filter(({ cancelledMs }) => cancelledMs === undefined);
    this.#waitsByLane = Map.groupBy(ranOut, ({ lane }) => lane);
    this.#rolesByLane = Map.groupBy(run.events.filter(isChangeOfRole), ({ lane }) => lane);
    this.#apiLanes = run.lanes.filter(servesApi);
  }

  /** @returns undefined if the record does not tell */
  of(point: Point): Cause | undefined {
    if (point.event !== undefined) {
      this.#passed.add(point.event);
    }
    if (point.step !== undefined) {
      return point.step.edge === 'end' ? point.step.of.cause() : this.#stepBefore(point.step.of);
    }
    const queue = this.#queueAt(point);
    if (queue !== undefined) {
      return queue;
    }

    const nearMs = point.atMs - NEAR_MS;
    const own = latest([...this.#waitsOfKey(point, nearMs), ...this.#eventsBefore(point)]);
    if (own !== undefined && point.atMs - own.atMs <= AT_ONCE_MS) {
      return own;
    }
    const sinceMs = Math.max(nearMs, own?.atMs ?? nearMs);
    const others = [
      ...this.#waitsOfDaemons(point, sinceMs, own),
      ...this.#waitsOfApi(point, sinceMs),
      ...this.#outageEnds([...point.lanes, ...this.#apiLanes], sinceMs, point.atMs),
      ...this.#roles(point.lanes, sinceMs, point.atMs),
      ...this.#roles(this.#apiLanes, sinceMs, point.atMs, isReturn),
      ...this.#outageStarts(sinceMs, point.atMs + SLACK_MS, [...point.lanes, ...this.#apiLanes]),
    ];
    return (
      this.#delayedByFault(point, own) ??
      latest(others) ??
      this.#writeJustBefore(point) ??
      this.#election(point, own) ??
      own
    );
  }

  /**
   * Where the chain enters a wait, and what came before that.
   * @param point what the wait has held up
   */
  before(wait: RecordedWait, point: Point): { readonly point: Point; readonly cause: Cause | undefined } {
    this.#passed.add(wait);
    const heldUp = point.lanes.includes(wait.lane) ? point : undefined;
    const atEnd: Point = {
      atMs: Math.min(wait.toMs, point.atMs),
      lanes: [wait.lane],
      controller: wait.controller ?? heldUp?.controller,
      key: wait.key ?? heldUp?.key,
      revisions: [...(wait.causes ?? []), ...(heldUp?.revisions ?? [])],
      objects: wait.objects ?? heldUp?.objects ?? [],
      user: wait.objects === undefined ? heldUp?.user : undefined,
    };
    const within = this.#within(wait, atEnd);
    if (within !== undefined) {
      return { point: { ...atEnd, atMs: within.atMs }, cause: within };
    }
    const atStart = { ...atEnd, atMs: wait.fromMs };
    return { point: atStart, cause: this.of(atStart) };
  }

  /** The last thing within a wait without which its end would have changed nothing. */
  #within(wait: RecordedWait, atEnd: Point): Cause | undefined {
    const { fromMs, lane } = wait;
    const toMs = atEnd.atMs;
    const ofKey = () => {
      const events = this.#writesWithin(atEnd, fromMs);
      const waits = [
        ...this.#waitsOfKey(atEnd, fromMs),
        ...this.#waitsOfDaemons(atEnd, fromMs, latest(this.#eventsBefore(atEnd))),
      ];
      const isOther = (other?: RecordedWait) => other?.watches !== undefined || (other && !isRepeated(other));
      return [...waits.filter((each) => wait.watches === undefined && isOther(each.wait)), ...events];
    };
    switch (wait.kind) {
      case 'delay':
      case 'queue':
        return undefined;
      case 'silence':
        return (
          this.#outageStarts(fromMs - SLACK_MS, toMs).sort((a, b) => a.atMs - b.atMs)[0] ?? this.#lateHeartbeat(wait)
        );
      case 'period':
        return latest([...ofKey(), ...this.#outageEnds([lane], fromMs, toMs)]);
      case 'timeout':
        return latest(this.#outageEnds([lane, ...this.#apiLanes], fromMs, toMs));
      case 'retry':
        return latest([
          ...ofKey(),
          ...this.#outageEnds([lane, ...this.#apiLanes], fromMs, toMs),
          ...this.#roles(
            this.#apiLanes.filter((other) => other !== lane),
            fromMs,
            toMs,
            isReturn,
          ),
          ...this.#waitsOfApi(atEnd, fromMs).filter((each) => each.wait?.kind !== 'timeout'),
        ]);
    }
  }

  /** After a partition, heartbeats that TCP has retransmitted start a member's timer once more. It counts whole ticks. */
  #lateHeartbeat({ lane, fromMs }: RecordedWait): Cause | undefined {
    const waits = servesApi(lane) ? this.#waits(this.#apiLanes, fromMs - AT_ONCE_MS, fromMs + AT_ONCE_MS) : [];
    return latest(waits.filter(({ wait }) => wait?.reason.startsWith('TCP ')));
  }

  /** The writes that the point has answered, the earlier work on its key, and for a command its step. */
  #eventsBefore(point: Point): readonly Cause[] {
    const { atMs, event, key = '', controller = 'kubelet', lanes } = point;
    if (event !== undefined && isOfExperiment(event)) {
      return this.#beforeCommand(event);
    }
    const plan = this.#writes.plansOf(key).findLast((other) => {
      const isOwn = lanes.includes(other.lane) && subjectOfPlan(other).controller === controller;
      return isOwn && other.atMs <= atMs && other.atMs > atMs - NEAR_MS && !this.#passed.has(other);
    });
    const writes = [this.#newestRead(point), ...this.#writesOfOthers(point).map((all) => all.at(-1))];
    return [...writes, plan].flatMap((each) => (each === undefined ? [] : this.#ofEvent(each)));
  }

  /** A command such as `drain` repeats a request that was refused. */
  #beforeCommand(request: TimelineEvent): readonly Cause[] {
    const { atMs } = request;
    const step = this.#stepAt(atMs);
    if (step === undefined) {
      return [];
    }
    const refused = this.#writes.refusedBefore(request);
    if (refused === undefined || refused.atMs < step.startedMs) {
      return [{ atMs: step.startedMs, point: startOf(step) }];
    }
    const reason = 'the command waited to repeat a request that was refused';
    const wait = { kind: 'retry', reason, lane: 'lab', fromMs: refused.atMs, toMs: atMs } as const;
    return [{ atMs, wait, point: this.#writes.pointOf(refused) }];
  }

  /** The writes within a period that the point has answered. Of several to one object, the first would have been enough. */
  #writesWithin(point: Point, fromMs: number): readonly Cause[] {
    const isWithin = (write?: TimelineEvent): write is TimelineEvent =>
      write !== undefined && write.atMs > fromMs && write.atMs <= point.atMs;
    const writes = [this.#newestRead(point), ...this.#writesOfOthers(point).map((all) => all.find(isWithin))];
    return writes.filter(isWithin).map((each) => this.#ofEvent(each));
  }

  #newestRead({ atMs, event, revisions = [] }: Point): TimelineEvent | undefined {
    // A plan is logged after its writes, and so sometimes after their effects.
    const untilMs = event === undefined ? atMs + TIMESTAMP_MS : Number.POSITIVE_INFINITY;
    return revisions
      .toSorted((a, b) => Number(b) - Number(a))
      .map((revision) => this.#writes.ofRevision(revision))
      .find((writer) => writer !== undefined && writer.atMs <= untilMs && !this.#passed.has(writer));
  }

  /** For each of the point's objects, the writes before it. */
  #writesOfOthers({ atMs, objects = [], user }: Point): readonly (readonly TimelineEvent[])[] {
    const isOther = (write: TimelineEvent) => write.kind !== 'request' || userOf(write) !== user;
    return objects.map((object) =>
      this.#writes.ofObject(object).filter((write) => write.atMs <= atMs && isOther(write) && !this.#passed.has(write)),
    );
  }

  /** A fault that delays explains a gap as long as its delay, or for a request and its answer twice as long. */
  #delayedByFault({ atMs, lanes }: Point, own: Cause | undefined): Cause | undefined {
    const fromMs = own?.atMs ?? atMs;
    const explains = (outage: ExplainedOutage) => {
      const { delayMs = Number.NaN } = outage;
      const isActive = outage.fromMs <= fromMs && fromMs <= outage.toMs && hits(outage, [...lanes, ...this.#apiLanes]);
      return isActive && [1, 2].some((times) => Math.abs(atMs - fromMs - times * delayMs) <= AT_ONCE_MS);
    };
    if (own?.point === undefined || !this.#run.outages.some(explains)) {
      return undefined;
    }
    const wait = {
      kind: 'delay',
      reason: ownReasons.delay,
      setting: 'delay',
      lane: 'lab',
      fromMs,
      toMs: atMs,
    } as const;
    return { atMs, wait, point: own.point };
  }

  /** A new leader takes some seconds to begin, and could not have acted before it led. */
  #election({ atMs, lanes }: Point, own: Cause | undefined): Cause | undefined {
    const sinceMs = Math.max(atMs - TAKEOVER_MS_MAX, own?.atMs ?? Number.NEGATIVE_INFINITY);
    return latest(this.#roles(lanes, sinceMs, atMs, ({ text }) => text === 'became leader'));
  }

  #writeJustBefore({ atMs, event }: Point): Cause | undefined {
    if (!this.#run.isOfficial || event?.kind !== 'request') {
      return undefined;
    }
    const write = this.#writes.all.findLast((other) => other.atMs <= atMs && !this.#passed.has(other));
    return write !== undefined && atMs - write.atMs <= AT_ONCE_MS ? this.#ofEvent(write) : undefined;
  }

  #ofEvent(event: TimelineEvent): Cause {
    return { atMs: event.atMs, point: this.#writes.pointOf(event) };
  }

  #waits(lanes: readonly string[], sinceMs: number, atMs: number): readonly Cause[] {
    return lanes
      .flatMap((lane) => this.#waitsByLane.get(lane) ?? [])
      .filter((wait) => (wait.followedMs ?? wait.toMs) > sinceMs && wait.toMs <= atMs + SLACK_MS && wait.fromMs < atMs)
      .filter((wait) => !this.#passed.has(wait))
      .map((wait) => ({ atMs: wait.toMs, wait }));
  }

  #waitsOfKey(point: Point, sinceMs: number): readonly Cause[] {
    const waits = point.key === undefined ? [] : this.#waits(point.lanes, sinceMs, point.atMs);
    return waits.filter(({ wait }) => wait?.key === point.key && isOfController(wait, point));
  }

  /** @param answered the write that the point has answered: only the watch of its resource could hold that up */
  #waitsOfDaemons(point: Point, sinceMs: number, answered: Cause | undefined): readonly Cause[] {
    const watched = answered?.point?.event?.objects?.map((object) => object.split('/')[0]) ?? [];
    const holdsUp = ({ watches, toMs }: RecordedWait) =>
      watches === undefined ||
      watched.includes(watches) ||
      (point.atMs - toMs <= AT_ONCE_MS && sinceMs >= point.atMs - NEAR_MS);
    return this.#waits(point.lanes, sinceMs, point.atMs).filter(
      ({ wait }) => wait !== undefined && wait.key === undefined && isOfController(wait, point) && holdsUp(wait),
    );
  }

  /** The store has waits with a key for its leases, which only the API server's own writes answer. */
  #waitsOfApi({ lanes, atMs, key }: Point, sinceMs: number): readonly Cause[] {
    const others = this.#apiLanes.filter((lane) => !lanes.includes(lane));
    const isOwnWrite = key !== undefined && lanes.some(servesApi);
    return this.#waits(others, sinceMs, atMs).filter(
      ({ wait }) => wait?.watches === undefined && (wait?.key === undefined || isOwnWrite),
    );
  }

  #queueAt(point: Point): Cause | undefined {
    const { atMs, lanes } = point;
    const wait = lanes
      .flatMap((lane) => this.#waitsByLane.get(lane) ?? [])
      .filter((each) => each.kind === 'queue' && isOfController(each, point) && !this.#passed.has(each))
      .find(({ fromMs, toMs }) => fromMs < atMs && toMs >= atMs - AT_ONCE_MS);
    return wait && { atMs: Math.min(wait.toMs, atMs), wait };
  }

  #roles(lanes: readonly string[], sinceMs: number, atMs: number, counts = isChangeOfRole): readonly Cause[] {
    return lanes
      .flatMap((lane) => this.#rolesByLane.get(lane) ?? [])
      .filter((event) => event.atMs > sinceMs && event.atMs <= atMs && counts(event) && !this.#passed.has(event))
      .map((event) => this.#ofEvent(event));
  }

  #outageEnds(lanes: readonly string[], sinceMs: number, atMs: number): readonly Cause[] {
    const ended = this.#run.outages.filter(
      (outage) => hits(outage, lanes) && outage.toMs > sinceMs && outage.toMs <= atMs + SLACK_MS,
    );
    return ended.map((outage) => {
      const { fromMs, toMs } = outage;
      const ender = this.#run.steps.find((step) => step.endsFault && isDuring(step, toMs));
      if (ender !== undefined) {
        return { atMs: toMs, point: startOf(ender) };
      }
      const wait = { kind: 'delay', reason: ownReasons.fault, setting: 'for', lane: 'lab', fromMs, toMs } as const;
      return { atMs: toMs, wait, point: this.#beginningOf(outage) };
    });
  }

  /** @param lanes by default all */
  #outageStarts(sinceMs: number, atMs: number, lanes?: readonly string[]): Cause[] {
    return this.#run.outages
      .filter((outage) => outage.fromMs > sinceMs && outage.fromMs <= atMs && (!lanes || hits(outage, lanes)))
      .map((outage) => ({ atMs: outage.fromMs, point: this.#beginningOf(outage) }));
  }

  #beginningOf({ fromMs }: ExplainedOutage): Point {
    const step = this.#stepAt(fromMs);
    return step === undefined ? { atMs: fromMs, lanes: [] } : startOf(step);
  }

  /** Of steps that run side by side, the one that began last. */
  #stepAt(atMs: number): ExplainedStep | undefined {
    const running = this.#run.steps.filter((step) => step.acts && isDuring(step, atMs));
    return running.sort((a, b) => b.startedMs - a.startedMs)[0];
  }

  #stepBefore(step: ExplainedStep): Cause | undefined {
    const { steps } = this.#run;
    const before = steps.slice(0, steps.indexOf(step)).findLast(({ endedMs }) => endedMs <= step.startedMs);
    return before && { atMs: before.endedMs, point: endOf(before) };
  }
}

export const startOf = (step: ExplainedStep): Point => ({
  atMs: step.startedMs,
  lanes: [],
  step: { of: step, edge: 'start' },
});

export const endOf = (step: ExplainedStep): Point => ({
  atMs: step.endedMs,
  lanes: [],
  step: { of: step, edge: 'end' },
});

const isDuring = ({ startedMs, endedMs }: ExplainedStep, atMs: number): boolean => startedMs <= atMs && atMs <= endedMs;

function hits({ members, sides = [] }: ExplainedOutage, lanes: readonly string[]): boolean {
  return [members, ...sides].some((names) => names.some((name) => lanes.includes(name)));
}

/** A request without a plan has no controller, so the wait's key decides alone. */
function isOfController(wait: RecordedWait | undefined, { controller }: Point): boolean {
  if (wait?.controller === undefined) {
    return true;
  }
  return controller === undefined ? wait.key !== undefined : shortName(wait.controller) === shortName(controller);
}

const shortName = (controller: string): string => controller.replace(/-controller$/, '');
