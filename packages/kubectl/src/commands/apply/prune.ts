// Upstream: k8s.io/kubectl/pkg/cmd/apply/prune.go and pkg/util/prune.
import { type ApiObject, groupVersion } from '@wherry/api';
import { withoutUndefined } from '@wherry/formats';
import { CommandError } from '../../errors/command-error.ts';
import { LAST_APPLIED } from '../../objects/last-applied.ts';
import type { MappedObject } from '../../objects/manifest-mapping.ts';
import type { DiscoveredResource } from '../../session/discovery.ts';
import type { Session } from '../../session/session.ts';

const DEFAULT_ALLOWLIST = [
  ...['ConfigMap', 'Endpoints', 'PersistentVolumeClaim', 'Pod', 'ReplicationController', 'Secret', 'Service'].map(
    (kind) => `core/v1/${kind}`,
  ),
  'batch/v1/Job',
  'batch/v1/CronJob',
  'networking.k8s.io/v1/Ingress',
  ...['DaemonSet', 'Deployment', 'ReplicaSet', 'StatefulSet'].map((kind) => `apps/v1/${kind}`),
];
/** Pruned by default unless --namespace is given. */
const CLUSTER_ALLOWLIST = ['core/v1/Namespace', 'core/v1/PersistentVolume'];

/** Resolves --prune-allowlist, whose entries are `group/version/kind`. */
export async function prunedResources(
  session: Session,
  allowlist: readonly string[] | undefined,
): Promise<readonly DiscoveredResource[]> {
  const served = await session.discovery.all();
  const entries = allowlist ?? [...DEFAULT_ALLOWLIST, ...(session.namespaceGiven ? [] : CLUSTER_ALLOWLIST)];
  return entries.map((entry) => {
    const [group, version, kind, ...more] = entry.replace(/^core\//, '/').split('/');
    if (kind === undefined || more.length > 0) {
      throw new CommandError(`invalid GroupVersionKind format: ${entry}, please follow <group/version/kind>`);
    }
    const found = served.find((one) => one.group === group && one.version === version && one.kind === kind);
    if (found !== undefined) {
      return found;
    }
    throw new CommandError(`no matches for kind "${kind}" in version "${group === '' ? '' : `${group}/`}${version}"`);
  });
}

/** The objects that were applied before, match the selector and are not among `kept`, in the namespaces of `kept`. */
export async function* prunable(
  session: Session,
  resources: readonly DiscoveredResource[],
  kept: readonly MappedObject[],
  labelSelector: string | undefined,
): AsyncGenerator<MappedObject> {
  const keyOf = ({ resource, namespace, object }: MappedObject): string =>
    [resource.group, resource.kind, namespace, object.metadata?.name].join('/');
  const keys = new Set(kept.map(keyOf));
  const namespaces = new Set(kept.flatMap(({ namespace }) => namespace ?? []));
  for (const namespace of [...namespaces, undefined]) {
    for (const resource of resources.filter(({ namespaced }) => namespaced === (namespace !== undefined))) {
      const { items } = await session.client.list(resource, withoutUndefined({ namespace, labelSelector }));
      for (const item of items) {
        const object: ApiObject = { apiVersion: groupVersion(resource), kind: resource.kind, ...item };
        const found = { resource, namespace, object };
        if (object.metadata?.annotations?.[LAST_APPLIED] !== undefined && !keys.has(keyOf(found))) {
          yield found;
        }
      }
    }
  }
}
