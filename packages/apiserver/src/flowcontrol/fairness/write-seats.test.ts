import { expect, it } from 'vitest';
import { parseRequestInfo } from '../../request/request-info.ts';
import { seatsForWatchers } from './write-seats.ts';

const POD = '/api/v1/namespaces/a/pods/web';
const level = (nominal) => ({
  seats: { nominal },
  configuration: { spec: { limited: { limitResponse: { queuing: { handSize: 6 } } } } },
});

it.each([
  ['nine watchers', POD, 9, {}, 100, [1, 0]],
  ['ten', POD, 10, {}, 100, [1, 5]],
  ['35 in its namespace', POD, 35, { namespace: 'a' }, 100, [4, 5]],
  ['35 in another', POD, 35, { namespace: 'b' }, 100, [1, 0]],
  ['35 of another name', POD, 35, { name: 'db' }, 100, [1, 0]],
  ['35 kubelets', POD, 35, { nodeName: 'node-1' }, 100, [1, 0]],
  ['35 of pods without a node', POD, 35, { nodeName: '' }, 100, [4, 5]],
  ['a thousand', POD, 1_000, {}, 100, [10, 50]],
  ['a thousand, in a small level', POD, 1_000, {}, 13, [2, 250]],
  ['a thousand, for a token', '/api/v1/namespaces/a/serviceaccounts/b/token', 1_000, {}, 100, [1, 0]],
])('a write with %s', (_, path, count, scope, nominal, [seats, lingerMs]) => {
  const info = parseRequestInfo('PUT', path, new URLSearchParams());
  const watchers = Array.from({ length: count }, () => ({ scope }));
  expect(seatsForWatchers(info, () => watchers, level(nominal))).toEqual({ seats, lingerMs });
});
