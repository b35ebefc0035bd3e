import { expect, test } from 'vitest';
import { checkRanges, rangesOf } from '../checks/range-clashes.ts';
import { clusterCidrFlag, dnsIp, serviceCidrFlag, serviceIp } from '../state/config.ts';
import { parseRangeFlags } from '../state/ranges/range-flags.ts';
import { overlaps } from '../state/ranges/ranges.ts';
import { chooseRanges } from './choose-ranges.ts';

const vpn = (...cidrs) => cidrs.map((cidr) => ({ cidr, owner: 'a route through tun0' }));
const cluster = (...cidrs) => cidrs.map((cidr) => ({ cidr, owner: 'the cluster "b"', isCluster: true }));
const noNodes = { isRouted: false, needsSubnet: false, nodes: 0 };
const first = { subnet: { cidr: '172.30.0.0/24', gateway: '172.30.0.1' } };
const running = { before: first, wasRouted: true, holdsSubnet: true, hasNodes: async () => true };

function choose({ flags = {}, ...request }) {
  const usual = { name: 'a', taken: [], isRouted: true, needsSubnet: true, nodes: 3, hollowNodes: 0 };
  return chooseRanges({ ...usual, hasNodes: async () => false, given: parseRangeFlags(flags), ...request });
}

const subnetsOf = (ranges) => [ranges.subnet, ranges.ipv6?.subnet].flatMap((subnet) => subnet?.cidr ?? []);
const routedOf = (ranges) => [...subnetsOf(ranges), ...clusterCidrFlag(ranges).split(',')];
const allOf = (ranges) => [...routedOf(ranges), ...serviceCidrFlag(ranges).split(',')];

test.each([
  ['the first cluster', {}, '172.30.0.0/24 10.244.0.0/16 10.96.0.0/12'],
  ['the second', { taken: cluster('172.30.0.0/24', '10.244.0.0/16') }, '172.30.1.0/24 10.245.0.0/16 10.96.0.0/12'],
  ['a VPN', { taken: vpn('10.244.0.0/16', '10.100.3.0/24') }, '172.30.0.0/24 10.245.0.0/16 10.112.0.0/12'],
  ['all of RFC 1918', { taken: vpn('10.0.0.0/8', '172.16.0.0/12') }, '198.18.0.0/24 100.64.0.0/16 198.19.0.0/16'],
  ['no routes to pods', { ...noNodes, taken: cluster('10.244.0.0/16') }, '10.244.0.0/16 10.96.0.0/12'],
  ['only hollow nodes', { ...noNodes, nodes: 1, hollowNodes: 1 }, '10.192.0.0/10 10.96.0.0/12'],
  ['the first nodes', { before: {}, taken: cluster('10.244.0.0/16') }, '172.30.0.0/24 10.245.0.0/16 10.96.0.0/12'],
  [
    'the first nodes beside joined hosts',
    { before: {}, taken: cluster('10.244.0.0/16'), hasNodes: async () => true },
    '172.30.0.0/24 10.244.0.0/16 10.96.0.0/12',
  ],
  [
    'a later VPN',
    { ...running, taken: vpn('172.16.0.0/12', '10.0.0.0/8') },
    '172.30.0.0/24 10.244.0.0/16 10.96.0.0/12',
  ],
  [
    'a subnet that was taken after a prune',
    { ...running, holdsSubnet: false, taken: vpn('172.30.0.0/16') },
    '10.90.0.0/24 10.244.0.0/16 10.96.0.0/12',
  ],
  ['growth', { ...running, nodes: 300 }, '172.30.0.0/24 10.192.0.0/10 10.96.0.0/12'],
  ['less growth', { ...running, nodes: 300, taken: vpn('10.200.0.0/16') }, '172.30.0.0/24 10.244.0.0/15 10.96.0.0/12'],
  [
    "the user's choice, also over a route",
    {
      isDual: true,
      taken: vpn('10.1.0.0/16'),
      flags: { subnet: '10.1.1.7/24', podNetworkCidr: 'fd77::/60,10.96.0.0/20' },
    },
    '10.1.1.0/24 fd00:10:1:1::/64 10.96.0.0/20 fd77::/60 10.112.0.0/12 fd00:10:96::/112',
  ],
])('ranges: %s', async (_, request, expected) => {
  expect(allOf(await choose(request)).join(' ')).toBe(expected);
});

test.each([[[]], [['10.244.0.0/16', 'fd00:10:245::/48', 'fd00:10:96::/64']], [['10.0.0.0/8', '0.0.0.0/1']]])(
  'beside the routes %j, no two of many clusters overlap, whatever their flags',
  async (routes) => {
    const taken = vpn(...routes);
    for (const hollowNodes of [0, 5, 300, 0, 1000, 5, 0]) {
      for (const isDual of [false, true]) {
        const ranges = await choose({ taken, isDual, hollowNodes, nodes: 3 + hollowNodes });
        const own = allOf(ranges);
        const others = (cidr) => [...taken.map((each) => each.cidr), ...own.filter((each) => each !== cidr)];
        expect(own.filter((cidr) => others(cidr).some((other) => overlaps(cidr, other)))).toEqual([]);
        taken.push(...cluster(...routedOf(ranges)));
      }
    }
  },
);

test.each([
  [{ flags: { subnet: '10.1.0.0/16' } }, 'its prefix length must be 24'],
  [{ flags: { serviceCidr: '10.1.0.0' } }, 'it must be a CIDR'],
  [{ flags: { serviceCidr: '10.1.0.0/16,10.2.0.0/16' } }, 'one range for each IP family'],
  [{ flags: { podNetworkCidr: '127.1.0.0/16' } }, 'reserved'],
  [{ flags: { podNetworkCidr: '10.1.0.0/16', subnet: '10.1.2.0/24' } }, 'must not overlap'],
  [{ flags: { podNetworkCidr: '10.1.0.0/23' } }, 'too small for 3 nodes'],
  [{ flags: { podNetworkCidr: 'fd77::/56' } }, '--ip-family dual'],
  [
    { flags: { podNetworkCidr: '10.1.0.0/16' }, taken: cluster('10.1.4.0/24') },
    'overlaps 10.1.4.0/24 of the cluster "b"',
  ],
  [{ ...running, flags: { podNetworkCidr: '10.1.0.0/16' } }, 'Cannot change --pod-network-cidr'],
  [{ ...running, flags: { serviceCidr: '10.1.0.0/16' } }, 'Cannot change --service-cidr'],
  [{ ...running, flags: { subnet: '10.1.0.0/24' } }, 'Cannot change --subnet'],
  [{ taken: vpn('10.0.0.0/8', '100.64.0.0/10', '172.16.0.0/12') }, 'give one with --pod-network-cidr'],
])('ranges are refused, case %$', async (request, message) => {
  await expect(async () => choose(request)).rejects.toThrow(message);
});

test("the addresses of the API and of DNS are in the Services' range", () => {
  expect([serviceIp({}), dnsIp({}), dnsIp({ serviceCidr: '172.28.0.0/16' })]).toEqual([
    '10.96.0.1',
    '10.96.0.10',
    '172.28.0.10',
  ]);
});

test('a clash that came later is named', () => {
  const config = { name: 'a', nodes: 1, runtime: 'docker', ...first };
  const check = (...cidrs) => checkRanges(config, rangesOf(config), vpn(...cidrs));
  expect(check('192.168.0.0/16', '128.0.0.0/1')).toBeUndefined();
  expect(check('172.16.0.0/12').verdict).toBe('fail');
  expect(check('10.244.8.0/24').finding).toContain(
    "the pods' range 10.244.0.0/16 overlaps 10.244.8.0/24 of a route through tun0",
  );
});
