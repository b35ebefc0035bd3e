// Upstream: NewInformerSyncHealthz in k8s.io/apiserver/pkg/server/healthz.

import { type Resource, resources } from '@wherry/api';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { WatchCache } from '../cache/watch-cache.ts';
import { wholeCacheFailure } from '../registry/cache-readiness.ts';
import type { FillFailure } from '../registry/context.ts';

/** When the watch cache counts as filled. */
export interface CacheReadiness {
  /** The failure of the check `informer-sync` of /readyz. */
  unsynced(watchCache: WatchCache, reader: ObjectReader): string | undefined;
  /** Whether the post-start hook with this check cannot finish. */
  isHookBlocked(reader: ObjectReader, check: string): boolean;
  readonly fillFailure: FillFailure;
}

const NOT_WATCHING = 'the watch on the store does not run';

/** Upstream's way: one object that cannot be read or converted keeps its whole resource's cache from serving. */
export const whenWhole: CacheReadiness = {
  unsynced: ({ hasLoaded }, reader) => (hasLoaded ? unsyncedInformers(reader) : NOT_WATCHING),
  isHookBlocked,
  fillFailure: wholeCacheFailure,
};

/** The mitigation `cache-without-quorum`: the cache serves what it can read. */
export const whileWatching: CacheReadiness = {
  unsynced: ({ live }) => (live ? undefined : NOT_WATCHING),
  isHookBlocked: () => false,
  fillFailure: () => undefined,
};

/** What kube-apiserver's authentication, authorization and admission read through shared informers. */
const informed = [
  resources.clusterrolebindings,
  resources.clusterroles,
  resources.endpointslices,
  resources.flowschemas,
  resources.ingressclasses,
  resources.ipaddresses,
  resources.limitranges,
  resources.mutatingwebhookconfigurations,
  resources.namespaces,
  resources.nodes,
  resources.persistentvolumes,
  resources.pods,
  resources.priorityclasses,
  resources.prioritylevelconfigurations,
  resources.resourcequotas,
  resources.resourceslices,
  resources.rolebindings,
  resources.roles,
  resources.runtimeclasses,
  resources.secrets,
  resources.serviceaccounts,
  resources.servicecidrs,
  resources.services,
  resources.storageclasses,
  resources.validatingadmissionpolicies,
  resources.validatingadmissionpolicybindings,
  resources.validatingwebhookconfigurations,
  resources.volumeattachments,
];

/** An informer never syncs while its resource has an object that has been unreadable since the server's start. */
function unsyncedInformers(reader: ObjectReader): string | undefined {
  const unsynced = informed.filter((resource) => reader.find(resource)?.unreadable.findNeverRead() !== undefined);
  if (unsynced.length === 0) {
    return undefined;
  }
  const types = unsynced.map(({ version, kind }) => `*${version}.${kind}`);
  return `${types.length} informers not started yet: [${types.join(' ')}]`;
}

/** What post-start hooks list before they finish, by the names of their checks. */
const listedByHooks = new Map<string, readonly Resource[]>([
  ['poststarthook/bootstrap-controller', [resources.services]],
  [
    'poststarthook/start-service-ip-repair-controllers',
    [resources.services, resources.ipaddresses, resources.servicecidrs],
  ],
  ['poststarthook/rbac/bootstrap-roles', [resources.clusterroles, resources.clusterrolebindings]],
  ['poststarthook/crd-informer-synced', [resources.customresourcedefinitions]],
  ['poststarthook/storage-readiness', Object.values(resources)],
]);

/** Whether the hook waits for a resource that has been unreadable since the server's start. */
function isHookBlocked(reader: ObjectReader, check: string): boolean {
  return (listedByHooks.get(check) ?? []).some((resource) => reader.find(resource)?.unreadable.findNeverRead());
}
