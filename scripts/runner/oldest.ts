// Which suites `--oldest` runs first, and which of them `--minutes` has time for.
import type { RecordedRun, SuiteRecord } from './record.ts';
import type { Queue, Suite } from './suite.ts';

/** A suite may take this many times as long as it last did. */
const SLOWDOWN_MAX = 1.25;

const ranks = { failed: 0, never: 1, inconclusive: 2, passed: 3 };

/** What failed, what never ran, what was inconclusive, and what passed. Within each, the oldest run comes first. */
export function oldestFirst(suites: Queue, record: SuiteRecord): Queue {
  const rankOf = ({ name }: Suite): number => ranks[record.get(name)?.verdict ?? 'never'];
  const timeOf = ({ name }: Suite): number => Date.parse(record.get(name)?.date ?? '1970-01-01');
  return suites.toSorted((a, b) => rankOf(a) - rankOf(b) || timeOf(a) - timeOf(b));
}

/** A suite that never ran is tried in whatever time is left. If it is stopped, the record says how long it ran. */
export function fitsInto(secondsLeft: number, latest: RecordedRun | undefined): boolean {
  return (latest?.seconds ?? 0) * SLOWDOWN_MAX < secondsLeft;
}
