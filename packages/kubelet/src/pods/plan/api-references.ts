// The API objects that a pod needs. A static pod may need none, since it must run without the API server.
// Upstream: pkg/api/pod/util.go, HasAPIObjectReference.
import type { Pod, Volume } from '@wherry/api';
import { everyContainer } from '../../podspec/pod-containers.ts';

/** The first resource that the pod refers to, in upstream's words; undefined if there is none. */
export function referencedResource(pod: Pod): string | undefined {
  const { serviceAccountName, imagePullSecrets = [], resourceClaims = [], volumes = [] } = pod.spec ?? {};
  const envFrom = everyContainer(pod).flatMap((container) => container.envFrom ?? []);
  const values = everyContainer(pod).flatMap(({ env = [] }) => env.flatMap(({ valueFrom }) => valueFrom ?? []));
  if (serviceAccountName) {
    return 'serviceaccounts';
  }
  if (imagePullSecrets.length > 0) {
    return 'secrets';
  }
  if (envFrom.some((from) => from.secretRef) || values.some((from) => from.secretKeyRef)) {
    return 'secrets';
  }
  if (envFrom.some((from) => from.configMapRef) || values.some((from) => from.configMapKeyRef)) {
    return 'configmaps';
  }
  if (resourceClaims.length > 0) {
    return 'resourceclaims';
  }
  return volumes.map(resourceOfVolume).find((resource) => resource !== undefined);
}

function resourceOfVolume(volume: Volume): string | undefined {
  const sources = volume.projected?.sources ?? [];
  if (volume.secret || sources.some((source) => source.secret)) {
    return 'secrets';
  }
  if (volume.configMap || sources.some((source) => source.configMap)) {
    return 'configmaps';
  }
  if (volume.csi) {
    return 'csidrivers (via CSI volumes)';
  }
  if (volume.persistentVolumeClaim) {
    return 'persistentvolumeclaims';
  }
  if (volume.ephemeral) {
    return 'persistentvolumeclaims (via ephemeral volumes)';
  }
  if (sources.some((source) => source.serviceAccountToken)) {
    return 'serviceaccounts (via projected volumes)';
  }
  if (sources.some((source) => source.clusterTrustBundle)) {
    return 'clustertrustbundles';
  }
  return sources.some((source) => source.podCertificate) ? 'podcertificates' : undefined;
}
