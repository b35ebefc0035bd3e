import { isNotable, type Meaning, meaningOf, type TimelineEvent, withoutInputs } from '@wherry/lab';
import type { Activity, ActivityRow } from '../view/view.ts';
import { countUntil, insert } from './sorted.ts';

const ROWS_SHOWN = 80;
/** This many of people's changes are shown however many rows came after them. */
const REQUESTS_SHOWN = 10;
/** An event repeats another if it comes within this time of that one's last repeat. Daemons back off for up to a minute. */
const REPEAT_MS = 120_000;
const REPEATS_KEPT = 30;
const FOLDS_MAX = 1_000;
const DETAIL_CHARACTERS_MAX = 200;
/**
 * The API server logs each read of a compacted revision, which it answers with 410. That is no problem of the cluster,
 * and the console itself reads so, to find the oldest revision.
 */
const UNSHOWN: readonly (Meaning['kind'] | undefined)[] = ['waited', 'fault-injection-enabled', 'compacted-read'];

interface Row extends Activity {
  readonly repeats: Activity[];
  total: number;
  lastMs: number;
}

/** The newest events of the daemons' logs, and the rows that Activity makes of them. */
export class ActivityLog {
  /** Events up to this time may have been dropped. */
  droppedUntilMs = 0;
  readonly #max: number;
  readonly #events: TimelineEvent[] = [];
  readonly #rows: Row[] = [];
  readonly #requests: Row[] = [];
  /** The rows that take repeats, by what those have in common. */
  readonly #folds = new Map<string, Row>();

  constructor(eventsMax: number) {
    this.#max = eventsMax;
  }

  /** @returns its row, unless it has none or the page folds it with the warning before */
  add(event: TimelineEvent): Activity | undefined {
    const { atMs, lane, kind, text } = event;
    if (kind === 'watch' || UNSHOWN.includes(meaningOf(event)?.kind)) {
      return undefined;
    }
    const activity = activityOf(event);
    // Many daemons log the same warning, each for several resources.
    const key = kind === 'problem' ? text : `${lane} ${text}`;
    const first = this.#folds.get(key);
    const isRepeat = first !== undefined && Math.abs(atMs - first.lastMs) < REPEAT_MS;
    if (isRepeat) {
      const saysSomethingNew = fold(first, activity);
      if (!saysSomethingNew && kind === 'problem') {
        return undefined;
      }
    }
    const dropped = insert(this.#events, withoutInputs(event), this.#max);
    this.droppedUntilMs = Math.max(this.droppedUntilMs, dropped?.atMs ?? 0);
    if (isRepeat || !isNotable(event)) {
      return undefined;
    }
    const followsWarning = this.#rows.at(-1)?.kind === 'problem';
    const row = { ...activity, repeats: [], total: 0, lastMs: atMs };
    insert(this.#rows, row, this.#max);
    if (kind === 'request') {
      insert(this.#requests, row, this.#max);
      // The reactions to this change get rows, even if they read like those to the last one.
      for (const [name, other] of this.#folds) {
        if (other.kind !== 'problem') {
          this.#folds.delete(name);
        }
      }
    } else {
      if (this.#folds.size >= FOLDS_MAX) {
        this.endFolds();
      }
      this.#folds.set(key, row);
    }
    return kind === 'problem' && followsWarning ? undefined : activity;
  }

  /** What is logged from now on repeats nothing earlier. */
  endFolds(): void {
    this.#folds.clear();
  }

  /** The newest rows up to a time, newest first. */
  rows(untilMs: number): readonly ActivityRow[] {
    const last = (rows: readonly Row[], count: number) => {
      const end = countUntil(rows, untilMs);
      return rows.slice(Math.max(0, end - count), end).reverse();
    };
    const shown = new Set([...last(this.#rows, ROWS_SHOWN), ...last(this.#requests, REQUESTS_SHOWN)]);
    return [...shown].map((row) => rowAsOf(row, untilMs));
  }

  /** Returns the events between the two times, oldest first. */
  between(afterMs: number, untilMs: number): readonly TimelineEvent[] {
    return this.#events.slice(countUntil(this.#events, afterMs), countUntil(this.#events, untilMs));
  }

  /** The events that Activity has, unfolded and oldest first. */
  find(isWanted: (event: TimelineEvent) => boolean): readonly Activity[] {
    return this.#events.filter((event) => isWanted(event) && isNotable(event)).map(activityOf);
  }
}

function rowAsOf({ repeats, total, lastMs, ...row }: Row, untilMs: number): ActivityRow {
  const items = repeats.filter(({ atMs }) => atMs <= untilMs);
  // For a time within the repeats, only those that were kept are known.
  const known = lastMs <= untilMs ? { total, lastMs } : { total: items.length, lastMs: items.at(-1)?.atMs ?? 0 };
  return known.total === 0 ? row : { ...row, repeats: { items, ...known } };
}

/** A warning's message alone, such as "request failed", says little. */
function activityOf({ atMs, lane, kind, text, details: [detail] = [] }: TimelineEvent): Activity {
  const more = kind === 'problem' && detail !== undefined ? `: ${detail.slice(0, DETAIL_CHARACTERS_MAX)}` : '';
  return { atMs, lane, kind, text: text + more };
}

/** @returns whether the repeat says something new, and was kept */
function fold(row: Row, repeat: Activity): boolean {
  row.total++;
  row.lastMs = Math.max(row.lastMs, repeat.atMs);
  const isSame = ({ lane, text }: Activity) => lane === repeat.lane && text === repeat.text;
  if (row.repeats.length >= REPEATS_KEPT || isSame(row) || row.repeats.some(isSame)) {
    return false;
  }
  row.repeats.push(repeat);
  return true;
}
