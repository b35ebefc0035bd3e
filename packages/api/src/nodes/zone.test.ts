import { expect, it } from 'vitest';
import { zoneKeyOf } from './zone.ts';

const current = { 'topology.kubernetes.io/region': 'r', 'topology.kubernetes.io/zone': 'z' };

it.each([
  [{}, ':'],
  [current, 'r:z'],
  [{ 'failure-domain.beta.kubernetes.io/region': 'old' }, 'old:'],
  [{ ...current, 'failure-domain.beta.kubernetes.io/zone': 'old' }, 'r:old'],
])('the zone key of a node with %j is %s', (labels, key) => {
  expect(zoneKeyOf({ metadata: { labels } })).toBe(key);
});
