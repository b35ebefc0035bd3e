// Tells what happened in a run: the fault, its detection, the reaction, the impact on users and the recovery.
//
// The problem. A run has thousands of events, and most would have happened without the fault.
//
// The idea. Faults that overlap form an episode. For each, the story picks the events and effects that matter to a
// reader, and orders them by time.
//
// The invariant. The story comes from the record, and never from what the experiment was meant to show. A decision
// counts as a reaction only if a chain of causes links it to the fault.

import { isOfUser, type TimelineEvent } from '../record/event.ts';
import { actionsOf, meaningOf } from '../record/meanings.ts';
import type { Outage, StepResult } from '../run/result.ts';
import { describeEnd, describeOutage, listed } from './bands.ts';
import { daemonStatements } from './daemon-statements.ts';
import { effectStatements, readStatements, trafficStatements, violationStatements, writeStatements } from './impact.ts';
import {
  failedCommandStatements,
  type MarkedStatement,
  mainPeriod,
  onlyWaits,
  setupNotes,
  stepStatements,
} from './marked-steps.ts';
import {
  causesIn,
  closeInTime,
  isWithin,
  kindOf,
  type Period,
  REPEATS_MAX,
  roughly,
  type Statement,
  type StoryRecord,
  withDuration,
} from './statement.ts';
import { causingSteps } from './what-broke.ts';

/** Faults that overlap, and what followed until the next fault. */
export interface Episode extends Period {
  /** The statements are in chronological order. Those about the whole episode come last. */
  readonly statements: readonly Statement[];
  /** Index of the event at the end of the longest chain of causes within the episode. */
  readonly chainEnd?: number;
}

export interface Story {
  /** How things stood before the first fault. Empty if the experiment does not say. */
  readonly setup: string;
  readonly episodes: readonly Episode[];
  /** How many further episodes the run had. */
  readonly untold: number;
}

const EPISODES_MAX = 6;
/** A command that takes this long waits for the cluster, as a drain does. */
const MEASURED_COMMAND_MS_MIN = 2_000;

/** What happened in a run: fault, detection, reaction, impact on users, recovery. */
export function tellStory(run: StoryRecord): Story {
  const setup = setupNotes(run);
  const main = mainPeriod(run);
  const marked = markedEpisode(run, main);
  if (marked !== undefined) {
    return { setup, episodes: [marked], untold: 0 };
  }

  const groups = overlapping(run.outages.filter(({ fromMs }) => isWithin(main, fromMs)));
  if (groups.length === 0) {
    return { setup, episodes: stepEpisode(run, main), untold: 0 };
  }

  const episodes = groups.slice(0, EPISODES_MAX).map((outages, index) => {
    const period = { fromMs: outages[0]?.fromMs ?? 0, toMs: groups[index + 1]?.[0]?.fromMs ?? main.toMs };
    const statements = outages.flatMap((outage) => outageStatements(run, outage, period));
    const isLast = index === Math.min(groups.length, EPISODES_MAX) - 1;
    return episode(run, period, statements, [], { isFirst: index === 0, isLast });
  });
  return { setup, episodes, untold: groups.length - episodes.length };
}

/** Groups of outages that overlap, oldest first. Each group is one episode. */
export function overlapping<T extends Outage>(outages: readonly T[]): readonly (readonly T[])[] {
  const groups: T[][] = [];
  for (const outage of outages.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const last = groups.at(-1);
    if (last?.some(({ toMs }) => toMs > outage.fromMs)) {
      last.push(outage);
    } else {
      groups.push([outage]);
    }
  }
  return groups;
}

/** A run that breaks no daemon starts its story at the step that its effects go back to, and tells the later changes. */
function stepEpisode(run: StoryRecord, { toMs }: Period): readonly Episode[] {
  const causing = causingSteps(run).steps;
  const first = causing[0] ?? measuredStep(run);
  if (first === undefined) {
    return [];
  }
  const later = run.steps.slice(run.steps.indexOf(first) + 1);
  const changes = later.filter(
    ({ isChange, phase, startedMs }) => isChange && phase === undefined && startedMs < toMs - 1,
  );
  const told = [first, ...changes.slice(0, REPEATS_MAX)];
  const statements = told.map(
    (step): Statement => ({
      phase: step === first || causing.includes(step) ? 'fault' : 'reaction',
      atMs: step.startedMs,
      lane: 'lab',
      text: step.what,
    }),
  );
  const roots = told.flatMap((step) => requestsOf(run, step));
  return [episode(run, { fromMs: first.startedMs, toMs }, statements, roots)];
}

/** The command that a run measures first, or else the last action before. */
function measuredStep({ steps }: StoryRecord): StepResult | undefined {
  const next = steps.findIndex(({ isOrigin }) => isOrigin) + 1;
  const isLong = ({ startedMs, endedMs }: StepResult) => endedMs - startedMs >= MEASURED_COMMAND_MS_MIN;
  const candidates = steps.filter((each, index) => index < next || (index === next && next > 0 && isLong(each)));
  return candidates.findLast((each) => !onlyWaits(each) && !/^(wait|check:|\d+ branches) /.test(each.what));
}

const requestsOf = ({ events }: StoryRecord, { startedMs, endedMs }: StepResult): readonly TimelineEvent[] =>
  events.filter((event) => isOfUser(event) && event.atMs >= startedMs && event.atMs <= endedMs);

/** Where the fault is a change that looks like any other, the experiment gives steps a phase. */
function markedEpisode(run: StoryRecord, main: Period): Episode | undefined {
  const steps = run.steps.filter(({ problem }) => problem === undefined);
  const faults = steps.filter(({ phase }) => phase === 'fault');
  if (faults.length === 0) {
    return undefined;
  }
  const fromMs = Math.min(...faults.map(({ startedMs }) => startedMs));
  // Unless the experiment marks its clean-up, the clean-up is what follows the last marked step of a repaired cluster.
  const next = run.steps[run.steps.findLastIndex(({ phase }) => phase !== undefined) + 1];
  const isRepaired = steps.some(({ phase }) => phase === 'recovery');
  const toMs = isRepaired && next !== undefined ? Math.min(main.toMs, next.startedMs + 1) : main.toMs;
  const roots = faults.flatMap((step) => requestsOf(run, step));
  return episode(run, { fromMs, toMs }, [], roots);
}

function outageStatements(run: StoryRecord, outage: Outage, period: Period): readonly Statement[] {
  const { members, fromMs, toMs } = outage;
  const [lane = 'lab'] = members;
  const statements: Statement[] = [{ phase: 'fault', atMs: fromMs, lane, text: describeOutage(outage) }];
  if (toMs >= run.endedMs) {
    return statements;
  }
  statements.push({
    phase: 'recovery',
    atMs: toMs,
    lane,
    text: describeEnd(outage, roughly(toMs - fromMs)),
  });
  // The end of a fault is recorded once it is undone everywhere, so a member may have rejoined just before.
  const stop = run.steps.find(
    (step) => step.what.startsWith('end "') && step.startedMs <= toMs && toMs <= step.endedMs,
  );
  const sinceEnd = { ...period, fromMs: stop?.startedMs ?? toMs };
  for (const [event, each] of run.events.entries()) {
    const meaning = members.includes(each.lane) && isWithin(sinceEnd, each.atMs) ? meaningOf(each) : undefined;
    if (meaning?.kind === 'raft-role' && meaning.role === 'follower' && meaning.knowsLeader) {
      const text = `Follows the leader of term ${meaning.term}.`;
      return [...statements, { phase: 'recovery', atMs: each.atMs, lane: each.lane, text, event }];
    }
  }
  return statements;
}

/** Nodes that were NotReady and are Ready again, and the pods that the story's reactions created. */
function readyStatements(run: StoryRecord, period: Period, reactions: readonly Statement[]): readonly Statement[] {
  const ready = run.spans.filter(({ good, fromMs }) => good && isWithin(period, fromMs));
  const nodes = ready.filter(
    ({ lane, fromMs }) =>
      lane.startsWith('node ') && run.spans.some((span) => span.lane === lane && !span.good && span.toMs === fromMs),
  );
  const created = reactions
    .flatMap(({ event = -1 }) => run.events[event] ?? [])
    .flatMap(podsStartedBy)
    .map((key) => key.split('/').at(-1));
  const pod = ready.find(({ lane, what }) => what.startsWith('ready') && created.includes(lane.replace('pod ', '')));
  const statements: Statement[] = [];
  if (pod) {
    statements.push({ phase: 'recovery', atMs: pod.fromMs, lane: pod.lane, text: `The new pod is ${pod.what}.` });
  }
  const inOrder = nodes.toSorted((a, b) => a.fromMs - b.fromMs);
  for (const group of closeInTime(inOrder, ({ fromMs }) => fromMs).slice(0, REPEATS_MAX)) {
    const names = [...new Set(group.map(({ lane }) => lane.replace('node ', '')))];
    const timesMs = group.map(({ fromMs }) => fromMs);
    const text = withDuration(`Ready again: ${listed(names)}.`, timesMs);
    statements.push({ phase: 'recovery', atMs: group[0].fromMs, lane: group[0].lane, text });
  }
  return statements;
}

/** The keys of the pods that an event has created or bound. */
function podsStartedBy(event: TimelineEvent): readonly string[] {
  const meaning = meaningOf(event);
  if (meaning?.kind === 'pod-bound') {
    return [meaning.pod];
  }
  const actions = actionsOf(event).filter(({ verb }) => verb === 'create' || verb === 'bind');
  return actions.map(({ key }) => key).filter((key) => key.startsWith('pods/'));
}

/** The repairs that only an operator can make. */
function repairStatements({ steps }: StoryRecord, period: Period): readonly Statement[] {
  return steps.flatMap(({ what, problem, endedMs }) => {
    const command = /wherry store (recover|snapshot restore)/.exec(what)?.[0];
    if (command === undefined || problem !== undefined || what.endsWith('(is refused)')) {
      return [];
    }
    const text = `An operator has run “${command}”.`;
    return isWithin(period, endedMs) ? [{ phase: 'recovery', atMs: endedMs, lane: 'lab', text } as const] : [];
  });
}

/** The first time that a daemon began to lead while another of its kind had not stepped down. */
function twoLeaders({ spans }: StoryRecord, period: Period): readonly Statement[] {
  const leaders = spans.filter(({ what }) => what.startsWith('leads'));
  for (const { lane, fromMs, toMs } of leaders.filter((span) => isWithin(period, span.fromMs))) {
    const old = leaders.find(
      (span) => kindOf(span.lane) === kindOf(lane) && span.fromMs < fromMs && span.toMs > fromMs,
    );
    if (old === undefined) {
      continue;
    }
    const text = `Has not stepped down, so for ${roughly(Math.min(toMs, old.toMs) - fromMs)} both it and ${lane} believe that they lead.`;
    return [{ phase: 'reaction', atMs: fromMs, lane: old.lane, text, label: 'two leaders' }];
  }
  return [];
}

/** Until the last impact that the experiment names, a part that works again is only a reaction. */
function withoutEarlyRecovery(
  observed: readonly Statement[],
  marked: readonly MarkedStatement[],
): readonly Statement[] {
  const isEarly = ({ atMs }: Statement) =>
    marked.some(({ statement, untilMs }) => statement.phase === 'impact' && untilMs > atMs);
  return observed.map((each) => (each.phase === 'recovery' && isEarly(each) ? { ...each, phase: 'reaction' } : each));
}

function episode(
  run: StoryRecord,
  period: Period,
  given: readonly Statement[],
  roots: readonly TimelineEvent[],
  { isFirst, isLast } = { isFirst: true, isLast: true },
): Episode {
  // What daemons do after an operator's repair answers the repair, not the fault.
  const repair = run.steps.find(
    (step) => step.phase === 'recovery' && !onlyWaits(step) && isWithin(period, step.startedMs),
  );
  const daemons = daemonStatements(
    run,
    { ...period, toMs: Math.min(period.toMs, repair?.startedMs ?? period.toMs) },
    roots,
  );
  const causesOf = ({ event = -1 }: Statement) => {
    const last = run.events[event];
    return last === undefined ? [] : causesIn(run.events, last, period).slice(1);
  };
  // A plan is logged after its writes, and so sometimes after their effects. No effect is told before its cause.
  const orderMs = (statement: Statement) => Math.max(statement.atMs, ...causesOf(statement).map(({ atMs }) => atMs));
  const depth = (a: Statement, b: Statement) => causesOf(a).length - causesOf(b).length;
  const marked = stepStatements(run, period, isFirst);
  // What holds for a while comes after the events of its first millisecond, which have brought it about.
  const lasting = marked.filter(({ statement, untilMs }) => untilMs > statement.atMs).map(({ statement }) => statement);
  const lastingLast = (a: Statement, b: Statement) => Number(lasting.includes(a)) - Number(lasting.includes(b));
  const statements = [
    ...given.filter(({ phase }) => phase === 'fault'),
    ...marked.map(({ statement }) => statement),
    ...failedCommandStatements(run, period),
    ...given.filter(({ phase }) => phase !== 'fault'),
    ...withoutEarlyRecovery(daemons, marked),
    ...repairStatements(run, period),
    ...twoLeaders(run, period),
    ...withoutEarlyRecovery(writeStatements(run, period), marked),
    ...readStatements(run, period),
    ...trafficStatements(run, period),
    ...effectStatements(run, period, isFirst),
    ...(isLast ? violationStatements(run, period) : []),
    ...readyStatements(run, period, repair === undefined ? daemons : []),
  ].sort(
    (a, b) =>
      Number(a.isOverall ?? false) - Number(b.isOverall ?? false) ||
      orderMs(a) - orderMs(b) ||
      lastingLast(a, b) ||
      depth(a, b),
  );
  const chainEnd = daemons.toSorted(depth).at(-1)?.event;
  const inOrder = statements.map((each) => ({ ...each, atMs: orderMs(each) }));
  return { ...period, statements: inOrder, ...(chainEnd !== undefined && { chainEnd }) };
}
