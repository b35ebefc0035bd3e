// The recorded signs that load or chance decides, even if the few recorded runs agree on them.
import { experiments } from '../../../scripts/measure/records.ts';

/** Signs that a run need not show. */
export interface Exception {
  readonly signs: RegExp;
  /** @param recorded the signs that all official runs of the scenario showed */
  readonly appliesTo: (scenario: string, recorded: readonly string[]) => boolean;
  /** Their cause. A run in which the lab observed this fact must show them. */
  readonly requiredIf?: string;
}

export const isOfCluster = (scenario: string): boolean => /^(cluster|experiment)\//.test(scenario);

/** With several members or servers, chance decides which requests, renewals and watches go to the one that fails. */
function hasReplicas(scenario: string): boolean {
  const cluster = experiments.find(({ name }) => scenario === `experiment/${name}`)?.cluster;
  return cluster !== undefined && (cluster.stores > 1 || cluster.apiservers > 1);
}

function isOneOf(...names: readonly string[]): (scenario: string) => boolean {
  return (scenario) => names.some((name) => scenario === `experiment/${name}`);
}

/** Chance also decides whether an API server with a new certificate starts before the Leases end. */
const mayKeepLeases = (scenario: string): boolean => hasReplicas(scenario) || isOneOf('expired-certificate')(scenario);

/** The exit of a daemon that has lost its Lease. */
export interface Exit {
  readonly daemon: string;
  /** How the lab names it. */
  readonly fact: string;
  /** The sign that tells it in a recording. */
  readonly mark: string;
  /** The signs that it can cause. */
  readonly signs: RegExp;
}

const exitOf = (daemon: string, events: string): Exit => ({
  daemon,
  fact: `${daemon} exited`,
  mark: `${daemon} logs exited by itself`,
  signs: new RegExp(`^${daemon} |^event Normal (${events})`),
});

export const exits: readonly Exit[] = [
  exitOf('scheduler', 'LeaderElection of Lease kube-scheduler'),
  exitOf('controller-manager', 'LeaderElection of Lease kube-controller-manager|RegisteredNode'),
];

const each = (appliesTo: Exception['appliesTo'], ...patterns: readonly RegExp[]): readonly Exception[] =>
  patterns.map((signs) => ({ signs, appliesTo }));

export const exceptions: readonly Exception[] = [
  ...each(
    () => true,
    // Gauges of what goes on at the moment of a scrape.
    /moves (workqueue_(depth|unfinished|longest)|apiserver_(flowcontrol_)?current_)/,
    // Upstream times the plugins of one scheduling cycle in ten, which it draws at random.
    /moves scheduler_plugin_execution_duration_seconds/,
  ),
  ...each(
    isOfCluster,
    // These two exit in an outage, so their counters hold only what came after the last restart.
    /^(scheduler|controller-manager) moves (rest_client_|leader_election_slowpath|scheduler_unschedulable_pods)/,
    // Whether a request meets a starting server.
    /^kubelet moves rest_client_(request_retries_total\{code=\d|requests_total\{code=403)/,
    // A new node is tainted if it is slow to become ready.
    /moves node_collector_evictions_total/,
    // Work that comes every 30 s or 5 min, and may miss the fault.
    /logs (failed to discover preferred resources|etcd$)/,
  ),
  ...each(
    hasReplicas,
    /FinishRequest|Post-timeout|Timeout or abort|unable to (sync kubernetes|write a)|apiserver_request_(post_timeout|terminations|aborts)/,
    /apiserver_request_total\{code=504|read_indexes_failed|waiting for read index response|dropping index reading/,
  ),
  // Whether the API server reads a new certificate before its key.
  ...each(isOneOf('expired-certificate'), /key failed with/),
  // Whether the API server checks the metrics-server during the cluster's start, before that listens.
  ...each(isOneOf('expired-certificate', 'store-quota'), /v1beta1\.metrics\.k8s\.io failed with/),
  // Wherry's API server has one watch, which need not be on that member.
  ...each(isOneOf('follower-returns', 'leader-cut-off'), /watch chan error/),
  // The last renewal is due at the moment of the deadline. If it starts first, upstream's rate limiter refuses its read.
  ...each(isOneOf('store-quota'), /Error retrieving lease lock/),
  // Whether the pod garbage collector's check sees an unscheduled pod between the two writes of its deletion.
  ...each(isOneOf('request-limit'), /Failed to (delete unscheduled terminating pod|get node)|reason=unscheduled/),
  // A container that ran for longer than its back-off restarts at once.
  ...each(isOneOf('crash-loop'), /BackOff of Pod lab-unhealthy/),
  ...exits.flatMap(({ daemon, fact, mark, signs }): readonly Exception[] => [
    // If the official daemon always exited, any of its signs may come from that.
    { signs, requiredIf: fact, appliesTo: (scenario, recorded) => mayKeepLeases(scenario) && recorded.includes(mark) },
    // Otherwise chance decides only whether a renewal meets the fault.
    {
      signs: new RegExp(`^${daemon} logs (Failed to update lease|Error retrieving lease lock)`),
      requiredIf: fact,
      appliesTo: mayKeepLeases,
    },
  ]),
];
