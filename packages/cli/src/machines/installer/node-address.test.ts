import { describe, expect, test } from 'vitest';
import { hostAddresses } from '../../specs/host-info.ts';
import { chooseAddress } from './node-address.ts';

const on = (device, address) => ({ device, address, isOfContainers: device === 'docker0' });
const nat = on('eth0', '10.0.2.15');
const lima = on('eth0', '192.168.5.15');
const lan = on('eth0', '192.168.1.7');
const second = on('eth1', '192.168.56.11');
const docker = on('docker0', '172.17.0.1');

const route = (device, mask) => `${device}\t00000000\t0202000A\t0003\t0\t0\t100\t${mask}\t0\t0\t0\n`;
const routes = route('eth0', '00000000');
const host = (addresses, more = {}) => ({ addresses, routes, configured: undefined, isInCluster: false, ...more });

describe('chooseAddress without a flag', () => {
  test("leaves a single address to the programs, also beside Docker's bridge", () => {
    expect(chooseAddress({}, host([docker, lan]))).toEqual({});
  });

  test('says which of several it takes', () => {
    const { node, note } = chooseAddress({}, host([second, lan]));
    expect(node).toBe(lan);
    expect(note).toMatch(/192.168.1.7 on eth0.*--node-ip.*192.168.56.11 on eth1/);
  });

  test("does not take a VPN's route to 0.0.0.0/1 for the default", () => {
    expect(chooseAddress({}, host([second, lan], { routes: route('eth1', '00000080') + routes })).node).toBe(lan);
  });

  test.each([
    [nat, /10.0.2.15 on eth0 .* VirtualBox.*--node-ip or --interface: 192.168.56.11 on eth1$/],
    [lima, /192.168.5.15 on eth0 .* Lima.*--node-ip/],
  ])('refuses the NAT address %o', (address, message) => {
    expect(() => chooseAddress({}, host([address, second, docker]))).toThrow(message);
  });

  test.each([
    ['only a NAT address, which serves a single node', host([nat]), /NAT address.*--node-ip/],
    ['no default route', host([lan, second], { routes: '' }), /no default route.*--node-ip/],
    ["a clone's former address", host([nat, second], { configured: '192.168.56.9' }), /56.9 is no IPv4 address/],
  ])('warns of %s', (_, network, message) => {
    expect(chooseAddress({}, network)).toEqual({ warning: expect.stringMatching(message) });
  });

  test.each(['192.168.56.11', 'fd00::1,192.168.56.11'])("follows the kubelet's --node-ip=%s", (configured) => {
    expect(chooseAddress({}, host([nat, second], { configured })).node).toBe(second);
  });

  test('changes nothing on a node of a cluster', () => {
    expect(chooseAddress({}, host([nat, second], { isInCluster: true }))).toEqual({});
  });
});

describe('chooseAddress with a flag', () => {
  test.each([
    [{ nodeIp: '192.168.56.11' }, second],
    [{ interface: 'eth1' }, second],
    [{ nodeIp: '10.0.2.15' }, nat],
  ])('takes %o', (flags, node) => {
    expect(chooseAddress(flags, host([nat, second]))).toEqual({ node, note: expect.stringContaining(node.address) });
  });

  test.each([
    [{ nodeIp: '192.168.56.12' }, '"192.168.56.12"'],
    [{ nodeIp: '' }, '""'],
    [{ interface: 'eth2' }, 'on "eth2"'],
    [{ nodeIp: '10.0.2.15', interface: 'eth1' }, '"10.0.2.15" on "eth1"'],
  ])('refuses %o', (flags, named) => {
    expect(() => chooseAddress(flags, host([nat, second, docker]))).toThrow(
      `This host has no IPv4 address ${named}. It has 10.0.2.15 on eth0, 192.168.56.11 on eth1`,
    );
  });

  test('warns a node of a cluster only if its address changes', () => {
    const joined = host([lan, second], { isInCluster: true, configured: second.address });
    expect(chooseAddress({ interface: 'eth1' }, joined).warning).toBeUndefined();
    expect(chooseAddress({ interface: 'eth0' }, joined).warning).toContain('kubeadm reset');
  });
});

test('hostAddresses prefers any address to that of NAT', () => {
  expect(hostAddresses([nat, docker, second])).toEqual([second.address, nat.address]);
});
