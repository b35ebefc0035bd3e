// Spares the search of all nodes when equal pods follow each other.
//
// The problem. The pods of one workload arrive together, and each would filter all nodes with the same result.
//
// The idea. Remember the nodes that fitted the last pod. If the next one has the same signature, choose among those.
// A pod whose place depends on other pods has no signature. With the default topology spread that is every pod, so
// only a profile without it has batches.
//
// The invariant. A pod is placed only on a node that passes all filters at that moment.
//
// Upstream: pkg/scheduler/framework/runtime/batch.go, and SignPod in framework.go.

import type { Profile } from './plugin.ts';
import type { PodInfo } from './pod-info.ts';

const AGE_MS_MAX = 500;

/** Why the remembered nodes were not used, or none were remembered. */
export type FlushReason =
  'pod_skipped' | 'pod_nominated' | 'pod_incompatible' | 'expired' | 'empty_list' | 'pod_not_batchable';

export interface BatchMetrics {
  attempted(result: 'no_hint' | 'hint_used' | 'hint_not_used'): void;
  flushed(reason: FlushReason): void;
}

/** One attempt, as a batch sees it. */
export interface Turn {
  /** Pods with equal signatures fit the same nodes. */
  readonly signature: string | undefined;
  readonly isNominated: boolean;
  /** Counts the attempts of all profiles. */
  readonly number: number;
  readonly nowMs: number;
}

/** Undefined if a plugin of the profile cannot treat the pod like another. */
export function signatureOf(pod: PodInfo, { filters, scores }: Profile): string | undefined {
  const refuses = (plugin: { isBatchable?(pod: PodInfo): boolean }): boolean => plugin.isBatchable?.(pod) === false;
  if (filters.some(refuses) || scores.some(({ plugin }) => refuses(plugin))) {
    return undefined;
  }
  // The cache keeps only the fields of the spec that scheduling reads.
  return JSON.stringify([pod.namespace, pod.labels, pod.pod.spec]);
}

/** The feasible nodes of a profile's last search. */
export class Batch {
  readonly #metrics: BatchMetrics;
  #searched: { readonly signature: string; readonly nodeNames: ReadonlySet<string>; readonly atMs: number } | undefined;
  #lastPlacedNumber = 0;

  constructor(metrics: BatchMetrics) {
    this.#metrics = metrics;
  }

  /** The nodes to try first; undefined if all must be searched. */
  hint(turn: Turn): ReadonlySet<string> | undefined {
    const obstacle = this.#obstacle(turn);
    if (obstacle !== undefined) {
      this.#metrics.flushed(obstacle);
      this.#searched = undefined;
    }
    if (this.#searched === undefined) {
      this.#metrics.attempted('no_hint');
    }
    return this.#searched?.nodeNames;
  }

  /** The pod was placed on a node of the hint. */
  hintUsed(turn: Turn): void {
    this.#lastPlacedNumber = turn.number;
    this.#metrics.attempted('hint_used');
  }

  /** @param feasible the nodes that a search has found for a pod that was placed */
  searched({ signature, number, nowMs }: Turn, count: number, feasible: () => ReadonlySet<string>): void {
    this.#lastPlacedNumber = number;
    if (this.#searched !== undefined) {
      this.#metrics.attempted('hint_not_used');
    }
    if (signature !== undefined && count > 1) {
      this.#searched = { signature, nodeNames: feasible(), atMs: nowMs };
      return;
    }
    this.#searched = undefined;
    this.#metrics.flushed(count > 1 ? 'pod_not_batchable' : 'empty_list');
  }

  #obstacle({ signature, isNominated, number, nowMs }: Turn): FlushReason | undefined {
    if (this.#searched === undefined) {
      return undefined;
    }
    if (number !== this.#lastPlacedNumber + 1) {
      return 'pod_skipped';
    }
    if (isNominated) {
      return 'pod_nominated';
    }
    if (signature !== this.#searched.signature) {
      return 'pod_incompatible';
    }
    return nowMs - this.#searched.atMs > AGE_MS_MAX ? 'expired' : undefined;
  }
}
