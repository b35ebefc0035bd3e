// What the objects behind a node's pods refer to: what its kubelet has to read (upstream's pod and volume visitors).
import type {
  Container,
  PersistentVolume,
  PersistentVolumeSpec,
  Pod,
  PodSpec,
  SecretReference,
  Volume,
} from '@wherry/api';

/** Secrets of the pod's own namespace. */
export function secretsOf({ spec }: Pod): ReadonlySet<string> {
  const names = [
    ...(spec?.imagePullSecrets ?? []).map(({ name }) => name),
    ...fromEnvironment(spec, 'secretRef', 'secretKeyRef'),
    ...(spec?.volumes ?? []).flatMap(secretsOfVolume),
  ];
  return named(names);
}

/** ConfigMaps of the pod's own namespace. */
export function configMapsOf({ spec }: Pod): ReadonlySet<string> {
  const inVolumes = (spec?.volumes ?? []).flatMap(({ configMap, projected }) => [
    configMap?.name,
    ...(projected?.sources ?? []).map((source) => source.configMap?.name),
  ]);
  return named([...fromEnvironment(spec, 'configMapRef', 'configMapKeyRef'), ...inVolumes]);
}

/** Claims that the pod names, and those that are made for its ephemeral volumes. */
export function volumeClaimsOf({ metadata, spec }: Pod): ReadonlySet<string> {
  return named(
    (spec?.volumes ?? []).map(({ name, ephemeral, persistentVolumeClaim }) =>
      ephemeral === undefined ? persistentVolumeClaim?.claimName : `${metadata?.name ?? ''}-${name}`,
    ),
  );
}

export function claimsVolume(pod: Pod, { spec }: PersistentVolume): boolean {
  const claim = spec?.claimRef;
  return (
    claim !== undefined && claim.namespace === pod.metadata?.namespace && volumeClaimsOf(pod).has(claim.name ?? '')
  );
}

/** Resource claims that the pod names, and those that were made for it. */
export function resourceClaimsOf({ spec, status }: Pod): ReadonlySet<string> {
  return named([
    ...(spec?.resourceClaims ?? []).map(({ resourceClaimName }) => resourceClaimName),
    ...(status?.resourceClaimStatuses ?? []).map(({ resourceClaimName }) => resourceClaimName),
    status?.extendedResourceClaimStatus?.resourceClaimName,
  ]);
}

/** Whether a kubelet needs the secret to mount the volume; what only controllers need does not count. */
export function volumeUsesSecret({ spec = {} }: PersistentVolume, namespace: string, name: string): boolean {
  return secretReferences(spec).some(
    (reference) => reference?.name === name && (reference.namespace || (spec.claimRef?.namespace ?? '')) === namespace,
  );
}

function secretReferences(spec: PersistentVolumeSpec): readonly (SecretReference | undefined)[] {
  const { azureFile, csi } = spec;
  const { secretName = '', secretNamespace = '' } = azureFile ?? {};
  return [
    ...withSecretRef(spec).map((source) => source?.secretRef),
    { name: secretName, namespace: secretNamespace },
    csi?.nodePublishSecretRef,
    csi?.nodeStageSecretRef,
    csi?.nodeExpandSecretRef,
  ];
}

function secretsOfVolume(volume: Volume): readonly (string | undefined)[] {
  return [
    volume.secret?.secretName,
    volume.azureFile?.secretName,
    volume.csi?.nodePublishSecretRef?.name,
    ...(volume.projected?.sources ?? []).map(({ secret }) => secret?.name),
    ...withSecretRef(volume).map((source) => source?.secretRef?.name),
  ];
}

interface WithSecretRef<T> {
  readonly secretRef?: T;
}

/** Kinds of volume that name their secret in the same way, in pods and in persistent volumes. */
function withSecretRef<T>(
  source: Readonly<
    Partial<Record<'cephfs' | 'cinder' | 'flexVolume' | 'iscsi' | 'rbd' | 'scaleIO' | 'storageos', WithSecretRef<T>>>
  >,
): readonly (WithSecretRef<T> | undefined)[] {
  const { cephfs, cinder, flexVolume, iscsi, rbd, scaleIO, storageos } = source;
  return [cephfs, cinder, flexVolume, iscsi, rbd, scaleIO, storageos];
}

function fromEnvironment(
  spec: PodSpec | undefined,
  whole: 'secretRef' | 'configMapRef',
  key: 'secretKeyRef' | 'configMapKeyRef',
): readonly (string | undefined)[] {
  const ephemeral = (spec?.ephemeralContainers ?? []) as readonly Container[];
  const containers = [...(spec?.containers ?? []), ...(spec?.initContainers ?? []), ...ephemeral];
  return containers.flatMap(({ env = [], envFrom = [] }) => [
    ...envFrom.map((source) => source[whole]?.name),
    ...env.map(({ valueFrom }) => valueFrom?.[key]?.name),
  ]);
}

function named(names: readonly (string | undefined)[]): ReadonlySet<string> {
  return new Set(names.filter((name): name is string => name !== undefined && name !== ''));
}
