import type { FlagSpec, FlagValues } from '@wherry/daemon';
import type { HistorySettings } from './history/container-history.ts';
import type { EstimateSettings } from './recommendation/estimate.ts';
import type { UpdateSettings } from './update/plan.ts';

const HOUR_MS = 3_600_000;
const number = (value: string, help: string) => ({ kind: 'string', default: value, help }) as const;
const duration = (ms: number, help: string) => ({ kind: 'duration', default: ms, help }) as const;
const quantity = (help: string) => ({ kind: 'string', optional: true, help }) as const;

/** The flags of upstream's recommender, updater and admission controller, with their defaults. */
export const flags = {
  kubeconfig: { kind: 'string', help: 'kubeconfig of the API server' },
  'bind-address': { kind: 'string', default: '0.0.0.0', help: 'address to listen on' },
  port: {
    kind: 'integer',
    default: 8000,
    min: 0,
    max: 65_535,
    help: 'port of the webhook, /healthz and /metrics (HTTPS)',
  },
  'tls-cert-file': { kind: 'string', help: 'serving certificate (PEM)' },
  'tls-private-key': { kind: 'string', help: 'key of the serving certificate (PEM)' },
  'client-ca-file': {
    kind: 'string',
    help: 'CA that signed the serving certificate (PEM); registered as the caBundle of the webhook',
  },
  'register-webhook': { kind: 'boolean', default: true, help: 'create or update the MutatingWebhookConfiguration' },
  'webhook-address': {
    kind: 'string',
    optional: true,
    help: 'address at which API servers reach the webhook; defaults to --bind-address',
  },
  'webhook-timeout-seconds': {
    kind: 'integer',
    default: 30,
    min: 1,
    max: 30,
    help: 'how long API servers wait for the webhook',
  },

  'recommender-name': {
    kind: 'string',
    default: 'default',
    help: 'name by which autoscalers select this recommender in spec.recommenders',
  },
  'recommender-interval': duration(60_000, 'how often usage is read and recommendations are made'),
  'checkpoints-gc-interval': duration(600_000, 'how often checkpoints without an autoscaler are removed'),
  'target-cpu-percentile': number('0.9', 'percentile of CPU usage to recommend'),
  'target-memory-percentile': number('0.9', 'percentile of memory peaks to recommend'),
  'recommendation-lower-bound-cpu-percentile': number('0.5', 'percentile of CPU usage for the lower bound'),
  'recommendation-lower-bound-memory-percentile': number('0.5', 'percentile of memory peaks for the lower bound'),
  'recommendation-upper-bound-cpu-percentile': number('0.95', 'percentile of CPU usage for the upper bound'),
  'recommendation-upper-bound-memory-percentile': number('0.95', 'percentile of memory peaks for the upper bound'),
  'recommendation-margin-fraction': number('0.15', 'fraction of the usage that is added as a safety margin'),
  'pod-recommendation-min-cpu-millicores': number('25', 'minimum CPU to recommend for a pod'),
  'pod-recommendation-min-memory-mb': number('250', 'minimum memory to recommend for a pod (MiB)'),
  'container-recommendation-max-allowed-cpu': quantity('maximum CPU to recommend for a container without maxAllowed'),
  'container-recommendation-max-allowed-memory': quantity(
    'maximum memory to recommend for a container without maxAllowed',
  ),
  'confidence-interval-cpu': duration(24 * HOUR_MS, 'length of CPU history at which the confidence is 1'),
  'confidence-interval-memory': duration(24 * HOUR_MS, 'length of history at which the confidence for memory is 1'),
  'round-cpu-millicores': { kind: 'integer', default: 1, min: 1, help: 'CPU is rounded up to a multiple of this' },
  'round-memory-bytes': { kind: 'integer', default: 1, min: 1, help: 'memory is rounded up to a multiple of this' },
  'cpu-histogram-decay-half-life': duration(24 * HOUR_MS, 'age at which a sample of CPU usage counts half'),
  'memory-histogram-decay-half-life': duration(24 * HOUR_MS, 'age at which a memory peak counts half'),
  'memory-aggregation-interval': duration(24 * HOUR_MS, 'length of the interval for which one memory peak is recorded'),
  'memory-aggregation-interval-count': {
    kind: 'integer',
    default: 8,
    min: 1,
    help: 'number of intervals without a sample after which the history of a container is dropped',
  },
  'oom-bump-up-ratio': number('1.2', 'factor by which memory is raised after an OOM kill'),
  'oom-min-bump-up-bytes': number('104857600', 'minimum increase of memory after an OOM kill, in bytes'),

  'updater-interval': duration(60_000, 'how often pods are updated'),
  'min-replicas': {
    kind: 'integer',
    default: 2,
    min: 1,
    help: 'minimum number of live pods that a workload needs for its pods to be updated',
  },
  'eviction-tolerance': number(
    '0.5',
    'fraction of the replicas that may be disrupted for updates, if that is more than one pod',
  ),
  'eviction-rate-limit': number('-1', 'pods updated per second; no limit with 0 or less'),
  'eviction-rate-burst': {
    kind: 'integer',
    default: 1,
    min: 1,
    help: 'pods that may be updated at once under that limit',
  },
  'pod-update-threshold': number(
    '0.1',
    'pods whose requests differ from the target by a smaller fraction are not updated',
  ),
  'in-recommendation-bounds-eviction-lifetime-threshold': duration(
    12 * HOUR_MS,
    'age at which pods are updated although their requests are within the bounds',
  ),
  'evict-after-oom-threshold': duration(600_000, 'a pod that is OOM-killed within this time of its start is updated'),
} as const satisfies FlagSpec;

export type Flags = FlagValues<typeof flags>;

export interface Settings {
  readonly history: HistorySettings;
  readonly estimate: EstimateSettings;
  readonly update: UpdateSettings;
  readonly rate: { readonly perSecond: number; readonly burst: number };
}

/** @throws Error that lists every flag whose value is not a number */
export function parseSettings(flags: Flags): Settings {
  const problems: string[] = [];
  const numberOf = (name: keyof Flags): number => {
    const value = Number(flags[name]);
    if (!Number.isFinite(value)) {
      problems.push(`--${name} is "${flags[name]}", must be a number`);
    }
    return value;
  };
  const maxCpu = flags['container-recommendation-max-allowed-cpu'];
  const maxMemory = flags['container-recommendation-max-allowed-memory'];
  const percentiles = (resource: 'cpu' | 'memory') => ({
    target: numberOf(`target-${resource}-percentile`),
    lowerBound: numberOf(`recommendation-lower-bound-${resource}-percentile`),
    upperBound: numberOf(`recommendation-upper-bound-${resource}-percentile`),
  });
  const settings: Settings = {
    history: {
      cpuHalfLifeMs: flags['cpu-histogram-decay-half-life'],
      memoryHalfLifeMs: flags['memory-histogram-decay-half-life'],
      memoryIntervalMs: flags['memory-aggregation-interval'],
      memoryIntervals: flags['memory-aggregation-interval-count'],
      oomBumpUpRatio: numberOf('oom-bump-up-ratio'),
      oomMinBumpUpBytes: numberOf('oom-min-bump-up-bytes'),
    },
    estimate: {
      marginFraction: numberOf('recommendation-margin-fraction'),
      podMinimum: {
        cpu: numberOf('pod-recommendation-min-cpu-millicores'),
        memory: numberOf('pod-recommendation-min-memory-mb') * 1024 ** 2,
      },
      percentiles: { cpu: percentiles('cpu'), memory: percentiles('memory') },
      confidenceIntervalMs: { cpu: flags['confidence-interval-cpu'], memory: flags['confidence-interval-memory'] },
      rounding: { cpu: flags['round-cpu-millicores'], memory: flags['round-memory-bytes'] },
      maxAllowed: {
        ...(maxCpu !== undefined && { cpu: maxCpu }),
        ...(maxMemory !== undefined && { memory: maxMemory }),
      },
    },
    update: {
      minReplicas: flags['min-replicas'],
      evictionTolerance: numberOf('eviction-tolerance'),
      updateThreshold: numberOf('pod-update-threshold'),
      lifetimeMs: flags['in-recommendation-bounds-eviction-lifetime-threshold'],
      oomMs: flags['evict-after-oom-threshold'],
    },
    rate: { perSecond: numberOf('eviction-rate-limit'), burst: flags['eviction-rate-burst'] },
  };
  if (problems.length > 0) {
    throw new Error(problems.join('\n'));
  }
  return settings;
}
