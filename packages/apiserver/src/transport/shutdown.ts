// How a server that has stopped listening treats the requests that it still has.
// Upstream: k8s.io/apiserver/pkg/server/genericapiserver.go, RunWithContext.

/** Upstream's --request-timeout, which is also the time that it gives to a shutdown. */
const GRACE_MS = 60_000;
/** Watches that are ended one after the other go at 200 a second or faster. */
const WATCH_INTERVAL_MS_MAX = 5;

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
    graceMs: GRACE_MS,
    watchIntervalMs: (open) => (watchGraceMs > 0 ? Math.min(watchGraceMs / open, WATCH_INTERVAL_MS_MAX) : undefined),
  };
}

/** The mitigation `quick-shutdown`. */
export const quickShutdown: Shutdown = { graceMs: 5_000, watchIntervalMs: () => 0 };

/** For a server that gives up. */
export const abruptShutdown: Shutdown = { graceMs: 0, watchIntervalMs: () => 0 };
