import { silentLogger } from '@wherry/daemon';
import { expect, it, vi } from 'vitest';
import { NodeFirewall } from './node-firewall.ts';
import type { HostPort } from './plan/node-ruleset.ts';

const port: HostPort = { protocol: 'udp', hostIp: '', hostPort: 8125, podIp: '10.244.0.2', containerPort: 1 };
const rules = (...hostPorts: HostPort[]) => [{ podCidr: '10.244.0.0/24', cluster: [], hostPorts }];

function firewall(stderr: string) {
  const deleted: string[] = [];
  const warn = vi.fn();
  const run = async ([program, ...args]: readonly string[]) => {
    if (program !== 'conntrack') {
      return { code: 0, stdout: '', stderr: '' };
    }
    deleted.push(args.join(' '));
    return { code: 1, stdout: '', stderr };
  };
  return { wall: new NodeFirewall(run, { ...silentLogger, warn }), deleted, warn };
}

it('deletes only the flows of UDP host ports that are added or removed', async () => {
  const { wall, deleted, warn } = firewall('conntrack v1.4.7 (conntrack-tools): 0 flow entries have been deleted.');
  const bound = { ...port, hostIp: '192.0.2.1', hostPort: 53 };
  await wall.set(rules(port));
  expect(deleted.splice(0)).toEqual(['-D -f ipv4 -p udp --orig-port-dst 8125']);
  await wall.set(rules(port, bound, { ...port, protocol: 'tcp' }));
  expect(deleted.splice(0)).toEqual(['-D -f ipv4 -p udp --orig-port-dst 53 --orig-dst 192.0.2.1']);
  await wall.set(rules(bound));
  expect(deleted).toEqual(['-D -f ipv4 -p udp --orig-port-dst 8125']);
  expect(warn).not.toHaveBeenCalled();
});

it('publishes host ports without conntrack, and warns', async () => {
  const { wall, warn } = firewall('conntrack: not found');
  await wall.set(rules(port));
  expect(warn).toHaveBeenCalledWith(expect.anything(), 'cannot delete the UDP flows of a host port');
});
