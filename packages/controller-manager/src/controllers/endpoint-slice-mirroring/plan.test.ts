import type { EndpointSlice, Endpoints, Service } from '@wherry/api';
import { expect, it } from 'vitest';
import { asStored } from '../../testing/stored.ts';
import { isMirrored, planMirror, skippedAddresses } from './plan.ts';

const endpointsOf = (metadata: Endpoints['metadata'] = {}) =>
  asStored<Endpoints>({
    metadata: { name: 'db', namespace: 'ns', uid: 'e', annotations: { note: 'x' }, ...metadata },
    subsets: [
      {
        addresses: [{ ip: '10.0.0.1' }, { ip: 'fd00::1' }],
        notReadyAddresses: [{ ip: '10.0.0.2', hostname: 'two' }],
        ports: [{ name: 'pg', port: 5432, protocol: 'TCP' }],
      },
    ],
  });
const service: Service = { spec: {} };

it('creates one slice for each IP family, once', () => {
  const plan = planMirror(endpointsOf(), []);
  expect(
    plan.create.map(({ addressType, endpoints }) => [addressType, endpoints.map(({ addresses }) => addresses[0])]),
  ).toEqual([
    ['IPv4', ['10.0.0.1', '10.0.0.2']],
    ['IPv6', ['fd00::1']],
  ]);
  expect(plan.create[0]).toMatchObject({
    metadata: {
      labels: {
        'kubernetes.io/service-name': 'db',
        'endpointslice.kubernetes.io/managed-by': 'endpointslicemirroring-controller.k8s.io',
      },
      annotations: { note: 'x' },
      ownerReferences: [{ kind: 'Endpoints', name: 'db' }],
    },
    ports: [{ name: 'pg', port: 5432, protocol: 'TCP' }],
    endpoints: [{ conditions: { ready: true } }, { conditions: { ready: false }, hostname: 'two' }],
  });
  const stored: EndpointSlice[] = plan.create.map((slice, at) => ({
    ...slice,
    metadata: { ...slice.metadata, name: `s${at}` },
  }));
  expect(planMirror(endpointsOf(), stored)).toEqual({ create: [], update: [], delete: [] });
  expect(planMirror({ ...endpointsOf(), subsets: [] }, stored).delete.length).toBe(2);
});

it.each([
  ['hand-made Endpoints', endpointsOf(), service, true],
  ['not with a selector', endpointsOf(), { spec: { selector: { a: 'b' } } }, false],
  ['not without a Service', endpointsOf(), undefined, false],
  [
    'nothing with the skip-mirror label',
    endpointsOf({ labels: { 'endpointslice.kubernetes.io/skip-mirror': 'true' } }),
    service,
    false,
  ],
  [
    'not leader locks',
    endpointsOf({ annotations: { 'control-plane.alpha.kubernetes.io/leader': '{}' } }),
    service,
    false,
  ],
])('mirrors %s', (_, endpoints, of, expected) => {
  expect(isMirrored(endpoints, of)).toBe(expected);
});

it('mirrors 1000 addresses of a subset into one slice, and counts the others', () => {
  const addresses = Array.from({ length: 1002 }, (_, at) => ({ ip: `10.1.${at >> 8}.${at & 255}` }));
  const endpoints = { ...endpointsOf(), subsets: [{ addresses }] };
  expect(planMirror(endpoints, []).create.map((slice) => slice.endpoints.length)).toEqual([1000]);
  expect(skippedAddresses(endpoints)).toBe(2);
});

it('writes addresses in canonical form, and no trigger time', () => {
  const endpoints = endpointsOf({ creationTimestamp: '2025-01-01T00:00:00Z' });
  const [slice] = planMirror({ ...endpoints, subsets: [{ addresses: [{ ip: 'FD00:0::1' }] }] }, []).create;
  expect(slice?.endpoints[0]?.addresses).toEqual(['fd00::1']);
  expect(slice?.metadata?.annotations).toEqual({ note: 'x' });
});
