// A run's record, indexed for the search for causes.
import type { TimelineEvent } from '../record/event.ts';
import type { RecordedWait } from '../record/waits.ts';
import type { PlayedRun } from '../run/played-run.ts';
import { type Cause, causeAt, type Point, SLACK_MS } from './chain.ts';
import { Needs } from './needs.ts';
import { Steps } from './steps.ts';
import { Writes } from './writes.ts';

const laneOf = ({ lane }: { readonly lane: string }): string => lane;

export class Evidence {
  readonly run: PlayedRun;
  readonly needs: Needs;
  readonly writes: Writes;
  readonly steps: Steps;
  /** The keys of these three maps are lanes. */
  readonly #waits: ReadonlyMap<string, readonly RecordedWait[]>;
  readonly #delays: ReadonlyMap<string, readonly RecordedWait[]>;
  readonly #starts: ReadonlyMap<string, readonly TimelineEvent[]>;

  constructor(run: PlayedRun, waits: readonly RecordedWait[]) {
    const { events, lanes, outages } = run.result;
    // The run ends its remaining faults after its last step, so no step has waited for that.
    const overMs = run.steps.at(-1)?.result.endedMs ?? 0;
    const lasting = outages.map((outage) =>
      outage.toMs < overMs ? outage : { ...outage, toMs: Number.MAX_SAFE_INTEGER },
    );
    this.run = run;
    this.needs = new Needs(lanes, lasting);
    this.writes = new Writes(events, this.needs);
    this.steps = new Steps(run, this.writes, this.needs);
    // A record without a length only marks a place where upstream would wait.
    const ranOut = waits.filter(({ cancelledMs, fromMs, toMs }) => cancelledMs === undefined && fromMs < toMs);
    const { delays = [], own = [] } = Object.groupBy(ranOut, ({ kind }) => (kind === 'fault' ? 'delays' : 'own'));
    this.#waits = Map.groupBy(own, laneOf);
    this.#delays = Map.groupBy(delays, laneOf);
    const starts = events.filter(({ becomes = '' }) => ['serving', 'ready', 'leader'].includes(becomes));
    this.#starts = Map.groupBy(starts, laneOf);
  }

  causeAt(event: TimelineEvent): Cause {
    return causeAt(this.writes.pointOf(event));
  }

  /** The events in which these daemons began to serve or to lead. */
  starts(lanes: readonly string[]): readonly TimelineEvent[] {
    return lanes.flatMap((lane) => this.#starts.get(lane) ?? []);
  }

  /** The waits of these daemons that have run out. */
  waits(lanes: readonly string[]): readonly RecordedWait[] {
    return lanes.flatMap((lane) => this.#waits.get(lane) ?? []);
  }

  /** Returns the waits of these lanes that ended between the two times. */
  waitsUntil(lanes: readonly string[], sinceMs: number, atMs: number): readonly RecordedWait[] {
    return this.waits(lanes).filter((wait) => endsWithin(wait, sinceMs, atMs));
  }

  /** What faults have delayed in these daemons, and have let go in that time. */
  delaysUntil(lanes: readonly string[], sinceMs: number, atMs: number): readonly RecordedWait[] {
    return lanes.flatMap((lane) => this.#delays.get(lane) ?? []).filter((wait) => endsWithin(wait, sinceMs, atMs));
  }

  /** The earlier waits for the point's own object. */
  waitsOfKey(point: Point): readonly RecordedWait[] {
    const waits = point.key === undefined ? [] : this.waitsUntil(point.lanes, Number.NEGATIVE_INFINITY, point.atMs);
    return waits.filter((wait) => wait.key === point.key && isOfController(wait, point));
  }

  /** The waits that hold up all work of the point's daemon or controller. */
  waitsOfDaemon(point: Point, sinceMs: number): readonly RecordedWait[] {
    return this.waitsUntil(point.lanes, sinceMs, point.atMs).filter(
      (wait) => wait.key === undefined && isOfController(wait, point) && isOfWatch(wait, point),
    );
  }
}

const endsWithin = ({ fromMs, toMs, followedMs = toMs }: RecordedWait, sinceMs: number, atMs: number): boolean =>
  followedMs > sinceMs && toMs <= atMs + SLACK_MS && fromMs < atMs;

/** The wait of a watch holds up only the work that has read its resource. */
export function isOfWatch({ watches }: RecordedWait, { inputs = [] }: Point): boolean {
  if (watches === undefined) {
    return true;
  }
  const read = inputs.flatMap(({ objects = [] }) => objects.map((object) => object.split('/')[0]));
  return read.length === 0 || read.includes(watches);
}

/** A request without a plan has no controller, so the wait's key decides alone. */
export function isOfController(wait: RecordedWait, { controller }: Point): boolean {
  if (wait.controller === undefined) {
    return true;
  }
  return controller === undefined ? wait.key !== undefined : shortName(wait.controller) === shortName(controller);
}

const shortName = (controller: string): string => controller.replace(/-controller$/, '');
