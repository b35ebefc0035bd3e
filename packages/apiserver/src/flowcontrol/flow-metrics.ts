import type { FlowSchema } from '@wherry/api';
import { type Metrics, QuickCounter, QuickHistogram } from '@wherry/daemon';
import type { Level, Levels, LevelTotals } from './fairness/levels.ts';

export type RejectionReason = 'queue-full' | 'concurrency-limit' | 'time-out' | 'cancelled';

export interface Work {
  readonly seats: number;
  /** A watch holds its seats only until it is established. */
  readonly type: 'regular' | 'watch';
}

/** The metrics of one FlowSchema. Durations are in seconds. */
export interface FlowCounts {
  waits(change: 1 | -1): void;
  started(work: Work, waited: number): void;
  ended(work: Work, execution: number): void;
  rejected(reason: RejectionReason, waited: number): void;
}

const WAIT_BUCKETS = [0, 0.005, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30];
const totalOf: Readonly<Record<RejectionReason, keyof LevelTotals>> = {
  'queue-full': 'rejected',
  'concurrency-limit': 'rejected',
  'time-out': 'timedOut',
  cancelled: 'cancelled',
};
const labels = ['priority_level', 'flow_schema'];

/** The apiserver_flowcontrol_* metrics. Their series are cached per FlowSchema. */
export class FlowMetrics {
  readonly #dispatched;
  readonly #rejected;
  readonly #inQueue;
  readonly #executing;
  readonly #seats;
  readonly #execution;
  readonly #waited;
  readonly #counts = new WeakMap<FlowSchema, FlowCounts>();

  constructor(metrics: Metrics, levels: () => Levels) {
    const name = (rest: string) => `apiserver_flowcontrol_${rest}`;
    this.#dispatched = new QuickCounter(
      metrics.registry,
      name('dispatched_requests_total'),
      'Number of requests executed by API Priority and Fairness subsystem',
    );
    this.#rejected = metrics.counter(
      name('rejected_requests_total'),
      'Number of requests rejected by API Priority and Fairness subsystem',
      [...labels, 'reason'],
    );
    this.#inQueue = metrics.gauge(
      name('current_inqueue_requests'),
      'Number of requests currently pending in queues of the API Priority and Fairness subsystem',
      labels,
    );
    this.#executing = new QuickCounter(
      metrics.registry,
      name('current_executing_requests'),
      'Number of requests in initial (for a WATCH) or any (for a non-WATCH) execution stage in the API Priority and Fairness subsystem',
      'gauge',
    );
    this.#seats = new QuickCounter(
      metrics.registry,
      name('current_executing_seats'),
      'Concurrency (number of seats) occupied by the currently executing (initial stage for a WATCH, any stage otherwise) requests in the API Priority and Fairness subsystem',
      'gauge',
    );
    this.#execution = new QuickHistogram(
      metrics.registry,
      name('request_execution_seconds'),
      'Duration of initial stage (for a WATCH) or any (for a non-WATCH) stage of request execution in the API Priority and Fairness subsystem',
      WAIT_BUCKETS,
    );
    this.#waited = new QuickHistogram(
      metrics.registry,
      name('request_wait_duration_seconds'),
      'Length of time a request spent waiting in its queue',
      WAIT_BUCKETS,
    );
    for (const [rest, help, value] of levelGauges) {
      const gauge = metrics.gauge(name(rest), help, ['priority_level']);
      Object.assign(gauge, {
        collect: () => {
          gauge.reset();
          for (const [level, state] of levels().byName) {
            gauge.labels(level).set(value(state));
          }
        },
      });
    }
  }

  of(schema: FlowSchema, { configuration, totals }: Level): FlowCounts {
    let counts = this.#counts.get(schema);
    if (counts === undefined) {
      counts = this.#count(configuration.metadata?.name ?? '', schema.metadata?.name ?? '', totals);
      this.#counts.set(schema, counts);
    }
    return counts;
  }

  #count(level: string, schema: string, totals: LevelTotals): FlowCounts {
    const own = { priority_level: level, flow_schema: schema };
    const dispatched = this.#dispatched.labels(own);
    const executing = this.#executing.labels(own);
    const seatsInUse = this.#seats.labels(own);
    const executionOf = (type: Work['type']) => this.#execution.labels({ ...own, type });
    const execution = { regular: executionOf('regular'), watch: executionOf('watch') };
    const inQueue = this.#inQueue.labels(level, schema);
    const waitedFor = {
      true: this.#waited.labels({ ...own, execute: 'true' }),
      false: this.#waited.labels({ ...own, execute: 'false' }),
    };
    return {
      waits: (change) => inQueue.inc(change),
      started: ({ seats }, waited) => {
        totals.dispatched++;
        dispatched.inc();
        executing.inc();
        seatsInUse.inc(seats);
        waitedFor.true.observe(waited);
      },
      ended: ({ seats, type }, seconds) => {
        totals.ended++;
        executing.inc(-1);
        seatsInUse.inc(-seats);
        execution[type].observe(seconds);
      },
      rejected: (reason, waited) => {
        totals[totalOf[reason]]++;
        this.#rejected.labels(level, schema, reason).inc();
        waitedFor.false.observe(waited);
      },
    };
  }
}

const levelGauges: readonly (readonly [string, string, (level: Level) => number])[] = [
  [
    'nominal_limit_seats',
    'Nominal number of execution seats configured for each priority level',
    ({ seats }) => seats.nominal,
  ],
  [
    'lower_limit_seats',
    'Configured lower bound on number of execution seats available to each priority level',
    ({ seats }) => seats.min,
  ],
  [
    'upper_limit_seats',
    'Configured upper bound on number of execution seats available to each priority level',
    ({ seats }) => seats.max,
  ],
  [
    'current_limit_seats',
    'current derived number of execution seats available to each priority level',
    ({ queues, seats }) => queues?.limit ?? seats.nominal,
  ],
];
