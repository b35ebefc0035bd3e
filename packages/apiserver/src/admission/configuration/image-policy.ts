// Upstream: plugin/pkg/admission/imagepolicy/config.go.
import { decodeFields, readYaml, type Source, type Warn } from '@wherry/client';
import { formatDuration } from '@wherry/formats';

export interface ImagePolicy {
  /** The file that has these settings, for messages. */
  readonly place: string;
  readonly kubeconfig: string;
  /** With a TTL of 0 the answer is not cached. */
  readonly allowTtlMs: number;
  readonly denyTtlMs: number;
  readonly backoffMs: number;
  /** Whether a pod is admitted when the webhook fails. */
  readonly defaultAllow: boolean;
}

const shape = {
  imagePolicy: {
    kubeConfigFile: 'string',
    allowTTL: 'int64',
    denyTTL: 'int64',
    retryBackoff: 'int64',
    defaultAllow: 'boolean',
  },
  /** The legacy form of the admission file has the parts of both plugins. */
  podNodeSelectorPluginConfig: 'any',
} as const;

const durations = {
  allowTTL: { unitMs: 1000, defaultMs: 300_000, maxMs: 1_800_000 },
  denyTTL: { unitMs: 1000, defaultMs: 30_000, maxMs: 1_800_000 },
  retryBackoff: { unitMs: 1, defaultMs: 500, maxMs: 300_000 },
} as const;

/** The value that switches a cache or the pause off. */
const DISABLED = -1;

/**
 * This part has no kind, and the case of its keys does not matter.
 * @throws Error that names the field
 */
export function readImagePolicy(source: Source, place: string, warn: Warn): ImagePolicy {
  const { fields, problems } = decodeFields(readYaml(source), shape, true);
  for (const problem of problems) {
    warn(problem);
  }
  const { imagePolicy = {} } = fields;
  const durationMs = (field: keyof typeof durations): number => {
    const { unitMs, defaultMs, maxMs } = durations[field];
    const value = imagePolicy[field] ?? 0;
    if (value === DISABLED) {
      return 0;
    }
    if (value === 0) {
      return defaultMs;
    }
    const ms = value * unitMs;
    if (ms > 0 && ms <= maxMs) {
      return ms;
    }
    const range = `${formatDuration(unitMs)} and ${formatDuration(maxMs)}`;
    throw new Error(`imagePolicy.${field}: valid value is between ${range}, got ${formatDuration(ms)}`);
  };
  const { kubeConfigFile, defaultAllow = false } = imagePolicy;
  if (!kubeConfigFile) {
    throw new Error('imagePolicy.kubeConfigFile: invalid configuration: no configuration has been provided');
  }
  return {
    place,
    kubeconfig: kubeConfigFile,
    allowTtlMs: durationMs('allowTTL'),
    denyTtlMs: durationMs('denyTTL'),
    backoffMs: durationMs('retryBackoff'),
    defaultAllow,
  };
}
