// All pods of the node as one source: those of the API, and static ones, which show the status of their mirrors.
import type { Pod } from '@wherry/api';
import type { Change } from '@wherry/client';
import type { PodSource } from '../apiclient/pod-source.ts';
import { isMirrorPod } from '../podspec/pod-kind.ts';
import { withMirror } from './plan/static-pod.ts';
import type { StaticPods } from './static-pods.ts';

export class PodsOfNode implements PodSource {
  readonly #api: PodSource;
  readonly #statics: StaticPods;

  constructor(api: PodSource, statics: StaticPods) {
    this.#api = api;
    this.#statics = statics;
  }

  get(key: string): Pod | undefined {
    const shown = this.#api.get(key);
    const own = this.#statics.get(key);
    if (own !== undefined) return withMirror(own, shown);
    return shown !== undefined && isMirrorPod(shown) ? undefined : shown;
  }

  list(): Pod[] {
    const statics = this.#statics.list().map((pod) => {
      const key = `${pod.metadata?.namespace}/${pod.metadata?.name}`;
      return withMirror(pod, this.#api.get(key));
    });
    return [...this.#api.list().filter((pod) => !isMirrorPod(pod)), ...statics];
  }

  synced(signal?: AbortSignal): Promise<void> {
    return this.#api.synced(signal);
  }

  /** Static pods themselves are told of by `StaticPods`, which does not wait for the API. */
  onChange(handler: (change: Change<Pod>) => void): () => void {
    return this.#api.onChange((change) => {
      if (!isMirrorPod(change.object)) {
        handler(change);
        return;
      }
      const own = this.#statics.get(change.key);
      if (own === undefined || change.kind === 'deleted') return;
      handler({ kind: 'updated', key: change.key, object: withMirror(own, change.object), previous: undefined });
    });
  }
}
