// Upstream: k8s.io/apiserver/pkg/util/flowcontrol/apf_controller.go.
import { type ApiObject, type FlowSchema, resources } from '@wherry/api';
import { type Clock, declareWait, type Metrics, pause, upstreamLengths } from '@wherry/daemon';
import { mandatoryLevels, mandatorySchemas } from '@wherry/kinds';
import type { UserInfo } from '../auth/user.ts';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { RequestInfo } from '../request/request-info.ts';
import { flowDump } from './dumps.ts';
import { distinguisherOf, schemaFor } from './fairness/flow-schemas.ts';
import { configureLevels, type Level, type Levels, lend, noLevels } from './fairness/levels.ts';
import { listSeats } from './fairness/list-seats.ts';
import type { QueueSet, Ticket } from './fairness/queue-set.ts';
import { RetryAfter } from './fairness/retry-after.ts';
import type { EstimateWrite, WorkEstimate } from './fairness/write-seats.ts';
import { FlowMetrics, type RejectionReason } from './flow-metrics.ts';
import { type Permit, type RequestLimiter, unlimited } from './max-in-flight.ts';

/** A request waits in a queue for at most this part of its timeout, so that one which is admitted has time to finish. */
const WAIT_SHARE = 1 / 4;
const QUEUE_WAIT = declareWait({
  id: 'flow-control-wait',
  upstream: {
    source: 'staging/src/k8s.io/apiserver/pkg/server/filters/priority-and-fairness.go, getRequestWaitContext',
    length: 'a quarter of the timeout of the request',
  },
  standing: {
    kind: 'unchecked',
    why: 'Queues fill only under overload, where the host decides the times of the official programs.',
  },
});
/** How often seats are redistributed between levels. */
const LENDING = declareWait({
  id: 'flow-control-borrowing',
  ms: 10_000,
  upstream: {
    source: 'staging/src/k8s.io/apiserver/pkg/util/flowcontrol/apf_controller.go, borrowingAdjustmentPeriod',
    length: 'every 10 s',
  },
  standing: {
    kind: 'unchecked',
    why: 'Seats are borrowed only under overload, where the host decides the times of the official programs.',
  },
});
const writeVerbs = new Set(['create', 'update', 'patch', 'delete']);

export interface FlowControlOptions {
  readonly reader: ObjectReader;
  readonly clock: Clock;
  readonly metrics: Metrics;
  /** The server's total: --max-requests-inflight plus --max-mutating-requests-inflight. */
  readonly seats: number;
  readonly estimateWrite: EstimateWrite;
}

/** API Priority and Fairness (KEP-1040). */
export class FlowControl implements RequestLimiter {
  readonly #options: FlowControlOptions;
  readonly #metrics: FlowMetrics;
  #levels: Levels = noLevels;
  #isStale = true;
  /** The keys are the queues of each level, which outlast changes of its configuration. */
  readonly #retryAfters = new WeakMap<QueueSet, RetryAfter>();

  constructor(options: FlowControlOptions) {
    this.#options = options;
    this.#metrics = new FlowMetrics(options.metrics, () => this.levels);
    const { reader } = options;
    const changed = () => {
      this.#isStale = true;
    };
    reader.onChange(resources.flowschemas, changed);
    reader.onChange(resources.prioritylevelconfigurations, changed);
  }

  /** The levels of the current configuration. */
  get levels(): Levels {
    if (this.#isStale) {
      this.#reconfigure();
    }
    return this.#levels;
  }

  enter(
    user: UserInfo,
    info: RequestInfo,
    query: URLSearchParams,
    signal: AbortSignal,
    timeoutMs: number,
  ): Permit | Promise<Permit> {
    const { byName, schemas } = this.levels;
    const schema = schemaFor(schemas, user, info);
    const level = byName.get(schema?.spec?.priorityLevelConfiguration.name ?? '');
    // The mandatory catch-all schema matches every user that authentication can produce.
    if (schema === undefined || level === undefined) {
      return unlimited;
    }
    const headers = headersOf(schema, level);
    const { queues } = level;
    const count = this.#metrics.of(schema, level);
    const nowSeconds = this.#now();
    const { seats, lingerMs } = this.#estimate(info, query, level);
    const work = { seats, type: info.verb === 'watch' ? 'watch' : 'regular' } as const;
    if (queues === undefined) {
      count.started(work, 0);
      return { headers, admitted: true, leave: () => count.ended(work, this.#now() - nowSeconds) };
    }
    const flow = `${schema.metadata?.name}/${distinguisherOf(schema, user, info)}`;
    let startSeconds = nowSeconds;
    let start: () => void = () => undefined;
    const { outcome, ticket } = queues.arrive(
      { flow, seats, start: () => start(), userName: user.name, info },
      nowSeconds,
    );
    this.#recordDemand(level);
    const release = () => {
      queues.finish(ticket, this.#now());
      this.#recordDemand(level);
      count.ended(work, this.#now() - startSeconds);
    };
    const leave = lingerMs === 0 ? release : () => this.#options.clock.setTimer(lingerMs, release);
    const reject = (reason: RejectionReason): Permit => {
      count.rejected(reason, this.#now() - nowSeconds);
      const retryAfter = this.#retryAfters.get(queues) ?? new RetryAfter();
      this.#retryAfters.set(queues, retryAfter);
      const retryAfterSeconds = retryAfter.reject(this.#now());
      return { ...unlimited, headers, admitted: false, retryAfterSeconds };
    };
    if (outcome === 'refused') {
      return reject(hasQueues(level) ? 'queue-full' : 'concurrency-limit');
    }
    if (outcome === 'runs') {
      count.started(work, 0);
      return { headers, admitted: true, leave };
    }
    count.waits(1);
    return new Promise((resolve) => {
      const timeout = this.#waitTimeout(
        queues,
        ticket,
        signal,
        upstreamLengths(QUEUE_WAIT, timeoutMs * WAIT_SHARE),
        (reason) => {
          count.waits(-1);
          this.#recordDemand(level);
          resolve(reject(reason));
        },
      );
      start = () => {
        timeout.cancel();
        count.waits(-1);
        startSeconds = this.#now();
        count.started(work, startSeconds - nowSeconds);
        resolve({ headers, admitted: true, leave });
      };
    });
  }

  /** A debug table by upstream's name; undefined if there is none. */
  dump(name: string, withDetails: boolean): string | undefined {
    const { clock } = this.#options;
    return flowDump(name, this.levels, { nowSeconds: this.#now(), nowMs: clock.now() }, withDetails);
  }

  /** Redistributes seats periodically, until the signal aborts. */
  async run(signal: AbortSignal): Promise<void> {
    while (await pause(this.#options.clock, LENDING.ms, signal)) {
      lend(this.levels, this.#now());
    }
  }

  /** Removes a queued request when it times out or its client disconnects. */
  #waitTimeout(
    queues: QueueSet,
    ticket: Ticket,
    signal: AbortSignal,
    waitMsMax: number,
    onRejected: (reason: RejectionReason) => void,
  ): { cancel(): void } {
    const stop = (reason: RejectionReason) => {
      cancel();
      queues.leave(ticket, this.#now());
      onRejected(reason);
    };
    const cancelled = () => stop('cancelled');
    const timer = this.#options.clock.setTimer(waitMsMax, () => stop('time-out'));
    const cancel = () => {
      timer.cancel();
      signal.removeEventListener('abort', cancelled);
    };
    signal.addEventListener('abort', cancelled, { once: true });
    return { cancel };
  }

  #estimate(info: RequestInfo, query: URLSearchParams, level: Level): WorkEstimate {
    if (!writeVerbs.has(info.verb)) {
      return { seats: this.#seatsOfRead(info, query, level), lingerMs: 0 };
    }
    return this.#options.estimateWrite(info, () => this.#options.reader.find(info)?.watchers ?? [], level);
  }

  #seatsOfRead({ verb, group, resource, name }: RequestInfo, query: URLSearchParams, { seats }: Level): number {
    if (name !== '') {
      return 1;
    }
    const resumes = verb === 'watch' && (query.get('resourceVersion') ?? '0') !== '0';
    if ((verb !== 'list' && verb !== 'watch') || (resumes && query.get('sendInitialEvents') !== 'true')) {
      return 1;
    }
    const cache = this.#options.reader.find({ group, resource });
    return cache === undefined ? 1 : listSeats(cache, Number(query.get('limit') ?? 0), seats.nominal);
  }

  #recordDemand({ queues, demand }: Level): void {
    if (queues !== undefined) {
      demand.set(queues.seatsInUse + queues.seatsWaiting, this.#now());
    }
  }

  #reconfigure(): void {
    this.#isStale = false;
    const { reader, seats } = this.#options;
    const schemas = withMandatory(reader.all(resources.flowschemas), mandatorySchemas);
    const levels = withMandatory(reader.all(resources.prioritylevelconfigurations), mandatoryLevels);
    this.#levels = configureLevels(this.#levels, schemas, levels, seats, this.#now());
  }

  #now(): number {
    return this.#options.clock.monotonicMs() / 1000;
  }
}

/** The mandatory objects apply even before they are created, or after they are deleted. */
function withMandatory<T extends ApiObject>(existing: Iterable<T>, mandatory: readonly T[]): readonly T[] {
  const all = [...existing];
  const names = new Set(all.map(({ metadata }) => metadata?.name));
  return [...all, ...mandatory.filter(({ metadata }) => !names.has(metadata?.name))];
}

function hasQueues({ configuration }: Level): boolean {
  return configuration.spec?.limited?.limitResponse?.type === 'Queue';
}

function headersOf(schema: FlowSchema, { configuration }: Level): Readonly<Record<string, string>> {
  return {
    'x-kubernetes-pf-flowschema-uid': schema.metadata?.uid ?? '',
    'x-kubernetes-pf-prioritylevel-uid': configuration.metadata?.uid ?? '',
  };
}
