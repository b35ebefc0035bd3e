import { getOrInsert } from '@wherry/formats';
import type { TimelineEvent } from '../record/event.ts';
import type { Point } from './chain.ts';
import type { Needs } from './needs.ts';
import { Writers } from './writers.ts';

/** These act on their node, and what they write to the API has no plan. */
const NODE_CONTROLLERS = ['kubelet', 'proxy'];

/** The experiment's own requests come from an administrator. */
export const isOfExperiment = ({ request }: TimelineEvent): boolean => request?.user.startsWith('system:') === false;

/** `default/web` for `pods/default/web`. */
const keyOf = (object: string): string => object.slice(object.indexOf('/') + 1);

/** A run's writes and plans, by revision, by object and by key. */
export class Writes {
  /** In the order of time, like the lists below. */
  readonly all: TimelineEvent[] = [];
  readonly #events: readonly TimelineEvent[];
  readonly #writers = new Writers();
  readonly #byObject = new Map<string, TimelineEvent[]>();
  readonly #plansByKey = new Map<string, TimelineEvent[]>();
  readonly #needs: Needs;

  constructor(events: readonly TimelineEvent[], needs: Needs) {
    this.#needs = needs;
    this.#events = events;
    for (const [index, event] of events.entries()) {
      const { controller = '', key, objects } = event;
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

  ofRevisions(revisions: readonly string[]): readonly TimelineEvent[] {
    return revisions.flatMap((revision) => this.#events[this.#writers.indexOf(revision) ?? -1] ?? []);
  }

  /**
   * With the deletions of an object's whole collection.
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
      return { atMs, lanes: [lane], controller, key, inputs: this.ofRevisions([...wokenBy, ...read]), event };
    }
    if (isOfExperiment(event)) {
      return { atMs, lanes: ['lab'], key: request.path, event };
    }
    // Without a plan, it is known only to answer what others have written to its object.
    const inputs = objects
      .flatMap((object) => this.ofPath(object))
      .filter((write) => write.atMs <= atMs && write.request?.user !== request.user);
    return {
      atMs,
      lanes: this.#needs.lanesOfClient(request.user),
      key: objects[0] && keyOf(objects[0]),
      inputs,
      event,
    };
  }
}
