import type { ApiObject, ObjectMeta } from '@wherry/api';
import { nextInt64 } from '@wherry/formats';
import type { Strategy } from '@wherry/kinds';

export type Propagation = 'Orphan' | 'Background' | 'Foreground';

export interface DeletionRequest {
  readonly gracePeriodSeconds: number | bigint | undefined;
  readonly propagation: Propagation | undefined;
}

/** What a DELETE does to an object. */
export type DeletionPlan =
  | { readonly kind: 'remove' }
  /** Deletion has begun: something must happen before the object goes. */
  | { readonly kind: 'mark'; readonly object: ApiObject }
  /** It had begun already, and nothing changes. */
  | { readonly kind: 'keep' };

const ORPHAN = 'orphan';
const FOREGROUND = 'foregroundDeletion';

/** Upstream's BeforeDelete and finalizer rules, as a decision. `now` is RFC 3339, `nowMs` the same instant. */
export function planDeletion(
  object: ApiObject,
  strategy: Strategy,
  request: DeletionRequest,
  nowMs: number,
  rfc3339: (ms: number) => string,
): DeletionPlan {
  const metadata = object.metadata ?? {};
  if (strategy.markForDeletion !== undefined && metadata.deletionTimestamp === undefined) {
    return { kind: 'mark', object: strategy.markForDeletion(object, rfc3339(nowMs)) };
  }
  // A namespace's contents go first in any case.
  const propagation = specFinalizers(object).length > 0 ? undefined : request.propagation;
  const finalizers = finalizersAfter(metadata.finalizers ?? [], strategy, propagation);
  const changed = !sameList(finalizers, metadata.finalizers ?? []);
  if (strategy.gracefulDeletion !== undefined) {
    const seconds = graceLeft(object, strategy.gracefulDeletion, request.gracePeriodSeconds);
    return seconds === undefined ? { kind: 'keep' } : planGraceful(object, seconds, finalizers, nowMs, rfc3339);
  }
  const blocked = finalizers.length > 0 || specFinalizers(object).length > 0;
  if (!blocked) {
    return { kind: 'remove' };
  }
  if (metadata.deletionTimestamp !== undefined && !changed) {
    return { kind: 'keep' };
  }
  const marked = mark(
    object,
    metadata.deletionTimestamp ?? rfc3339(nowMs),
    0,
    finalizers,
    metadata.deletionTimestamp === undefined,
  );
  return { kind: 'mark', object: marked };
}

/** Undefined: one still waits, and this request changes nothing of it. The wait can only be shortened. */
function graceLeft(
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
  rfc3339: (ms: number) => string,
): DeletionPlan {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = object.metadata ?? {};
  if (seconds === 0 && finalizers.length === 0) {
    return { kind: 'remove' };
  }
  const begins = deletionTimestamp === undefined;
  // Counted from when it began.
  const beganMs = begins ? nowMs : Date.parse(deletionTimestamp) - durationMs(deletionGracePeriodSeconds);
  return { kind: 'mark', object: mark(object, rfc3339(beganMs + durationMs(seconds)), seconds, finalizers, begins) };
}

/** Go's time.Duration wraps around at 292 years, so any int64 gives a time that can be written. */
function durationMs(seconds: number | bigint): number {
  return Number(BigInt.asIntN(64, BigInt(seconds) * 1_000_000_000n) / 1_000_000n);
}

function mark(
  object: ApiObject,
  deletionTimestamp: string,
  seconds: number | bigint,
  finalizers: readonly string[],
  begins: boolean,
): ApiObject {
  const { finalizers: _old, ...rest } = object.metadata ?? {};
  const generation = rest.generation;
  const metadata: ObjectMeta = {
    ...rest,
    deletionTimestamp,
    // Namespaces are ended by their controller; no period applies.
    ...(isNamespace(object) ? {} : { deletionGracePeriodSeconds: seconds }),
    ...(finalizers.length === 0 ? {} : { finalizers }),
    ...(begins && generation !== undefined && generation > 0 ? { generation: nextInt64(generation) as number } : {}),
  };
  return withPhase({ ...object, metadata });
}

/** A namespace says by its phase that it is going. */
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
  if (propagation === undefined) {
    const decided = present.includes(ORPHAN) || present.includes(FOREGROUND);
    return !decided && strategy.defaultDeletion === 'orphan' ? [...present, ORPHAN] : present;
  }
  const others = present.filter((finalizer) => finalizer !== ORPHAN && finalizer !== FOREGROUND);
  switch (propagation) {
    case 'Orphan':
      return [...others, ORPHAN];
    case 'Foreground':
      return [...others, FOREGROUND];
    case 'Background':
      return others;
  }
}

function sameList(left: readonly string[], right: readonly string[]): boolean {
  return left.length === right.length && left.every((item, index) => item === right[index]);
}

function isNamespace(object: ApiObject): boolean {
  return object.kind === 'Namespace' && object.apiVersion === 'v1';
}

function specFinalizers(object: ApiObject): readonly string[] {
  return isNamespace(object) ? ((object as { spec?: { finalizers?: readonly string[] } }).spec?.finalizers ?? []) : [];
}
