import type { RunOptions } from '@wherry/lab';
import type { ClientsView } from '../view/view.ts';

/** The clients of one `clients` step of an experiment. */
export type StepClients = Parameters<NonNullable<RunOptions['onClients']>>[1];

/** @param byStep by the name of the step that started them */
export const clientsViews = (byStep: ReadonlyMap<string, StepClients>): readonly ClientsView[] =>
  [...byStep].map(([name, { clients, tally, isStopped }]) => ({
    name,
    total: clients,
    isStopped,
    served: tally.clientsThat(true),
    failing: tally.clientsThat(false),
    waiting: tally.waiting,
    ended: tally.totals.served + tally.totals.failed,
    waitedMs: tally.totals.waitedMs,
  }));
