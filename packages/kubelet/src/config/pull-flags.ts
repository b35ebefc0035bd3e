// The limits of image pulls, for the kubelet and for hollow nodes. The mitigation `parallel-pulls` changes their defaults.
import type { FlagSpec, FlagValues } from '@wherry/daemon';
import type { PullLimits } from '../images/pull-queue.ts';

export const pullFlags = {
  'serialize-image-pulls': {
    kind: 'boolean',
    optional: true,
    help: 'pull one image at a time (default true, unless --max-parallel-image-pulls is above 1)',
  },
  'max-parallel-image-pulls': {
    kind: 'integer',
    optional: true,
    min: 1,
    help: 'pulls at a time, if they are not serialized (default no limit, or 4 with the mitigation parallel-pulls)',
  },
  'registry-qps': {
    kind: 'integer',
    optional: true,
    min: 0,
    help: 'pulls a second, above which a pull fails; 0 for no limit (default 5, or 0 with the mitigation parallel-pulls)',
  },
  'registry-burst': { kind: 'integer', default: 10, min: 0, help: 'pulls that may begin at once above --registry-qps' },
} as const satisfies FlagSpec;

type PullFlags = FlagValues<typeof pullFlags>;

export interface PullDefaults {
  readonly parallelMax: number | undefined;
  readonly perSecond: number;
}

/** Fills in the flags that were not given. */
export function withPullDefaults<T extends PullFlags>(flags: T, defaults: PullDefaults): T {
  const serializes = flags['serialize-image-pulls'];
  const parallelMax = flags['max-parallel-image-pulls'] ?? (serializes === true ? undefined : defaults.parallelMax);
  const allowsParallel = parallelMax !== undefined && parallelMax !== 1;
  return {
    ...flags,
    'serialize-image-pulls': serializes ?? !allowsParallel,
    'max-parallel-image-pulls': parallelMax,
    'registry-qps': flags['registry-qps'] ?? defaults.perSecond,
  };
}

/** @param flags the result of `withPullDefaults` */
export function pullLimitsOf(flags: PullFlags): PullLimits {
  const parallelMax = flags['max-parallel-image-pulls'] ?? Number.POSITIVE_INFINITY;
  return {
    concurrentMax: flags['serialize-image-pulls'] === true ? 1 : parallelMax,
    perSecond: flags['registry-qps'] ?? 0,
    burst: flags['registry-burst'],
  };
}

/** @returns upstream's messages */
export function pullProblems(flags: PullFlags): readonly string[] {
  if (flags['serialize-image-pulls'] !== true || (flags['max-parallel-image-pulls'] ?? 1) === 1) {
    return [];
  }
  return [
    'invalid configuration: maxParallelImagePulls cannot be larger than 1 unless SerializeImagePulls (--serialize-image-pulls) is set to false',
  ];
}
