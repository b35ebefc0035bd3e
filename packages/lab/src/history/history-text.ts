import { counted, formatDuration } from '@wherry/formats';
import { actorOf, isOfUser, type TimelineEvent } from '../record/event.ts';
import { gapLines } from '../record/gaps.ts';
import { actionsOf, createsObject, reasonOf, stateOf } from '../record/meanings.ts';
import { type Episode, isStatusChange } from './episodes.ts';
import type { ObjectHistory } from './object-history.ts';

/** Shown besides the creation: the latest that a client began, and the latest that a daemon began. */
const CLIENTS_SHOWN = 4;
const DAEMONS_SHOWN = 2;
/** How many rows are shown at the start and at the end of a long episode. */
const FIRST_ROWS_SHOWN = 10;
const LAST_ROWS_SHOWN = 4;
const TENTHS_PER_SECOND = 10;
const NAMES_SHOWN = 3;

/**
 * Each change with what followed from it. Unless `all` is set, status changes and repetitions are folded.
 * @param isCompact for a terminal: the margin is narrower, and what every new pod goes through is only counted
 */
export function historyText(
  { key, episodes, gaps }: ObjectHistory,
  all: boolean,
  isCompact = false,
): readonly string[] {
  if (episodes.length === 0) {
    return gapLines(gaps);
  }
  // An earlier episode may be about another object, as when one plan gives several new nodes their addresses.
  const creation = episodes.find(({ first }) => createsObject(first, key)) ?? episodes[0];
  const others = episodes.filter((episode) => episode !== creation);
  const { clients = [], daemons = [] } = Object.groupBy(others, ({ first }) =>
    isOfUser(first) ? 'clients' : 'daemons',
  );
  const shown = new Set([creation, ...clients.slice(-CLIENTS_SHOWN), ...daemons.slice(-DAEMONS_SHOWN)]);
  const lines = ['Changes, and what followed from them:'];
  let skipped = 0;
  for (const episode of episodes) {
    if (!all && !shown.has(episode)) {
      skipped++;
      continue;
    }
    if (skipped > 0) {
      lines.push('', `  … ${skipped} more (--all shows them)`);
    }
    skipped = 0;
    lines.push('', ...episodeText(episode, key, all, isCompact && !all));
  }
  return gaps.length === 0 ? lines : [...lines, '', ...gapLines(gaps)];
}

/** A row's time is that since the episode began, in tenths of a second. */
type Row = readonly [tenths: number | undefined, text: string];

function episodeText(episode: Episode, key: string, all: boolean, isCompact: boolean): readonly string[] {
  const { first, followed } = episode;
  const rows = all
    ? inOrderOfTime(followed).map((event): Row => [since(first, event), describe(event, key, all)])
    : foldedRows(episode, key, isCompact);
  const timeOfDay = new Date(first.atMs).toISOString().slice(11, isCompact ? 19 : 23);
  const indent = isCompact ? '' : '  ';
  const lines = [`${indent}${timeOfDay}  ${isCompact ? shortly(first, key) : describe(first, key, all)}`];
  let shownTenths = 0;
  let shownTime = '';
  for (const [rowTenths, text] of rows) {
    const tenths = rowTenths ?? shownTenths;
    // An effect may be logged shortly before its cause.
    const isNew = tenths > shownTenths || tenths < shownTenths - TENTHS_PER_SECOND;
    if (isNew) {
      shownTenths = tenths;
    }
    const time = isNew && timeText(tenths) !== shownTime ? timeText(tenths) : '';
    shownTime = time || shownTime;
    lines.push(`${indent}${time.padStart(timeOfDay.length)}  ${indent}${text}`);
  }
  return lines;
}

const since = (first: TimelineEvent, { atMs }: TimelineEvent): number =>
  Math.max(0, Math.round((atMs - first.atMs) / 100));

function timeText(tenths: number): string {
  const seconds = tenths / TENTHS_PER_SECOND;
  return seconds < 60 ? `+${seconds.toFixed(1)}s` : `+${wholeSeconds(seconds * 1000)}`;
}

function foldedRows({ first, followed }: Episode, key: string, isCompact: boolean): readonly Row[] {
  const steps = followed.filter((event) => !isStatusChange(event));
  const textOf = isCompact ? compactTexts(steps, key) : (event: TimelineEvent) => describe(event, key, false);
  const rows = [...Map.groupBy(steps, textOf)].map(([text, events]): Row => {
    const from = since(first, events[0] ?? first);
    if (events.length === 1) {
      return [from, text];
    }
    const until = since(first, events.at(-1) ?? first);
    const end = until === from ? '' : `, until ${timeText(until)}`;
    return [from, `${text} (${events.length} times${end})`];
  });
  const hidden = rows.length - FIRST_ROWS_SHOWN - LAST_ROWS_SHOWN;
  if (hidden > 1) {
    rows.splice(FIRST_ROWS_SHOWN, hidden, [undefined, `… ${hidden} more (--all shows them)`]);
  }
  const statuses = followed.filter(isStatusChange);
  const last = statuses.at(-1);
  if (last === undefined) {
    return rows;
  }
  const outcome = statuses.findLast(({ kind, objects }) => kind === 'plan' && objects?.includes(key));
  const state = outcome && stateOf(outcome);
  const count = counted(statuses.length, 'status change');
  return [...rows, [since(first, last), state ? `${count}, ending with: ${state}` : count]];
}

/** Gives the routine steps of one kind the same text, so that they fold into a row. A single one keeps its details. */
function compactTexts(steps: readonly TimelineEvent[], key: string): (event: TimelineEvent) => string {
  const isRollout = steps.filter(({ controller }) => controller === 'deployment-controller').length > 1;
  const routines = Map.groupBy(steps, (step) => routineOf(step, isRollout));
  return (event) => {
    const routine = routineOf(event, isRollout);
    const objects = new Set(routines.get(routine)?.map((step) => actionsOf(step)[0]?.key));
    return routine !== undefined && objects.size > 1 ? routine : shortly(event, key);
  };
}

/** @returns undefined unless every new pod has such an event, or it only carries out a step of a rollout */
function routineOf(event: TimelineEvent, isRollout: boolean): string | undefined {
  const { controller: actor } = event;
  const verbs = actionsOf(event).map(({ verb }) => verb);
  if (actor === 'scheduler' && verbs.includes('bind')) {
    return 'scheduler: binds a pod to a node';
  }
  if (actor === 'kubelet' && verbs.includes('create-sandbox')) {
    return 'kubelet: starts a pod';
  }
  const scaling = verbs.find((verb) => verb === 'create' || verb === 'delete');
  return isRollout && actor === 'replicaset-controller' && scaling ? `${actor}: ${scaling}s pods` : undefined;
}

/** Shortens `describe`: long times are in seconds, and the names of a ReplicaSet's pods lack the ReplicaSet's name. */
function shortly(event: TimelineEvent, about: string): string {
  const text = describe(event, about, false).replace(/\b(\d{4,}) ms\b/, (_, ms) => wholeSeconds(Number(ms)));
  const owner = event.controller === 'replicaset-controller' ? event.key?.split('/').at(-1) : undefined;
  const [reason = '', done] = text.split(' ⇒ ');
  return owner === undefined || done === undefined ? text : `${reason} ⇒ ${done.replaceAll(` ${owner}-`, ' …-')}`;
}

const wholeSeconds = (ms: number): string => formatDuration(Math.round(ms / 1000) * 1000);

/** Puts status changes between the other events. Those keep their order, since a plan may be logged after its effects. */
function inOrderOfTime(events: readonly TimelineEvent[]): readonly TimelineEvent[] {
  const statuses = events.filter(isStatusChange);
  const steps = events.filter((event) => !isStatusChange(event));
  const ordered: TimelineEvent[] = [];
  let next = 0;
  for (const step of steps) {
    let status = statuses[next];
    while (status !== undefined && status.atMs < step.atMs) {
      ordered.push(status);
      next++;
      status = statuses[next];
    }
    ordered.push(step);
  }
  return [...ordered, ...statuses.slice(next)];
}

/**
 * Who, why, and what a plan did if its reason does not say so.
 * @param about the object that is being explained
 */
function describe(event: TimelineEvent, about: string, all: boolean): string {
  if (event.kind === 'request') {
    return event.text;
  }
  const actor = actorOf(event);
  const reason = `: ${reasonOf(event)}`;
  const nameOf = (key: string): string => key.slice(Math.max(key.lastIndexOf('/'), key.lastIndexOf(' ')) + 1);
  const actions = event.controller === 'proxy' ? [] : actionsOf(event);
  const startsPod = actions.some(({ verb }) => verb === 'create-sandbox');
  const told = actions.filter(({ verb, key }) => {
    if (verb === 'update-status' || (startsPod && ['kill-pod', 'create-sandbox'].includes(verb))) {
      return false;
    }
    const isInReason = reason.split(/[ ;,:]/).includes(nameOf(key));
    return !(isInReason && ['create', 'scale', 'update'].includes(verb));
  });
  const done = [...Map.groupBy(told, ({ verb }) => verb)].map(([verb, each]) => {
    const names = each.map(({ key }) => nameOf(key)).filter((name) => name !== nameOf(actor));
    const shown = all ? names : names.slice(0, NAMES_SHOWN);
    const more = shown.length < names.length ? ` and ${names.length - shown.length} more` : '';
    return `${verb} ${shown.join(', ')}${more}`.trim();
  });
  const who = all ? `${event.lane}: ${actor}` : actor.replace(` ${about.split('/')[1]}/`, ' ');
  return `${who}${reason}${done.length === 0 ? '' : ` ⇒ ${done.join('; ')}`}`;
}
