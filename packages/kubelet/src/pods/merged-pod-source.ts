// Merges API pods and static pods into one source. A static pod carries its mirror's status, and mirrors are hidden.
import { type BoundPod, objectKey } from '@wherry/api';
import type { Change } from '@wherry/client';
import type { PodSource } from '../apiclient/pod-source.ts';
import { isMirrorPod } from '../podspec/pod-kind.ts';
import { isMirrorOf, withMirror } from './plan/static-pod.ts';
import type { StaticPods } from './static-pods.ts';

export class MergedPodSource implements PodSource {
  readonly #api: PodSource;
  readonly #statics: StaticPods;

  constructor(api: PodSource, statics: StaticPods) {
    this.#api = api;
    this.#statics = statics;
  }

  get(key: string): BoundPod | undefined {
    const apiPod = this.#api.get(key);
    const staticPod = this.#statics.get(key);
    if (staticPod !== undefined) {
      return withMirror(staticPod, apiPod);
    }
    return apiPod !== undefined && isMirrorPod(apiPod) ? undefined : apiPod;
  }

  list(): BoundPod[] {
    const statics = this.#statics.list().map((pod) => withMirror(pod, this.#api.get(objectKey(pod))));
    return [...this.#api.list().filter((pod) => !isMirrorPod(pod)), ...statics];
  }

  /** For a static pod, the UID of its mirror, if it has one. */
  uidInApi(key: string, uid: string): string | undefined {
    const staticPod = this.#statics.get(key);
    if (staticPod === undefined) {
      return uid;
    }
    const mirror = this.#api.get(key);
    return mirror !== undefined && isMirrorOf(mirror, staticPod) ? mirror.metadata.uid : undefined;
  }

  synced(signal?: AbortSignal): Promise<void> {
    return this.#api.synced(signal);
  }

  /** Changes of manifests come from `StaticPods`, which does not wait for the API server. */
  onChange(handler: (change: Change<BoundPod>) => void): () => void {
    return this.#api.onChange((change) => {
      if (!isMirrorPod(change.object)) {
        handler(change);
        return;
      }
      const staticPod = this.#statics.get(change.key);
      if (staticPod === undefined || change.kind === 'deleted') {
        return;
      }
      handler({ kind: 'updated', key: change.key, object: withMirror(staticPod, change.object), previous: undefined });
    });
  }
}
