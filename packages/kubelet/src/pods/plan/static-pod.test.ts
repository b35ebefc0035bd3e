import type { Pod } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { isCriticalPod } from '../../podspec/pod-kind.ts';
import { isMirrorOf, mirrorOf, staticPod, withMirror } from './static-pod.ts';

const origin = { file: '/etc/manifests/a.yaml', nodeName: 'node-1', nowMs: Date.UTC(2025, 0, 1) };
const manifest = (image: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: { containers: [{ name: 'c', image }] },
});

describe('staticPod', () => {
  const pod = staticPod(manifest('x:1'), origin);

  it('is bound to its node, tolerates NoExecute taints, and has the API’s defaults', () => {
    expect(pod.metadata).toMatchObject({ name: 'web-node-1', namespace: 'default' });
    expect(pod.spec).toMatchObject({
      nodeName: 'node-1',
      restartPolicy: 'Always',
      tolerations: [{ operator: 'Exists', effect: 'NoExecute' }],
    });
  });

  it('cannot be faked by annotations on an API pod', () => {
    expect(isCriticalPod(pod)).toBe(true);
    const annotations = { ...pod.metadata?.annotations, 'kubernetes.io/config.mirror': 'x' };
    const metadata = { ...pod.metadata, annotations, creationTimestamp: '2026-01-01T00:00:00Z' };
    expect(isCriticalPod({ ...pod, metadata })).toBe(false);
    expect(isCriticalPod(staticPod({ ...manifest('x:1'), metadata }, origin))).toBe(true);
  });

  it('keeps its identity while its manifest is unchanged', () => {
    const later = { ...origin, nowMs: origin.nowMs + 1e6 };
    expect(staticPod(manifest('x:1'), later).metadata?.uid).toBe(pod.metadata?.uid);
    expect(staticPod(manifest('x:2'), origin).metadata?.uid).not.toBe(pod.metadata?.uid);
  });

  it.each([
    [{ apiVersion: undefined }, "/etc/manifests/a.yaml: couldn't parse as pod(Object 'apiVersion' is missing in '{"],
    [{ kind: undefined }, "Object 'Kind' is missing in"],
    [{ apiVersion: 'apps/v1' }, 'no kind "Pod" is registered for version "apps/v1"'],
    [{ kind: 'pod' }, 'no kind "pod" is registered for version "v1"'],
    [{ kind: 'Service' }, "couldn't parse as pod(invalid pod: "],
    [{ metadata: {} }, 'invalid pod: name is needed for the pod'],
    [{ metadata: { name: 'Web' } }, 'invalid pod: [metadata.name: Invalid value: "Web-node-1"'],
    [{ metadata: { name: 'a', namespace: '../b' } }, 'invalid pod: [metadata.namespace: Invalid value'],
    [
      { spec: { hostNetwork: 'yes' } },
      'cannot unmarshal string into Go struct field PodSpec.spec.hostNetwork of type bool',
    ],
    [{ spec: { container: [] } }, 'invalid pod: [spec.containers: Required value]'],
    [
      { spec: { containers: [{ name: 'c', image: 'x', volumeMounts: [{ name: 'v', mountPath: '/v' }] }] } },
      'invalid pod: [spec.containers[0].volumeMounts[0].name: Not found: "v"]',
    ],
  ])('refuses %j', (fields, message) => {
    expect(() => staticPod({ ...manifest('x:1'), ...fields }, origin)).toThrow(message);
  });

  it('drops unknown fields and nulls', () => {
    const spec = { ...manifest('x:1').spec, hostNetwrok: true, volumes: null };
    expect(staticPod({ ...manifest('x:1'), spec }, origin).spec).toEqual(pod.spec);
  });

  const container = (fields) => ({ containers: [{ name: 'c', image: 'x:1', ...fields }] });
  const volume = (source) => ({ volumes: [{ name: 'v', ...source }] });

  it.each([
    [{ serviceAccountName: 'a' }, 'serviceaccounts'],
    [{ imagePullSecrets: [{ name: 'a' }] }, 'secrets'],
    [container({ envFrom: [{ secretRef: { name: 'a' } }] }), 'secrets'],
    [container({ env: [{ name: 'A', valueFrom: { configMapKeyRef: { name: 'a', key: 'k' } } }] }), 'configmaps'],
    [{ resourceClaims: [{ name: 'a', resourceClaimName: 'b' }] }, 'resourceclaims'],
    [volume({ configMap: { name: 'a' } }), 'configmaps'],
    [volume({ persistentVolumeClaim: { claimName: 'a' } }), 'persistentvolumeclaims'],
    [volume({ csi: { driver: 'a' } }), 'csidrivers (via CSI volumes)'],
    [{ serviceAccount: 'a' }, 'serviceaccounts'],
  ])('may not have %j', (fields, resource) => {
    const refers = { ...manifest('x:1'), spec: { ...container({}), ...fields } };
    expect(() => staticPod(refers, origin)).toThrow(`static pods may not reference ${resource}`);
  });

  it('may have volumes that need no API object, and gets the toleration only once', () => {
    const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 5 }];
    const spec = { ...container({}), ...volume({ projected: { sources: [{ downwardAPI: {} }] } }), tolerations };
    expect(staticPod({ ...manifest('x:1'), spec }, origin).spec.tolerations).toEqual([
      { operator: 'Exists', effect: 'NoExecute' },
    ]);
  });

  it('is mirrored without its uid, and takes its status from the mirror pod', () => {
    const node = { metadata: { name: 'node-1', uid: 'n' } };
    const mirror: Pod = { ...mirrorOf(pod, node), status: { phase: 'Running' } };
    expect(mirror.metadata?.uid).toBeUndefined();
    expect(isMirrorOf(mirror, pod)).toBe(true);
    expect(isMirrorOf(mirror, staticPod(manifest('x:2'), origin))).toBe(false);
    expect(withMirror(staticPod(manifest('x:2'), origin), mirror).status).toEqual({ phase: 'Pending' });
    expect(withMirror(pod, mirror)).toMatchObject({
      metadata: { uid: pod.metadata?.uid },
      status: { phase: 'Running' },
    });
  });
});
