// Upstream: k8s.io/apiserver/pkg/registry/rest/delete.go, BeforeDelete.

import type { ApiObject, ObjectMeta } from '@wherry/api';
import { jsonEqual, nextInt64, rfc3339 } from '@wherry/formats';
import type { Strategy } from '@wherry/kinds';

export type Propagation = 'Orphan' | 'Background' | 'Foreground';

export interface DeletionRequest {
  readonly gracePeriodSeconds?: number | bigint | undefined;
  readonly propagation?: Propagation | undefined;
}

/** What a DELETE does to an object. */
export type DeletionPlan =
  | { readonly kind: 'remove' }
  /** The object is marked as terminating and waits for its finalizers or grace period. */
  | { readonly kind: 'mark'; readonly object: ApiObject }
  /** The object is already terminating, and nothing changes. */
  | { readonly kind: 'keep' };

const ORPHAN = 'orphan';
const FOREGROUND = 'foregroundDeletion';

/** Decides what a DELETE does, from the object's finalizers and grace period. */
export function planDeletion(
  object: ApiObject,
  strategy: Strategy,
  request: DeletionRequest,
  nowMs: number,
): DeletionPlan {
  const metadata = object.metadata ?? {};
  if (strategy.markForDeletion !== undefined && metadata.deletionTimestamp === undefined) {
    return { kind: 'mark', object: strategy.markForDeletion(object, rfc3339(nowMs)) };
  }
  // A namespace's contents are always deleted first, so propagation does not apply.
  const propagation = specFinalizers(object).length > 0 ? undefined : request.propagation;
  const finalizers = finalizersAfter(metadata.finalizers ?? [], strategy, propagation);
  const changed = !jsonEqual(finalizers, metadata.finalizers ?? []);
  if (strategy.gracefulDeletion !== undefined) {
    const seconds = nextGracePeriod(object, strategy.gracefulDeletion, request.gracePeriodSeconds);
    return seconds === undefined ? { kind: 'keep' } : planGraceful(object, seconds, finalizers, nowMs);
  }
  const blocked = finalizers.length > 0 || specFinalizers(object).length > 0;
  if (!blocked) {
    return { kind: 'remove' };
  }
  if (metadata.deletionTimestamp !== undefined && !changed) {
    return { kind: 'keep' };
  }
  return mark(object, metadata.deletionTimestamp ?? rfc3339(nowMs), 0, finalizers);
}

/** The grace period to apply; undefined if the current one stays. A grace period can only be shortened. */
function nextGracePeriod(
  object: ApiObject,
  gracefulDeletion: NonNullable<Strategy['gracefulDeletion']>,
  requested: number | bigint | undefined,
): number | bigint | undefined {
  const { deletionTimestamp, deletionGracePeriodSeconds: present } = object.metadata ?? {};
  if (deletionTimestamp === undefined) return gracefulDeletion(object, requested);
  if (present === undefined || present === 0) return 0;
  if (requested === undefined) return undefined;
  const seconds = requested < 0 ? 1 : requested;
  return seconds < present ? seconds : undefined;
}

function planGraceful(
  object: ApiObject,
  seconds: number | bigint,
  finalizers: readonly string[],
  nowMs: number,
): DeletionPlan {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = object.metadata ?? {};
  if (seconds === 0 && finalizers.length === 0) {
    return { kind: 'remove' };
  }
  // A shortened grace period counts from the start of the deletion.
  const startedMs =
    deletionTimestamp === undefined ? nowMs : Date.parse(deletionTimestamp) - durationMs(deletionGracePeriodSeconds);
  return mark(object, rfc3339(startedMs + durationMs(seconds)), seconds, finalizers);
}

/** Wraps around at 292 years like Go's time.Duration, so that any int64 gives a representable time. */
function durationMs(seconds: number | bigint): number {
  return Number(BigInt.asIntN(64, BigInt(seconds) * 1_000_000_000n) / 1_000_000n);
}

function mark(
  object: ApiObject,
  deletionTimestamp: string,
  seconds: number | bigint,
  finalizers: readonly string[],
): DeletionPlan {
  const { finalizers: _old, ...rest } = object.metadata ?? {};
  const { generation = 0 } = rest;
  const metadata: ObjectMeta = {
    ...rest,
    deletionTimestamp,
    // Namespaces have no grace period; their controller finishes the deletion.
    ...(isNamespace(object) ? {} : { deletionGracePeriodSeconds: seconds }),
    ...(finalizers.length === 0 ? {} : { finalizers }),
    ...(rest.deletionTimestamp === undefined && generation > 0 ? { generation: nextInt64(generation) as number } : {}),
  };
  return { kind: 'mark', object: withPhase({ ...object, metadata }) };
}

/** Sets a namespace's phase to Terminating. */
function withPhase(object: ApiObject): ApiObject {
  if (!isNamespace(object)) {
    return object;
  }
  const { status } = object as { status?: object };
  return { ...object, status: { ...status, phase: 'Terminating' } } as ApiObject;
}

function finalizersAfter(
  present: readonly string[],
  strategy: Strategy,
  propagation: Propagation | undefined,
): readonly string[] {
  const others = present.filter((finalizer) => finalizer !== ORPHAN && finalizer !== FOREGROUND);
  switch (propagation) {
    case undefined: {
      const decided = others.length < present.length;
      return !decided && strategy.defaultDeletion === 'orphan' ? [...present, ORPHAN] : present;
    }
    case 'Orphan':
      return [...others, ORPHAN];
    case 'Foreground':
      return [...others, FOREGROUND];
    case 'Background':
      return others;
  }
}

function isNamespace(object: ApiObject): boolean {
  return object.kind === 'Namespace' && object.apiVersion === 'v1';
}

function specFinalizers(object: ApiObject): readonly string[] {
  return isNamespace(object) ? ((object as { spec?: { finalizers?: readonly string[] } }).spec?.finalizers ?? []) : [];
}
