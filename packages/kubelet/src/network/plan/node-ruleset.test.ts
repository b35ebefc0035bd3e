import { expect, it } from 'vitest';
import { nodeRuleset } from './node-ruleset.ts';

it('replaces its own table and masquerades to the outside only', () => {
  const text = nodeRuleset({ podCidr: '10.244.1.0/24', cluster: ['172.18.0.3', '10.244.2.0/24'], hostPorts: [] });
  expect(text).toContain('delete table ip wherry-node');
  expect(text).toContain('elements = { 10.244.1.0/24, 10.244.2.0/24, 172.18.0.3 }');
  expect(text).toContain('ip saddr 10.244.1.0/24 ip daddr != @cluster masquerade');
});

it('publishes host ports, on one address if asked', () => {
  const port = { protocol: 'tcp', hostPort: 8080, podIp: '10.244.1.5', containerPort: 80 } as const;
  const hostPorts = [
    { ...port, hostIp: '' },
    { ...port, hostPort: 8081, hostIp: '1.2.3.4' },
  ];
  const text = nodeRuleset({ podCidr: '10.244.1.0/24', cluster: [], hostPorts });
  expect(text).toContain('fib daddr type local tcp dport 8080 dnat to 10.244.1.5:80');
  expect(text).toContain('ip daddr 1.2.3.4 tcp dport 8081 dnat to 10.244.1.5:80');
});

it('writes equivalent IPv6 rules in a table of that family', () => {
  const port = { protocol: 'udp', hostPort: 8080, podIp: 'fd00:1::5', containerPort: 80 } as const;
  const hostPorts = [
    { ...port, hostIp: '' },
    { ...port, hostPort: 8081, hostIp: '2001:db8::1' },
  ];
  const text = nodeRuleset({ podCidr: 'fd00:1::/64', cluster: ['fd00::3'], hostPorts });
  expect(text).toContain('table ip6 wherry-node {');
  expect(text).toContain('ip6 saddr fd00:1::/64 ip6 daddr != @cluster masquerade');
  expect(text).toContain('fib daddr type local udp dport 8080 dnat to [fd00:1::5]:80');
  expect(text).toContain('ip6 daddr 2001:db8::1 udp dport 8081 dnat to [fd00:1::5]:80');
  expect(text).not.toMatch(/\bip (saddr|daddr)/);
});
