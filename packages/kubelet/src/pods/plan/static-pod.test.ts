import type { Pod } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { isCriticalPod } from '../../podspec/pod-kind.ts';
import { isMirrorOf, mirrorOf, staticPod, withMirror } from './static-pod.ts';

const origin = { file: '/etc/manifests/a.yaml', nodeName: 'Node-1', nowMs: Date.UTC(2025, 0, 1) };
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
      nodeName: 'Node-1',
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

  it('names a file that holds no pod', () => {
    expect(() => staticPod({ kind: 'Service', spec: {} }, origin)).toThrow('/etc/manifests/a.yaml: it holds no Pod');
    expect(() => staticPod(undefined, origin)).toThrow('holds no Pod');
  });

  const container = (fields) => ({ containers: [{ name: 'c', image: 'x:1', ...fields }] });
  const volume = (source) => ({ volumes: [{ name: 'v', ...source }] });

  it.each([
    [{ serviceAccountName: 'a' }, 'serviceaccounts'],
    [{ imagePullSecrets: [{ name: 'a' }] }, 'secrets'],
    [container({ envFrom: [{ secretRef: { name: 'a' } }] }), 'secrets'],
    [container({ env: [{ name: 'A', valueFrom: { configMapKeyRef: { name: 'a', key: 'k' } } }] }), 'configmaps'],
    [{ resourceClaims: [{ name: 'a' }] }, 'resourceclaims'],
    [volume({ configMap: { name: 'a' } }), 'configmaps'],
    [volume({ persistentVolumeClaim: { claimName: 'a' } }), 'persistentvolumeclaims'],
    [volume({ csi: { driver: 'a' } }), 'csidrivers (via CSI volumes)'],
    [volume({ projected: { sources: [{ serviceAccountToken: {} }] } }), 'serviceaccounts (via projected volumes)'],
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
    const node = { metadata: { name: 'Node-1', uid: 'n' } };
    const mirror: Pod = { ...mirrorOf(pod, node), status: { phase: 'Running' } };
    expect(mirror.metadata?.uid).toBeUndefined();
    expect(isMirrorOf(mirror, pod)).toBe(true);
    expect(isMirrorOf(mirror, staticPod(manifest('x:2'), origin))).toBe(false);
    expect(withMirror(pod, mirror)).toMatchObject({
      metadata: { uid: pod.metadata?.uid },
      status: { phase: 'Running' },
    });
  });
});
