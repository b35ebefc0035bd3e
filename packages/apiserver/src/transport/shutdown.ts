// How a server that has stopped listening treats the requests that it still has.
// Upstream: k8s.io/apiserver/pkg/server/genericapiserver.go, RunWithContext.
import { declareWait } from '@wherry/daemon';

/** Upstream's --request-timeout, which is also the time that it gives to a shutdown. */
const GRACE = declareWait({
  id: 'shutdown-timeout',
  ms: 60_000,
  upstream: {
    source: 'staging/src/k8s.io/apiserver/pkg/server/secure_serving.go, RunServer',
    length: '60 s while watches are open (--shutdown-watch-termination-grace-period)',
  },
  standing: { kind: 'unchecked', why: 'The daemons of "wherry up" are killed 12 s after SIGTERM.' },
});
/** Watches that are ended one after the other go at 200 a second or faster. */
const WATCH_INTERVAL_MS_MAX = 5;

export const SHUTDOWN_DELAY = declareWait({
  id: 'shutdown-delay',
  kind: 'delay',
  reason: 'the API server went on serving before it stopped',
  setting: '--shutdown-delay-duration',
  upstream: {
    source: 'staging/src/k8s.io/apiserver/pkg/server/genericapiserver.go, RunWithContext',
    length: 'none (--shutdown-delay-duration)',
  },
  standing: { kind: 'unchecked', why: 'No step of an experiment has the moment of the signal that begins it.' },
});

export interface Shutdown {
  /** After this time the connections that are still open are closed. */
  readonly graceMs: number;
  /** The time between the ends of two watches; undefined leaves them open. */
  watchIntervalMs(openWatches: number): number | undefined;
}

/**
 * Upstream's way. By default nothing ends a watch, so that one watcher is enough to hold the process for a minute.
 * @param watchGraceMs --shutdown-watch-termination-grace-period
 */
export function gracefulShutdown(watchGraceMs: number): Shutdown {
  return {
    graceMs: GRACE.ms,
    watchIntervalMs: (open) => (watchGraceMs > 0 ? Math.min(watchGraceMs / open, WATCH_INTERVAL_MS_MAX) : undefined),
  };
}

/** The mitigation `quick-shutdown`. */
export const quickShutdown: Shutdown = { graceMs: 5_000, watchIntervalMs: () => 0 };

/** A shutdown without a grace period, for a server that gives up. */
export const abruptShutdown: Shutdown = { graceMs: 0, watchIntervalMs: () => 0 };
