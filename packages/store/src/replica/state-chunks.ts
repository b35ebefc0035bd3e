import type { Mvcc } from '../mvcc/mvcc.ts';
import { SnapshotSink } from '../mvcc/snapshot.ts';
import type { SlabFiles } from '../slabs/slab.ts';
import { ClusterState } from './cluster-state.ts';

/** Type byte of the cluster state's chunk. Types 1 and 2 belong to `mvcc/snapshot.ts`. */
const CLUSTER = 3;

/** The first chunk of a snapshot. */
export function clusterChunk(cluster: ClusterState): Buffer {
  return Buffer.concat([Buffer.from([CLUSTER]), cluster.encode()]);
}

/** Builds the key-value and cluster state from a snapshot's chunks. */
export class StateSink {
  readonly #keys: SnapshotSink;
  #cluster: ClusterState | undefined;

  constructor(files?: SlabFiles) {
    this.#keys = new SnapshotSink(files);
  }

  /** @throws MalformedBytes */
  add(chunk: Buffer): void {
    if (chunk[0] === CLUSTER) {
      this.#cluster = ClusterState.decode(chunk.subarray(1));
    } else {
      this.#keys.add(chunk);
    }
  }

  /** Undefined if no chunk has it. */
  get cluster(): ClusterState | undefined {
    return this.#cluster;
  }

  /**
   * See `SnapshotSink.settle`.
   * @throws MalformedBytes
   */
  settle(): boolean {
    return this.#keys.settle();
  }

  /** Complete once `settle` has returned true. */
  get mvcc(): Mvcc {
    return this.#keys.mvcc;
  }
}
