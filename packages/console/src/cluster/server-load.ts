import type { ClientsView, LoadView } from '../view/view.ts';

const WAITING = 'apiserver_flowcontrol_current_inqueue_requests';
const SERVING = 'apiserver_current_inflight_requests';
const REQUESTS = 'apiserver_request_total';
const DURATIONS = 'apiserver_request_duration_seconds';
const CPU = 'process_cpu_seconds_total';

/** The metrics that `nextLoad` reads. */
export const loadMetrics: readonly string[] = [WAITING, SERVING, REQUESTS, DURATIONS];

/** A reading of an API server's metrics. */
export interface LoadReading {
  readonly atMs: number;
  /** Counters since the server's start. */
  readonly ended: number;
  readonly seconds: number;
  readonly rejected: number;
  readonly cpuSeconds: number | undefined;
  readonly view: LoadView;
}

/** The sum of a metric over the series whose labels pass the test. */
export function sumOf(metrics: string, name: string, counts: (labels: string) => boolean = () => true): number {
  const series = [...metrics.matchAll(new RegExp(`^${name}(\\{.*\\})? (\\S+)$`, 'gm'))];
  return series.filter(([, labels = '']) => counts(labels)).reduce((sum, [, , value]) => sum + Number(value), 0);
}

/** @param metrics in Prometheus' text format */
export function nextLoad(last: LoadReading | undefined, metrics: string, atMs: number): LoadReading {
  const isShort = (labels: string) => !/verb="(WATCH|CONNECT)"|subresource="(log|proxy)"/.test(labels);
  const counters = {
    atMs,
    ended: sumOf(metrics, `${DURATIONS}_count`, isShort),
    seconds: sumOf(metrics, `${DURATIONS}_sum`, isShort),
    rejected: sumOf(metrics, REQUESTS, (labels) => labels.includes('code="429"')),
    cpuSeconds: metrics.includes(`\n${CPU} `) ? sumOf(metrics, CPU) : undefined,
  };
  const queue = sumOf(metrics, WAITING) + sumOf(metrics, SERVING);
  // A restart resets the counters.
  if (last === undefined || counters.ended < last.ended || atMs <= last.atMs) {
    return { ...counters, view: { queue } };
  }
  const ended = counters.ended - last.ended;
  const rejected = (1000 * (counters.rejected - last.rejected)) / (atMs - last.atMs);
  const latency = ended > 0 && { latencyMs: (1000 * (counters.seconds - last.seconds)) / ended };
  const usedSeconds = (counters.cpuSeconds ?? Number.NaN) - (last.cpuSeconds ?? Number.NaN);
  const cpu = usedSeconds >= 0 && { cpuPercent: (100_000 * usedSeconds) / (atMs - last.atMs) };
  return { ...counters, view: { queue, rejected, ...latency, ...cpu } };
}

export interface ClientsReading {
  readonly ended: number;
  readonly waitedMs: number;
  readonly view: Pick<LoadView, 'queue' | 'latencyMs'>;
}

/**
 * The queue and the latency as an experiment's clients see them, and as its report draws them. An overloaded server's own
 * metrics lack the requests that it has not read yet, and count none in a second in which none begins or ends.
 * @returns undefined unless clients run
 */
export function nextClientsLoad(
  last: ClientsReading | undefined,
  clients: readonly ClientsView[],
): ClientsReading | undefined {
  if (clients.every(({ isStopped }) => isStopped)) {
    return undefined;
  }
  const sum = (figure: 'waiting' | 'ended' | 'waitedMs') => clients.reduce((total, each) => total + each[figure], 0);
  const counters = { ended: sum('ended'), waitedMs: sum('waitedMs') };
  const queue = sum('waiting');
  const ended = counters.ended - (last?.ended ?? 0);
  // While all requests still wait, the latest ones that ended stand for them.
  const earlierMs = queue > 0 ? last?.view.latencyMs : undefined;
  const latencyMs = ended > 0 ? (counters.waitedMs - (last?.waitedMs ?? 0)) / ended : earlierMs;
  return { ...counters, view: { queue, ...(latencyMs !== undefined && { latencyMs }) } };
}
