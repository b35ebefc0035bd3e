import { expect, test } from 'vitest';
import { ownReasons } from './own-reasons.ts';
import { withRivalFaults } from './rival-faults.ts';

const fault = (ms, object) => ({ ms, reason: ownReasons.fault, object });
const start = { ms: 500, reason: 'a daemon started' };

test('both faults are named for the time in which both lasted', () => {
  expect(withRivalFaults([fault(61_000, 'kill b'), start], [start, fault(59_000, 'kill a')])).toEqual([
    fault(500, 'kill b'),
    { ms: 59_000, reason: ownReasons.faults, object: 'kill b and kill a' },
    fault(1_500, 'kill b'),
    start,
  ]);
});

test.each([[[fault(9_000, 'kill b')]], [[{ ...start, ms: 9_000 }, fault(9_000, 'kill a')]]])(
  'neither the same fault nor a later one is a rival',
  (rival) => {
    expect(withRivalFaults([fault(9_000, 'kill b')], rival)).toEqual([fault(9_000, 'kill b')]);
  },
);
