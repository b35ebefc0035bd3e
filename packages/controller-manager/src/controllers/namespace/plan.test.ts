import { describe, expect, it } from 'vitest';
import type { DeletionResult } from '../../status/namespace-content.ts';
import { planNamespace } from './plan.ts';

const empty: DeletionResult = {
  discoveryFailures: [],
  deletionFailures: [],
  remaining: new Map(),
  finalizers: new Map(),
  graceSeconds: 0,
};

describe('planNamespace', () => {
  it('finalizes an empty namespace', () => {
    expect(planNamespace({}, empty, 'now').kind).toBe('finalize');
  });
  it.each([
    ['half of the grace period', { remaining: new Map([['pods.', 2]]), graceSeconds: 30 }, 16_000],
    ['half of the usual estimate', { remaining: new Map([['widgets.example.com', 1]]) }, 8_000],
  ] as const)('waits %s', (_, result, afterMs) => {
    expect(planNamespace({}, { ...empty, ...result }, 'now')).toMatchObject({ kind: 'wait', afterMs });
  });
  it('does not finalize after a failure', () => {
    expect(planNamespace({}, { ...empty, deletionFailures: ['pods.: no'] }, 'now').kind).toBe('wait');
  });
  it('reports remaining content and finalizers', () => {
    const result = {
      ...empty,
      remaining: new Map([
        ['pods.', 2],
        ['jobs.batch', 1],
      ]),
      finalizers: new Map([['a/b', 1]]),
    };
    const told = planNamespace({}, result, 'now').conditions?.map(({ type, status, message }) => [
      type,
      status,
      message,
    ]);
    expect(told).toEqual([
      ['NamespaceDeletionDiscoveryFailure', 'False', 'All resources successfully discovered'],
      ['NamespaceDeletionGroupVersionParsingFailure', 'False', 'All legacy kube types successfully parsed'],
      ['NamespaceDeletionContentFailure', 'False', 'All content successfully deleted, may be waiting on finalization'],
      [
        'NamespaceContentRemaining',
        'True',
        'Some resources are remaining: jobs.batch has 1 resource instances, pods. has 2 resource instances',
      ],
      [
        'NamespaceFinalizersRemaining',
        'True',
        'Some content in the namespace has finalizers remaining: a/b in 1 resource instances',
      ],
    ]);
  });
  it('does not rewrite an unchanged status', () => {
    const conditions = planNamespace({}, { ...empty, discoveryFailures: ['metrics/v1'] }, 'now').conditions ?? [];
    expect(conditions[0]).toMatchObject({ status: 'True', reason: 'DiscoveryFailed' });
    expect(
      planNamespace({ status: { conditions } }, { ...empty, discoveryFailures: ['metrics/v1'] }, 'later').conditions,
    ).toBeUndefined();
  });
});
