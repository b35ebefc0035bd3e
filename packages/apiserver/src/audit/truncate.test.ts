import { expect, it } from 'vitest';
import { truncateEvent } from './truncate.ts';

const event = { verb: 'create', annotations: { a: 'b' }, requestObject: { data: 'x'.repeat(200) } };

it.each([
  [undefined, event],
  [300, event],
  [100, { verb: 'create', annotations: { a: 'b', 'audit.k8s.io/truncated': 'true' } }],
  [10, undefined],
])('truncates an event to %s bytes', (bytesMax, expected) => {
  expect(truncateEvent(event, bytesMax)).toEqual(expected);
});
