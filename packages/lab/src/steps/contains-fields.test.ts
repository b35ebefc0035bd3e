import { expect, test } from 'vitest';
import { containsFields } from './contains-fields.ts';

const object = {
  spec: { replicas: 0, selector: { app: 'web' } },
  conditions: [
    { type: 'Ready', status: 'False' },
    { type: 'Scheduled', status: 'True' },
  ],
};

test.each([
  [{}, true],
  [{ spec: { replicas: 0 } }, true],
  [{ spec: { replicas: '0' } }, false],
  [{ spec: { replicas: null } }, false],
  [{ spec: { paused: null, constructor: null } }, true],
  [{ spec: { selector: {} } }, true],
  [{ spec: { template: {} } }, false],
  [{ spec: [] }, false],
  [{ conditions: [{ type: 'Scheduled' }, { type: 'Ready' }] }, true],
  [{ conditions: [{ type: 'Ready', status: 'True' }] }, false],
])('%j: %s', (pattern, expected) => {
  expect(containsFields(object, pattern)).toBe(expected);
});
