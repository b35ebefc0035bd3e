import { expect, it } from 'vitest';
import { responseHeaders } from './headers.ts';

it('responseHeaders adds a header named like a member of Object.prototype', () => {
  const headers = responseHeaders({ a: 'b' }, { remove: [], set: [], add: [['constructor', 'x']] });
  expect(Object.entries(headers)).toEqual([
    ['a', 'b'],
    ['constructor', ['x']],
  ]);
});
