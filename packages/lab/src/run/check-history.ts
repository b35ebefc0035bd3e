import type { ConfigMap } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { type Histories, lostWrites, nonLinearizable } from '../checks/counter-history.ts';
import type { Finding } from '../checks/invariants.ts';
import { type History, OPERATIONS_MAX, versionOf } from '../load/history.ts';

const SEARCH_MS_MAX = 10_000;
/** The check of one object may visit this many states, which take about 40 MB. */
const STATES_MAX = 200_000;

export interface HistoryCheck {
  readonly history: History;
  readonly clock: Pick<Clock, 'monotonicMs'>;
  /** Reads the final state of all objects. */
  readonly read: () => Promise<readonly ConfigMap[]>;
  /** False if `read` asks an API server, whose cache may still hold what the store has lost. */
  readonly readsStore: boolean;
  /** Whether the experiment loses this object's writes on purpose. */
  readonly isForgotten: (name: string) => boolean;
}

/** Adds the final state to the clients' history as one more read of each object, and checks the whole. */
export async function checkHistory(check: HistoryCheck): Promise<Record<'no-lost-write' | 'linearizable', Finding>> {
  const { history, clock, readsStore } = check;
  const names = [...(history.objects?.keys() ?? [])].filter((name) => !check.isForgotten(name));
  const reads = names.map((name) => ({ name, end: history.begin('final state', name, { kind: 'read' }) }));
  const found = await check.read().catch((error: unknown) => `the final state cannot be read: ${messageOf(error)}`);
  if (typeof found !== 'string') {
    const final = new Map(found.map((object) => [object.metadata?.name, object]));
    for (const { name, end } of reads) {
      end(versionOf(final.get(name)));
    }
  }
  const { objects } = history;
  if (objects === undefined) {
    const finding = { problems: [], unchecked: `the history has more than ${OPERATIONS_MAX} operations` };
    return { 'no-lost-write': finding, linearizable: finding };
  }
  const histories: Histories = names.map((name) => [name, objects.get(name) ?? []]);
  const hasWrite = histories.some(([, all]) => all.some(({ input, output }) => input.kind === 'write' && output));
  const unchecked = typeof found === 'string' ? found : hasWrite ? undefined : 'no write was acknowledged';
  const deadlineMs = clock.monotonicMs() + SEARCH_MS_MAX;
  const limits = { isOver: () => clock.monotonicMs() > deadlineMs, statesMax: STATES_MAX };
  const { problems, isComplete } = nonLinearizable(histories, limits);
  return {
    'no-lost-write': {
      problems: typeof found === 'string' ? [] : lostWrites(histories),
      unchecked: unchecked ?? (readsStore ? undefined : 'the store is out of reach'),
    },
    linearizable: { problems, unchecked: unchecked ?? (isComplete ? undefined : 'the search reached its limit') },
  };
}
