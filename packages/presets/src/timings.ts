export type Profile = 'upstream' | 'fast';

/** Flags that set how quickly a dead node or leader is detected and replaced. */
export interface Timings {
  readonly apiserver: readonly string[];
  /** The leader election flags of the scheduler and the controller-manager. */
  readonly leaderElection: readonly string[];
  readonly controllerManager: readonly string[];
  readonly kubelet: readonly string[];
  readonly hollowNodes: readonly string[];
  readonly metricsServer: readonly string[];
  readonly verticalPodAutoscaler: readonly string[];
}

/**
 * `upstream` keeps all defaults: an unreachable node is NotReady after 50 s and its pods are evicted 300 s later; a
 * dead scheduler or controller-manager is replaced after 15 s.
 * `fast` is for tests and demonstrations: NotReady after 4 s, evicted 2 s later, replaced after 6 s. That still gives a
 * leader more time to renew its Lease than a store election takes, and it steps down after 5.5 s.
 */
export const timings: Readonly<Record<Profile, Timings>> = {
  upstream: {
    apiserver: [],
    leaderElection: [],
    controllerManager: [],
    kubelet: [],
    hollowNodes: [],
    metricsServer: [],
    verticalPodAutoscaler: [],
  },
  fast: {
    apiserver: ['--default-not-ready-toleration-seconds=2', '--default-unreachable-toleration-seconds=2'],
    leaderElection: [
      '--leader-elect-lease-duration=6s',
      '--leader-elect-renew-deadline=4500ms',
      '--leader-elect-retry-period=1s',
    ],
    controllerManager: [
      '--node-monitor-period=500ms',
      '--node-monitor-grace-period=4s',
      '--namespace-deletion-delay=1s',
      '--horizontal-pod-autoscaler-sync-period=2s',
      '--horizontal-pod-autoscaler-downscale-stabilization=10s',
      '--horizontal-pod-autoscaler-cpu-initialization-period=5s',
    ],
    kubelet: ['--node-status-update-frequency=1s', '--node-lease-duration-seconds=4'],
    hollowNodes: ['--node-lease-duration-seconds=4'],
    metricsServer: ['--metric-resolution=2s'],
    verticalPodAutoscaler: ['--recommender-interval=2s', '--updater-interval=2s'],
  },
};

/**
 * Up to this many nodes are scraped every 15 s. Larger clusters use upstream's 60 s, since each scrape is a TLS
 * handshake.
 */
const FAST_SCRAPE_NODES_MAX = 100;
/** A scrape costs 7 ms of CPU, mostly for its TLS handshake, so this many take an eighth of a core. */
const SCRAPES_PER_MINUTE_MAX = 1_000;

/** How often the metrics-server of a cluster of this size scrapes. */
export function scrapeFlags(nodes: number, profile: Profile): readonly string[] {
  if (nodes <= FAST_SCRAPE_NODES_MAX) {
    return timings[profile].metricsServer;
  }
  return [`--metric-resolution=${60 * Math.ceil(nodes / SCRAPES_PER_MINUTE_MAX)}s`];
}
