import { getOrInsert } from '@wherry/formats';
import { isOfUser, type TimelineEvent } from '../record/event.ts';
import { type Point, SLACK_MS } from './chain.ts';
import type { Needs } from './needs.ts';
import { Writers } from './writers.ts';

/** These controllers act on their node, and what they write to the API has no plan. */
const NODE_CONTROLLERS = ['kubelet', 'proxy'];

/** `default/web` for `pods/default/web`. */
const keyOf = (object: string): string => object.slice(object.indexOf('/') + 1);

/** A run's writes and plans, by revision, by object and by key. */
export class Writes {
  /** The writes are in chronological order, here and in the lists below. */
  readonly all: TimelineEvent[] = [];
  readonly #events: readonly TimelineEvent[];
  readonly #indexes = new Map<TimelineEvent, number>();
  readonly #writers = new Writers();
  readonly #byObject = new Map<string, TimelineEvent[]>();
  readonly #plansByKey = new Map<string, TimelineEvent[]>();
  readonly #needs: Needs;

  constructor(events: readonly TimelineEvent[], needs: Needs) {
    this.#needs = needs;
    this.#events = events;
    for (const [index, event] of events.entries()) {
      const { controller = '', key, objects } = event;
      this.#indexes.set(event, index);
      this.#writers.note(index, event);
      if (key !== undefined) {
        getOrInsert(this.#plansByKey, key, () => []).push(event);
      }
      if (objects === undefined || NODE_CONTROLLERS.includes(controller)) {
        continue;
      }
      this.all.push(event);
      for (const object of new Set(objects)) {
        getOrInsert(this.#byObject, object, () => []).push(event);
      }
    }
  }

  /** Whether an event came before a point. Within one millisecond revisions tell that, or else the order of the record. */
  isBefore(other: TimelineEvent, { atMs, event, precedes = event }: Point): boolean {
    if (precedes === undefined || other.atMs !== precedes.atMs || other.atMs > atMs) {
      return other.atMs <= atMs;
    }
    const [own] = other.wrote ?? [];
    const [next] = precedes.wrote ?? [];
    if (own !== undefined && next !== undefined) {
      return Number(own) < Number(next);
    }
    return (this.#indexes.get(other) ?? 0) < (this.#indexes.get(precedes) ?? 0);
  }

  ofRevisions(revisions: readonly string[]): readonly TimelineEvent[] {
    return revisions.flatMap((revision) => this.#events[this.#writers.indexOf(revision) ?? -1] ?? []);
  }

  /**
   * Returns the writes to a path, including the deletions of an object's whole collection.
   * @param path `resource/namespace/name`, or the start of that for several objects
   */
  ofPath(path: string): readonly TimelineEvent[] {
    const own =
      this.#byObject.get(path) ??
      this.all.filter(({ objects }) => objects?.some((each) => each.startsWith(`${path}/`)));
    const collection = this.#byObject.get(path.slice(0, path.lastIndexOf('/'))) ?? [];
    return [...own, ...collection.filter(({ request }) => request?.verb === 'deletecollection')];
  }

  plansOf(key: string): readonly TimelineEvent[] {
    return this.#plansByKey.get(key) ?? [];
  }

  /** The object that a controller means by a key: the one of that name that it has acted on. */
  objectOf(controller: string | undefined, key: string): string | undefined {
    const plans = this.plansOf(key).filter((plan) => plan.controller === controller);
    return plans.flatMap(({ objects = [] }) => objects).find((object) => keyOf(object) === key);
  }

  pointOf(event: TimelineEvent): Point {
    const { atMs, lane, controller, key, request, read = [], wokenBy = [], objects = [] } = event;
    if (request === undefined) {
      const inputs = this.ofRevisions([...wokenBy, ...read]).filter((write) => write !== event);
      return { atMs, lanes: [lane], controller, key, inputs, event };
    }
    if (isOfUser(event)) {
      return { atMs, lanes: ['lab'], key: request.path, event };
    }
    // A write without a plan is known only to answer what others have written to its object.
    const isEarlier = (write: TimelineEvent) =>
      this.isBefore(write, { atMs, lanes: [], event }) || this.#isLoggedLate(write, event);
    const inputs = objects
      .flatMap((object) => this.ofPath(object))
      .filter((write) => isEarlier(write) && write.request?.user !== request.user);
    return {
      atMs,
      lanes: this.#needs.lanesOfClient(request.user),
      key: objects[0] && keyOf(objects[0]),
      inputs,
      event,
    };
  }

  /** A plan is logged when its requests are answered, and another daemon may have answered its write by then. */
  #isLoggedLate(write: TimelineEvent, next: TimelineEvent): boolean {
    const [nextRevision] = next.wrote ?? [];
    const earlier = (write.wrote ?? []).filter((revision) => Number(revision) < Number(nextRevision));
    return write.atMs <= next.atMs + SLACK_MS && this.ofRevisions(earlier).includes(write);
  }
}
