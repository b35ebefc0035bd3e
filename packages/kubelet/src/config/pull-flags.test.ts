import { parseFlags } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { pullFlags, pullLimitsOf, pullProblems, withPullDefaults } from './pull-flags.ts';

const upstream = { parallelMax: undefined, perSecond: 5 };
const mitigated = { parallelMax: 4, perSecond: 0 };

it.each([
  [[], [1, 5], [4, 0]],
  [['--serialize-image-pulls'], [1, 5], [1, 0]],
  [['--serialize-image-pulls=false'], [Infinity, 5], [4, 0]],
  [['--max-parallel-image-pulls=2'], [2, 5], [2, 0]],
  [['--registry-qps=0'], [1, 0], [4, 0]],
  [['--registry-qps=2'], [1, 2], [4, 2]],
])('%j allows %j pulls at a time and a second, and with the mitigation %j', (args, ...expected) => {
  const limits = [upstream, mitigated].map((defaults) =>
    pullLimitsOf(withPullDefaults(parseFlags(pullFlags, args), defaults)),
  );
  expect(limits.map(({ concurrentMax, perSecond }) => [concurrentMax, perSecond])).toEqual(expected);
});

it('refuses parallel pulls that are serialized', () => {
  const flags = parseFlags(pullFlags, ['--serialize-image-pulls', '--max-parallel-image-pulls=2']);
  expect(pullProblems(flags)).toEqual([expect.stringContaining('maxParallelImagePulls cannot be larger than 1')]);
});
