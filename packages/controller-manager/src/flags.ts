import { leaderElectionFlags, requestLimitFlags, securePortFlags } from '@wherry/client';
import { bugFlag, type FlagSpec, type FlagValues, standInOption } from '@wherry/daemon';
import { type Gated, isGateOn } from '@wherry/formats';
import { nodeMaskSizes } from './controllers/node-ipam/mask-sizes.ts';
import { descriptors, disablesAbsentController, findController } from './controllers.ts';
import type { Options } from './runtime/options.ts';

const workerCount = (count: number, subject: string) =>
  ({
    kind: 'integer',
    default: count,
    min: 1,
    max: 1000,
    help: `number of ${subject} that are reconciled concurrently`,
  }) as const;

type WorkersFlag = Extract<(typeof descriptors)[number]['workers'], object>['flag'];

function workersFlags(): Record<WorkersFlag, ReturnType<typeof workerCount>> {
  const entries = descriptors.flatMap(({ workers }) => {
    return typeof workers === 'object' ? [[workers.flag, workerCount(workers.default, workers.subject)]] : [];
  });
  return Object.fromEntries(entries);
}

const disabledByDefault = descriptors.filter(({ isDisabledByDefault }) => isDisabledByDefault).map(({ name }) => name);

const maskSize = (max: number, subject: string) =>
  ({ kind: 'integer', default: 0, min: 0, max, help: `prefix length of a node's ${subject}` }) as const;

const ofSigner = (file: string, signer: string) =>
  ({ kind: 'string', optional: true, help: `${file} for the signer kubernetes.io/${signer} alone` }) as const;

/** Upstream's default, for each controller. */
export const REQUEST_LIMIT = { qps: 20, burst: 30 };

/** Names, units and defaults follow upstream. Durations are in milliseconds once parsed. */
export const flags = {
  kubeconfig: { kind: 'string', help: 'kubeconfig of the API server' },
  master: { kind: 'string', optional: true, help: 'URL of the API server, in the place of that in the kubeconfig' },
  ...requestLimitFlags(REQUEST_LIMIT),
  'use-service-account-credentials': {
    kind: 'boolean',
    default: false,
    help: 'let each controller act as its own ServiceAccount in kube-system',
  },
  'bind-address': {
    kind: 'list',
    default: ['127.0.0.1'],
    help: 'addresses for health checks and metrics (upstream defaults to 0.0.0.0)',
  },
  'secure-port': { kind: 'integer', default: 10257, min: 0, max: 65535, help: 'port for health checks and metrics' },
  ...securePortFlags,
  'strict-flags': standInOption('refuse a signing certificate that is a bundle, as during the rotation of a CA'),
  'leader-elect': { kind: 'boolean', default: true, help: 'run controllers only while holding the leader lease' },
  ...leaderElectionFlags('kube-controller-manager'),
  controllers: {
    kind: 'list',
    default: ['*'],
    help: `controllers to run: '*' enables all except ${disabledByDefault.join(' and ')}, 'name' enables one, '-name' disables one`,
  },
  'enable-garbage-collector': { kind: 'boolean', default: true, help: 'run the garbage collector' },
  'allocate-node-cidrs': {
    kind: 'boolean',
    default: false,
    help: 'allocate a pod CIDR to each node from --cluster-cidr',
  },
  'cluster-cidr': {
    kind: 'string',
    optional: true,
    help: 'CIDR for pods, for example 10.244.0.0/16; for dual-stack, one of each IP family separated by a comma',
  },
  'node-cidr-mask-size': maskSize(128, 'pod CIDR in a single-stack cluster; 0 means 24 for IPv4, 64 for IPv6'),
  'node-cidr-mask-size-ipv4': maskSize(32, 'IPv4 pod CIDR; 0 means 24'),
  'node-cidr-mask-size-ipv6': maskSize(128, 'IPv6 pod CIDR; 0 means 64'),
  'service-cluster-ip-range': {
    kind: 'string',
    optional: true,
    help: 'CIDR for Services, excluded from node CIDRs; for dual-stack, one of each IP family separated by a comma',
  },
  'node-monitor-period': { kind: 'duration', default: 5_000, help: 'interval between health checks of all nodes' },
  'node-monitor-grace-period': {
    kind: 'duration',
    default: 50_000,
    help: 'time without a heartbeat after which a node is marked unreachable',
  },
  'node-startup-grace-period': {
    kind: 'duration',
    default: 60_000,
    help: 'grace period for a node that has never posted its status',
  },
  'node-eviction-rate': {
    kind: 'string',
    default: '0.1',
    help: 'nodes per second and zone whose pods are evicted after node failures',
  },
  'secondary-node-eviction-rate': {
    kind: 'string',
    default: '0.01',
    help: 'node eviction rate in a large unhealthy zone',
  },
  'unhealthy-zone-threshold': {
    kind: 'string',
    default: '0.55',
    help: 'fraction of unready nodes at which a zone is unhealthy',
  },
  'large-cluster-size-threshold': {
    kind: 'integer',
    default: 50,
    min: 0,
    help: 'number of nodes above which a zone is large',
  },
  'terminated-pod-gc-threshold': {
    kind: 'integer',
    default: 12_500,
    help: 'number of terminated pods to keep; 0 or less keeps all',
  },
  'root-ca-file': { kind: 'string', optional: true, help: 'CA bundle to publish in every namespace' },
  'service-account-private-key-file': {
    kind: 'string',
    optional: true,
    help: 'private key (PEM) that signs service account tokens in Secrets; none are issued if not set',
  },
  'cluster-signing-cert-file': {
    kind: 'string',
    optional: true,
    help: 'CA certificate for signing CertificateSigningRequests',
  },
  'cluster-signing-key-file': { kind: 'string', optional: true, help: 'private key for --cluster-signing-cert-file' },
  'cluster-signing-kube-apiserver-client-cert-file': ofSigner('CA certificate', 'kube-apiserver-client'),
  'cluster-signing-kube-apiserver-client-key-file': ofSigner('private key', 'kube-apiserver-client'),
  'cluster-signing-kubelet-client-cert-file': ofSigner('CA certificate', 'kube-apiserver-client-kubelet'),
  'cluster-signing-kubelet-client-key-file': ofSigner('private key', 'kube-apiserver-client-kubelet'),
  'cluster-signing-kubelet-serving-cert-file': ofSigner('CA certificate', 'kubelet-serving'),
  'cluster-signing-kubelet-serving-key-file': ofSigner('private key', 'kubelet-serving'),
  'cluster-signing-legacy-unknown-cert-file': ofSigner('CA certificate', 'legacy-unknown'),
  'cluster-signing-legacy-unknown-key-file': ofSigner('private key', 'legacy-unknown'),
  'cluster-signing-duration': {
    kind: 'duration',
    default: 365 * 24 * 3_600_000,
    help: 'maximum lifetime of signed certificates; a request may specify less',
  },
  'cloud-provider': {
    kind: 'string',
    optional: true,
    help: '"external" leaves nodes and load balancers to a cloud controller of your own, despite --local-machines and --load-balancer-cidrs',
  },
  'cluster-name': { kind: 'string', default: 'kubernetes', help: "name of the cluster in its nodes' provider IDs" },
  'local-machines': {
    kind: 'string',
    optional: true,
    help: "where the local provider finds the nodes' machines: the Docker engine of virtual nodes, or a folder with a subfolder for each",
  },
  'configure-cloud-routes': {
    kind: 'boolean',
    default: false,
    help: 'add routes on this host to the pod CIDRs of the nodes (upstream configures cloud routes, and defaults to true)',
  },
  'load-balancer-cidrs': {
    kind: 'list',
    default: [],
    help: 'CIDRs for Services of type LoadBalancer, routed from this host to the nodes; leave empty to use another provider',
  },
  ...workersFlags(),
  'endpoint-updates-batch-period': {
    kind: 'duration',
    default: 0,
    help: 'how long changes of pods are collected before Endpoints are updated',
  },
  'endpointslice-updates-batch-period': {
    kind: 'duration',
    default: 0,
    help: 'how long changes of pods are collected before EndpointSlices are updated',
  },
  'mirroring-endpointslice-updates-batch-period': {
    kind: 'duration',
    default: 0,
    help: 'delay before a mirrored EndpointSlice that another client has changed is restored',
  },
  'horizontal-pod-autoscaler-sync-period': {
    kind: 'duration',
    default: 15_000,
    help: 'interval between reconciles of an autoscaler',
  },
  'horizontal-pod-autoscaler-downscale-stabilization': {
    kind: 'duration',
    default: 300_000,
    help: 'an autoscaler does not scale below its highest recommendation within this window',
  },
  'horizontal-pod-autoscaler-tolerance': {
    kind: 'string',
    default: '0.1',
    help: 'minimum relative deviation of a metric from its target that triggers scaling',
  },
  'horizontal-pod-autoscaler-cpu-initialization-period': {
    kind: 'duration',
    default: 300_000,
    help: 'period after a pod starts in which its CPU samples count only while it is ready',
  },
  'horizontal-pod-autoscaler-initial-readiness-delay': {
    kind: 'duration',
    default: 30_000,
    help: 'a pod that became unready within this time of its start counts as never having been ready',
  },
  'resource-quota-sync-period': {
    kind: 'duration',
    default: 300_000,
    help: 'interval between full recalculations of quota usage',
  },
  'namespace-deletion-delay': {
    kind: 'duration',
    default: 5_000,
    help: 'delay before the content of a deleted namespace is deleted',
  },
  'namespace-sync-period': {
    kind: 'duration',
    default: 300_000,
    help: 'interval between resyncs of terminating namespaces',
  },
  'pvclaimbinder-sync-period': {
    kind: 'duration',
    default: 15_000,
    help: 'interval between checks of the claims that wait for a volume',
  },
  'disable-force-detach-on-timeout': {
    kind: 'boolean',
    default: false,
    help: 'keep a volume attached to an unready node that has not unmounted it after six minutes',
  },
  'controller-start-interval': {
    kind: 'duration',
    default: 0,
    help: 'each controller starts after this time, and a random part of as much again',
  },
  'max-startup-wait': {
    kind: 'duration',
    optional: true,
    help: "longest time for which a manager that leads from its start prepares its controllers' accounts at upstream's pace; 0s for one that nobody watches yet",
  },
  bug: bugFlag,
} as const satisfies FlagSpec;

export type Flags = FlagValues<typeof flags>;

/** The contents of the files that flags name. */
export interface Files {
  readonly rootCa: string | undefined;
  readonly serviceAccountKey: string | undefined;
  readonly clusterSigning: Options['clusterSigning'];
}

/**
 * @param gated without it, every feature gate has its default
 * @throws Error that lists every invalid setting
 */
export function parseOptions(values: Flags, files: Files, gated: Gated = {}): Options {
  const problems: string[] = [];
  const rate = (
    name:
      | 'node-eviction-rate'
      | 'secondary-node-eviction-rate'
      | 'unhealthy-zone-threshold'
      | 'horizontal-pod-autoscaler-tolerance',
  ): number => {
    const value = Number(values[name]);
    if (!Number.isFinite(value) || value < 0) {
      problems.push(`--${name} is "${values[name]}", must be a number from 0`);
    }
    return value;
  };
  if (values['leader-elect-renew-deadline'] >= values['leader-elect-lease-duration']) {
    problems.push(
      '--leader-elect-renew-deadline must be shorter than --leader-elect-lease-duration: leaseDuration must be greater than renewDeadline',
    );
  }
  if (values['leader-elect-retry-period'] * 1.2 >= values['leader-elect-renew-deadline']) {
    problems.push('--leader-elect-retry-period times 1.2 must be shorter than --leader-elect-renew-deadline');
  }
  const maskSizes = {
    single: values['node-cidr-mask-size'],
    IPv4: values['node-cidr-mask-size-ipv4'],
    IPv6: values['node-cidr-mask-size-ipv6'],
  };
  const { sizes, problem } = nodeMaskSizes(maskSizes, values['cluster-cidr'] ?? '');
  if (problem !== undefined) {
    problems.push(problem);
  }
  if (values['allocate-node-cidrs'] && values['cluster-cidr'] === undefined) {
    problems.push('--allocate-node-cidrs needs --cluster-cidr');
  }
  if (values['cluster-signing-duration'] <= 0) {
    problems.push('--cluster-signing-duration must be longer than 0');
  }
  for (const entry of values.controllers) {
    if (entry !== '*' && !disablesAbsentController(entry) && findController(entry.replace(/^-/, '')) === undefined) {
      const known = descriptors.map(({ name }) => name).join(', ');
      problems.push(`--controllers names "${entry}", which is not in the list of known controllers: ${known}`);
    }
  }
  const { 'cloud-provider': provider = '', 'local-machines': machines = '' } = values;
  if (!['', 'external'].includes(provider)) {
    problems.push(
      `--cloud-provider is "${provider}", must be external or empty: built-in cloud providers are disabled`,
    );
  }
  if (machines !== '' && !['/', 'unix://', 'tcp://'].some((prefix) => machines.startsWith(prefix))) {
    problems.push(`--local-machines is "${machines}", must begin with /, unix:// or tcp://`);
  }
  const isLocal = provider === '';
  const options: Options = {
    clusterCidr: values['cluster-cidr'],
    serviceCidr: values['service-cluster-ip-range'],
    allocateNodeCidrs: values['allocate-node-cidrs'],
    nodeMaskSizes: sizes,
    nodeMonitorPeriodMs: values['node-monitor-period'],
    nodeMonitorGracePeriodMs: values['node-monitor-grace-period'],
    nodeStartupGracePeriodMs: values['node-startup-grace-period'],
    nodeEvictionRate: rate('node-eviction-rate'),
    secondaryNodeEvictionRate: rate('secondary-node-eviction-rate'),
    unhealthyZoneThreshold: rate('unhealthy-zone-threshold'),
    largeClusterSizeThreshold: values['large-cluster-size-threshold'],
    terminatedPodGcThreshold: values['terminated-pod-gc-threshold'],
    clusterSigningDurationMs: values['cluster-signing-duration'],
    ...files,
    resourceQuotaSyncPeriodMs: values['resource-quota-sync-period'],
    namespaceDeletionDelayMs: values['namespace-deletion-delay'],
    namespaceSyncPeriodMs: values['namespace-sync-period'],
    claimBinderSyncPeriodMs: values['pvclaimbinder-sync-period'],
    forcesDetachOnTimeout: !values['disable-force-detach-on-timeout'],
    controllerStartIntervalMs: values['controller-start-interval'],
    clusterName: values['cluster-name'],
    localMachines: isLocal && machines !== '' ? machines : undefined,
    loadBalancerCidrs: isLocal ? values['load-balancer-cidrs'] : [],
    hasMaxUnavailableStatefulSet: isGateOn(gated, 'MaxUnavailableStatefulSet'),
    batchPeriodsMs: {
      endpoints: values['endpoint-updates-batch-period'],
      slices: values['endpointslice-updates-batch-period'],
      mirroredSlices: values['mirroring-endpointslice-updates-batch-period'],
    },
    autoscaling: {
      syncPeriodMs: values['horizontal-pod-autoscaler-sync-period'],
      downscaleStabilizationMs: values['horizontal-pod-autoscaler-downscale-stabilization'],
      tolerance: rate('horizontal-pod-autoscaler-tolerance'),
      cpuInitializationMs: values['horizontal-pod-autoscaler-cpu-initialization-period'],
      initialReadinessDelayMs: values['horizontal-pod-autoscaler-initial-readiness-delay'],
    },
    configureCloudRoutes: values['configure-cloud-routes'],
    concurrent: Object.fromEntries(
      descriptors.map(({ name, workers }) => [name, typeof workers === 'object' ? values[workers.flag] : workers]),
    ),
  };
  if (problems.length > 0) {
    throw new Error(problems.join('\n'));
  }
  return options;
}
