// What the end of each kind of step had to wait for.

import { objectKey, resourceTable } from '@wherry/api';
import type { WaitName } from '@wherry/daemon';
import type { Condition, Step } from '../experiments/experiment.ts';
import { endOf, servesApi, startOf } from '../explain/causes.ts';
import { AT_ONCE_MS, type Cause, type ExplainedStep, NEAR_MS, type Point } from '../explain/chain.ts';
import { ownReasons } from '../explain/own-reasons.ts';
import { isOfExperiment, subjectOfPlan, type Writes } from '../explain/writes.ts';
import type { Exit } from '../facts/facts.ts';
import { WRITE_HUNG } from '../facts/names.ts';
import { HANG_MS } from '../facts/observed-transport.ts';
import type { TimelineEvent } from '../record/event.ts';
import type { RecordedWait } from '../record/waits.ts';
import { firstMatching } from '../steps/conditions.ts';
import { objectQuery } from '../steps/object-query.ts';
import type { ObjectChanges } from './object-changes.ts';
import type { Outage, StepResult } from './result.ts';

export interface PlayedStep {
  readonly step: Step;
  readonly result: StepResult;
}

export interface StepRecord {
  readonly events: readonly TimelineEvent[];
  readonly writes: Writes;
  readonly exits: readonly Exit[];
  readonly outages: readonly Outage[];
  readonly lanes: readonly string[];
  readonly clientWaits: readonly RecordedWait[];
  readonly changes: Pick<ObjectChanges, 'of'>;
}

/** The commands whose time is their own, unlike those that wait for the cluster to do something. */
const OWN_WORK = /^(up|down|daemon|node|store|pki|certs|image|exec)\b/;
/** A write may be logged this long after a watch has shown it. */
const LOGGED_LATE_MS = 20;
/** The resources for which a command waits without naming them. */
const IMPLIED: Readonly<Record<string, string>> = { drain: 'pods', run: 'pods', logs: 'pods' };

export class RunStep implements ExplainedStep {
  readonly startedMs: number;
  readonly endedMs: number;
  readonly acts: boolean;
  readonly endsFault: boolean;
  readonly played: PlayedStep;
  readonly #record: StepRecord;

  constructor(played: PlayedStep, record: StepRecord) {
    const { kind } = played.step;
    this.startedMs = played.result.startedMs;
    this.endedMs = played.result.endedMs;
    this.acts = !['wait', 'until', 'assert', 'parallel'].includes(kind);
    this.endsFault = kind === 'stop' || kind === 'run';
    this.played = played;
    this.#record = record;
  }

  /** The event at the step's moment, to which a time is measured. */
  get moment(): Point {
    const { step, result } = this.played;
    if (step.kind === 'fault' || step.kind === 'stop') {
      return startOf(this);
    }
    const atMs = result.momentMs ?? result.endedMs;
    return step.kind === 'until' ? conditionPoint(step.condition, atMs, this.#record) : endOf(this);
  }

  cause(): Cause | undefined {
    const { step, result } = this.played;
    const { startedMs, endedMs } = this;
    if (step.kind === 'wait' || step.kind === 'assert') {
      return this.#ownWait({ reason: ownReasons.wait, setting: step.kind === 'wait' ? 'wait' : 'for' });
    }
    if ((result.problem ?? result.ignoredProblem) !== undefined && step.kind === 'until') {
      return this.#ownWait({ reason: ownReasons.waitInVain, setting: 'within' });
    }
    const isAtOnce = endedMs - startedMs <= AT_ONCE_MS && step.kind !== 'until';
    if (isAtOnce) {
      return { atMs: startedMs, point: startOf(this) };
    }
    if (step.kind === 'until') {
      return polled((result.momentMs ?? endedMs) < startedMs ? startOf(this) : this.moment, endedMs);
    }
    if (step.kind === 'fault' || (step.kind === 'run' && OWN_WORK.test(step.command))) {
      return this.#ownWait({ reason: `the ${step.kind === 'run' ? 'command ran' : 'fault was set up'}` });
    }
    return polled(commandPoint(step.kind === 'run' ? step.command : '', endedMs, this.#record), endedMs);
  }

  #ownWait(name: Omit<WaitName, 'kind'>): Cause {
    const wait = { kind: 'delay', ...name, lane: 'lab', fromMs: this.startedMs, toMs: this.endedMs } as const;
    return { atMs: this.endedMs, wait, point: startOf(this) };
  }
}

/** A step has seen the point by asking again and again. */
function polled(point: Point, seenMs: number): Cause {
  const reason = ownReasons.poll;
  return { atMs: seenMs, wait: { kind: 'period', reason, lane: 'lab', fromMs: point.atMs, toMs: seenMs }, point };
}

/** The lab's own requests depend only on the daemons that serve the API. */
export const requestPoint = (atMs: number): Point => ({ atMs, lanes: ['writes'] });

function conditionPoint(condition: Condition, atMs: number, record: StepRecord): Point {
  const { events, writes, lanes } = record;
  const ofEvent = (event: TimelineEvent | undefined): Point => (event ? writes.pointOf(event) : requestPoint(atMs));
  if ('leader' in condition) {
    const ofKind = events.filter(({ lane, kind }) => kind === 'leader' && lane.startsWith(condition.leader));
    return ofEvent(ofKind.find((event) => event.atMs === atMs));
  }
  if ('daemon' in condition) {
    return { atMs, lanes: [condition.daemon] };
  }
  if ('event' in condition) {
    return ofEvent(firstMatching(events, condition.event));
  }
  if ('fact' in condition) {
    return factPoint(condition.fact, atMs, record);
  }
  if ('clients' in condition) {
    return clientPoint(atMs, record);
  }
  if ('traffic' in condition) {
    // The last failure may come some requests before the rules change.
    const plans = events.filter((event) => subjectOfPlan(event).controller === 'proxy');
    const plan = nearest(plans, atMs);
    return plan === undefined ? { atMs, lanes: lanes.filter((lane) => !servesApi(lane)) } : ofEvent(plan);
  }
  if ('run' in condition) {
    return commandPoint(condition.run, atMs, record);
  }
  if ('converged' in condition) {
    return ofEvent(writes.all.findLast((event) => event.atMs <= atMs && event.atMs > atMs - NEAR_MS));
  }
  return lastWrite(condition, atMs, record) ?? requestPoint(atMs);
}

/** The write that has made a condition on objects true. */
function lastWrite(condition: Condition, atMs: number, { changes, writes, lanes }: StepRecord): Point | undefined {
  const query = objectQuery(condition);
  for (const resource of query?.resources ?? []) {
    for (const { atMs: changedMs, before, after } of changes.of([resource]) ?? []) {
      const object = after ?? before;
      if (changedMs !== atMs || object === undefined || ![before, after].some((each) => each && query?.selects(each))) {
        continue;
      }
      const ofRevision = after && writes.ofRevision(after.metadata?.resourceVersion ?? '');
      const writer = ofRevision ?? nearest(writes.ofObject(`${resource.split('.')[0]}/${objectKey(object)}`), atMs);
      // The API server logs no write of its own.
      const unlogged = { atMs, lanes: lanes.filter((lane) => lane.startsWith('apiserver')), key: objectKey(object) };
      return writer === undefined ? unlogged : writes.pointOf(writer);
    }
  }
  return undefined;
}

/** The last write to an object that the command names, or else to one of its resource. */
function commandPoint(command: string, atMs: number, { writes, outages }: StepRecord): Point {
  const words = command.toLowerCase().split(/[\s,/]+/);
  const named = [
    ...resourceTable
      .filter(({ singular, shortNames }) => [singular, ...shortNames].some((name) => words.includes(name)))
      .map(({ resource }) => resource),
    ...words.map((word) => IMPLIED[word] ?? word),
  ];
  const isNamed = (event: TimelineEvent) => event.objects?.some((object) => named.includes(object.split('/')[0] ?? ''));
  // The log has no Events, but the plans of which they tell.
  const isTold = (event: TimelineEvent) => named.includes('events') && event.kind === 'plan';
  // What follows the end of a fault that the next step has ended is not what the command has seen.
  const endsMs = outages.map(({ toMs }) => toMs).filter((toMs) => toMs >= atMs);
  const untilMs = Math.min(atMs + LOGGED_LATE_MS, ...endsMs);
  const recent = writes.all.filter((event) => event.atMs <= untilMs && event.atMs > atMs - 2 * NEAR_MS);
  const writesOfKind = recent.filter((event) => (isNamed(event) || isTold(event)) && !isOfExperiment(event));
  const hasName = (event: TimelineEvent) =>
    event.objects?.some((object) => words.includes(object.split('/').at(-1) ?? ''));
  const ofObject = writesOfKind.filter(hasName);
  const write = nearest(ofObject.length > 0 ? ofObject : writesOfKind, atMs, 2 * NEAR_MS);
  return write === undefined ? requestPoint(atMs) : writes.pointOf(write);
}

/** The client of a `clients` step whose wait has ended at that time. */
function clientPoint(atMs: number, { clientWaits }: StepRecord): Point {
  return { atMs, lanes: ['clients'], key: clientWaits.find(({ toMs }) => toMs === atMs)?.key };
}

function factPoint(fact: string, atMs: number, record: StepRecord): Point {
  const { events, exits, writes } = record;
  const exit = exits.find(
    ({ kind, ...times }) => fact.startsWith(`${kind} `) && [times.atMs, times.restartedMs].includes(atMs),
  );
  if (exit !== undefined) {
    return { atMs, lanes: [exit.daemon] };
  }
  if (fact.startsWith('a client ')) {
    return clientPoint(atMs, record);
  }
  if (fact === WRITE_HUNG) {
    return { atMs, lanes: ['writes'], key: WRITE_HUNG };
  }
  const list = events.find((event) => event.atMs === atMs && event.text.endsWith(' list pods'));
  return fact.endsWith(' listed again') && list !== undefined ? writes.pointOf(list) : requestPoint(atMs);
}

/** The lab calls a write hung after a time of its own. */
export function hangWait({ step, result }: PlayedStep): readonly RecordedWait[] {
  if (step.kind !== 'until' || !('fact' in step.condition) || step.condition.fact !== WRITE_HUNG) {
    return [];
  }
  const toMs = result.momentMs ?? result.endedMs;
  const reason = 'a write had no answer';
  return [{ kind: 'delay', reason, lane: 'writes', key: WRITE_HUNG, fromMs: toMs - HANG_MS, toMs }];
}

function nearest(events: readonly TimelineEvent[], atMs: number, withinMs = NEAR_MS): TimelineEvent | undefined {
  const distanceMs = (event: TimelineEvent) => Math.abs(event.atMs - atMs);
  return events.filter((event) => distanceMs(event) <= withinMs).sort((a, b) => distanceMs(a) - distanceMs(b))[0];
}
