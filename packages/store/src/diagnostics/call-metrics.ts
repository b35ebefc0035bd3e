// Upstream: etcd, server/etcdserver/api/v3rpc/interceptor.go, and go-grpc-prometheus.
import { type Clock, type Count, DEFAULT_BUCKETS, type Observer, QuickCounter, QuickHistogram } from '@wherry/daemon';
import { formatDuration, getOrInsert, grpcCodeNames } from '@wherry/formats';
import { type DiagnosticsParts, limitedWarnings, type Warn } from './warnings.ts';

/** etcd's --warning-unary-request-duration. */
const UNARY_MS_MAX = 300;
const CANCELED = 1;
const UNKNOWN = 2;
const streamTypes: Readonly<Record<string, string>> = {
  Watch: 'bidi_stream',
  LeaseKeepAlive: 'bidi_stream',
  Snapshot: 'server_stream',
};

/** @param code gRPC's; undefined if the client has given up */
export type EndCall = (code: number | undefined) => void;

interface MethodSeries {
  readonly isUnary: boolean;
  readonly started: Count;
  /** The index is the gRPC status code. */
  readonly handled: readonly Count[];
  readonly seconds: Observer | undefined;
}

/** Counts the calls of both client protocols as etcd's gRPC server does, and logs slow ones. */
export class CallMetrics {
  readonly #clock: Clock;
  readonly #warn: Warn;
  readonly #started: QuickCounter;
  readonly #handled: QuickCounter;
  readonly #seconds: QuickHistogram | undefined;
  readonly #methods = new Map<string, MethodSeries>();

  /** @param isExtensive --metrics=extensive */
  constructor(parts: DiagnosticsParts, isExtensive: boolean) {
    const { registry } = parts.metrics;
    this.#clock = parts.clock;
    this.#warn = limitedWarnings(parts);
    this.#started = new QuickCounter(registry, 'grpc_server_started_total', 'Calls that have begun.');
    this.#handled = new QuickCounter(registry, 'grpc_server_handled_total', 'Calls that have ended, by status.');
    this.#seconds = isExtensive
      ? new QuickHistogram(registry, 'grpc_server_handling_seconds', 'Duration of calls.', DEFAULT_BUCKETS)
      : undefined;
  }

  /** @param path of a method that the store has, which limits the number of series */
  begin(path: string): EndCall {
    const { isUnary, started, handled, seconds } = getOrInsert(this.#methods, path, () => this.#seriesOf(path));
    const startedMs = this.#clock.monotonicMs();
    started.inc();
    return (code) => {
      const tookMs = this.#clock.monotonicMs() - startedMs;
      handled[code ?? (isUnary ? UNKNOWN : CANCELED)]?.inc();
      seconds?.observe(tookMs / 1000);
      if (isUnary && tookMs > UNARY_MS_MAX) {
        this.#warn({ 'time spent': formatDuration(tookMs), 'response type': path }, 'request stats');
      }
    };
  }

  #seriesOf(path: string): MethodSeries {
    const [, service = '', method = ''] = path.split('/');
    const labels = { grpc_method: method, grpc_service: service, grpc_type: streamTypes[method] ?? 'unary' };
    const handled = grpcCodeNames.map((name) => this.#handled.labels({ grpc_code: name, ...labels }));
    // Prometheus' rate() misses the first failures of a series that it has not seen at 0.
    for (const count of handled) {
      count.inc(0);
    }
    const seconds = this.#seconds?.labels(labels);
    return { isUnary: labels.grpc_type === 'unary', started: this.#started.labels(labels), handled, seconds };
  }
}
