import { expect, it } from 'vitest';
import { nodeMaskSizes } from './mask-sizes.ts';

const v4 = '10.244.0.0/16';
const v6 = 'fd00:10:244::/56';
const none = { single: 0, IPv4: 0, IPv6: 0 };

it.each([
  ['defaults', none, v4, { IPv4: 24, IPv6: 64 }],
  ['one size for one family', { ...none, single: 26 }, v4, { IPv4: 26 }],
  ['one size for IPv6 alone', { ...none, single: 72 }, v6, { IPv6: 72 }],
  ['a size for each', { ...none, IPv4: 25, IPv6: 80 }, `${v4},${v6}`, { IPv4: 25, IPv6: 80 }],
])('takes %s', (_, given, clusterCidr, sizes) => {
  const { sizes: found, problem } = nodeMaskSizes(given, clusterCidr);
  expect([found, problem]).toMatchObject([sizes, undefined]);
});

it.each([
  ['one size for two families', { ...none, single: 24 }, `${v4},${v6}`, 'not allowed with dual-stack clusters'],
  ['a size twice', { ...none, single: 24, IPv4: 24 }, v4, 'cannot be given beside'],
  ['a size for IPv4 where there is none', { ...none, IPv4: 24 }, v6, 'IPv6 only'],
  ['a size for IPv6 where there is none', { ...none, IPv6: 64 }, v4, 'IPv4 only'],
])('refuses %s', (_, given, clusterCidr, why) => expect(nodeMaskSizes(given, clusterCidr).problem).toContain(why));
