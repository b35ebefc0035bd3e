import type { FlowSchema, PriorityLevelConfiguration } from '@wherry/api';
import { type LevelSeats, type LevelShares, lendSeats, seatsOf } from './concurrency.ts';
import { inOrder } from './flow-schemas.ts';
import { QueueSet, type Queuing } from './queue-set.ts';
import { SeatDemand } from './seat-demand.ts';

/** The runtime state of a priority level. */
export interface Level {
  readonly configuration: PriorityLevelConfiguration;
  readonly seats: LevelSeats;
  /** Undefined for an exempt level. */
  readonly queues: QueueSet | undefined;
  readonly demand: SeatDemand;
  readonly totals: LevelTotals;
}

/** Request counts since the server started. */
export interface LevelTotals {
  dispatched: number;
  ended: number;
  rejected: number;
  timedOut: number;
  cancelled: number;
}

const noTotals: LevelTotals = { dispatched: 0, ended: 0, rejected: 0, timedOut: 0, cancelled: 0 };

export interface Levels {
  readonly byName: ReadonlyMap<string, Level>;
  /** The schemas whose level exists, in matching order. */
  readonly schemas: readonly FlowSchema[];
}

export const noLevels: Levels = { byName: new Map(), schemas: [] };

/** Applies a new configuration. Levels that still exist keep their queues and waiting requests. */
export function configureLevels(
  before: Levels,
  schemas: Iterable<FlowSchema>,
  configurations: Iterable<PriorityLevelConfiguration>,
  serverSeats: number,
  nowSeconds: number,
): Levels {
  const all = new Map([...configurations].map((each) => [each.metadata?.name ?? '', each]));
  const seats = seatsOf(new Map([...all].map(([name, each]) => [name, sharesOf(each)])), serverSeats);
  const byName = new Map<string, Level>();
  for (const [name, configuration] of all) {
    const existing = before.byName.get(name);
    const levelSeats = seats.get(name) as LevelSeats;
    const queuing = queuingOf(configuration);
    let queues = existing?.queues;
    if (configuration.spec?.type === 'Exempt') {
      queues = undefined;
    } else if (queues === undefined) {
      queues = new QueueSet(levelSeats.nominal, queuing);
    } else {
      queues.configure(levelSeats.nominal, queuing, nowSeconds);
    }
    const demand = existing?.demand ?? new SeatDemand(nowSeconds);
    byName.set(name, { configuration, seats: levelSeats, queues, demand, totals: existing?.totals ?? { ...noTotals } });
  }
  const usable = [...schemas].filter(({ spec }) => byName.has(spec?.priorityLevelConfiguration.name ?? ''));
  return { byName, schemas: inOrder(usable) };
}

/** Redistributes seats by recent demand. Call it once per period. */
export function lend({ byName }: Levels, nowSeconds: number): void {
  const demands = new Map(
    [...byName].map(([name, { seats, demand }]) => [name, { ...seats, wanted: demand.take(nowSeconds) }]),
  );
  const limits = lendSeats(demands);
  for (const [name, { queues, configuration }] of byName) {
    queues?.configure(limits.get(name) ?? 0, queuingOf(configuration), nowSeconds);
  }
}

function sharesOf({ spec }: PriorityLevelConfiguration): LevelShares {
  const { nominalConcurrencyShares = 0, lendablePercent = 0 } = spec?.limited ?? spec?.exempt ?? {};
  return {
    shares: nominalConcurrencyShares,
    lendablePercent,
    borrowingLimitPercent: spec?.limited?.borrowingLimitPercent,
  };
}

function queuingOf({ spec }: PriorityLevelConfiguration): Queuing | undefined {
  const { type, queuing } = spec?.limited?.limitResponse ?? {};
  if (type !== 'Queue') {
    return undefined;
  }
  const { queues = 64, handSize = 8, queueLengthLimit = 50 } = queuing ?? {};
  return { queues, handSize, queueLengthLimit };
}
