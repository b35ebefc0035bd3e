import { parseDuration } from '@wherry/formats';
import type { TimelineEvent } from '../record/event.ts';
import { listed } from './bands.ts';
import {
  causesIn,
  closeInTime,
  counted,
  isWithin,
  kindOf,
  type Period,
  REPEATS_MAX,
  roughly,
  type Statement,
  type StoryRecord,
  withDuration,
} from './statement.ts';

/** Turns the first event whose text matches into a statement, or for a recovery the last. */
interface Rule {
  readonly phase: Statement['phase'];
  readonly pattern: RegExp;
  readonly label?: string;
  readonly when?: (event: TimelineEvent, run: StoryRecord, period: Period) => boolean;
  /** What an event is about. With it, later events about other things are told too, each at its own time. */
  readonly subject?: (event: TimelineEvent) => string;
  /** Whether no two events share a statement. */
  readonly isNeverMerged?: true;
  /** @param all the event, and in a rule with a `subject` those that follow it closely */
  readonly say: (
    match: readonly string[],
    event: TimelineEvent,
    all: readonly TimelineEvent[],
    period: Period,
  ) => string;
}

/** The most controllers whose follow-up decisions a story tells. */
const FOLLOWERS_MAX = 5;

const field = ({ details = [] }: TimelineEvent, name: string): string | undefined =>
  details.find((line) => line.startsWith(`${name}: `))?.slice(name.length + 2);

/** A plan's actions, as `verb resource/namespace/name`. */
const actions = ({ details = [] }: TimelineEvent): readonly string[] =>
  details.filter((line) => !line.startsWith('saw ')).map((line) => line.replace(/ → \d+$/, ''));

const countActions = (events: readonly TimelineEvent[], start: string): number =>
  new Set(events.flatMap(actions).filter((action) => action.startsWith(start))).size;

const itsText = ({ text }: TimelineEvent): string => text;

/** The key of a plan: a node, or `namespace/name`. */
const itsKey = ({ text }: TimelineEvent): string => /^\S+ (\S+): /.exec(text)?.[1] ?? '';

/** Upstream's messages end in the node's name. */
const itsNode = (event: TimelineEvent): string =>
  event.text.startsWith('node-lifecycle-controller ') ? itsKey(event) : (event.text.split(' ').at(-1) ?? '');

const nodesOf = (events: readonly TimelineEvent[]): readonly string[] => [...new Set(events.map(itsNode))];

/** @param silentMs for how long the first node was silent */
function sayNotReady(silentMs: number, all: readonly TimelineEvent[], { fromMs }: Period): string {
  const [node, ...others] = nodesOf(all);
  const beforeMs = fromMs - ((all[0]?.atMs ?? 0) - silentMs);
  const since = beforeMs < 1_000 ? '' : ` The last one came ${roughly(beforeMs)} before the fault.`;
  const more = others.length === 0 ? '' : ` The same happens to ${listed(others)}.`;
  return `Has had no heartbeat from ${node} for ${roughly(silentMs)}, and marks it NotReady.${since}${more}`;
}

const mentions =
  (text: string) =>
  ({ details = [] }: TimelineEvent): boolean =>
    details.some((line) => line.includes(text));

/** Whether a change of leader answers a fault. If not, it is a side effect, or the return of a daemon that was down. */
const hitsItsKind = ({ lane }: TimelineEvent, { outages }: StoryRecord, period: Period): boolean =>
  outages
    .filter(({ fromMs }) => isWithin(period, fromMs))
    .filter(({ kind, members }) => !((kind === 'kill' || kind === 'stop') && members.includes(lane)))
    .some(({ members }) => members.map(kindOf).includes(kindOf(lane)));

/** Whether the period has an earlier event with this text. */
const follows =
  (pattern: RegExp): NonNullable<Rule['when']> =>
  (event, { events }, { fromMs }) =>
    events.some(({ text, atMs }) => atMs > fromMs && atMs <= event.atMs && pattern.test(text));

/** For the messages of upstream's programs. They name no revisions, so each counts by what it follows in time. */
const officialRules: readonly Rule[] = [
  {
    phase: 'detection',
    pattern: /^Node hasn't been updated: /,
    label: 'NotReady',
    subject: itsNode,
    say: (_, event, all, period) => sayNotReady(parseDuration(field(event, 'duration') ?? '') ?? 0, all, period),
  },
  {
    phase: 'reaction',
    pattern: /^Node is \w+\. Adding it to the Taint queue: (\S+)/,
    label: 'taint',
    say: ([, node]) => `Queues ${node} for its NoExecute taint.`,
  },
  {
    phase: 'reaction',
    pattern: /^Updating ready status of pod to false/,
    subject: itsText,
    say: (_, __, all) => `Marks ${counted(new Set(all.map(({ text }) => text)).size, 'pod')} not ready.`,
  },
  {
    phase: 'reaction',
    pattern: /:endpointslice-controller \S+: update (\S+)$/,
    when: follows(/^Updating ready status of pod to false/),
    say: ([, slice]) => `Accepts the endpointslice-controller's update of ${slice}.`,
  },
  {
    phase: 'reaction',
    pattern: /^Deleting pod: /,
    label: 'eviction',
    when: (event) => field(event, 'controller') === 'taint-eviction-controller',
    subject: itsText,
    say: (_, __, all) => `Evicts ${counted(new Set(all.map(({ text }) => text)).size, 'pod')} because of a taint.`,
  },
  {
    phase: 'reaction',
    pattern: /^Too few replicas: (\S+)/,
    when: follows(/^(Deleting pod: |became leader)/),
    say: ([, set], event) => `Creates ${counted(Number(field(event, 'creating')), 'pod')} for ReplicaSet ${set}.`,
  },
  {
    phase: 'reaction',
    pattern: /^Successfully bound pod to node: (\S+)/,
    when: follows(/^(Too few replicas|became leader)/),
    say: ([, pod], event) => `Binds pod ${pod} to ${field(event, 'node')}.`,
  },
  {
    phase: 'reaction',
    pattern: /^system:serviceaccount:kube-system:(\S+) \(kube-controller-manager\): create (\S+)$/,
    when: follows(/^became leader/),
    say: ([, controller, object]) => `Sees the new leader at work: the ${controller} creates ${object}.`,
  },
];

const rules: readonly Rule[] = [
  ...officialRules,
  {
    phase: 'detection',
    pattern: /^(preCandidate|candidate) in term/,
    label: 'election',
    say: ([, role]) =>
      `Knows no leader, and asks the other members for ${role === 'candidate' ? 'votes' : 'pre-votes'}.`,
  },
  {
    phase: 'detection',
    pattern: /^follower in term (\d+)/,
    label: 'steps down',
    when: ({ lane, atMs }, { spans }) => spans.some((span) => span.lane === lane && span.toMs === atMs),
    say: ([, term]) => `Steps down as the Raft leader, and is a follower in term ${term}.`,
  },
  {
    phase: 'detection',
    pattern: /^became leader/,
    label: 'takes the Lease',
    when: hitsItsKind,
    say: (_, event) => `Finds the Lease ${field(event, 'lease')} expired or free, and takes it.`,
  },
  {
    phase: 'detection',
    pattern: /^leaderelection lost/,
    label: 'exits',
    subject: ({ lane, atMs }) => `${lane} ${atMs}`,
    isNeverMerged: true,
    say: () => 'Has not renewed its Lease in time, and exits.',
  },
  {
    phase: 'detection',
    pattern: /^starting anew/,
    label: 'restarts',
    subject: ({ lane }) => lane,
    isNeverMerged: true,
    say: (_, event) => `Gives up and restarts: ${field(event, 'reason')}.`,
  },
  {
    phase: 'detection',
    pattern: /^node-lifecycle-controller \S+: no heartbeat for (\d+) ms/,
    label: 'NotReady',
    subject: itsNode,
    say: ([, ms], _, all, period) => sayNotReady(Number(ms), all, period),
  },
  {
    phase: 'detection',
    pattern: /^(backend is (?!ready).*|store endpoint went silent)/,
    say: ([text], event) => `Logs “${text}” about ${field(event, 'backend') ?? field(event, 'endpoint') ?? 'a peer'}.`,
  },
  {
    phase: 'detection',
    pattern: /^request failed/,
    label: 'webhook',
    when: mentions('failed calling webhook'),
    say: (_, { details }) =>
      `Cannot call the webhook ${/webhook ("[^"]*")/.exec(details?.[0] ?? '')?.[1]}, and refuses the request.`,
  },
  {
    phase: 'detection',
    pattern: /^(request failed|Unhandled Error)/,
    label: 'NOSPACE',
    when: mentions('database space exceeded'),
    say: () => 'Gets “database space exceeded” from the store, and refuses the write.',
  },
  {
    phase: 'detection',
    pattern: /^(Failed to watch|list or watch failed)/,
    label: 'certificate',
    when: mentions('certificate has expired'),
    say: () => 'Cannot connect to the API server, whose certificate has expired.',
  },
  {
    phase: 'detection',
    pattern: /^kubelet (\S+): Container (\S+) failed (\w+) probe/,
    label: 'probe',
    say: ([, pod, container, probe]) =>
      `Finds that ${container} in pod ${pod} has failed its ${probe} probe, and kills it.`,
  },
  {
    phase: 'reaction',
    pattern: /^scheduler (\S+): priority (\d+) preempts/,
    label: 'preemption',
    subject: itsKey,
    say: ([, pod, priority], _, all) => {
      const more = all.length > 1 ? `, and preempts ${counted(all.length - 1, 'more time')}` : '';
      return `Preempts to make room for ${pod} with priority ${priority}${more}: ${counted(countActions(all, 'delete '), 'pod')} deleted in all.`;
    },
  },
  {
    phase: 'reaction',
    pattern: /^leader in term (\d+)/,
    label: 'elected',
    say: ([, term]) => `Wins the election, and is the Raft leader of term ${term}.`,
  },
  {
    phase: 'reaction',
    pattern: /^node-lifecycle-controller \S+: (no heartbeat|Ready is (Unknown|False))/,
    label: 'taint',
    when: (event) => countActions([event], 'taint ') > 0,
    subject: itsNode,
    say: (_, __, all) => {
      const pods = countActions(all, 'mark-not-ready ');
      return `Taints ${listed(nodesOf(all))}${pods === 0 ? '' : `, and marks ${counted(pods, 'pod')} not ready`}.`;
    },
  },
  {
    phase: 'reaction',
    pattern: /^taint-eviction-controller \S+: (.*)/,
    label: 'eviction',
    subject: itsKey,
    say: ([, why], _, all) => `Evicts ${counted(countActions(all, 'delete '), 'pod')}: ${why}.`,
  },
  {
    phase: 'recovery',
    pattern: /^became leader/,
    when: (...given) => !hitsItsKind(...given),
    say: (_, event) => `Takes the Lease ${field(event, 'lease')}.`,
  },
  {
    phase: 'reaction',
    pattern: /create pods\/(\S+)\/eviction, answered with 429/,
    label: 'budget',
    when: ({ request }) => request?.budget !== undefined,
    subject: ({ request }) => request?.budget ?? '',
    isNeverMerged: true,
    say: ([, pod], { request }) =>
      `Refuses to evict pod ${pod}, because the PodDisruptionBudget ${request?.budget?.split('/').at(-1)} allows no disruption.`,
  },
  {
    phase: 'reaction',
    pattern: /create pods\/(\S+)\/binding, answered with 409/,
    label: '409',
    say: ([, pod]) => `Refuses a Binding for pod ${pod} with 409 Conflict.`,
  },
];

/**
 * What daemons detected and did in this period. A controller's decision counts only if its chain of causes leads to
 * one of those statements or to one of `roots`: to come after a fault is not to come from it.
 */
export function daemonStatements(
  run: StoryRecord,
  period: Period,
  roots: readonly TimelineEvent[],
): readonly Statement[] {
  // The leaders from before the run are recorded at its first instant.
  const events = run.events.filter(
    ({ atMs, lane }) => lane !== 'lab' && atMs > run.startedMs && isWithin(period, atMs),
  );
  const statement = (phase: Statement['phase'], event: TimelineEvent, text: string, label?: string): Statement => {
    const { atMs, lane } = event;
    return { phase, atMs, lane, text, event: run.events.indexOf(event), ...(label !== undefined && { label }) };
  };
  const told = new Set<TimelineEvent>();
  const statements = rules.flatMap((rule) => {
    const { phase, pattern, label, when, say } = rule;
    const all = events.filter((event) => pattern.test(event.text) && (when?.(event, run, period) ?? true));
    for (const event of all) told.add(event);
    return groupsToTell(rule, all).map((group) => {
      const [first] = group;
      const timesMs = group.map(({ atMs }) => atMs);
      const text = withDuration(say(pattern.exec(first.text) ?? [], first, group, period), timesMs);
      return statement(phase, first, text, label);
    });
  });

  const warning = events.find(({ kind, text }) => kind === 'problem' && text !== 'fault injection is enabled');
  if (warning !== undefined && !statements.some(({ phase }) => phase === 'detection')) {
    const detail = warning.details?.[0] === undefined ? '' : ` (${warning.details[0]})`;
    statements.push(
      statement('detection', warning, `Logs the first warning after the fault: ${warning.text}${detail}.`),
    );
  }

  const plans = events.filter((event) => event.kind === 'plan' && !told.has(event) && mainAction(event) !== undefined);
  const elected = events.find(({ text }) => text === 'became leader');
  // Work that waited for a leader: what caused it is older than the election.
  const firstPlan = plans.find(
    ({ lane, atMs, cause = -1 }) =>
      lane === elected?.lane &&
      atMs >= elected.atMs &&
      isWithin({ ...period, toMs: elected.atMs }, run.events[cause]?.atMs ?? 0),
  );
  if (firstPlan !== undefined)
    statements.push(statement('reaction', firstPlan, `Catches up as the new leader. ${describePlan(firstPlan)}`));

  const causes = new Set([...told, ...roots]);
  const caused = plans.filter(
    (plan) => plan !== firstPlan && causesIn(run.events, plan, period).some((each) => causes.has(each)),
  );
  const byController = Map.groupBy(caused, ({ text }) => text.split(' ')[0]);
  // It repeats what the EndpointSlice controller does.
  byController.delete('endpoints-controller');
  for (const plan of onePlanOfEach([...byController.values()].slice(0, FOLLOWERS_MAX))) {
    statements.push(statement('reaction', plan, describePlan(plan)));
  }
  return statements;
}

/** Each controller's first plan, or its plan for the pod whose creation has been told, so that the story follows one pod. */
function onePlanOfEach(byController: readonly (readonly TimelineEvent[])[]): readonly TimelineEvent[] {
  // A controller logs its plan when all its writes are done, which can be after the scheduler's plan for the first pod.
  const followed = byController
    .map(([first]) => first && /^create pods\/(\S+)/.exec(mainAction(first) ?? '')?.[1])
    .find((key) => key !== undefined);
  const isOfFollowed = (plan: TimelineEvent): boolean => followed !== undefined && itsKey(plan) === followed;
  return byController.flatMap((plans) => plans.find(isOfFollowed) ?? plans[0] ?? []);
}

type Group = readonly [TimelineEvent, ...TimelineEvent[]];

/** The events of each statement that a rule makes. */
function groupsToTell({ phase, subject, isNeverMerged }: Rule, all: readonly TimelineEvent[]): readonly Group[] {
  const singles = all.map((event): Group => [event]);
  if (subject === undefined) {
    return phase === 'recovery' ? singles.slice(-1) : singles.slice(0, 1);
  }
  const told = new Set<string>();
  const groups: Group[] = [];
  for (const group of isNeverMerged ? singles : closeInTime(all, ({ atMs }) => atMs)) {
    const [first, ...rest] = group.filter((event) => !told.has(subject(event)));
    if (first !== undefined) {
      groups.push([first, ...rest]);
    }
    for (const event of group) {
      told.add(subject(event));
    }
  }
  return groups.slice(0, REPEATS_MAX);
}

/** A plan's last action other than a status update, which the scheduler's patch of a pod is too. The kubelet's earlier ones only prepare for it. */
const mainAction = (plan: TimelineEvent): string | undefined =>
  actions(plan).findLast((action) => !action.startsWith('update-status') && !action.startsWith('patch pods/'));

const verbs: Readonly<Record<string, string>> = {
  create: 'creates',
  update: 'updates',
  delete: 'deletes',
  'delete-background': 'deletes',
  'delete-foreground': 'deletes',
  'force-delete': 'force-deletes',
  'mark-not-ready': 'marks as not ready',
  taint: 'changes the taints of',
  add: 'adds rules for',
  deletecollection: 'deletes all',
  bind: 'binds',
  scale: 'scales',
  replace: 'replaces the rules of',
  'start-container': 'starts the container',
};

function describePlan(plan: TimelineEvent): string {
  const [, controller, why = ''] = /^(\S+) .*?: (.*)$/s.exec(plan.text) ?? [];
  const [verb = '', object] = mainAction(plan)?.split(' ') ?? [];
  const deed = `The ${controller} ${verbs[verb] ?? `does “${verb}” on`} ${object}`;
  // A node's score and a new pod's lack of a sandbox tell a reader nothing.
  if (verb === 'bind') return `${deed} to ${why.split(' ')[0]}.`;
  return why === 'no sandbox exists' ? `${deed}.` : `${deed}: ${why}.`;
}
