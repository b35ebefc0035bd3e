// Upstream: k8s.io/apiserver/pkg/registry/rest/delete.go, BeforeDelete.

import type { ApiObject, ObjectMeta } from '@wherry/api';
import { nextInt64, rfc3339 } from '@wherry/formats';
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
  /** The object already waits for its finalizers, and nothing changes. */
  | { readonly kind: 'keep' }
  /** A pod's grace period is running, or a namespace is being emptied. Nothing changes, and admission is not asked. */
  | { readonly kind: 'pending' };

const ORPHAN = 'orphan';
const FOREGROUND = 'foregroundDeletion';
const finalizerOf = { Orphan: ORPHAN, Foreground: FOREGROUND, Background: undefined } as const;

/** Decides what a DELETE does, from the object's finalizers and grace period. */
export function planDeletion(
  object: ApiObject,
  strategy: Strategy,
  request: DeletionRequest,
  nowMs: number,
): DeletionPlan {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, finalizers: present = [] } = object.metadata ?? {};
  const isFirst = deletionTimestamp === undefined;
  if (isFirst && strategy.markForDeletion !== undefined) {
    return { kind: 'mark', object: strategy.markForDeletion(object, rfc3339(nowMs)) };
  }
  const finalizers = finalizersAfter(present, strategy, request.propagation);
  if (isFirst && isNamespace(object)) {
    return mark(object, nowMs, 0, finalizers);
  }
  if (specFinalizers(object).length > 0) {
    return { kind: 'pending' };
  }
  if (isFirst && strategy.gracefulDeletion !== undefined) {
    const seconds = strategy.gracefulDeletion(object, request.gracePeriodSeconds);
    return mark(object, nowMs + durationMs(seconds), seconds, finalizers);
  }
  if (!isFirst && deletionGracePeriodSeconds !== 0) {
    return planShorter(object, request, finalizers, nowMs);
  }
  if (finalizers.length === 0) {
    return { kind: 'remove' };
  }
  if (isFirst) {
    return mark(object, nowMs, 0, finalizers);
  }
  return finalizers === present ? { kind: 'keep' } : mark(object, Date.parse(deletionTimestamp), 0, finalizers);
}

/** Whether a terminating object can be removed: it has no finalizers and no grace period. */
export function isFinished(object: ApiObject): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, finalizers = [] } = object.metadata ?? {};
  const isHeld = finalizers.length > 0 || specFinalizers(object).length > 0 || deletionGracePeriodSeconds > 0;
  return deletionTimestamp !== undefined && !isHeld;
}

/** A running grace period can only be shortened. The shorter one counts from the start of the deletion. */
function planShorter(
  object: ApiObject,
  { gracePeriodSeconds: requested }: DeletionRequest,
  finalizers: readonly string[],
  nowMs: number,
): DeletionPlan {
  const { deletionTimestamp = '', deletionGracePeriodSeconds: present = 0 } = object.metadata ?? {};
  if (requested === undefined) {
    return { kind: 'pending' };
  }
  const seconds = requested < 0 ? 1 : requested;
  if (seconds >= present) {
    return { kind: 'pending' };
  }
  const endsMs = Date.parse(deletionTimestamp) - durationMs(present) + durationMs(seconds);
  if (endsMs >= nowMs) {
    return mark(object, endsMs, seconds, finalizers);
  }
  // The shorter period is over. One second remains, since 0 would remove the pod before its kubelet has ended it.
  return mark(object, nowMs, seconds === 0 ? 0 : 1, finalizers);
}

/** Wraps around at 292 years like Go's time.Duration, so that any int64 gives a representable time. */
function durationMs(seconds: number | bigint): number {
  return Number(BigInt.asIntN(64, BigInt(seconds) * 1_000_000_000n) / 1_000_000n);
}

function mark(
  object: ApiObject,
  endsMs: number,
  seconds: number | bigint,
  finalizers: readonly string[],
): DeletionPlan {
  const { finalizers: _old, ...rest } = object.metadata ?? {};
  const { generation = 0 } = rest;
  const metadata: ObjectMeta = {
    ...rest,
    deletionTimestamp: rfc3339(endsMs),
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

/** The finalizers with the one that asks the garbage collector for the propagation; `present` itself if it fits. */
function finalizersAfter(
  present: readonly string[],
  { defaultDeletion }: Strategy,
  propagation: Propagation | undefined,
): readonly string[] {
  const isForGarbageCollector = (finalizer: string): boolean => finalizer === ORPHAN || finalizer === FOREGROUND;
  const earlier = present.find(isForGarbageCollector);
  const byDefault = earlier ?? (defaultDeletion === 'orphan' ? ORPHAN : undefined);
  const requested = propagation === undefined ? byDefault : finalizerOf[propagation];
  const wanted = defaultDeletion === 'always background' ? undefined : requested;
  if (wanted === earlier) {
    return present;
  }
  const others = present.filter((finalizer) => !isForGarbageCollector(finalizer));
  return wanted === undefined ? others : [...others, wanted];
}

function isNamespace(object: ApiObject): boolean {
  return object.kind === 'Namespace' && object.apiVersion === 'v1';
}

function specFinalizers(object: ApiObject): readonly string[] {
  return isNamespace(object) ? ((object as { spec?: { finalizers?: readonly string[] } }).spec?.finalizers ?? []) : [];
}
