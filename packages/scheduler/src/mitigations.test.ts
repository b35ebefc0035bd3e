import { expect, it } from 'vitest';
import { schedulerLimit } from './mitigations.ts';

const upstream = {};
const unlimited = { mitigations: new Set(['no-request-limit']) };
const flags = { 'kube-api-qps': '7' };

it.each([
  ['the flags', undefined, unlimited, { qps: 7, burst: 100 }],
  ['a file in place of the flags', {}, upstream, { qps: 50, burst: 100 }],
  ['a file without a rate, with no-request-limit', {}, unlimited, undefined],
  ['a file with a rate', { clientConnection: { qps: 0.5, burst: 3 } }, unlimited, { qps: 0.5, burst: 3 }],
  ['a file with zeros', { clientConnection: { qps: 0, burst: 0 } }, upstream, { qps: 50, burst: 100 }],
  ['a file with a negative rate', { clientConnection: { qps: -1 } }, upstream, undefined],
])('the request limit of %s', (_, configuration, host, limit) => {
  expect(schedulerLimit(flags, configuration, host)).toEqual(limit);
});
