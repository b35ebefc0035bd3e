import { expect, test } from 'vitest';
import { parseFaultFlags } from './flags.ts';
import { migrateFault } from './migrate.ts';

test.each([
  [{ kind: 'cut', alias: 'partition' }, 'partition'],
  [{ kind: 'drop' }, 'packet-loss'],
  [{ kind: 'unplug' }, 'disconnect-node'],
  [{ kind: 'move' }, 'change-address'],
  [{ kind: 'partition' }, 'partition'],
  [{ kind: 'cut-off' }, 'cut-off'],
])('the record of a fault %j is one of %s', (stored, kind) => {
  const record = { id: 'a', steps: [{ step: { act: 'unplug', node: 'b' } }] };
  expect(migrateFault({ ...record, request: { ...stored, targets: ['b'] } })).toStrictEqual({
    ...record,
    request: { kind, targets: ['b'] },
  });
});

test('a command that gives a former name is told the new one', () => {
  expect(() => parseFaultFlags('cut', ['a', 'b'], { for: '1s' })).toThrow('"cut": it is now called "partition"');
});
