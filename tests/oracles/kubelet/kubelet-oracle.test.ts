import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { problemsOf } from './accepted.ts';
import { groups } from './cases/index.ts';
import { canRun, withNodes } from './nodes.ts';
import { observe } from './observe.ts';
import { place } from './official-node.ts';

/** Pods that run once and end, so that their outcome does not depend on timing. `npm run oracle:kubelet` runs all. */
const share = [
  'user-numeric-group',
  'context-add-and-drop',
  'fsgroup-secret',
  'mount-nested',
  'env-references',
  'log-bytes',
  'node-logs',
  'node-file-modes',
];
const cases = Object.assign({}, ...Object.values(groups));

test.skipIf(!canRun)(
  'pods have the status and logs that the official kubelet gives them (cgroup v1 only)',
  async () => {
    await withNodes({ official: true }, async ({ official, wherry }) => {
      // On a busy machine the official kubelet adds events about its own retries.
      const seen = async (side, name) => ({ ...(await observe(side, name, cases[name])), events: [] });
      const compared = share.map(async (name) => {
        const [theirs, ours] = await Promise.all([seen(official, name), seen(wherry, name)]);
        expect(theirs.status.phase, name).toBe('Succeeded');
        return problemsOf(name, theirs, ours).map((difference) => `${name}: ${difference}`);
      });
      expect((await Promise.all(compared)).flat()).toEqual([]);
      const sharesOf = (cgroup) => readFileSync(`/sys/fs/cgroup/cpu/${cgroup}/cpu.shares`, 'utf8');
      expect(sharesOf('wherry'), 'the CPU shares of all pods').toBe(sharesOf(`${place.controlGroup}/kubepods`));
    });
  },
);
