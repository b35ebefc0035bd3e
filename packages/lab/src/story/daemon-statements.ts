import type { TimelineEvent } from '../record/event.ts';
import { type Action, actionsOf, chosenNodeOf, meaningOf, reasonOf } from '../record/meanings.ts';
import { type Entry, type Rule, rules, type Scene } from './rules.ts';
import {
  causesIn,
  closeInTime,
  isWithin,
  type Period,
  REPEATS_MAX,
  type Statement,
  type StoryRecord,
  withDuration,
} from './statement.ts';

/** The most controllers whose follow-up decisions a story tells. */
const FOLLOWERS_MAX = 5;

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
  const entries = events.map((event) => ({ event, said: meaningOf(event) }));
  const statement = (phase: Statement['phase'], event: TimelineEvent, text: string, label?: string): Statement => {
    const { atMs, lane } = event;
    return { phase, atMs, lane, text, event: run.events.indexOf(event), ...(label !== undefined && { label }) };
  };
  const told = new Set<TimelineEvent>();
  const statements = rules.flatMap((rule) => {
    const all = entriesOf(rule, { run, period, entries });
    for (const { event } of all) {
      told.add(event);
    }
    return groupsToTell(rule, all).map((group) => {
      const [first] = group;
      const timesMs = group.map(({ event }) => event.atMs);
      return statement(rule.phase, first.event, withDuration(rule.say(first, group, period), timesMs), rule.label);
    });
  });

  const warning = entries.find(
    ({ event, said }) => event.kind === 'problem' && said?.kind !== 'fault-injection-enabled',
  )?.event;
  const isRefused = run.effects?.some(({ kind, fromMs }) => kind === 'refusal' && isWithin(period, fromMs));
  if (warning !== undefined && !isRefused && !statements.some(({ phase }) => phase === 'detection')) {
    const detail = warning.details?.[0] === undefined ? '' : ` (${warning.details[0]})`;
    statements.push(statement('detection', warning, `Logs the first warning: ${warning.text}${detail}.`));
  }

  const plans = events.filter((event) => !told.has(event) && mainAction(event) !== undefined);
  const elected = entries.find(({ said }) => said?.kind === 'lease-taken')?.event;
  // Work that waited for a leader: what caused it is older than the election.
  const firstPlan = plans.find(
    ({ lane, atMs, cause = -1 }) =>
      lane === elected?.lane &&
      atMs >= elected.atMs &&
      isWithin({ ...period, toMs: elected.atMs }, run.events[cause]?.atMs ?? 0),
  );
  if (firstPlan !== undefined) {
    statements.push(statement('reaction', firstPlan, `Catches up as the new leader. ${describePlan(firstPlan)}`));
  }

  const causes = new Set([...told, ...roots]);
  const caused = plans.filter(
    (plan) => plan !== firstPlan && causesIn(run.events, plan, period).some((each) => causes.has(each)),
  );
  const byController = Map.groupBy(caused, ({ controller }) => controller);
  // The Endpoints controller repeats what the EndpointSlice controller does.
  byController.delete('endpoints-controller');
  for (const plan of onePlanOfEach([...byController.values()].slice(0, FOLLOWERS_MAX))) {
    statements.push(statement('reaction', plan, describePlan(plan)));
  }
  return statements;
}

function entriesOf(rule: Rule, scene: Scene): readonly Entry<unknown>[] {
  const found: Entry<unknown>[] = [];
  for (const entry of scene.entries) {
    const said = rule.read(entry);
    if (said !== undefined && (rule.when?.({ ...entry, said }, scene) ?? true)) {
      found.push({ ...entry, said });
    }
  }
  return found;
}

/**
 * Picks each controller's plan for the pod whose creation has been told, or else its first plan, so that the story
 * follows one pod.
 */
function onePlanOfEach(byController: readonly (readonly TimelineEvent[])[]): readonly TimelineEvent[] {
  // A controller logs its plan when all its writes are done, which can be after the scheduler's plan for the first pod.
  const creation = byController
    .map(([first]) => first && mainAction(first))
    .find((action) => action?.verb === 'create' && action.key.startsWith('pods/'));
  const isOfFollowed = ({ key }: TimelineEvent): boolean => `pods/${key}` === creation?.key;
  return byController.flatMap((plans) => plans.find(isOfFollowed) ?? plans[0] ?? []);
}

type Group = readonly [Entry<unknown>, ...Entry<unknown>[]];

/** The events of each statement that a rule makes. */
function groupsToTell({ phase, subject, isNeverMerged }: Rule, all: readonly Entry<unknown>[]): readonly Group[] {
  const singles = all.map((entry): Group => [entry]);
  if (subject === undefined) {
    return phase === 'recovery' ? singles.slice(-1) : singles.slice(0, 1);
  }
  const told = new Set<string>();
  const groups: Group[] = [];
  for (const group of isNeverMerged ? singles : closeInTime(all, ({ event }) => event.atMs)) {
    const [first, ...rest] = group.filter((entry) => !told.has(subject(entry)));
    if (first !== undefined) {
      groups.push([first, ...rest]);
    }
    for (const entry of group) {
      told.add(subject(entry));
    }
  }
  return groups.slice(0, REPEATS_MAX);
}

/** A plan's last action other than a status update, which the scheduler's patch of a pod is too. The kubelet's earlier ones only prepare for it. */
const mainAction = (plan: TimelineEvent): Action | undefined =>
  actionsOf(plan).findLast(
    ({ verb, key }) => verb !== 'update-status' && !(verb === 'patch' && key.startsWith('pods/')),
  );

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
  const { verb = '', key } = mainAction(plan) ?? {};
  const action = `The ${plan.controller} ${verbs[verb] ?? `does “${verb}” on`} ${key}`;
  // A node's score and a new pod's lack of a sandbox tell a reader nothing.
  if (verb === 'bind') {
    return `${action} to ${chosenNodeOf(plan)}.`;
  }
  return meaningOf(plan)?.kind === 'first-sandbox' ? `${action}.` : `${action}: ${reasonOf(plan)}.`;
}
