import type { ApiObject } from '@wherry/api';
import { type Strategy, strategyFor } from '@wherry/kinds';
import { describe, expect, it } from 'vitest';
import { type DeletionRequest, planDeletion } from './deletion-plan.ts';

const now = Date.UTC(2026, 0, 1);
const plain = strategyFor({ group: '', resource: 'configmaps' });
const graceful: Strategy = { ...plain, gracefulDeletion: (_object, requested) => requested ?? 30 };
const object = (metadata: ApiObject['metadata']): ApiObject => ({
  kind: 'X',
  apiVersion: 'v1',
  metadata: { name: 'x', ...metadata },
});
const plan = (of: ApiObject, strategy: Strategy, request: Partial<DeletionRequest> = {}) =>
  planDeletion(of, strategy, { gracePeriodSeconds: undefined, propagation: undefined, ...request }, now);

describe('planDeletion', () => {
  it('removes an object without finalizers', () => {
    expect(plan(object({}), plain)).toEqual({ kind: 'remove' });
  });

  it('marks an object with finalizers, once', () => {
    const marked = plan(object({ finalizers: ['x/a'], generation: 1 }), plain);
    expect(marked).toMatchObject({
      kind: 'mark',
      object: { metadata: { deletionTimestamp: '2026-01-01T00:00:00Z', deletionGracePeriodSeconds: 0, generation: 2 } },
    });
    expect(plan(object({ finalizers: ['x/a'], deletionTimestamp: '2026-01-01T00:00:00Z' }), plain)).toEqual({
      kind: 'keep',
    });
  });

  it.each([
    ['Orphan', ['orphan']],
    ['Foreground', ['foregroundDeletion']],
  ] as const)('holds it for the garbage collector on %s', (propagation, finalizers) => {
    expect(plan(object({}), plain, { propagation })).toMatchObject({
      kind: 'mark',
      object: { metadata: { finalizers } },
    });
  });

  it('lets Background undo an earlier propagation policy', () => {
    expect(plan(object({ finalizers: ['orphan'] }), plain, { propagation: 'Background' })).toEqual({ kind: 'remove' });
  });

  it('orphans by default where that is the kind’s policy', () => {
    expect(plan(object({}), { ...plain, defaultDeletion: 'orphan' })).toMatchObject({ kind: 'mark' });
  });

  it('sets a grace period and shortens it, but never extends it', () => {
    const first = plan(object({}), graceful);
    expect(first).toMatchObject({
      kind: 'mark',
      object: { metadata: { deletionTimestamp: '2026-01-01T00:00:30Z', deletionGracePeriodSeconds: 30 } },
    });
    const waiting = object({ deletionTimestamp: '2026-01-01T00:00:30Z', deletionGracePeriodSeconds: 30 });
    expect(plan(waiting, graceful, { gracePeriodSeconds: 5 })).toMatchObject({
      object: { metadata: { deletionTimestamp: '2026-01-01T00:00:05Z', deletionGracePeriodSeconds: 5 } },
    });
    expect(plan(waiting, graceful, { gracePeriodSeconds: 60 })).toEqual({ kind: 'pending' });
  });

  it.each([
    [5, 1],
    [0, 0],
  ])('ends a grace period now that is shortened to %i s after 10 s', (gracePeriodSeconds, stored) => {
    const waiting = object({ deletionTimestamp: '2026-01-01T00:00:20Z', deletionGracePeriodSeconds: 30 });
    expect(plan(waiting, graceful, { gracePeriodSeconds })).toMatchObject({
      object: { metadata: { deletionTimestamp: '2026-01-01T00:00:00Z', deletionGracePeriodSeconds: stored } },
    });
  });

  it('removes a pod that is marked without a grace period', () => {
    const marked = object({ deletionTimestamp: '2026-01-01T00:00:00Z', deletionGracePeriodSeconds: 0 });
    expect(plan(marked, graceful)).toEqual({ kind: 'remove' });
  });

  it('keeps the order of finalizers that already ask for the propagation', () => {
    const marked = object({ deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: ['orphan', 'x/a'] });
    expect(plan(marked, plain, { propagation: 'Orphan' })).toEqual({ kind: 'keep' });
  });

  it('waits for a namespace to be emptied', () => {
    const namespace = {
      kind: 'Namespace',
      apiVersion: 'v1',
      metadata: { name: 'n' },
      spec: { finalizers: ['kubernetes'] },
    } as ApiObject;
    expect(plan(namespace, plain)).toMatchObject({ kind: 'mark', object: { status: { phase: 'Terminating' } } });
  });
});
