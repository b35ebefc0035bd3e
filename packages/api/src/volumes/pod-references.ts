// The objects that a pod or volume references, which its kubelet has to read.
// Upstream: pkg/api/pod/util.go, VisitPodSecretNames.
import type {
  Container,
  PersistentVolume,
  PersistentVolumeSpec,
  Pod,
  PodSpec,
  SecretReference,
  Volume,
} from '../generated/types.ts';
import { claimNameOf } from './claims.ts';

/** Names of Secrets in the pod's namespace. */
export function secretsOf({ spec }: Pod): ReadonlySet<string> {
  const names = [
    ...(spec?.imagePullSecrets ?? []).map(({ name }) => name),
    ...fromEnvironment(spec, 'secretRef', 'secretKeyRef'),
    ...(spec?.volumes ?? []).flatMap(secretsOfVolume),
  ];
  return nonEmpty(names);
}

/** Names of ConfigMaps in the pod's namespace. */
export function configMapsOf({ spec }: Pod): ReadonlySet<string> {
  const inVolumes = (spec?.volumes ?? []).flatMap(({ configMap, projected }) => [
    configMap?.name,
    ...(projected?.sources ?? []).map((source) => source.configMap?.name),
  ]);
  return nonEmpty([...fromEnvironment(spec, 'configMapRef', 'configMapKeyRef'), ...inVolumes]);
}

/** The PersistentVolumeClaims that the pod names, and those created for its ephemeral volumes. */
export function volumeClaimsOf(pod: Pod): ReadonlySet<string> {
  return nonEmpty((pod.spec?.volumes ?? []).map((volume) => claimNameOf(pod, volume)));
}

export function claimsVolume(pod: Pod, { spec }: PersistentVolume): boolean {
  const claim = spec?.claimRef;
  return (
    claim !== undefined && claim.namespace === pod.metadata?.namespace && volumeClaimsOf(pod).has(claim.name ?? '')
  );
}

/** The ResourceClaims that the pod names, and those created for it. */
export function resourceClaimsOf({ spec, status }: Pod): ReadonlySet<string> {
  return nonEmpty([
    ...(spec?.resourceClaims ?? []).map(({ resourceClaimName }) => resourceClaimName),
    ...(status?.resourceClaimStatuses ?? []).map(({ resourceClaimName }) => resourceClaimName),
    status?.extendedResourceClaimStatus?.resourceClaimName,
  ]);
}

/** Whether a kubelet needs the Secret to mount the volume. Secrets that only controllers use do not count. */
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

/** The volume sources that have a `secretRef` both in pods and in PersistentVolumes. */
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
  sourceField: 'secretRef' | 'configMapRef',
  key: 'secretKeyRef' | 'configMapKeyRef',
): readonly (string | undefined)[] {
  const ephemeral = (spec?.ephemeralContainers ?? []) as readonly Container[];
  const containers = [...(spec?.containers ?? []), ...(spec?.initContainers ?? []), ...ephemeral];
  return containers.flatMap(({ env = [], envFrom = [] }) => [
    ...envFrom.map((source) => source[sourceField]?.name),
    ...env.map(({ valueFrom }) => valueFrom?.[key]?.name),
  ]);
}

function nonEmpty(names: readonly (string | undefined)[]): ReadonlySet<string> {
  return new Set(names.filter((name): name is string => name !== undefined && name !== ''));
}
