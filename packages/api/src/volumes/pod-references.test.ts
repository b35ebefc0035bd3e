import { describe, expect, it } from 'vitest';
import type { PersistentVolume, PersistentVolumeSpec, Pod, PodSpec, Volume } from '../generated/types.ts';
import { configMapsOf, resourceClaimsOf, secretsOf, volumeClaimsOf, volumeUsesSecret } from './pod-references.ts';

function pod(spec: Partial<PodSpec>, volume?: Omit<Volume, 'name'>): Pod {
  const volumes = volume === undefined ? [] : [{ name: 'v', ...volume }];
  return { metadata: { name: 'p', namespace: 'a' }, spec: { containers: [], volumes, ...spec } };
}

const container = (part: object) => ({ name: 'c', image: 'i', ...part });
const fromSecret = { envFrom: [{ secretRef: { name: 's' } }] };
const oneKey = { env: [{ name: 'E', valueFrom: { secretKeyRef: { name: 's', key: 'k' } } }] };

describe('a pod’s secrets', () => {
  it.each<[string, Pod]>([
    ['to pull images', pod({ imagePullSecrets: [{ name: 's' }] })],
    ['in the environment', pod({ containers: [container(fromSecret)] })],
    ['one key in the environment', pod({ initContainers: [container(oneKey)] })],
    ['in an ephemeral container', pod({ ephemeralContainers: [container(oneKey)] })],
    ['as a volume', pod({}, { secret: { secretName: 's' } })],
    ['in a projected volume', pod({}, { projected: { sources: [{ secret: { name: 's' } }] } })],
    ['of a CSI volume', pod({}, { csi: { driver: 'd', nodePublishSecretRef: { name: 's' } } })],
    ['of Azure', pod({}, { azureFile: { secretName: 's', shareName: 'x' } })],
    ['of another driver', pod({}, { flexVolume: { driver: 'd', secretRef: { name: 's' } } })],
  ])('%s', (_name, object) => expect([...secretsOf(object)]).toEqual(['s']));
});

it('a pod’s ConfigMaps are in volumes and the environment', () => {
  const sources = [{ configMap: { name: 'b' } }];
  const containers = [container({ envFrom: [{ configMapRef: { name: 'c' } }] })];
  const volumes = [
    { name: 'v', configMap: { name: 'a' } },
    { name: 'w', projected: { sources } },
  ];
  expect([...configMapsOf(pod({ containers, volumes }))].sort()).toEqual(['a', 'b', 'c']);
});

it('a pod’s claims are those that it names and those generated for it', () => {
  const volumes = [
    { name: 'v', persistentVolumeClaim: { claimName: 'a' } },
    { name: 'w', ephemeral: {} },
  ];
  expect([...volumeClaimsOf(pod({ volumes }))]).toEqual(['a', 'p-w']);
  const status = {
    resourceClaimStatuses: [{ name: 'x', resourceClaimName: 'b' }, { name: 'y' }],
    extendedResourceClaimStatus: { resourceClaimName: 'c', requestMappings: [] },
  };
  const claims = { ...pod({ resourceClaims: [{ name: 'r', resourceClaimName: 'a' }] }), status };
  expect([...resourceClaimsOf(claims)]).toEqual(['a', 'b', 'c']);
});

describe('a kubelet needs', () => {
  const claimRef = { namespace: 'a', name: 'claim' };
  const volume = (spec: PersistentVolumeSpec): PersistentVolume => ({ spec: { claimRef, ...spec } });
  const csi = { driver: 'd', volumeHandle: 'h' };
  const secret = { name: 's', namespace: 'b' };
  it.each<[string, PersistentVolume, string, boolean]>([
    ['the secret that stages a volume', volume({ csi: { ...csi, nodeStageSecretRef: secret } }), 'b', true],
    ['the secret that publishes a volume', volume({ csi: { ...csi, nodePublishSecretRef: secret } }), 'b', true],
    ['nothing of another namespace', volume({ csi: { ...csi, nodePublishSecretRef: secret } }), 'a', false],
    ['nothing that controllers use', volume({ csi: { ...csi, controllerPublishSecretRef: secret } }), 'b', false],
    ['secrets beside the claim', volume({ flexVolume: { driver: 'd', secretRef: { name: 's' } } }), 'a', true],
    ['secrets of Azure', volume({ azureFile: { secretName: 's', shareName: 'x' } }), 'a', true],
  ])('%s', (_name, object, namespace, needed) => expect(volumeUsesSecret(object, namespace, 's')).toBe(needed));
});
