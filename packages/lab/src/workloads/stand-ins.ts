// The objects that workloads need, and that a real cluster would have had beside the manifests.
import type { ApiObject, PersistentVolumeClaim, PodSpec, StatefulSet } from '@wherry/api';
import { isObject, omit } from '@wherry/formats';
import { labelOf } from '../steps/workload-of.ts';
import type { Assumptions } from './assumptions.ts';
import { templateOf } from './pod-templates.ts';
import { ZONAL_DRIVER, zonalClass } from './zonal-disks.ts';

const LOCAL_PATH = { provisioner: 'wherry.io/local-path', volumeBindingMode: 'WaitForFirstConsumer' };
/** A `hostPath` would be each node's own. The provisioner also removes the files with their claim. */
const SHARED_PATH = { ...LOCAL_PATH, parameters: { sharedFileSystem: 'true' } };
const SHARED_CLASS = 'wherry-lab-shared';
const ZONAL =
  "These have a cloud's disks, which move within their zone, and take no time to attach. With volumes=local they would stay on their node";
const MISSING = 'Made up, because the manifests need them and lack them';

const objectOf = (
  apiVersion: string,
  kind: string,
  name: string,
  namespace?: string,
  rest: object = {},
): ApiObject => ({
  apiVersion,
  kind,
  metadata: { name, ...(namespace !== undefined && { namespace }) },
  ...rest,
});

/**
 * Changes claims and StorageClasses in place.
 * @param makesUpData whether missing Secrets and ConfigMaps are made up. No container may then read them
 */
export function standInsFor(
  objects: readonly ApiObject[],
  makesUpData: boolean,
  volumeKind: 'zonal' | 'local',
  notes: Assumptions,
): readonly ApiObject[] {
  const given = new Set(objects.map((object) => labelOf(object.kind, object)));
  const made = new Map<string, ApiObject & { data?: object }>();
  const need = (object: ApiObject & { data?: object }, note?: string): void => {
    const label = labelOf(object.kind, object);
    if (!given.has(label)) {
      const data = object.data && { data: { ...made.get(label)?.data, ...object.data } };
      made.set(label, { ...object, ...data });
      if (note !== undefined) {
        notes.add(note, label);
      }
    }
  };

  for (const object of objects) {
    const namespace = object.metadata?.namespace;
    const spec = templateOf(object)?.spec;
    if (namespace !== undefined) {
      need(objectOf('v1', 'Namespace', namespace));
    }
    if (spec === undefined) {
      continue;
    }
    const { serviceAccount, serviceAccountName = serviceAccount, priorityClassName, volumes } = spec;
    const account = serviceAccountName || 'default';
    need(objectOf('v1', 'ServiceAccount', account, namespace), account === 'default' ? undefined : MISSING);
    if (priorityClassName && !priorityClassName.startsWith('system-')) {
      need(objectOf('scheduling.k8s.io/v1', 'PriorityClass', priorityClassName, undefined, { value: 0 }), MISSING);
    }
    const templates = (object as StatefulSet).spec?.volumeClaimTemplates?.map(({ metadata }) => metadata?.name) ?? [];
    for (const { name, persistentVolumeClaim: claim } of volumes ?? []) {
      const asked = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
      if (claim && !templates.includes(name)) {
        need(objectOf('v1', 'PersistentVolumeClaim', claim.claimName, namespace, { spec: asked }), MISSING);
      }
    }
    for (const { kind, name, keys } of makesUpData ? dataReferences(spec) : []) {
      const data = Object.fromEntries(keys.map((key) => [key, '']));
      if (name !== 'kube-root-ca.crt') {
        need(objectOf('v1', kind, name, namespace, { data }), MISSING);
      }
    }
  }
  for (const object of storageFor([...objects, ...made.values()], volumeKind, notes)) {
    need(object);
  }
  return [...made.values()];
}

/** The Secrets and ConfigMaps without which the pod does not start. */
function dataReferences(part: PodSpec | unknown): readonly { kind: string; name: string; keys: readonly string[] }[] {
  const entries = isObject(part) || Array.isArray(part) ? Object.entries(part) : [];
  return entries.flatMap(([field, value]) => {
    const source = /^(secret|configMap)(KeyRef|Ref)?$/.exec(field)?.[1];
    if (source === undefined || !isObject(value)) {
      return dataReferences(value);
    }
    const { secretName, name = secretName, key, items, optional } = value;
    const keys = [key, ...(Array.isArray(items) ? items.map((item) => item?.key) : [])];
    const kind = source === 'secret' ? 'Secret' : 'ConfigMap';
    return optional === true || typeof name !== 'string'
      ? []
      : { kind, name, keys: keys.filter((each) => typeof each === 'string') };
  });
}

/** A claim for one node gets a disk of its zone, or a folder of that node. One for many nodes gets a volume that all of them reach. */
function storageFor(
  objects: readonly ApiObject[],
  volumeKind: 'zonal' | 'local',
  notes: Assumptions,
): readonly ApiObject[] {
  const volumes = objects.filter(({ kind }) => kind === 'PersistentVolume') as readonly PersistentVolumeClaim[];
  for (const each of objects.filter(({ kind }) => kind === 'StorageClass')) {
    Object.assign(each, LOCAL_PATH, { parameters: {}, allowedTopologies: [] });
  }
  return objects.flatMap((object) => {
    const isClaim = object.kind === 'PersistentVolumeClaim';
    const claims = isClaim ? [object as PersistentVolumeClaim] : claimTemplatesOf(object);
    return claims.flatMap((claim) => {
      const { volumeName, storageClassName, accessModes } = claim.spec ?? {};
      const isGiven = ({ metadata, spec }: PersistentVolumeClaim) =>
        metadata?.name === volumeName ||
        (storageClassName !== undefined && spec?.storageClassName === storageClassName);
      if (volumes.some(isGiven)) {
        notes.add("These have the manifests' own volumes, which need no detach", labelOf(object.kind, object));
        return [];
      }
      const spec = omit(claim.spec ?? {}, 'volumeName', 'selector', 'dataSource', 'dataSourceRef', 'storageClassName');
      if (isClaim && accessModes?.some((mode) => mode.endsWith('Many'))) {
        Object.assign(claim, { spec: { ...spec, storageClassName: SHARED_CLASS } });
        notes.add('Every node reaches the volumes of', labelOf(object.kind, object));
        return objectOf('storage.k8s.io/v1', 'StorageClass', SHARED_CLASS, undefined, SHARED_PATH);
      }
      if (!isClaim) {
        // An old annotation may name a class too.
        Object.assign(claim.metadata ?? {}, { annotations: undefined });
      }
      if (volumeKind === 'zonal') {
        const mode = accessModes?.includes('ReadWriteOncePod') ? 'ReadWriteOncePod' : 'ReadWriteOnce';
        Object.assign(claim, { spec: { ...spec, accessModes: [mode], storageClassName: ZONAL_DRIVER } });
        notes.add(ZONAL, labelOf(object.kind, object));
        return zonalClass;
      }
      Object.assign(claim, {
        spec: { ...spec, accessModes: ['ReadWriteOnce'], ...(storageClassName && { storageClassName }) },
      });
      notes.add(
        'These have volumes on the disk of a node, so their pods cannot move as they might with network storage',
        labelOf(object.kind, object),
      );
      return storageClassName
        ? objectOf('storage.k8s.io/v1', 'StorageClass', storageClassName, undefined, LOCAL_PATH)
        : [];
    });
  });
}

function claimTemplatesOf(object: ApiObject): readonly PersistentVolumeClaim[] {
  const volumes = templateOf(object)?.spec?.volumes ?? [];
  const ephemeral = volumes.flatMap((volume) => volume.ephemeral?.volumeClaimTemplate ?? []);
  return [...((object as StatefulSet).spec?.volumeClaimTemplates ?? []), ...ephemeral];
}
