import { expect, it } from 'vitest';
import { podRange } from './ipam.ts';
import { attachInPod, attachOnNode, defaultLink, vethName } from './pod-links.ts';

const range = (cidr: string) => podRange(cidr) ?? expect.unreachable(cidr);
const both = [range('10.1.2.0/24'), range('fd00:1:2::/64')];

it('defaultLink names the link of the default route, if there is one', () => {
  expect(defaultLink('[{"dst":"default","gateway":"1.2.3.4","dev":"eth0"}]')).toBe('eth0');
  expect(defaultLink('')).toBeUndefined();
});

it('attachOnNode creates a veth pair and a route to the pod', () => {
  expect(attachOnNode('wh0', 7, ['10.1.2.3'], both, 1400).split('\n')).toEqual([
    'link add name wh0 mtu 1400 type veth peer name eth0 mtu 1400 netns 7',
    'addr add 10.1.2.1/32 dev wh0',
    'link set wh0 up',
    'route replace 10.1.2.3/32 dev wh0 src 10.1.2.1',
  ]);
});

it('attachOnNode gives a dual-stack pod an immediately usable gateway of each family', () => {
  expect(attachOnNode('wh0', 7, ['10.1.2.3', 'fd00:1:2::3'], both, 1500).split('\n').slice(1)).toEqual([
    'link set wh0 addrgenmode none',
    'addr add fe80::1/64 dev wh0 nodad',
    'addr add 10.1.2.1/32 dev wh0',
    'addr add fd00:1:2::1/128 dev wh0 nodad',
    'link set wh0 up',
    'route replace 10.1.2.3/32 dev wh0 src 10.1.2.1',
    'route replace fd00:1:2::3/128 dev wh0 src fd00:1:2::1',
  ]);
});

it('attachInPod sends everything to the gateways', () => {
  expect(attachInPod(['10.1.2.3', 'fd00:1:2::3'], both).split('\n')).toEqual([
    'link set lo up',
    'addr add 10.1.2.3/32 dev eth0',
    'addr add fd00:1:2::3/128 dev eth0 nodad',
    'link set eth0 up',
    'route add 10.1.2.1 dev eth0 scope link src 10.1.2.3',
    'route add default via 10.1.2.1 dev eth0 src 10.1.2.3',
    'route add fd00:1:2::1 dev eth0 scope link src fd00:1:2::3',
    'route add default via fd00:1:2::1 dev eth0 src fd00:1:2::3',
  ]);
});

it('vethName fits the kernel’s 15 characters', () => {
  expect(vethName('0123456789abcdef0123')).toBe('wh0123456789a');
});
