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

const victimsOf = (newcomer, admitted) => {
  const outcome = podsToPreempt(newcomer, admitted, node);
  return 'victims' in outcome ? outcome.victims.map(({ metadata }) => metadata?.name) : outcome.unmet;
};

it.each([
  { cpu: '100m', expected: [] },
  // Of two pods that are enough the smaller goes, whatever its priority.
  { cpu: '500m', expected: ['valued'] },
  { cpu: '900m', expected: ['large'] },
  { cpu: '1500m', expected: ['large', 'valued'] },
  { cpu: '1900m', expected: { cpu: 200 } },
  { cpu: '1900m', priority: 2e9 + 1000, expected: ['large', 'valued', 'system'] },
])('podsToPreempt for $cpu are $expected', ({ cpu, priority = 2e9, expected }) => {
  expect(victimsOf(tenant('new', cpu, priority), tenants)).toEqual(expected);
});

it('podsToPreempt takes two Burstable pods before one Guaranteed pod', () => {
  const guaranteed = tenant('guaranteed', '1');
  const limits = { cpu: '1', memory: '1Mi' };
  guaranteed.pod.spec.containers[0].resources = { requests: limits, limits };
  const admitted = [guaranteed, tenant('a', '600m', 5), tenant('b', '400m', 5)];
  expect(victimsOf(tenant('new', '1', 2e9), admitted)).toEqual(['a', 'b']);
});
