// The fields of KubeSchedulerConfiguration. Upstream: k8s.io/kube-scheduler/config/v1/types.go.
import type { Decoded } from '@wherry/formats';

export const EXTENSION_POINTS = [
  'preEnqueue',
  'queueSort',
  'preFilter',
  'filter',
  'postFilter',
  'preScore',
  'score',
  'reserve',
  'permit',
  'preBind',
  'bind',
  'postBind',
] as const;

export type ExtensionPoint = (typeof EXTENSION_POINTS)[number];

const pluginList = [{ 'name!': 'string', weight: 'int32' }] as const;
/** In `disabled`, the name `*` stands for all. */
const pluginSet = { enabled: pluginList, disabled: pluginList } as const;
type PluginSets = Record<ExtensionPoint | 'multiPoint', typeof pluginSet>;

const profileShape = {
  schedulerName: 'string',
  percentageOfNodesToScore: 'int32',
  plugins: Object.fromEntries(['multiPoint', ...EXTENSION_POINTS].map((point) => [point, pluginSet])) as PluginSets,
  /** The shape of `args` depends on the plugin. */
  pluginConfig: [{ 'name!': 'string', args: 'any' }],
} as const;

/** A scheduler extender: an HTTP service that filters, scores, preempts or binds. */
const extenderShape = {
  'urlPrefix!': 'string',
  filterVerb: 'string',
  preemptVerb: 'string',
  prioritizeVerb: 'string',
  bindVerb: 'string',
  /** Multiplies the extender's scores (0…10). */
  weight: 'int64',
  enableHTTPS: 'boolean',
  tlsConfig: {
    insecure: 'boolean',
    serverName: 'string',
    certFile: 'string',
    keyFile: 'string',
    caFile: 'string',
    certData: 'string',
    keyData: 'string',
    caData: 'string',
  },
  /** @default 5s */
  httpTimeout: 'validDuration',
  /** The extender caches nodes, so it is sent only their names. */
  nodeCacheCapable: 'boolean',
  /** The extender is called only for pods that request one of these; for all pods if empty. */
  managedResources: [{ 'name!': 'string', ignoredByScheduler: 'boolean' }],
  /** Scheduling continues without the extender if it fails. */
  ignorable: 'boolean',
} as const;

export const configurationShape = {
  clientConnection: {
    kubeconfig: 'string',
    acceptContentTypes: 'string',
    contentType: 'string',
    qps: 'float',
    burst: 'int32',
  },
  leaderElection: {
    leaderElect: 'boolean',
    leaseDuration: 'validDuration',
    renewDeadline: 'validDuration',
    retryPeriod: 'validDuration',
    resourceLock: 'string',
    resourceName: 'string',
    resourceNamespace: 'string',
  },
  enableProfiling: 'boolean',
  podInitialBackoffSeconds: 'int64',
  podMaxBackoffSeconds: 'int64',
  /** The search stops after this percentage of all nodes is found feasible. The default, 0, adapts to their number. */
  percentageOfNodesToScore: 'int32',
  'profiles!': [profileShape],
  'extenders!': [extenderShape],
  // These three fields have no effect.
  parallelism: 'int32',
  enableContentionProfiling: 'boolean',
  delayCacheUntilActive: 'boolean',
} as const;

export type SchedulerConfiguration = Decoded<typeof configurationShape>;
export type ProfileConfiguration = Decoded<typeof profileShape>;
export type PluginSet = Decoded<typeof pluginSet>;
export type ExtenderConfiguration = Decoded<typeof extenderShape>;

export const DEFAULT_SCHEDULER_NAME = 'default-scheduler';

/** Lists all problems of a configuration. */
export class ConfigurationError extends Error {
  override readonly name = 'ConfigurationError';
  readonly problems: readonly string[];

  constructor(problems: readonly string[]) {
    super(`invalid KubeSchedulerConfiguration: ${problems.join('; ')}`);
    this.problems = problems;
  }
}
