import type { VerticalPodAutoscaler } from '../api/types.ts';

/** A controller as autoscalers name their targets: kind and name, for versions and groups come and go. */
export function targetKey({ kind, name }: { readonly kind: string; readonly name: string }): string {
  return `${kind}/${name}`;
}

/** Of several autoscalers with one target the oldest is in charge. @param autoscalers of one namespace */
export function inCharge(
  autoscalers: readonly VerticalPodAutoscaler[],
  target: string,
): VerticalPodAutoscaler | undefined {
  const ageKey = ({ metadata }: VerticalPodAutoscaler) => `${metadata?.creationTimestamp} ${metadata?.name}`;
  return autoscalers
    .filter(({ spec }) => spec?.targetRef !== undefined && targetKey(spec.targetRef) === target)
    .reduce<VerticalPodAutoscaler | undefined>(
      (first, next) => (first === undefined || ageKey(next) < ageKey(first) ? next : first),
      undefined,
    );
}
