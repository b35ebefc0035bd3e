import { formatDuration } from '@wherry/formats';
import type { TimelineEvent } from '../record/event.ts';
import { actionsOf, actorOf, type Episode, isStatusChange } from './episodes.ts';
import type { ObjectHistory } from './object-history.ts';

/** Shown besides the first episode: the latest that a client began, and the latest that a daemon began. */
const CLIENTS_SHOWN = 4;
const DAEMONS_SHOWN = 2;
/** How many rows are shown at the start and at the end of a long episode. */
const FIRST_ROWS_SHOWN = 10;
const LAST_ROWS_SHOWN = 4;
const TENTHS_PER_SECOND = 10;
const NAMES_SHOWN = 3;

/** Each change with what followed from it. Unless `all` is set, status changes and repetitions are folded. */
export function historyText({ key, episodes }: ObjectHistory, all: boolean): readonly string[] {
  if (episodes.length === 0) return ['The logs on this machine record no changes to it'];
  const { clients = [], daemons = [] } = Object.groupBy(episodes.slice(1), ({ first }) =>
    first.kind === 'request' && !first.text.startsWith('system:') ? 'clients' : 'daemons',
  );
  const shown = new Set([episodes[0], ...clients.slice(-CLIENTS_SHOWN), ...daemons.slice(-DAEMONS_SHOWN)]);
  const lines = ['Changes, and what followed from them:'];
  let skipped = 0;
  for (const episode of episodes) {
    if (!all && !shown.has(episode)) {
      skipped++;
      continue;
    }
    if (skipped > 0) lines.push('', `  … ${skipped} more (--all shows them)`);
    skipped = 0;
    lines.push('', ...episodeText(episode, key, all));
  }
  return lines;
}

/** A row's time is that since the episode began, in tenths of a second. */
type Row = readonly [tenths: number | undefined, text: string];

function episodeText(episode: Episode, key: string, all: boolean): readonly string[] {
  const { first, followed } = episode;
  const rows = all
    ? inOrderOfTime(followed).map((event): Row => [since(first, event), describe(event, key, all)])
    : foldedRows(episode, key);
  const timeOfDay = new Date(first.atMs).toISOString().slice(11, 23);
  const lines = [`  ${timeOfDay}  ${describe(first, key, all)}`];
  let shownTenths = 0;
  for (const [rowTenths, text] of rows) {
    const tenths = rowTenths ?? shownTenths;
    // An effect may be logged shortly before its cause.
    const isNew = tenths > shownTenths || tenths < shownTenths - TENTHS_PER_SECOND;
    if (isNew) shownTenths = tenths;
    const time = isNew ? timeText(tenths) : '';
    lines.push(`  ${time.padStart(timeOfDay.length)}    ${text}`);
  }
  return lines;
}

const since = (first: TimelineEvent, { atMs }: TimelineEvent): number =>
  Math.max(0, Math.round((atMs - first.atMs) / 100));

function timeText(tenths: number): string {
  const seconds = tenths / TENTHS_PER_SECOND;
  return seconds < 60 ? `+${seconds.toFixed(1)}s` : `+${formatDuration(Math.round(seconds) * 1000)}`;
}

function foldedRows({ first, followed }: Episode, key: string): readonly Row[] {
  const steps = followed.filter((event) => !isStatusChange(event));
  const rows = [...Map.groupBy(steps, (event) => describe(event, key, false))].map(([text, events]): Row => {
    const from = since(first, events[0] ?? first);
    if (events.length === 1) return [from, text];
    const until = since(first, events.at(-1) ?? first);
    const end = until === from ? '' : `, until ${timeText(until)}`;
    return [from, `${text} (${events.length} times${end})`];
  });
  const hidden = rows.length - FIRST_ROWS_SHOWN - LAST_ROWS_SHOWN;
  if (hidden > 1) rows.splice(FIRST_ROWS_SHOWN, hidden, [undefined, `… ${hidden} more (--all shows them)`]);
  const statuses = followed.filter(isStatusChange);
  const last = statuses.at(-1);
  if (last === undefined) return rows;
  const outcome = statuses.findLast(({ kind, objects }) => kind === 'plan' && objects?.includes(key));
  const state = outcome?.text.replace(/^.*?: (status changed(: |$))?/, '');
  const count = statuses.length === 1 ? '1 status change' : `${statuses.length} status changes`;
  return [...rows, [since(first, last), state ? `${count}, ending with: ${state}` : count]];
}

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
  if (event.kind === 'request') return event.text;
  const actor = actorOf(event);
  const reason = event.text.slice(actor.length);
  const nameOf = (key: string): string => key.slice(Math.max(key.lastIndexOf('/'), key.lastIndexOf(' ')) + 1);
  const actions = actor.startsWith('proxy ') ? [] : actionsOf(event);
  const startsPod = actions.some(({ verb }) => verb === 'create-sandbox');
  const told = actions.filter(({ verb, key }) => {
    if (verb === 'update-status' || (startsPod && ['kill-pod', 'create-sandbox'].includes(verb))) return false;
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
