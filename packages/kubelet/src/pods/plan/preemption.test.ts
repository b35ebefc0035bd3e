import type { Node, Pod } from '@wherry/api';
import { expect, it } from 'vitest';
import { reservationOf } from './admission.ts';
import { podsToPreempt } from './preemption.ts';

const node: Node = { status: { allocatable: { cpu: '2', memory: '1Gi', pods: '10' } } };

function tenant(name: string, cpu: string | undefined, priority = 0) {
  const resources = cpu === undefined ? {} : { requests: { cpu } };
  const pod: Pod = { metadata: { name }, spec: { priority, containers: [{ name: 'c', resources }] } };
  return { pod, reservation: reservationOf(pod) };
}

const tenants = [
  tenant('idle', undefined),
  tenant('large', '1'),
  tenant('valued', '600m', 100),
  tenant('system', '300m', 2e9),
];

it.each([
  { cpu: '100m', expected: [] },
  { cpu: '500m', expected: ['large'] },
  { cpu: '1500m', expected: ['large', 'valued'] },
  { cpu: '1900m', expected: undefined },
])('podsToPreempt for $cpu are $expected', ({ cpu, expected }) => {
  const chosen = podsToPreempt(tenant('new', cpu).reservation, tenants, node);
  expect(chosen?.map(({ metadata }) => metadata?.name)).toEqual(expected);
});
