import type { FailureMode, Mitigation } from '@wherry/daemon';
import { didYouMean } from '@wherry/formats';
import { hintFor, type NamedCluster } from './hints.ts';

export interface MitigationRow {
  readonly name: Mitigation;
  /** The kinds of daemons that have it. */
  readonly daemons: readonly string[];
  /** An experiment that goes differently with it. */
  readonly experiment: string;
  readonly what: string;
}

const leaders = ['scheduler', 'controller-manager', 'cloud-controller-manager'];
const kubelets = ['kubelet', 'hollow-nodes'];
const addons = ['dns', 'ingress', 'metrics-server', 'local-path', 'vertical-pod-autoscaler'];
const apiClients = [...leaders, ...kubelets, 'proxy', ...addons];

/** What `--failures mitigated` switches on, and `--mitigation` one by one. */
export const mitigations: readonly MitigationRow[] = [
  // The store and its client.
  {
    name: 'leader-only',
    daemons: ['apiserver', 'store'],
    experiment: 'follower-returns',
    what: 'store requests go to the leader alone',
  },
  {
    name: 'fail-fast',
    daemons: ['apiserver'],
    experiment: 'store-down',
    what: 'requests fail after 10 s without a store',
  },
  {
    name: 'early-election',
    daemons: ['store'],
    experiment: 'leader-kill',
    what: 'a closed connection starts an election at once',
  },
  {
    name: 'heartbeats-skip-disk',
    daemons: ['store'],
    experiment: 'slow-disk',
    what: "heartbeats do not wait for the log's fsync",
  },
  {
    name: 'full-disk-alarm',
    daemons: ['store'],
    experiment: 'store-full',
    what: 'a full disk raises an alarm instead of ending the member',
  },
  {
    name: 'quota-counts-live-data',
    daemons: ['store'],
    experiment: 'store-quota',
    what: 'a compaction frees the quota without a defragmentation',
  },
  {
    name: 'bump-revision',
    daemons: ['store'],
    experiment: 'revision-goes-back',
    what: "an experiment's restore moves the revision forward",
  },
  // The API server.
  {
    name: 'history-at-start',
    daemons: ['apiserver'],
    experiment: 'apiservers-restart',
    what: 'watches resume after a restart',
  },
  {
    name: 'cache-without-quorum',
    daemons: ['apiserver'],
    experiment: 'quorum-lost',
    what: 'the watch cache outlasts a lost quorum',
  },
  {
    name: 'startup-gate',
    daemons: ['apiserver'],
    experiment: 'apiserver-without-quorum',
    what: 'requests wait until the server is ready',
  },
  {
    name: 'wait-for-store',
    daemons: ['apiserver'],
    experiment: 'apiserver-without-store',
    what: 'a server without a store waits instead of exiting',
  },
  {
    name: 'own-writes-skip-admission',
    daemons: ['apiserver'],
    experiment: 'webhook-blocks-start',
    what: "webhooks cannot refuse the server's own writes",
  },
  {
    name: 'patient-watchers',
    daemons: ['apiserver'],
    experiment: 'slow-watcher',
    what: 'a slow watcher may fall far behind',
  },
  {
    name: 'free-watchers',
    daemons: ['apiserver'],
    experiment: 'many-watchers',
    what: 'a write takes no seats for its watchers',
  },
  {
    name: 'quick-shutdown',
    daemons: ['apiserver'],
    experiment: 'apiserver-stops',
    what: 'a stopping server ends its watches at once',
  },
  // Clients, leaders and controllers.
  {
    name: 'quick-reconnect',
    daemons: apiClients,
    experiment: 'slow-reconnect',
    what: 'informers try again within seconds',
  },
  {
    name: 'no-request-limit',
    daemons: apiClients,
    experiment: 'request-limit',
    what: 'clients do not limit their own requests or retries',
  },
  {
    name: 'restart-in-place',
    daemons: leaders,
    experiment: 'manager-cut-off',
    what: 'a daemon that loses its Lease starts again at once',
  },
  {
    name: 'release-lease',
    daemons: ['controller-manager'],
    experiment: 'leaders-restarted',
    what: 'a stopping leader releases its Lease',
  },
  {
    name: 'step-down-at-once',
    daemons: leaders,
    experiment: 'leader-frozen',
    what: 'a leader that was paused stops at once',
  },
  {
    name: 'prompt-controllers',
    daemons: ['apiserver', 'scheduler', 'controller-manager'],
    experiment: 'short-pods',
    what: 'controllers wait less where upstream batches or polls',
  },
  // Nodes, Services and DNS.
  {
    name: 'drain-before-stop',
    daemons: ['kubelet'],
    experiment: 'rollout-loses-requests',
    what: 'SIGTERM waits 2 s, so that a pod leaves its Services first',
  },
  {
    name: 'immediate-rules',
    daemons: ['proxy'],
    experiment: 'rollout-loses-requests',
    what: 'the proxy writes each change at once',
  },
  {
    name: 'parallel-pulls',
    daemons: kubelets,
    experiment: 'slow-image',
    what: 'four images are pulled at a time',
  },
  {
    name: 'runtime-events',
    daemons: ['kubelet'],
    experiment: 'engine-hangs',
    what: "the kubelet follows the runtime's events",
  },
  {
    name: 'quick-status-retry',
    daemons: kubelets,
    experiment: 'status-overwritten',
    what: "a pod's status is sent again within seconds",
  },
  {
    name: 'admit-once',
    daemons: ['kubelet'],
    experiment: 'kubelet-restarts',
    what: 'a restarted kubelet keeps the pods that run',
  },
  {
    name: 'register-again',
    daemons: kubelets,
    experiment: 'kubelet-restarts',
    what: 'a kubelet creates its deleted Node again',
  },
  {
    name: 'prompt-kubelet',
    daemons: kubelets,
    experiment: 'first-probe',
    what: 'a kubelet waits less between the syncs of a pod, and before a first probe',
  },
  {
    name: 'dns-failover',
    daemons: ['dns'],
    experiment: 'dns-hangs',
    what: 'DNS avoids dead peers and resolvers within seconds',
  },
];

/** The mitigations that Kubernetes has adopted, each with the feature gate that now does its work. */
const adopted: Readonly<Record<string, string>> = { 'discount-outage': 'NodeControllerLeaseCircuitBreaker' };

/**
 * Drops the mitigations that Kubernetes has adopted from names that a release saved in a cluster's folder or a link.
 */
export const withoutAdopted = (names: readonly string[] = []): readonly string[] =>
  names.filter((name) => !Object.hasOwn(adopted, name));

/** How a cluster fails. */
export interface FailureSettings {
  /** `upstream` if absent. */
  readonly failures?: FailureMode | undefined;
  /** The mitigations that are on. A `mitigated` cluster has all, and lists none. */
  readonly mitigations?: readonly string[] | undefined;
}

/** The options `--failures` and `--mitigation`; `name-` switches a mitigation off again. */
export interface FailureChanges {
  readonly failures?: FailureMode | undefined;
  readonly mitigation?: readonly string[] | undefined;
}

/**
 * Applies the options to the recorded settings.
 * @throws Error for an unknown name, or for one mitigation in a cluster that has them all
 */
export function changeFailures(
  recorded: FailureSettings,
  changes: FailureChanges,
): FailureSettings & { readonly failures: FailureMode } {
  const { failures = recorded.failures ?? 'upstream', mitigation: named = [] } = changes;
  const chosen = new Set(withoutAdopted(recorded.mitigations));
  for (const change of named) {
    const name = change.replace(/-$/, '');
    const names: readonly string[] = mitigations.map((known) => known.name);
    if (Object.hasOwn(adopted, name)) {
      throw new Error(
        `Leave out the mitigation "${name}": Kubernetes now has it, as the feature gate ${adopted[name]}`,
      );
    }
    if (!names.includes(name)) {
      throw new Error(`There is no mitigation "${name}"${didYouMean(name, names) ?? ': see "wherry lab mitigations"'}`);
    }
    if (failures === 'mitigated') {
      throw new Error(`--mitigation ${change} needs --failures upstream: a mitigated cluster has every mitigation`);
    }
    if (name === change) {
      chosen.add(name);
    } else {
      chosen.delete(name);
    }
  }
  return failures === 'mitigated' || chosen.size === 0 ? { failures } : { failures, mitigations: [...chosen] };
}

/** The flags of one kind of daemon. */
export function failureFlagsFor(kind: string, settings: FailureSettings): readonly string[] {
  if (settings.failures === 'mitigated') {
    return ['--failures=mitigated'];
  }
  const own = mitigations.filter(({ name, daemons }) => daemons.includes(kind) && settings.mitigations?.includes(name));
  return own.map(({ name }) => `--mitigation=${name}`);
}

/** How a cluster fails, as `wherry status` and the console say it. */
export function describeFailures({ failures, mitigations: names = [] }: FailureSettings): string {
  if (failures === 'mitigated') {
    return 'Failures: mitigated';
  }
  return names.length === 0 ? 'Failures: upstream' : `Failures: upstream, with ${names.join(', ')}`;
}

export function hasMitigation({ failures, mitigations: names = [] }: FailureSettings, name: Mitigation): boolean {
  return failures === 'mitigated' || names.includes(name);
}

/** What `fault` and `console` say on a mitigated cluster. */
export function mitigatedNote(cluster: NamedCluster): string {
  return `This cluster is mitigated, so it fails more gently than Kubernetes. ${hintFor(cluster, 'up --failures upstream')} changes that.`;
}

/** The options that choose these settings, for a command that a user can repeat. */
export function failureOptions({ failures = 'upstream', mitigations: names = [] }: FailureSettings): string {
  return [`--failures ${failures}`, ...names.map((name) => `--mitigation ${name}`)].join(' ');
}
