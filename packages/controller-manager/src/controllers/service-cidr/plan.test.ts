import type { ObjectMeta, ServiceCIDR } from '@wherry/api';
import { expect, it } from 'vitest';
import { asStored } from '../../testing/stored.ts';
import { planServiceCidr, SERVICE_CIDR_FINALIZER } from './plan.ts';

const nowMs = Date.parse('2026-01-01T00:01:00Z');
const range = (name: string, cidr: string, more: ObjectMeta = {}): ServiceCIDR => ({
  metadata: { name, finalizers: [SERVICE_CIDR_FINALIZER], ...more },
  spec: { cidrs: [cidr] },
});
const deleted = (seconds: string) => ({ deletionTimestamp: `2026-01-01T00:00:${seconds}Z` });
const wide = range('wide', '10.0.0.0/8');

it.each<[string, ServiceCIDR, readonly ServiceCIDR[], readonly string[], object]>([
  ['is protected first', range('a', '10.1.0.0/24', { finalizers: [] }), [], [], { kind: 'protect' }],
  [
    'is ready then',
    range('a', '10.1.0.0/24'),
    [],
    [],
    { kind: 'report', condition: { type: 'Ready', status: 'True' } },
  ],
  [
    'stays while a Service has an address of it',
    range('a', '10.1.0.0/24', deleted('00')),
    [],
    ['10.1.0.7'],
    { kind: 'report', condition: { status: 'False', reason: 'Terminating' } },
  ],
  [
    'goes when another has the address too',
    range('a', '10.1.0.0/24', deleted('00')),
    [wide],
    ['10.1.0.7'],
    { kind: 'release' },
  ],
  ['goes when only others are used', range('a', 'fd00::/64', deleted('00')), [], ['10.1.0.7'], { kind: 'release' }],
  [
    'waits for addresses on their way',
    range('a', '10.1.0.0/24', deleted('55')),
    [],
    [],
    { kind: 'wait', afterMs: 5_000 },
  ],
])('a range %s', (_, given, others, addresses, expected) => {
  const labels = { 'ipaddress.kubernetes.io/managed-by': 'ipallocator.k8s.io' };
  // The address of another allocator holds no range.
  const foreign = addresses.length === 0 ? [{ metadata: { name: '10.1.0.9' } }] : [];
  const used = [...addresses.map((name) => ({ metadata: { name, labels } })), ...foreign];
  expect(planServiceCidr(given, [given, ...others], used.map(asStored), nowMs, 'now')).toMatchObject(expected);
});
