import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fetchOfficial } from '../../harness/official-programs.ts';
import { Recording } from '../recording.ts';
import { problemsOf } from './accepted.ts';
import { groups } from './cases/index.ts';
import { hasCgroupV1, withNodes } from './nodes.ts';
import { digestOf } from './observations.ts';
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

const recording = new Recording(join(import.meta.dirname, 'recorded.jsonl'));

test.skipIf(!hasCgroupV1)(
  'pods have the status and logs that the official kubelet gives them (cgroup v1 only)',
  async () => {
    await withNodes({ official: recording.isLive }, async ({ official, wherry }) => {
      // On a busy machine the official kubelet adds events about its own retries.
      const seen = async (side, name) => ({ ...(await observe(side, name, cases[name])), events: [] });
      const compared = share.map(async (name) => {
        const key = `${name} ${digestOf(cases[name]).slice(0, 12)}`;
        const [theirs, ours] = await Promise.all([
          recording.answer(key, () => seen(official, name)),
          seen(wherry, name),
        ]);
        expect(theirs.status.phase, name).toBe('Succeeded');
        return problemsOf(name, theirs, ours).map((difference) => `${name}: ${difference}`);
      });
      const problems = (await Promise.all(compared)).flat();
      const sharesOf = (cgroup) => readFileSync(`/sys/fs/cgroup/cpu/${cgroup}/cpu.shares`, 'utf8');
      // The shares follow from the node's cores.
      const perCore = (cgroup) => Number(sharesOf(cgroup)) / availableParallelism();
      const shares = await recording.answer('CPU shares of a core', async () =>
        perCore(`${place.controlGroup}/kubepods`),
      );
      if (recording.isLive) {
        await recording.save(await fetchOfficial(['kubelet']), ['kubelet']);
      }
      expect(problems).toEqual([]);
      expect(perCore('wherry'), 'the CPU shares of all pods').toBe(shares);
    });
  },
);
