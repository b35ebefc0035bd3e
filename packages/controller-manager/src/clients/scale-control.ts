// Upstream: pkg/controller/podautoscaler/horizontal.go, reconcileAutoscaler.

import { isConflict, type Resource, type Scale, type Stored } from '@wherry/api';
import { declareWait } from '@wherry/daemon';
import type { SyncContext } from '../runtime/sync-context.ts';

/** client-go's DefaultRetry. */
const ATTEMPTS_MAX = 5;

const CONFLICT_RETRY = declareWait({
  id: 'autoscaler-scale-conflict',
  ms: 10,
  upstream: {
    source: 'pkg/controller/podautoscaler/horizontal.go, reconcileAutoscaler',
    length: 'five tries, 10 ms apart',
  },
  standing: { kind: 'short' },
});

/** An autoscaler's target, with its current scale subresource. */
export interface Target {
  readonly resource: Resource<Scale>;
  readonly scale: Scale;
}

/** Repeats a write that conflicts. A change of the target's status causes that too, and must not cost a sync period. */
export async function updateScale(
  { client, clock }: SyncContext,
  target: Target,
  replicas: number,
  signal: AbortSignal,
): Promise<Stored<Scale>> {
  const { name = '', namespace = '' } = target.scale.metadata ?? {};
  const options = { subresource: 'scale', signal };
  let { scale } = target;
  for (let attempt = 1; ; attempt++) {
    try {
      return await client.update(target.resource, { ...scale, spec: { ...scale.spec, replicas } }, options);
    } catch (error) {
      if (!isConflict(error) || attempt === ATTEMPTS_MAX) {
        throw error;
      }
    }
    await clock.sleep(CONFLICT_RETRY.ms, signal);
    scale = await client.get(target.resource, name, { ...options, namespace });
  }
}
