// The same experiments on real processes and in the simulation, both with upstream's timings.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { repository } from '../harness/repository.ts';
import { succeed } from '../harness/run.ts';
import { someOf } from '../harness/some-of.ts';
import { memoryDisk, testFolder } from '../harness/test-folder.ts';
import { isLeftToChance, measured } from './real-facts.ts';

const home = testFolder('lab-agreement', memoryDisk);
afterAll(() => rmSync(home, { recursive: true, force: true }));

const lab = async (...words) =>
  JSON.parse(
    await succeed('sh', [join(repository, 'wherry'), 'lab', ...words, '-o', 'json'], {
      environment: { WHERRY_HOME: home },
      timeoutMs: 220_000,
    }),
  );

// How far two runs may differ because of random timers.
/** An election timeout is 1 to 2 s, and an election may have to be repeated. */
const ELECTION_MS = 2_000;
/** A standby looks at the Lease every 2 to 4.4 s: once to see the last renewal, and once to see it expire. */
const LEASE_MS = 8_800;
/** An API server renews its own lease, and removes those of others from the endpoints, every 10 s. */
const ENDPOINTS_MS = 10_000;
/**
 * A write waits so long at a member that is cut off, and the next may go there too. So the official programs' time
 * without a write is about 7 s in some recorded runs, and 12 to 14 s in others.
 */
const REQUEST_TIMEOUT_MS = 7_000;
const cutsMemberOff = ['leader-cut-off', 'follower-returns'];

function exitsByChance(name, daemon) {
  const recorded = measured.find(({ experiment }) => experiment.name === name);
  return recorded !== undefined && isLeftToChance(recorded, `${daemon.replace(/-\d+$/, '')} exited`);
}

/**
 * The faults, how they were detected and the reactions, in the story's order, without what chance decides: which of
 * several equal daemons it was, whether an old leader had stepped down before the new one won, and some exits.
 */
const outline = (name, { timeline }, side) =>
  timeline
    .filter((line) => line.side === side && ['fault', 'detection', 'reaction'].includes(line.phase))
    .filter(({ text }) => !/^(Has not stepped|Steps) down/.test(text))
    .filter(({ lane, text }) => !(text.startsWith('Has not renewed') && exitsByChance(name, lane)))
    .toSorted((a, b) => a.number - b.number)
    .map(({ phase, lane, text }) => `${phase} ${lane} ${text.split(' ').slice(0, 3).join(' ')}`.replace(/-\d+/g, ''));

const spreads = [
  ['leader-kill', ELECTION_MS],
  ['leader-cut-off', ELECTION_MS],
  ['follower-returns', ELECTION_MS],
  ['apiserver-kill', ENDPOINTS_MS],
  ['manager-kill', LEASE_MS],
  ['manager-cut-off', LEASE_MS],
  ['leader-frozen', LEASE_MS],
  ['clocks-differ', LEASE_MS],
  ['namespace-deleted', ELECTION_MS],
  ['apiservers-restart', ELECTION_MS],
];

test.each(someOf(spreads, 3))(
  '%s tells the same story in the simulation, with the same times',
  async (name, spreadMs) => {
    const real = await lab('run', name, '--seed=1');
    const simulated = await lab('run', name, '--seed=1', '--simulate');
    const comparison = await lab('compare', real.run, simulated.run);
    expect(outline(name, comparison, 0)).not.toEqual([]);
    expect(outline(name, comparison, 1)).toEqual(outline(name, comparison, 0));
    for (const { what, observedMs } of comparison.expectations) {
      const mayWaitTwice = cutsMemberOff.includes(name) && what === 'longest time without an acknowledged write';
      const differenceMs = Math.abs(observedMs[0] - observedMs[1]);
      expect(differenceMs, what).toBeLessThanOrEqual(mayWaitTwice ? REQUEST_TIMEOUT_MS : spreadMs);
    }
  },
);
