import { expect, test } from 'vitest';
import { readStatus } from './observe.ts';
import { readVersions } from './versions.ts';

const processes = `control-plane
process 7 S containerd
process 71 S kubelet
process 72 S kube-apiserver
process 73 S etcd
process 74 S kube-proxy
etcd_server_version{server_version="0.4.0"} 1`;

const answers = `7 official containerd github.com/containerd/containerd 1.7.24~ds1 1.7.24~ds1-6
71 official Kubernetes v1.34.3
72 wherry Kubernetes v1.35.0
73 wherry Kubernetes v1.35.0`;

test('each process has its own maker and version, and one that did not answer has neither', () => {
  const status = readStatus({ name: 'm', address: '192.0.2.11' }, 'running', true, processes);
  const rows = readVersions(status, answers).map((each) => [each.program, each.implementation, each.version]);
  expect(rows).toEqual([
    ['containerd', 'official', '1.7.24'],
    ['kubelet', 'official', '1.34.3'],
    ['kube-proxy', undefined, undefined],
    ['etcd', 'wherry', '0.4.0'],
    ['kube-apiserver', 'wherry', '1.35.0'],
    ['kube-scheduler', undefined, undefined],
    ['kube-controller-manager', undefined, undefined],
  ]);
});
