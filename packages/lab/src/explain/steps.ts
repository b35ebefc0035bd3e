// Links the steps of an experiment to each other, to their faults, and to what they have waited for.
import { objectKey, resourceTable } from '@wherry/api';
import type { Condition } from '../experiments/experiment.ts';
import { WRITE_HUNG } from '../facts/names.ts';
import { isOfUser, type TimelineEvent } from '../record/event.ts';
import type { PlayedRun, PlayedStep } from '../run/played-run.ts';
import type { Outage } from '../run/result.ts';
import { firstMatching, objectQuery } from '../steps/conditions.ts';
import { AT_ONCE_MS, type Cause, causeAt, latest, type Point } from './chain.ts';
import type { Needs } from './needs.ts';
import { ownReasons, ownWait } from './own-reasons.ts';
import type { Writes } from './writes.ts';

/** The commands whose time is their own, unlike those that wait for the cluster to do something. */
const OWN_WORK = /^(up|down|daemon|node|store|pki|certs|image|exec)\b/;
/** The resources for which a command waits without naming them. */
const IMPLIED: Readonly<Record<string, string>> = { drain: 'pods', run: 'pods', logs: 'pods' };
/** The longest pause between two polls, and the time for one. A step has seen a write no later than that. */
const POLL_MS_MAX = 3_000;
/** The shortest pause between two polls. */
const FIRST_POLL_MS = 50;
/** A write may be logged this long after a watch has shown it. */
const LOGGED_LATE_MS = 20;

const edgeOf = (of: PlayedStep, edge: 'start' | 'end'): Point => ({
  atMs: edge === 'start' ? of.result.startedMs : of.result.endedMs,
  lanes: ['lab'],
  step: { of, edge },
});

/** Whether the step does something to the cluster. */
export const isAction = ({ step }: PlayedStep): boolean => !['wait', 'until', 'assert', 'parallel'].includes(step.kind);

/** The lab's own requests depend only on the daemons that serve the API. */
export const requestPoint = (atMs: number): Point => ({ atMs, lanes: ['writes'] });

export class Steps {
  readonly #run: PlayedRun;
  readonly #writes: Writes;
  readonly #needs: Needs;

  constructor(run: PlayedRun, writes: Writes, needs: Needs) {
    this.#run = run;
    this.#writes = writes;
    this.#needs = needs;
  }

  /** The event to which a time is measured. */
  momentOf(played: PlayedStep): Point {
    const { step, result } = played;
    if (step.kind === 'until') {
      // Without the time of an event, a condition that the first poll finds true has waited for nothing.
      const wasTrue = result.momentMs === undefined && result.endedMs - result.startedMs <= FIRST_POLL_MS;
      return wasTrue
        ? edgeOf(played, 'start')
        : this.#conditionPoint(step.condition, result.momentMs ?? result.endedMs);
    }
    return edgeOf(played, step.kind === 'fault' || step.kind === 'stop' ? 'start' : 'end');
  }

  causeOf(played: PlayedStep, edge: 'start' | 'end'): Cause | undefined {
    const { step, result } = played;
    const { startedMs, endedMs } = result;
    const earlier = this.#run.steps.slice(0, this.#run.steps.indexOf(played));
    if (edge === 'start' || step.kind === 'parallel') {
      const before = earlier.findLast((other) => other.result.endedMs <= edgeOf(played, edge).atMs);
      return before && causeAt(edgeOf(before, 'end'));
    }
    const start = edgeOf(played, 'start');
    const own = (reason: string, setting?: string) => ({
      atMs: endedMs,
      wait: ownWait(reason, setting, startedMs, endedMs),
      point: start,
    });
    const polled = (point: Point) => ({
      atMs: endedMs,
      wait: ownWait(ownReasons.poll, undefined, point.atMs, endedMs),
      point,
    });
    if (step.kind === 'wait' || step.kind === 'assert') {
      return own(ownReasons.wait, step.kind === 'wait' ? 'wait' : 'for');
    }
    if (step.kind === 'until') {
      const hasFailed = (result.problem ?? result.ignoredProblem) !== undefined;
      const wasTrue = (result.momentMs ?? endedMs) < startedMs;
      return hasFailed ? own(ownReasons.waitInVain, 'within') : polled(wasTrue ? start : this.momentOf(played));
    }
    if (endedMs - startedMs <= AT_ONCE_MS) {
      return causeAt(start);
    }
    if (step.kind === 'fault' || (step.kind === 'run' && OWN_WORK.test(step.command))) {
      return own(`the ${step.kind === 'run' ? 'command ran' : 'fault was set up'}`);
    }
    return polled(this.#commandPoint(step.kind === 'run' ? step.command : '', endedMs));
  }

  /** The start of the step that acted on the cluster at that time; of several, the one that began last. */
  startOfAction(atMs: number): Point | undefined {
    const acting = this.#run.steps.filter(
      (played) => isAction(played) && played.result.startedMs <= atMs && atMs <= played.result.endedMs,
    );
    return latest(acting.map((played) => edgeOf(played, 'start')));
  }

  startOfFault({ fromMs }: Outage): Point {
    return this.#stepOfFault('fault', fromMs) ?? { atMs: fromMs, lanes: [] };
  }

  /** A step has ended it, or else its own time. */
  endOfFault(outage: Outage): Cause {
    const { what, fromMs, toMs } = outage;
    const ender = this.#stepOfFault('stop', toMs);
    const wait = ownWait(ownReasons.fault, 'for', fromMs, toMs, what);
    return ender === undefined ? { atMs: toMs, wait, point: this.startOfFault(outage) } : { atMs: toMs, point: ender };
  }

  /** A command such as `daemon kill` counts at its start. A `stop` may come long after its fault has run out. */
  #stepOfFault(kind: 'fault' | 'stop', atMs: number): Point | undefined {
    const played = this.#run.steps.find(({ step, result: { startedMs, momentMs } }) =>
      step.kind === kind ? momentMs === atMs && startedMs <= atMs : step.kind === 'run' && startedMs === atMs,
    );
    return played && edgeOf(played, 'start');
  }

  /** @param atMs the time of the event that has made it true */
  #conditionPoint(condition: Condition, atMs: number): Point {
    const { events } = this.#run.result;
    switch (condition.kind) {
      case 'leader': {
        const isChange = ({ lane, kind }: TimelineEvent) => kind === 'leader' && lane.startsWith(condition.leader);
        const change = events.find((event) => event.atMs === atMs && isChange(event));
        return this.#pointOf(change, atMs);
      }
      case 'daemon':
        return { atMs, lanes: [condition.daemon] };
      case 'event':
        return this.#pointOf(firstMatching(events, condition.event), atMs);
      case 'fact':
        return this.#factPoint(condition.fact, atMs);
      case 'clients':
        return this.#clientPoint(atMs);
      case 'traffic':
        return this.#trafficPoint(condition.traffic, atMs);
      case 'run':
        return this.#commandPoint(condition.run, atMs);
      case 'converged':
        return this.#pointOf(this.#polledWrites(atMs).at(-1), atMs);
      case 'writes':
        return requestPoint(atMs);
      case 'node':
      case 'pods':
      case 'settled':
      case 'workloads':
      case 'endpoints':
      case 'object':
        return this.#lastWrite(condition, atMs) ?? requestPoint(atMs);
    }
  }

  /** The write that has made a condition on objects true. */
  #lastWrite(condition: Condition, atMs: number): Point | undefined {
    const query = objectQuery(condition);
    for (const resource of query?.resources ?? []) {
      for (const { atMs: changedMs, before, after, revision } of this.#run.changesOf(resource)) {
        const object = after ?? before;
        if (
          changedMs !== atMs ||
          object === undefined ||
          ![before, after].some((each) => each && query?.selects(each))
        ) {
          continue;
        }
        // The official API server logs no revisions, and the deletion of a collection has none.
        const key = objectKey(object);
        const [ofRevision] = this.#writes.ofRevisions([String(revision ?? after?.metadata?.resourceVersion)]);
        const writer = ofRevision ?? nearest(this.#writes.ofPath(`${resource.split('.')[0]}/${key}`), atMs);
        // The API server logs no write of its own, and none to a Lease, which has the name of its holders.
        const lanes = this.#needs.ofKinds(resource === 'leases' ? key.replace('kube-system/kube-', '') : 'apiserver');
        return writer === undefined ? { atMs, lanes, key } : this.#writes.pointOf(writer);
      }
    }
    return undefined;
  }

  /** The last write that the command can have seen: to an object that it names, or else to one of its resource. */
  #commandPoint(command: string, atMs: number): Point {
    const words = command.toLowerCase().split(/[\s,/]+/);
    const isNamed = (...names: readonly (string | undefined)[]) => names.some((name) => words.includes(name ?? ''));
    const resources = [
      ...resourceTable
        .filter(({ singular, shortNames }) => isNamed(singular, ...shortNames))
        .map(({ resource }) => resource),
      ...words.map((word) => IMPLIED[word] ?? word),
    ];
    const ofResource = this.#polledWrites(atMs).filter((write) => {
      // The log has no Events, but the plans of which they tell.
      const isTold = resources.includes('events') && write.kind === 'plan';
      return isTold || write.objects?.some((object) => resources.includes(object.split('/')[0] ?? ''));
    });
    // The next step may have written in the same millisecond.
    const seen = ofResource.filter((write) => !isOfUser(write) || write.atMs < atMs);
    const ofObject = seen.filter(({ objects = [] }) => isNamed(...objects.map((object) => object.split('/').at(-1))));
    return this.#pointOf(ofObject.at(-1) ?? seen.at(-1), atMs);
  }

  /** The writes since the poll before this one. What follows the next action of the experiment is too late. */
  #polledWrites(atMs: number): readonly TimelineEvent[] {
    const actionsMs = this.#run.steps.filter(isAction).map(({ result }) => result.startedMs);
    const untilMs = Math.min(atMs + LOGGED_LATE_MS, ...actionsMs.filter((startedMs) => startedMs >= atMs));
    return this.#writes.all.filter((write) => write.atMs <= untilMs && write.atMs > atMs - POLL_MS_MAX);
  }

  /** A proxy's change of the Service's rules. By chance, the last failure may come some requests before that. */
  #trafficPoint(name: string, atMs: number): Point {
    const { step } = this.#run.steps.find((played) => played.step.name === name) ?? {};
    const plans = step?.kind === 'traffic' ? this.#writes.plansOf(step.service) : [];
    const plan = nearest(
      plans.filter(({ controller }) => controller === 'proxy'),
      atMs,
    );
    return plan === undefined ? { atMs, lanes: this.#needs.ofKinds('proxy', 'kubelet') } : this.#writes.pointOf(plan);
  }

  #factPoint(fact: string, atMs: number): Point {
    const { events, exits } = this.#run.result;
    const exit = exits.find((each) => fact.startsWith(`${each.kind} `) && [each.atMs, each.restartedMs].includes(atMs));
    if (exit !== undefined) {
      return { atMs, lanes: [exit.daemon] };
    }
    if (fact.startsWith('a client ')) {
      return this.#clientPoint(atMs);
    }
    if (fact === WRITE_HUNG) {
      return { ...requestPoint(atMs), key: WRITE_HUNG };
    }
    return this.#pointOf(
      events.find((event) => event.atMs === atMs && event.request?.verb === 'list'),
      atMs,
    );
  }

  /** The client of a `clients` step whose wait has ended at that time. */
  #clientPoint(atMs: number): Point {
    return { atMs, lanes: ['clients'], key: this.#run.clientWaits.find(({ toMs }) => toMs === atMs)?.key };
  }

  #pointOf(event: TimelineEvent | undefined, atMs: number): Point {
    return event === undefined ? requestPoint(atMs) : this.#writes.pointOf(event);
  }
}

/** Returns the event whose time fits best, among those that may record the same change. */
function nearest(events: readonly TimelineEvent[], atMs: number): TimelineEvent | undefined {
  const distanceMs = (event: TimelineEvent) => Math.abs(event.atMs - atMs);
  return events
    .filter((event) => distanceMs(event) <= POLL_MS_MAX / 2)
    .sort((a, b) => distanceMs(a) - distanceMs(b))[0];
}
