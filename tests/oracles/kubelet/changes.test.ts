import { expect, test } from 'vitest';
import { testSeed } from '../../harness/seed.ts';
import { problemsOf } from './accepted.ts';
import { changes } from './cases/changes.ts';
import { seeded } from './cases/seeded.ts';
import { canRun, withNodes } from './nodes.ts';
import { inTurns, observe } from './observe.ts';

const cases = Object.entries({ ...seeded(testSeed(), 24), ...changes }).map(([name, podCase]) => ({ name, podCase }));

test.skipIf(!(await canRun()))(
  'changes to pods and their neighbours have the effects that the official kubelet gives them (cgroup v1 only)',
  async () => {
    const found = [];
    await withNodes({ official: true }, ({ official, wherry }) =>
      inTurns(cases, async ({ name, podCase }) => {
        const [theirs, ours] = await Promise.all([official, wherry].map((side) => observe(side, name, podCase)));
        found.push(...problemsOf(name, theirs, ours).map((difference) => `${name}: ${difference}`));
      }),
    );
    expect(found, 'repeat one with: npm run oracle:kubelet -- <case>').toEqual([]);
  },
  3_600_000,
);
