// Upstream: pkg/scheduler/backend/queue/nominator.go.
import { firstRefusal, type PreparedFilters, prepareFilters } from './cycle.ts';
import type { ClusterView, FilterPlugin, Refusal } from './plugin.ts';
import type { PodInfo } from './pod-info.ts';

/**
 * Pods nominated to a node by preemption. Pods of equal or lower priority are filtered as if the nominated pods already
 * ran there, so that they cannot take the freed resources.
 */
export class Nominations {
  readonly #nodeOf = new Map<string, string>();
  readonly #byNode = new Map<string, Map<string, PodInfo>>();

  set(pod: PodInfo, nodeName: string): void {
    this.delete(pod.key);
    this.#nodeOf.set(pod.key, nodeName);
    const pods = this.#byNode.get(nodeName) ?? new Map<string, PodInfo>();
    this.#byNode.set(nodeName, pods.set(pod.key, pod));
  }

  nodeOf(key: string): string | undefined {
    return this.#nodeOf.get(key);
  }

  /** @returns the pod, if it was nominated */
  delete(key: string): PodInfo | undefined {
    const nodeName = this.#nodeOf.get(key);
    if (nodeName === undefined) {
      return undefined;
    }
    this.#nodeOf.delete(key);
    const pods = this.#byNode.get(nodeName);
    const pod = pods?.get(key);
    pods?.delete(key);
    if (pods?.size === 0) {
      this.#byNode.delete(nodeName);
    }
    return pod;
  }

  /** The pods nominated to a node with a priority lower than `priority`. */
  lowerPriorityAt(nodeName: string, priority: number): readonly PodInfo[] {
    return [...(this.#byNode.get(nodeName)?.values() ?? [])].filter((pod) => pod.priority < priority);
  }

  /**
   * Filters a node both without and with its nominated pods: they may never arrive, so affinity must not depend on
   * them.
   */
  check(
    pod: PodInfo,
    row: number,
    prepared: PreparedFilters,
    filters: readonly FilterPlugin[],
    view: ClusterView,
  ): Refusal | undefined {
    const plain = firstRefusal(prepared.checks, row);
    if (plain !== undefined || this.#byNode.size === 0) {
      return plain;
    }
    const name = view.table.names[row] ?? '';
    const nominated = this.#byNode.get(name);
    if (nominated === undefined) {
      return undefined;
    }
    const competing = [...nominated.values()].filter(
      ({ key, priority }) => key !== pod.key && priority >= pod.priority,
    );
    if (competing.length === 0) {
      return undefined;
    }
    for (const other of competing) {
      view.table.addPod(other, name);
    }
    const refusal = firstRefusal(prepareFilters(pod, filters, view).checks, row);
    for (const other of competing) {
      view.table.removePod(other.key, name);
    }
    return refusal;
  }
}
