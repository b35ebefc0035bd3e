import { getOrInsert } from '@wherry/formats';
import type { TimelineEvent } from '../record/event.ts';
import type { Point } from './chain.ts';

/** These act on their node, and what they write to the API has no plan. */
const NODE_CONTROLLERS = ['kubelet', 'proxy'];

/** A run's writes and plans, by revision, by object and by key. */
export class Writes {
  /** In the order of time, like the lists below. */
  readonly all: TimelineEvent[] = [];
  readonly #byRevision = new Map<string, TimelineEvent>();
  readonly #byObject = new Map<string, TimelineEvent[]>();
  readonly #plansByKey = new Map<string, TimelineEvent[]>();
  /** By the text of a request, those like it that were refused. */
  readonly #refused = new Map<string, TimelineEvent[]>();
  readonly #lanes: readonly string[];

  constructor(events: readonly TimelineEvent[], lanes: readonly string[]) {
    this.#lanes = lanes;
    for (const event of events) {
      const { controller = '', key } = subjectOfPlan(event);
      if (key !== undefined) {
        getOrInsert(this.#plansByKey, key, () => []).push(event);
      }
      if (isOfExperiment(event) && event.objects === undefined) {
        getOrInsert(this.#refused, requestOf(event), () => []).push(event);
      }
      if (event.objects === undefined || NODE_CONTROLLERS.includes(controller)) {
        continue;
      }
      this.all.push(event);
      for (const object of new Set(event.objects)) {
        getOrInsert(this.#byObject, object, () => []).push(event);
      }
      // A write that changes nothing reports the revision of an earlier one.
      for (const revision of event.wrote ?? []) {
        getOrInsert(this.#byRevision, revision, () => event);
      }
    }
  }

  ofRevision(revision: string): TimelineEvent | undefined {
    return this.#byRevision.get(revision);
  }

  /**
   * With the deletions of its whole collection.
   * @param object `resource/namespace/name`
   */
  ofObject(object: string): readonly TimelineEvent[] {
    const own = this.#byObject.get(object) ?? [];
    const collection = this.#byObject.get(object.slice(0, object.lastIndexOf('/'))) ?? [];
    const deletions = collection.filter(({ text }) => text.includes(': deletecollection '));
    return deletions.length === 0 ? own : [...own, ...deletions].sort((a, b) => a.atMs - b.atMs);
  }

  /** The last request of the experiment that was like this one, and was refused. */
  refusedBefore(request: TimelineEvent): TimelineEvent | undefined {
    return this.#refused.get(requestOf(request))?.findLast(({ atMs }) => atMs < request.atMs);
  }

  plansOf(key: string): readonly TimelineEvent[] {
    return this.#plansByKey.get(key) ?? [];
  }

  pointOf(event: TimelineEvent): Point {
    const { atMs, lane, kind, read = [], wokenBy = [], objects = [] } = event;
    if (kind !== 'request') {
      return { atMs, lanes: [lane], ...subjectOfPlan(event), revisions: [...wokenBy, ...read], event };
    }
    const key = objects[0]?.split('/').slice(1).join('/');
    const user = userOf(event);
    return { atMs, lanes: this.#lanesOfUser(user), user, key, objects, event };
  }

  #lanesOfUser(user: string): readonly string[] {
    const node = /^system:node:(.*)/.exec(user)?.[1];
    if (node !== undefined) {
      const lane = `kubelet-${node}`;
      return this.#lanes.includes(lane) ? [lane] : this.#lanesOfKind('hollow');
    }
    if (user === 'system:kube-scheduler') {
      return this.#lanesOfKind('scheduler');
    }
    const isManager = /^system:(kube-controller-manager|serviceaccount:kube-system:)/.test(user);
    return isManager ? this.#lanesOfKind('controller-manager') : [];
  }

  #lanesOfKind(kind: string): readonly string[] {
    return this.#lanes.filter((lane) => lane.startsWith(kind));
  }
}

const requestOf = ({ text }: TimelineEvent): string => text.replace(/, answered with \d+$/, '');

export const userOf = ({ text }: TimelineEvent): string => text.slice(0, text.indexOf(' ('));

/** The experiment's own requests come from an administrator. */
export const isOfExperiment = (event: TimelineEvent): boolean =>
  event.kind === 'request' && !event.text.startsWith('system:');

export function subjectOfPlan({ kind, text, read }: TimelineEvent): Pick<Point, 'controller' | 'key'> {
  const found = kind === 'plan' && read !== undefined ? /^(\S+) (\S+): /.exec(text) : null;
  return found === null ? {} : { controller: found[1], key: found[2] };
}
