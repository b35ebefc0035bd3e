// Splits one watch on all pods by node, so that each node sees a PodSource with only its own pods.
import { type BoundPod, objectKey } from '@wherry/api';
import type { Change, IndexFunction, Informer } from '@wherry/client';
import type { PodSource } from '../apiclient/pod-source.ts';

type Handler = (change: Change<BoundPod>) => void;

const BY_NODE = 'node';
const nodeOf = (pod: BoundPod): string => pod.spec?.nodeName ?? '';

/** The indexers that the shared informer must have. */
export const podIndexers: Readonly<Record<string, IndexFunction<BoundPod>>> = {
  [BY_NODE]: (pod) => (nodeOf(pod) === '' ? [] : [nodeOf(pod)]),
};

export class PodsByNode {
  readonly #pods: Informer<BoundPod>;
  readonly #handlers = new Map<string, Set<Handler>>();

  constructor(pods: Informer<BoundPod>) {
    this.#pods = pods;
    // A pod never moves to another node.
    pods.onChange((change) => {
      for (const handler of this.#handlers.get(nodeOf(change.object)) ?? []) {
        handler(change);
      }
    });
  }

  of(nodeName: string): PodSource {
    return {
      synced: (signal) => this.#pods.synced(signal),
      list: () => this.#pods.byIndex(BY_NODE, nodeName),
      get: (key) => {
        const pod = this.#pods.get(key);
        return pod !== undefined && nodeOf(pod) === nodeName ? pod : undefined;
      },
      onChange: (handler) => {
        const handlers = this.#handlers.get(nodeName) ?? new Set();
        this.#handlers.set(nodeName, handlers.add(handler));
        for (const object of this.#pods.byIndex(BY_NODE, nodeName)) {
          handler({ kind: 'added', key: objectKey(object), object, previous: undefined });
        }
        return () => {
          handlers.delete(handler);
        };
      },
    };
  }
}
