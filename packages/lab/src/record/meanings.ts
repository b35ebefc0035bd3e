// What an event says, as fields. This is the one place that knows the words of the daemons' logs, Wherry's and upstream's.
import { ownValue, parseDuration } from '@wherry/formats';
import type { TimelineEvent } from './event.ts';
import { type LifeMeaning, ofLife } from './life-meanings.ts';
import { type Refusal, refusalIn } from './refusal.ts';

type RaftRole = 'follower' | 'preCandidate' | 'candidate' | 'leader';

export type Meaning =
  | LifeMeaning
  /** Only etcd tells the member's `id` in the same line. */
  | {
      readonly kind: 'raft-role';
      readonly role: RaftRole;
      readonly term: number;
      readonly knowsLeader: boolean;
      readonly id?: string;
      /** Only Wherry's store tells the ID of its cluster. */
      readonly cluster?: string;
    }
  | { readonly kind: 'candidacy'; readonly id: string }
  | { readonly kind: 'vote'; readonly candidateId: string }
  | { readonly kind: 'lease-taken'; readonly lease: string }
  | { readonly kind: 'lease-lost' }
  | { readonly kind: 'starts-anew'; readonly reason: string }
  | { readonly kind: 'peer-lost'; readonly peer: string }
  | { readonly kind: 'request-failed'; readonly refusal: Refusal }
  | { readonly kind: 'certificate-expired' }
  | { readonly kind: 'fault-injection-enabled' }
  | { readonly kind: 'audit-events-lost' }
  | { readonly kind: 'heartbeat-missed'; readonly node: string; readonly silentMs: number }
  /** The node lifecycle controller acts on a node whose Ready condition is not true. */
  | { readonly kind: 'node-not-ready'; readonly node: string }
  | { readonly kind: 'probe-failed'; readonly pod: string; readonly container: string; readonly probe: string }
  | { readonly kind: 'preemption'; readonly pod: string; readonly priority: number }
  | { readonly kind: 'first-sandbox' }
  /** The others are those of upstream's programs, which log no plans. */
  | { readonly kind: 'taint-queued'; readonly node: string }
  | { readonly kind: 'pod-marked-not-ready'; readonly pod: string }
  | { readonly kind: 'pod-deleted'; readonly pod: string; readonly controller: string }
  | { readonly kind: 'replicas-missing'; readonly replicaSet: string; readonly creating: number }
  | { readonly kind: 'pod-bound'; readonly pod: string; readonly node: string };

export type MeaningOf<Kind extends Meaning['kind']> = Extract<Meaning, { kind: Kind }>;

/** @param groups those of the pattern, from the first */
type Read = (groups: readonly string[], event: TimelineEvent) => Meaning | undefined;
type Reader = readonly [RegExp, Read];

/** These readers interpret the reason of a plan. The keys are the names of the controllers. */
const ofPlans: Readonly<Record<string, readonly Reader[]>> = {
  'node-lifecycle-controller': [
    [
      /^no heartbeat for (\d+) ms/,
      ([ms], { key = '' }) => ({ kind: 'heartbeat-missed', node: key, silentMs: Number(ms) }),
    ],
    [/^(?:no heartbeat|Ready is (?:Unknown|False))/, (_, { key = '' }) => ({ kind: 'node-not-ready', node: key })],
  ],
  kubelet: [
    [
      /^Container (\S+) failed (\w+) probe/,
      ([container = '', probe = ''], { key = '' }) => ({ kind: 'probe-failed', pod: key, container, probe }),
    ],
    [/^no sandbox exists$/, () => ({ kind: 'first-sandbox' })],
  ],
  scheduler: [
    [
      /^priority (-?\d+) preempts/,
      ([priority], { key = '' }) => ({ kind: 'preemption', pod: key, priority: Number(priority) }),
    ],
  ],
};

const CANDIDACY = /^(\w+) became candidate at term/;

const ofMessages: readonly Reader[] = [
  ...ofLife,
  [/^(follower|preCandidate|candidate|leader) in term (\d+)/, readRaftRole],
  [CANDIDACY, ([id = '']) => ({ kind: 'candidacy', id })],
  [/cast MsgVote for (\w+)/, ([candidateId = '']) => ({ kind: 'vote', candidateId })],
  [/^became leader/, (_, event) => ({ kind: 'lease-taken', lease: field(event, 'lease') })],
  [/^leaderelection lost/, () => ({ kind: 'lease-lost' })],
  [/^starting anew/, (_, event) => ({ kind: 'starts-anew', reason: field(event, 'reason') })],
  [
    /^(?:backend is (?!ready)|store endpoint went silent)/,
    (_, event) => ({ kind: 'peer-lost', peer: field(event, 'backend') || field(event, 'endpoint') }),
  ],
  [/^(?:request failed|Unhandled Error)/, readFailedRequest],
  [/^(?:Failed to watch|list or watch failed)/, readFailedWatch],
  [/^fault injection is enabled$/, () => ({ kind: 'fault-injection-enabled' })],
  [/^Error in audit plugin 'log'/, () => ({ kind: 'audit-events-lost' })],
  [
    /^Node hasn't been updated: (\S+)/,
    ([node = ''], event) => ({
      kind: 'heartbeat-missed',
      node,
      silentMs: parseDuration(field(event, 'duration')) ?? 0,
    }),
  ],
  [/^Node is \w+\. Adding it to the Taint queue: (\S+)/, ([node = '']) => ({ kind: 'taint-queued', node })],
  [/^Updating ready status of pod to false(?:: (\S+))?/, ([pod = '']) => ({ kind: 'pod-marked-not-ready', pod })],
  [
    /^Deleting pod: (\S+)/,
    ([pod = ''], event) => ({ kind: 'pod-deleted', pod, controller: field(event, 'controller') }),
  ],
  [
    /^Too few replicas: (\S+)/,
    ([replicaSet = ''], event) => ({
      kind: 'replicas-missing',
      replicaSet,
      creating: Number(field(event, 'creating')),
    }),
  ],
  [
    /^Successfully bound pod to node: (\S+)/,
    ([pod = ''], event) => ({ kind: 'pod-bound', pod, node: field(event, 'node') }),
  ],
];

/** @returns undefined for an event that says nothing which the lab looks for, and for a request, which has fields */
export function meaningOf(event: TimelineEvent): Meaning | undefined {
  const { kind, controller, text } = event;
  if (kind === 'request' || kind === 'step') {
    return undefined;
  }
  const readers = controller === undefined ? ofMessages : (ownValue(ofPlans, controller) ?? []);
  const words = controller === undefined ? text : reasonOf(event);
  for (const [pattern, read] of readers) {
    const match = pattern.exec(words);
    if (match !== null) {
      return read(match.slice(1), event);
    }
  }
  return undefined;
}

/** The event that a daemon has logged when it began to lead, for one that is only known to lead. Only the store has terms. */
export function leadingEvent(lane: string, atMs: number, term: number | undefined): TimelineEvent {
  return { atMs, lane, kind: 'leader', text: term === undefined ? 'became leader' : `leader in term ${term}` };
}

/** The event without the lines that say what a plan has read, which are most of its size. */
export function withoutInputs(event: TimelineEvent): TimelineEvent {
  const { details } = event;
  return details === undefined ? event : { ...event, details: details.filter((line) => !line.startsWith('saw ')) };
}

/** Whether a daemon says that it stops in order, or has done so. */
export function isStop(event: TimelineEvent): boolean {
  const kind = event.kind === 'life' ? meaningOf(event)?.kind : undefined;
  return kind === 'stopping' || kind === 'stopped';
}

/** Why a controller has made a plan. */
export function reasonOf({ controller, key, text }: TimelineEvent): string {
  return text.slice(`${controller} ${key}: `.length);
}

/** What a plan that has only written a status says of it; '' if nothing. */
export const stateOf = (plan: TimelineEvent): string => reasonOf(plan).replace(/^status changed(: |$)/, '');

/** The node that the scheduler's plan has bound its pod to. */
export const chosenNodeOf = (plan: TimelineEvent): string => reasonOf(plan).split(' ')[0] ?? '';

export interface Action {
  readonly verb: string;
  /** `resource/namespace/name`, and for a kubelet also `/container`. */
  readonly key: string;
}

/** What a plan has done. Upstream's programs log no actions. */
export function actionsOf({ kind, controller, details = [] }: TimelineEvent): readonly Action[] {
  if (kind !== 'plan' || controller === undefined) {
    return [];
  }
  const actions = details.map((line) => {
    const [verb = '', key = ''] = line.split(' ');
    return { verb, key };
  });
  return actions.filter(({ verb }) => verb !== 'saw');
}

/** @param key `resource/namespace/name` */
export function createsObject(event: TimelineEvent, key: string): boolean {
  const { request } = event;
  if (request !== undefined) {
    return request.verb === 'create' && request.path === key && request.isRefused === undefined;
  }
  return actionsOf(event).some((action) => action.verb === 'create' && action.key === key);
}

/** @returns '' if the event lacks it */
function field({ details = [] }: TimelineEvent, name: string): string {
  return details.find((line) => line.startsWith(`${name}: `))?.slice(name.length + 2) ?? '';
}

function readRaftRole([role, term]: readonly string[], event: TimelineEvent): Meaning {
  const id = CANDIDACY.exec(event.details?.[0] ?? '')?.[1];
  const knowsLeader = !['', '0'].includes(field(event, 'leader'));
  const cluster = field(event, 'cluster');
  const ids = { ...(id !== undefined && { id }), ...(cluster !== '' && { cluster }) };
  return { kind: 'raft-role', role: role as RaftRole, term: Number(term), knowsLeader, ...ids };
}

function readFailedRequest(_: readonly string[], { details = [] }: TimelineEvent): Meaning | undefined {
  const refusal = refusalIn(details.join('\n'));
  return refusal && { kind: 'request-failed', refusal };
}

function readFailedWatch(_: readonly string[], { details = [] }: TimelineEvent): Meaning | undefined {
  return details.some((line) => line.includes('certificate has expired')) ? { kind: 'certificate-expired' } : undefined;
}
