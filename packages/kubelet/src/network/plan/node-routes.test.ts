import type { Node } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { ipv4, ipv6 } from './ip-family.ts';
import { podRange } from './ipam.ts';
import { ownRange, parseRoutes, routeChanges, routesToNodes } from './node-routes.ts';
import { connectedNetworks, overlayLinkChanges, overlayPeerChanges, podMtu, throughOverlay } from './overlay.ts';

const range = (cidr: string) => podRange(cidr) ?? expect.unreachable(cidr);

const node = (name: string, podCIDRs: readonly string[], ips: readonly string[]): Node => ({
  metadata: { name },
  spec: { podCIDRs, ...(podCIDRs[0] !== undefined && { podCIDR: podCIDRs[0] }) },
  status: { addresses: ips.map((address) => ({ type: 'InternalIP', address })) },
});

describe('routesToNodes', () => {
  it('spells an address as the kernel does, and skips a node whose address is none', () => {
    const nodes = ['FD00:0::04', 'fd00::5\nlink del eth0'].map((address) => ({
      spec: { podCIDR: 'fd44::/64' },
      status: { addresses: [{ type: 'InternalIP', address }] },
    }));
    expect(routesToNodes(nodes, 'own', ipv6)).toEqual([{ cidr: 'fd44::/64', via: 'fd00::4' }]);
  });

  const nodes: readonly Node[] = [
    node('a', ['10.244.0.0/24', 'fd00:10:244::/64'], ['172.18.0.2', 'fd00::2']),
    node('c', ['10.244.2.0/24', 'fd00:10:244:2::/64'], ['172.18.0.4', 'fd00::4']),
    { ...node('b', [], ['172.18.0.3']), spec: { podCIDR: '10.244.1.0/24' } },
    node('d', [], []),
    node('hollow', ['10.244.9.0/24', 'fd00:10:244:9::/64'], ['127.128.0.1']),
  ];

  it('lead to the other nodes that have a CIDR and an address of the family', () => {
    expect(routesToNodes(nodes, 'a', ipv4)).toEqual([
      { cidr: '10.244.1.0/24', via: '172.18.0.3' },
      { cidr: '10.244.2.0/24', via: '172.18.0.4' },
    ]);
    expect(routesToNodes(nodes, 'a', ipv6)).toEqual([{ cidr: 'fd00:10:244:2::/64', via: 'fd00::4' }]);
  });
});

it('routeChanges change only what differs', () => {
  const present = parseRoutes(
    JSON.stringify([
      { dst: '10.244.1.0/24', gateway: '172.18.0.3', protocol: '87' },
      { dst: '10.244.9.0/24', gateway: '172.18.0.9', protocol: '87' },
      { dst: '10.250.0.0/24', gateway: '172.18.0.9', protocol: 'static' },
    ]),
  );
  const wanted = [
    { cidr: '10.244.1.0/24', via: '172.18.0.7' },
    { cidr: '10.244.2.0/24', via: '172.18.0.4' },
  ];
  expect(routeChanges(present, wanted).split('\n')).toEqual([
    'route del 10.244.9.0/24 proto 87',
    'route replace 10.244.1.0/24 via 172.18.0.7 proto 87',
    'route replace 10.244.2.0/24 via 172.18.0.4 proto 87',
  ]);
  expect(routeChanges(wanted, wanted)).toBe('');
  expect(parseRoutes('')).toEqual([]);
});

it.each(['10.244.1.0/24', 'fd00:10:244:1::/64'])(
  'ownRange makes addresses of %s without a pod unreachable, once',
  (cidr) => {
    const other = { dst: '10.244.2.0/24', gateway: '1.2.3.4', protocol: '87' };
    expect(ownRange(range(cidr), JSON.stringify([other]))).toBe(`route replace unreachable ${cidr} proto 87`);
    const own = { type: 'unreachable', dst: cidr, dev: 'lo', protocol: '87', flags: [] };
    expect(ownRange(range(cidr), JSON.stringify([other, own]))).toBe('');
  },
);

describe('overlay', () => {
  const routes = [
    { cidr: '10.244.1.0/24', via: '172.18.0.3' },
    { cidr: '10.244.2.0/24', via: '192.0.2.9' },
  ];
  const links = connectedNetworks(
    JSON.stringify([
      { dst: 'default', gateway: '172.18.0.1', dev: 'eth0' },
      { type: 'unreachable', dst: '192.0.2.0/24' },
      { dst: '172.18.0.0/16', dev: 'eth0' },
      { dst: '10.244.0.5', dev: 'wh1' },
    ]),
  );

  it('reaches nodes that share no link with this one', () => {
    const wanted = throughOverlay(routes, links);
    expect(wanted.map(({ far }) => far)).toEqual([undefined, true]);
    expect(throughOverlay(routes, [])).toEqual(routes);
    const changes = routeChanges([{ cidr: '10.244.2.0/24', via: '192.0.2.9' }], wanted).split('\n');
    expect(changes).toEqual([
      'route replace 10.244.1.0/24 via 172.18.0.3 proto 87',
      'route replace 10.244.2.0/24 via 10.244.2.0 dev wherry-vxlan onlink proto 87',
    ]);
    expect(routeChanges([{ cidr: '10.244.2.0/24', via: '10.244.2.0' }], wanted.slice(1))).toBe('');
  });

  const none = { neighbours: '', forwarding: '' };
  const mac = '02:57:0a:f4:02:00';

  it('derives the other end’s addresses from its pod CIDR', () => {
    expect(overlayPeerChanges(none, routes.slice(1), ipv4)).toEqual({
      neighbours: `neigh replace 10.244.2.0 lladdr ${mac} dev wherry-vxlan nud permanent`,
      forwarding: `fdb replace ${mac} dev wherry-vxlan dst 192.0.2.9`,
    });
  });

  it('forgets a node that has left, and follows one to its new address', () => {
    const present = {
      neighbours: JSON.stringify([{ dst: '10.244.2.0', lladdr: mac, state: ['PERMANENT'] }]),
      forwarding: JSON.stringify([{ mac, dst: '192.0.2.9' }]),
    };
    expect(overlayPeerChanges(present, routes.slice(1), ipv4)).toEqual(none);
    expect(overlayPeerChanges(present, [], ipv4)).toEqual({
      neighbours: `neigh del 10.244.2.0 lladdr ${mac} dev wherry-vxlan nud permanent`,
      forwarding: `fdb del ${mac} dev wherry-vxlan dst 192.0.2.9`,
    });
    expect(overlayPeerChanges(present, [{ cidr: '10.244.2.0/24', via: '192.0.2.77' }], ipv4)).toEqual({
      neighbours: '',
      forwarding: `fdb del ${mac} dev wherry-vxlan dst 192.0.2.9\nfdb replace ${mac} dev wherry-vxlan dst 192.0.2.77`,
    });
  });

  const device = { name: 'wherry-vxlan', mtu: 1450, isUp: true, hardwareAddress: mac, addresses: ['10.244.2.0'] };

  it.each([
    ['keeps a device that is right', {}, 1500, /^$/],
    ['follows the MTU of the link', {}, 9001, /^link set wherry-vxlan mtu 8951$/],
    ['deletes a device that no node needs', {}, undefined, /^link del wherry-vxlan$/],
    ['replaces one that is down', { isUp: false }, 1500, /^link del .*\nlink add .*mtu 1450 up/s],
    ['replaces one with another MAC address', { hardwareAddress: '02:00:00:00:00:01' }, 1500, /^link del .*\nlink add/],
    ['replaces one without its address', { addresses: [] }, 1500, /^link del .*\nlink add/],
  ])('%s', (_, change, linkMtu, commands) => {
    expect(overlayLinkChanges([{ ...device, ...change }], range('10.244.2.0/24'), linkMtu)).toMatch(commands);
  });

  it('gives pods the least MTU of the default route and the tunnels', () => {
    const other = { ...device, name: 'wg0', mtu: 1280 };
    expect([podMtu([other], 1500), podMtu([device, other], 1500), podMtu([device], 1400)]).toEqual([1500, 1450, 1400]);
  });

  it('is separate for IPv6, with ends that differ as their networks do', () => {
    const far = [1, 2, 256].map((number) => ({ cidr: `fd00:10:244:${number.toString(16)}::/64`, via: '2001:db8::9' }));
    const { forwarding } = overlayPeerChanges(none, far, ipv6);
    expect(forwarding.split('\n')[0]).toMatch(/^fdb replace 02:57:\S+ dev wherry-vxlan6 dst 2001:db8::9$/);
    expect(new Set(forwarding.split('\n')).size).toBe(3);
    expect(overlayLinkChanges([], range('fd00:10:244:2::/64'), 1500)).toContain('mtu 1430 up');
  });
});
