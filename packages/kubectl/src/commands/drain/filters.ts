// Upstream: k8s.io/kubectl/pkg/drain/filters.go.
import { controllerOf, isPodTerminal, type Pod } from '@wherry/api';

export interface DrainOptions {
  readonly ignoreDaemonSets: boolean;
  readonly deleteEmptyDirData: boolean;
  readonly force: boolean;
  /** Skip pods that have been terminating for longer than this; 0 skips none. */
  readonly skipWaitSeconds: number;
  readonly nowMs: number;
  /** Whether the pod's controller still exists. */
  readonly ownerExists: (pod: Pod) => boolean;
}

export type PodDeleteStatus =
  | { readonly kind: 'evict'; readonly warning?: string }
  | { readonly kind: 'leave'; readonly warning?: string }
  /** The reason is kubectl's message, `cannot delete …`. */
  | { readonly kind: 'refuse'; readonly reason: string };

const MIRROR = 'kubernetes.io/config.mirror';

/** Decides whether a drain evicts a pod, skips it, or fails because of it. */
export function podDeleteStatus(pod: Pod, options: DrainOptions): PodDeleteStatus {
  const { metadata, spec } = pod;
  const isFinished = isPodTerminal(pod);
  if (metadata?.annotations?.[MIRROR] !== undefined) {
    return { kind: 'leave' };
  }
  const owner = controllerOf(metadata);
  if (owner?.kind === 'DaemonSet' && !isFinished) {
    if (!options.ownerExists(pod)) {
      return options.force
        ? { kind: 'evict', warning: 'deleting Pods that declare no controller' }
        : { kind: 'refuse', reason: 'cannot delete Pods declare no controller (use --force to override)' };
    }
    return options.ignoreDaemonSets
      ? { kind: 'leave', warning: 'ignoring DaemonSet-managed Pods' }
      : { kind: 'refuse', reason: 'cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore)' };
  }
  if (isTerminatingTooLong(pod, options)) {
    return { kind: 'leave' };
  }
  const hasLocalData = spec?.volumes?.some(({ emptyDir }) => emptyDir !== undefined) === true && !isFinished;
  if (hasLocalData && !options.deleteEmptyDirData) {
    return { kind: 'refuse', reason: 'cannot delete Pods with local storage (use --delete-emptydir-data to override)' };
  }
  const localWarning = hasLocalData ? { warning: 'deleting Pods with local storage' } : {};
  if (owner === undefined && !isFinished) {
    if (!options.force) {
      return { kind: 'refuse', reason: 'cannot delete Pods that declare no controller (use --force to override)' };
    }
    return { kind: 'evict', warning: 'deleting Pods that declare no controller' };
  }
  return { kind: 'evict', ...localWarning };
}

/** Whether --skip-wait-for-delete-timeout applies to the pod. */
export function isTerminatingTooLong(
  { metadata }: Pod,
  { skipWaitSeconds, nowMs }: Pick<DrainOptions, 'skipWaitSeconds' | 'nowMs'>,
): boolean {
  if (metadata?.deletionTimestamp === undefined || skipWaitSeconds <= 0) {
    return false;
  }
  return (nowMs - Date.parse(metadata.deletionTimestamp)) / 1000 > skipWaitSeconds;
}
