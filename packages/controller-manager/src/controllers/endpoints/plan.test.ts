import type { Pod, Service } from '@wherry/api';
import { expect, it } from 'vitest';
import { asStored } from '../../testing/stored.ts';
import { planEndpoints } from './plan.ts';

const service = asStored<Service>({
  metadata: { name: 'web', namespace: 'ns', labels: { team: 'a' }, creationTimestamp: '2025-01-01T00:00:00Z' },
  spec: { selector: { app: 'web' }, ports: [{ port: 80, targetPort: 8080, protocol: 'TCP' }] },
});
const podOf = (name: string, ip: string, ready = true, deleting = false) =>
  asStored<Pod>({
    metadata: { name, namespace: 'ns', uid: name, ...(deleting && { deletionTimestamp: '2025-01-01T00:00:00Z' }) },
    spec: { nodeName: 'n1', containers: [{ name: 'c' }] },
    status: { phase: 'Running', podIP: ip, conditions: [{ type: 'Ready', status: ready ? 'True' : 'False' }] },
  });

it('sorts addresses by readiness and leaves terminating pods out', () => {
  const pods = [
    podOf('b', '10.0.0.2'),
    podOf('a', '10.0.0.1'),
    podOf('c', '10.0.0.3', false),
    podOf('d', '10.0.0.4', true, true),
  ];
  const endpoints = planEndpoints({ service, pods, existing: undefined });
  const subset = endpoints?.subsets?.[0];
  expect(subset?.addresses?.map(({ ip }) => ip)).toEqual(['10.0.0.1', '10.0.0.2']);
  expect(subset?.notReadyAddresses?.map(({ ip }) => ip)).toEqual(['10.0.0.3']);
  expect(subset?.ports).toEqual([{ port: 8080, protocol: 'TCP' }]);
  expect(planEndpoints({ service, pods, existing: endpoints })).toBeUndefined();
});

it('has no subsets without pods', () => {
  expect(planEndpoints({ service, pods: [], existing: undefined })?.subsets).toEqual([]);
});

it('holds 1000 addresses, ready ones first', () => {
  const pods = Array.from({ length: 1100 }, (_, at) => podOf(`p${at}`, `10.1.${at >> 8}.${at & 255}`, at >= 200));
  const endpoints = planEndpoints({ service, pods, existing: undefined });
  expect(endpoints?.subsets?.[0]?.addresses?.length).toBe(900);
  expect(endpoints?.subsets?.[0]?.notReadyAddresses?.length).toBe(100);
  expect(endpoints?.metadata?.annotations?.['endpoints.kubernetes.io/over-capacity']).toBe('truncated');
});

it('lists each port once, with all addresses that have it', () => {
  const ports = [
    { name: 'http', port: 80, targetPort: 'http' },
    { name: 'dns', port: 53 },
    { name: 'ssh', port: 22 },
  ];
  const containers = [{ name: 'c', ports: [{ name: 'http', containerPort: 8080 }] }];
  const pods = [{ ...podOf('a', '10.0.0.1'), spec: { containers } }, podOf('b', '10.0.0.2')];
  const subsets = planEndpoints({ service: { ...service, spec: { ports } }, pods, existing: undefined })?.subsets ?? [];
  expect(
    subsets.map((subset) => `${subset.ports?.map(({ port }) => port)} ${subset.addresses?.map(({ ip }) => ip)}`),
  ).toEqual(['53,22 10.0.0.1,10.0.0.2', '8080 10.0.0.1']);
});

it('shares the 1000 addresses among the subsets in proportion', () => {
  const pods = Array.from({ length: 1200 }, (_, at) => ({
    ...podOf(`p${at}`, `10.1.${at >> 8}.${at & 255}`),
    spec: { containers: [{ name: 'c', ports: [{ name: 'http', containerPort: at < 900 ? 80 : 81 }] }] },
  }));
  const spec = { ports: [{ port: 80, targetPort: 'http' }] };
  const subsets = planEndpoints({ service: { ...service, spec }, pods, existing: undefined })?.subsets ?? [];
  expect(subsets.map(({ addresses }) => addresses?.length).sort()).toEqual([250, 750]);
});
