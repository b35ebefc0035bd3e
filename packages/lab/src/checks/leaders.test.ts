import { expect, test } from 'vitest';
import { parseLogEvent } from '../record/log-event.ts';
import { duplicateLeaders } from './leaders.ts';

const leads = (lane: string, term: number, cluster = 'a') =>
  parseLogEvent(
    lane,
    JSON.stringify({ time: '2026-01-01T00:00:00Z', msg: 'leader changed', role: 'leader', term, cluster }),
  ) ?? [];

test('two leaders in one term are found in their logs', () => {
  expect(duplicateLeaders([leads('store-1', 1), leads('store-2', 2)].flat())).toEqual([]);
  expect(duplicateLeaders([leads('store-1', 2), leads('store-2', 2, 'b')].flat())).toEqual([]);
  expect(duplicateLeaders([leads('store-1', 2), leads('store-2', 2)].flat())).toEqual([
    'store-1 and store-2 both led in term 2',
  ]);
});
