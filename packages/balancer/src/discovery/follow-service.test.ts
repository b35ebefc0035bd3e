import { expect, test } from 'vitest';
import { serviceAddress } from './follow-service.ts';

const service = (day: number, ip?: string, { type = 'LoadBalancer', ...port } = {}) => ({
  metadata: { name: 'a', namespace: 'b', creationTimestamp: `2025-01-0${day}T00:00:00Z` },
  spec: { type, ports: [{ port: 80, protocol: 'TCP', ...port }] },
  status: { loadBalancer: { ingress: ip && [{ ip }] } },
});

test.each([
  ['the oldest', [service(2, '192.0.2.2'), service(1, '192.0.2.1')], '192.0.2.1:80'],
  ['not one without an address', [service(1), service(2, '2001:db8::2')], '[2001:db8::2]:80'],
  ['not another port', [service(1, '192.0.2.1', { port: 443 })], undefined],
  ['not UDP', [service(1, '192.0.2.1', { protocol: 'UDP' })], undefined],
  ['not one that has changed its type', [service(1, '192.0.2.1', { type: 'NodePort' })], undefined],
])('chooses %s', (_, services, text) => {
  expect(serviceAddress(services, 80)?.text).toBe(text);
});
