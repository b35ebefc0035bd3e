import { expect, test } from 'vitest';
import { storyText } from './print-story.ts';

const result = {
  summary: 'It broke, because of the cause.',
  description: 'A lesson\nin two lines.',
  seed: 1,
  simulated: true,
  held: true,
  verdict: 'passed',
  startedMs: 0,
  endedMs: 9000,
  steps: [
    { what: 'apply', startedMs: 1000, endedMs: 1000, phase: 'fault', note: 'A change.' },
    { what: 'until a', startedMs: 1000, endedMs: 2000, phase: 'reaction', note: 'The cause.' },
    {
      what: 'until b',
      startedMs: 2000,
      endedMs: 4500,
      phase: 'detection',
      note: 'The effect, which takes more words than fit into one line of this terminal.',
    },
  ],
  expectations: [],
  invariants: [
    { what: 'all is kept', verdict: 'held', problems: [] },
    { what: 'more', verdict: 'not-checked', problems: [] },
  ],
  effects: [],
  faults: [],
  timers: [],
  exits: [],
  outages: [],
  lanes: [],
  spans: [],
  events: [],
};
const options = { columns: 80, name: 'mine', run: 'mine-1', next: { name: 'other', title: 'Another' } };

test('a run begins with its answer, is told in the order of time, and says nothing of checks that held', () => {
  expect(storyText(result, options)).toBe(`It broke, because of the cause.

A change.

What happened
       0s  A change.
       1s  The cause.
     3.5s  The effect, which takes more words than fit into one line of this
           terminal.

What it teaches
  A lesson in two lines.

✓ The run passed (simulated, seed 1).

What to try next
  See this run on a timeline:
    wherry lab report mine-1 --open
  Another:
    wherry lab run other --simulate`);
});

test('a run that fails shows each failed check, and not the summary', () => {
  const invariants = [{ what: 'all is kept', verdict: 'violated', problems: ['a is gone'] }];
  const text = storyText({ ...result, held: false, verdict: 'failed', invariants }, options);
  expect(text).toContain('✗ all is kept\n    a is gone\n✗ The run failed');
  expect(text).not.toContain(result.summary);
});
