import type { PluginArguments } from '../plugins/arguments.ts';

/** The fields of upstream's KubeSchedulerConfiguration (kubescheduler.config.k8s.io/v1) that have an effect here. */
export interface SchedulerConfiguration {
  readonly apiVersion: 'kubescheduler.config.k8s.io/v1';
  readonly kind: 'KubeSchedulerConfiguration';
  readonly clientConnection?: { readonly kubeconfig?: string; readonly qps?: number; readonly burst?: number };
  readonly leaderElection?: LeaderElectionConfiguration;
  readonly enableProfiling?: boolean;
  /** @default 1 */
  readonly podInitialBackoffSeconds?: number;
  /** @default 10 */
  readonly podMaxBackoffSeconds?: number;
  /**
   * The search stops after this percentage of all nodes is found feasible.
   * @default 0, which adapts to the cluster size
   */
  readonly percentageOfNodesToScore?: number;
  readonly profiles?: readonly ProfileConfiguration[];
  readonly extenders?: readonly ExtenderConfiguration[];
}

export interface LeaderElectionConfiguration {
  readonly leaderElect?: boolean;
  readonly leaseDuration?: string;
  readonly renewDeadline?: string;
  readonly retryPeriod?: string;
  readonly resourceLock?: string;
  readonly resourceName?: string;
  readonly resourceNamespace?: string;
}

export interface PluginSet {
  readonly enabled?: readonly { readonly name: string; readonly weight?: number }[];
  /** `*` stands for all. */
  readonly disabled?: readonly { readonly name: string }[];
}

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

export interface ProfileConfiguration {
  /** @default 'default-scheduler' */
  readonly schedulerName?: string;
  readonly percentageOfNodesToScore?: number;
  readonly plugins?: Readonly<Partial<Record<ExtensionPoint | 'multiPoint', PluginSet>>>;
  readonly pluginConfig?: readonly {
    readonly name: string;
    readonly args?: PluginArguments[keyof PluginArguments];
  }[];
}

/** A scheduler extender: an HTTP service that filters, scores, preempts or binds. */
export interface ExtenderConfiguration {
  readonly urlPrefix: string;
  readonly filterVerb?: string;
  readonly preemptVerb?: string;
  readonly prioritizeVerb?: string;
  readonly bindVerb?: string;
  /** Multiplies the extender's scores (0…10). */
  readonly weight?: number;
  readonly enableHTTPS?: boolean;
  readonly tlsConfig?: {
    readonly insecure?: boolean;
    readonly serverName?: string;
    readonly certFile?: string;
    readonly keyFile?: string;
    readonly caFile?: string;
    readonly certData?: string;
    readonly keyData?: string;
    readonly caData?: string;
  };
  /** @default 5s */
  readonly httpTimeout?: string;
  /** The extender caches nodes, so it is sent only their names. */
  readonly nodeCacheCapable?: boolean;
  /** The extender is called only for pods that request one of these; for all pods if empty. */
  readonly managedResources?: readonly { readonly name: string; readonly ignoredByScheduler?: boolean }[];
  /** Scheduling continues without the extender if it fails. */
  readonly ignorable?: boolean;
}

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
