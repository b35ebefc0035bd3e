// Stores the last two readings of each node. Upstream: kubernetes-sigs/metrics-server, pkg/storage.
import type { NodePoints } from './points.ts';
import { type MeasuredUsage, type PodUsage, podUsage, usageBetween } from './usage.ts';

interface Reading {
  readonly last: NodePoints;
  readonly before: NodePoints | undefined;
  readonly takenAtMs: number;
}

/** A node's readings expire after this many rounds without a successful scrape. */
const ROUNDS_MAX = 3;

export class Readings {
  readonly #resolutionMs: number;
  readonly #byNode = new Map<string, Reading>();

  constructor(resolutionMs: number) {
    this.#resolutionMs = resolutionMs;
  }

  /** The number of nodes with readings. */
  get size(): number {
    return this.#byNode.size;
  }

  add(node: string, last: NodePoints, takenAtMs: number): void {
    const known = this.#byNode.get(node);
    // A repeated reading must not replace the previous one, or the window would be empty.
    const isNew = last.node === undefined || last.node.atMs !== known?.last.node?.atMs;
    this.#byNode.set(node, { last, before: isNew ? known?.last : known?.before, takenAtMs });
  }

  hasRates(node: string): boolean {
    return this.#byNode.get(node)?.before !== undefined;
  }

  /** Drops the readings of deleted nodes, and expired ones. */
  keepOnly(nodes: ReadonlySet<string>, nowMs: number): void {
    for (const [name, { takenAtMs }] of this.#byNode) {
      const isExpired = nowMs - takenAtMs > ROUNDS_MAX * this.#resolutionMs;
      if (isExpired || !nodes.has(name)) {
        this.#byNode.delete(name);
      }
    }
  }

  node(name: string): MeasuredUsage | undefined {
    const { last, before } = this.#byNode.get(name) ?? {};
    return last?.node === undefined || before?.node === undefined ? undefined : usageBetween(before.node, last.node);
  }

  /** @param key `namespace/name` */
  pod(node: string, key: string): PodUsage | undefined {
    const { last, before } = this.#byNode.get(node) ?? {};
    const points = last?.pods.get(key);
    return points === undefined ? undefined : podUsage(before?.pods.get(key), points, this.#resolutionMs);
  }
}
