import { isPodTerminal, type Pod } from '@wherry/api';

/** The outcome of one pass that deletes a namespace's content. */
export interface DeletionResult {
  /** Group versions that could not be discovered. */
  readonly discoveryFailures: readonly string[];
  readonly deletionFailures: readonly string[];
  /** Remaining objects, by `resource.group`. */
  readonly remaining: ReadonlyMap<string, number>;
  /** Remaining objects, by finalizer. */
  readonly finalizers: ReadonlyMap<string, number>;
  /** The `graceEstimate` of the pods, if some remain. */
  readonly graceSeconds: number;
  /** Upstream's conditions name no remaining content while pods remain. So they do not change, and queue nothing. */
  readonly hidesRemaining?: boolean;
}

/**
 * Upstream's estimateGracefulTermination: the longest grace period of a pod that has not ended, or 0 once that has passed
 * since the namespace's deletion.
 */
export function graceEstimate(pods: readonly Pod[], deletedForMs: number): number {
  let seconds = 0;
  for (const pod of pods) {
    if (!isPodTerminal(pod)) {
      seconds = Math.max(seconds, Number(pod.spec?.terminationGracePeriodSeconds ?? 0));
    }
  }
  return deletedForMs >= seconds * 1000 ? 0 : seconds;
}

/** `pods.`, `deployments.apps`: how upstream's conditions name a resource. */
export function groupResource(of: { readonly resource: string; readonly group: string }): string {
  return `${of.resource}.${of.group}`;
}
