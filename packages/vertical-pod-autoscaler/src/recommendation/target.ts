import type { Stored } from '@wherry/api';
import type { VerticalPodAutoscaler } from '../api/types.ts';

/** Identifies a target by kind and name. The apiVersion is ignored, because it can change. */
export function targetKey({ kind, name }: { readonly kind: string; readonly name: string }): string {
  return `${kind}/${name}`;
}

/**
 * The autoscaler that controls a target: the oldest, if several name it.
 * @param autoscalers of one namespace
 */
export function controllingAutoscaler(
  autoscalers: readonly Stored<VerticalPodAutoscaler>[],
  target: string,
): Stored<VerticalPodAutoscaler> | undefined {
  const ageKey = ({ metadata }: Stored) => `${metadata.creationTimestamp} ${metadata.name}`;
  return autoscalers
    .filter(({ spec }) => spec?.targetRef !== undefined && targetKey(spec.targetRef) === target)
    .reduce<Stored<VerticalPodAutoscaler> | undefined>(
      (first, next) => (first === undefined || ageKey(next) < ageKey(first) ? next : first),
      undefined,
    );
}
