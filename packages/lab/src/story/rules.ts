// Which events of the daemons a story tells, and in which words.

import type { AuditedRequest, TimelineEvent } from '../record/event.ts';
import { actionsOf, type Meaning, type MeaningOf, reasonOf } from '../record/meanings.ts';
import { listed } from './bands.ts';
import { counted, isWithin, kindOf, type Period, roughly, type Statement, type StoryRecord } from './statement.ts';

/** An event with what it says. */
export interface Entry<Said = Meaning | undefined> {
  readonly event: TimelineEvent;
  readonly said: Said;
}

/** The episode of which a rule tells. */
export interface Scene {
  readonly run: StoryRecord;
  readonly period: Period;
  readonly entries: readonly Entry[];
}

/** Turns the first event that it reads into a statement, or for a recovery the last. */
interface RuleOf<Said> {
  readonly phase: Statement['phase'];
  /** @returns undefined for an event that is not the rule's */
  read(entry: Entry): Said | undefined;
  readonly label?: string;
  when?(entry: Entry<Said>, scene: Scene): boolean;
  /** What an event is about. With it, later events about other things are told too, each at its own time. */
  subject?(entry: Entry<Said>): string;
  /** Whether no two events share a statement. */
  readonly isNeverMerged?: true;
  /** @param all the event, and in a rule with a `subject` those that follow it closely */
  say(entry: Entry<Said>, all: readonly Entry<Said>[], period: Period): string;
}

export type Rule = RuleOf<unknown>;

function rule<Said>(read: (entry: Entry) => Said | undefined, rest: Omit<RuleOf<NoInfer<Said>>, 'read'>): Rule {
  return { read, ...rest };
}

function meaning<Kind extends Meaning['kind']>(
  ...kinds: readonly Kind[]
): (entry: Entry) => MeaningOf<Kind> | undefined {
  return ({ said }) => (kinds.some((kind) => kind === said?.kind) ? (said as MeaningOf<Kind>) : undefined);
}

const request = ({ event }: Entry): AuditedRequest | undefined => event.request;

const evictedPod = ({ event }: Entry): string | undefined =>
  event.controller === 'taint-eviction-controller' ? event.key : undefined;

/** The pod of a request for one of its subresources, as `namespace/name`. */
const podOf = ({ path }: AuditedRequest): string => path.split('/').slice(1, 3).join('/');

const CONTROLLERS = 'system:serviceaccount:kube-system:';

function countActions(entries: readonly Entry<unknown>[], verb: string): number {
  const actions = entries.flatMap(({ event }) => actionsOf(event)).filter((action) => action.verb === verb);
  return new Set(actions.map(({ key }) => key)).size;
}

const itsNode = ({ said }: Entry<{ readonly node: string }>): string => said.node;
const itsPod = ({ said }: Entry<{ readonly pod: string }>): string => said.pod;
const countPods = (all: readonly Entry<{ readonly pod: string }>[]): string =>
  counted(new Set(all.map(itsPod)).size, 'pod');

function sayNotReady(
  { event, said }: Entry<MeaningOf<'heartbeat-missed'>>,
  all: readonly Entry<MeaningOf<'heartbeat-missed'>>[],
  { fromMs }: Period,
): string {
  const [node, ...others] = new Set(all.map(itsNode));
  const beforeMs = fromMs - (event.atMs - said.silentMs);
  const since = beforeMs < 1_000 ? '' : ` The last one came ${roughly(beforeMs)} before the fault.`;
  const more = others.length === 0 ? '' : ` The same happens to ${listed(others)}.`;
  return `Has had no heartbeat from ${node} for ${roughly(said.silentMs)}, and marks it NotReady.${since}${more}`;
}

/** Whether a change of leader answers a fault. If not, it is a side effect, or the return of a daemon that was down. */
function hitsItsKind({ event: { lane } }: Entry<unknown>, { run, period }: Scene): boolean {
  return run.outages
    .filter(({ fromMs }) => isWithin(period, fromMs))
    .filter(({ kind, members }) => !((kind === 'kill' || kind === 'stop') && members.includes(lane)))
    .some(({ members }) => members.map(kindOf).includes(kindOf(lane)));
}

/** Whether the period has an earlier event of one of these kinds. */
function follows(
  { event: { atMs } }: Entry<unknown>,
  { entries, period }: Scene,
  ...kinds: Meaning['kind'][]
): boolean {
  return entries.some(
    ({ event, said }) =>
      said !== undefined && kinds.includes(said.kind) && event.atMs > period.fromMs && event.atMs <= atMs,
  );
}

/**
 * These rules are for upstream's programs, which name no revisions, so each event counts by what it follows in time.
 */
const officialRules: readonly Rule[] = [
  rule(meaning('taint-queued'), {
    phase: 'reaction',
    label: 'taint',
    say: ({ said }) => `Queues ${said.node} for its NoExecute taint.`,
  }),
  rule(meaning('pod-marked-not-ready'), {
    phase: 'reaction',
    subject: itsPod,
    say: (_, all) => `Marks ${countPods(all)} not ready.`,
  }),
  rule(request, {
    phase: 'reaction',
    when: (entry, scene) =>
      entry.said.user === `${CONTROLLERS}endpointslice-controller` &&
      entry.said.verb === 'update' &&
      !entry.said.isRefused &&
      follows(entry, scene, 'pod-marked-not-ready'),
    say: ({ said }) => `Accepts the endpointslice-controller's update of ${said.path}.`,
  }),
  rule(meaning('pod-deleted'), {
    phase: 'reaction',
    label: 'eviction',
    when: ({ said }) => said.controller === 'taint-eviction-controller',
    subject: itsPod,
    say: (_, all) => `Evicts ${countPods(all)} because of a taint.`,
  }),
  rule(meaning('replicas-missing'), {
    phase: 'reaction',
    when: (entry, scene) => follows(entry, scene, 'pod-deleted', 'lease-taken'),
    say: ({ said }) => `Creates ${counted(said.creating, 'pod')} for ReplicaSet ${said.replicaSet}.`,
  }),
  rule(meaning('pod-bound'), {
    phase: 'reaction',
    when: (entry, scene) => follows(entry, scene, 'replicas-missing', 'lease-taken'),
    say: ({ said }) => `Binds pod ${said.pod} to ${said.node}.`,
  }),
  rule(request, {
    phase: 'reaction',
    when: (entry, scene) =>
      entry.said.user.startsWith(CONTROLLERS) &&
      entry.said.program === 'kube-controller-manager' &&
      entry.said.verb === 'create' &&
      !entry.said.isRefused &&
      follows(entry, scene, 'lease-taken'),
    say: ({ said }) => `Sees the new leader at work: the ${said.user.slice(CONTROLLERS.length)} creates ${said.path}.`,
  }),
];

const detections: readonly Rule[] = [
  rule(meaning('raft-role'), {
    phase: 'detection',
    label: 'election',
    when: ({ said }) => said.role === 'preCandidate' || said.role === 'candidate',
    say: ({ said }) =>
      `Knows no leader, and asks the other members for ${said.role === 'candidate' ? 'votes' : 'pre-votes'}.`,
  }),
  rule(meaning('raft-role'), {
    phase: 'detection',
    label: 'steps down',
    when: ({ event, said }, { run }) =>
      said.role === 'follower' && run.spans.some(({ lane, toMs }) => lane === event.lane && toMs === event.atMs),
    say: ({ said }) => `Steps down as the Raft leader, and is a follower in term ${said.term}.`,
  }),
  rule(meaning('lease-taken'), {
    phase: 'detection',
    label: 'takes the Lease',
    when: hitsItsKind,
    say: ({ said }) => `Finds the Lease ${said.lease} expired or free, and takes it.`,
  }),
  rule(meaning('lease-lost'), {
    phase: 'detection',
    label: 'exits',
    subject: ({ event }) => `${event.lane} ${event.atMs}`,
    isNeverMerged: true,
    say: () => 'Has not renewed its Lease in time, and exits.',
  }),
  rule(meaning('starts-anew'), {
    phase: 'detection',
    label: 'restarts',
    subject: ({ event }) => event.lane,
    isNeverMerged: true,
    say: ({ said }) => `Gives up and restarts: ${said.reason}.`,
  }),
  rule(meaning('heartbeat-missed'), { phase: 'detection', label: 'NotReady', subject: itsNode, say: sayNotReady }),
  rule(meaning('peer-lost'), {
    phase: 'detection',
    say: ({ event, said }) => `Logs “${event.text}” about ${said.peer || 'a peer'}.`,
  }),
  rule(meaning('request-failed'), {
    phase: 'detection',
    label: 'webhook',
    when: ({ said }) => said.refusal.by === 'failed-webhook',
    say: ({ said }) => `Cannot call the webhook "${said.refusal.name}", and refuses the request.`,
  }),
  rule(meaning('request-failed'), {
    phase: 'detection',
    label: 'NOSPACE',
    when: ({ said }) => said.refusal.by === 'full-store',
    say: () => 'Gets “database space exceeded” from the store, and refuses the write.',
  }),
  rule(meaning('certificate-expired'), {
    phase: 'detection',
    label: 'certificate',
    say: () => 'Cannot connect to the API server, whose certificate has expired.',
  }),
  rule(meaning('probe-failed'), {
    phase: 'detection',
    label: 'probe',
    say: ({ said }) =>
      `Finds that ${said.container} in pod ${said.pod} has failed its ${said.probe} probe, and kills it.`,
  }),
];

const reactions: readonly Rule[] = [
  rule(meaning('preemption'), {
    phase: 'reaction',
    label: 'preemption',
    subject: itsPod,
    say: ({ said }, all) => {
      const more = all.length > 1 ? `, and preempts ${counted(all.length - 1, 'more time')}` : '';
      return `Preempts to make room for ${said.pod} with priority ${said.priority}${more}: ${counted(countActions(all, 'delete'), 'pod')} deleted in all.`;
    },
  }),
  rule(meaning('raft-role'), {
    phase: 'reaction',
    label: 'elected',
    when: ({ said }) => said.role === 'leader',
    say: ({ said }) => `Wins the election, and is the Raft leader of term ${said.term}.`,
  }),
  rule(meaning('heartbeat-missed', 'node-not-ready'), {
    phase: 'reaction',
    label: 'taint',
    when: (entry) => countActions([entry], 'taint') > 0,
    subject: itsNode,
    say: (_, all) => {
      const pods = countActions(all, 'mark-not-ready');
      const marks = pods === 0 ? '' : `, and marks ${counted(pods, 'pod')} not ready`;
      return `Taints ${listed([...new Set(all.map(itsNode))])}${marks}.`;
    },
  }),
  rule(evictedPod, {
    phase: 'reaction',
    label: 'eviction',
    subject: ({ said: pod }) => pod,
    say: ({ event }, all) => `Evicts ${counted(countActions(all, 'delete'), 'pod')}: ${reasonOf(event)}.`,
  }),
  rule(meaning('lease-taken'), {
    phase: 'recovery',
    when: (entry, scene) => !hitsItsKind(entry, scene),
    say: ({ said }) => `Takes the Lease ${said.lease}.`,
  }),
  rule(request, {
    phase: 'reaction',
    label: 'budget',
    when: ({ said }) => said.budget !== undefined,
    subject: ({ said }) => said.budget ?? '',
    isNeverMerged: true,
    say: ({ said }) =>
      `Refuses to evict pod ${podOf(said)}, because the PodDisruptionBudget ${said.budget?.split('/').at(-1)} allows no disruption.`,
  }),
  rule(request, {
    phase: 'reaction',
    label: '409',
    when: ({ said }) => said.code === 409 && said.path.startsWith('pods/') && said.path.endsWith('/binding'),
    say: ({ said }) => `Refuses a Binding for pod ${podOf(said)} with 409 Conflict.`,
  }),
];

export const rules: readonly Rule[] = [...detections, ...officialRules, ...reactions];
