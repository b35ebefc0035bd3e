// The signs that load or chance decides, even if the few recorded runs agree on them. They are not compared.
import { experiments } from '../../../scripts/measure/records.ts';

const everywhere = [
  // Gauges of what goes on at the moment of a scrape, and a histogram of one random scheduling cycle in ten.
  /moves (workqueue_(depth|unfinished|longest)|apiserver_(flowcontrol_)?current_)/,
  /moves scheduler_(goroutines|inflight|plugin_execution|pending_pods.queue=(active|backoff))/,
  /^kubelet logs Housekeeping took longer/,
];

const inClusters = [
  // These two exit in an outage, so their counters hold only what came after the last restart.
  /^(scheduler|controller-manager) moves (rest_client_|leader_election_slowpath|scheduler_unschedulable_pods)/,
  // Whether a request meets a starting server, or is on its way when the store is killed.
  /^kubelet moves rest_client_request_retries_total\{code=\d/,
  /^apiserver moves apiserver_request_total\{code=500/,
  // A new node is tainted if it is slow to become ready.
  /moves node_collector_evictions_total/,
  // Two API servers that start at once race to create the same objects.
  /Inconsistent ServiceCIDR|clusterip_allocator_allocation_errors/,
  // Work that comes every 30 s or 5 min, and may miss the fault.
  /logs (failed to discover preferred resources|etcd$)/,
];

const ofLostLease = /^(scheduler|controller-manager) |^event Normal (LeaderElection|RegisteredNode)/;

/** With several members or servers, chance decides which requests, renewals and watches go to the one that fails. */
const withReplicas = [
  ofLostLease,
  /FinishRequest|Post-timeout|Timeout or abort|unable to (sync kubernetes|write a)|apiserver_request_(post_timeout|terminations|aborts)/,
  /apiserver_request_total\{code=504|read_indexes_failed|waiting for read index response|dropping index reading/,
];

const byScenario: Readonly<Record<string, readonly RegExp[]>> = {
  // Whether the API server starts again before the Leases end, and whether it reads a new certificate before its key.
  'experiment/expired-certificate': [ofLostLease, /key failed with/],
  // Wherry's API server has one watch, which need not be on that member.
  'experiment/follower-returns': [/watch chan error/],
  'experiment/leader-cut-off': [/watch chan error/],
  // The last renewal is due at the moment of the deadline. If it starts first, upstream's rate limiter refuses its read.
  'experiment/store-quota': [/error retrieving resource lock/],
  // A container that ran for longer than its back-off restarts at once.
  'experiment/crash-loop': [/BackOff of Pod lab-unhealthy/],
};

export const isOfCluster = (scenario: string): boolean => /^(cluster|experiment)\//.test(scenario);

export function isLeftToChance(scenario: string, sign: string): boolean {
  const cluster = experiments.find(({ name }) => scenario === `experiment/${name}`)?.cluster;
  const isReplicated = cluster !== undefined && (cluster.stores > 1 || cluster.apiservers > 1);
  const patterns = [
    ...everywhere,
    ...(isOfCluster(scenario) ? inClusters : []),
    ...(isReplicated ? withReplicas : []),
    ...(byScenario[scenario] ?? []),
  ];
  return patterns.some((pattern) => pattern.test(sign));
}
