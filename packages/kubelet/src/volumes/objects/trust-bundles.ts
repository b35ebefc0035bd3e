// The cluster's trust bundles. As upstream, the kubelet watches them only once a pod has needed one.
import { type ClusterTrustBundle, resources, type Stored } from '@wherry/api';
import type { Informer, InformerFactory } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { waitAtMost } from '../../concurrency/deadline.ts';
import { VolumeError } from '../plan/volume-payload.ts';

/** How long a pod's volumes wait for the first list, before they fail and are tried again. */
const FIRST_LIST_MS_MAX = 5_000;

/** @returns a function that lists them, and throws a VolumeError while they are not known */
export function watchedTrustBundles(
  informers: InformerFactory,
  clock: Clock,
): () => Promise<readonly ClusterTrustBundle[]> {
  let bundles: Informer<Stored<ClusterTrustBundle>> | undefined;
  return async () => {
    bundles ??= informers.informer(resources.clustertrustbundles);
    await waitAtMost(clock, FIRST_LIST_MS_MAX, bundles.synced());
    if (!bundles.hasSynced) {
      throw new VolumeError('ClusterTrustBundle informer has not yet synced');
    }
    return bundles.list();
  };
}
