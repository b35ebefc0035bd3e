import { readDocuments } from '@wherry/client';
import { expect, test } from 'vitest';
import { kubeadmConfig } from './kubeadm-config.ts';
import { initFile, joinFile } from './kubeadm-files.ts';

const written = kubeadmConfig({ kubernetes: 'v1.35.0', coredns: 'v1.12.1', etcd: '3.6.5-0' }, true);
const isInit = ({ kind }) => kind === 'InitConfiguration';
const initOf = (text: string) => readDocuments(text).find(isInit);
const COMMAND = 'kubeadm join 10.0.0.2:6443 --token a.b --discovery-token-ca-cert-hash sha256:c \n';

test("--timeout raises kubeadm's shorter limits, and changes nothing else", () => {
  const raised = initFile(written, 180_000);
  expect(initOf(raised)).toEqual({ ...initOf(written), timeouts: { kubernetesAPICall: '3m0s', etcdAPICall: '3m0s' } });
  const others = (text: string) => readDocuments(text).filter((document) => !isInit(document));
  expect(others(raised)).toEqual(others(written));
  expect(initFile(written, 0)).toBe(written);
});

test('a limit in the file stays, and a file without an InitConfiguration gets one', () => {
  const own = 'kind: InitConfiguration\ntimeouts: { discovery: 7s }\n';
  expect(initOf(initFile(own, 600_000)).timeouts).toMatchObject({ discovery: '7s', kubeletHealthCheck: '10m0s' });
  expect(initOf(initFile('kind: ClusterConfiguration\n', 600_000)).timeouts.discovery).toBe('10m0s');
});

test('a machine joins with the values of the printed command', () => {
  expect(readDocuments(joinFile(COMMAND, 600_000, 'key'))).toMatchObject([
    {
      discovery: { bootstrapToken: { apiServerEndpoint: '10.0.0.2:6443', token: 'a.b', caCertHashes: ['sha256:c'] } },
      controlPlane: { certificateKey: 'key' },
      timeouts: { tlsBootstrap: '10m0s' },
    },
  ]);
  expect(joinFile(COMMAND, 0)).not.toContain('controlPlane');
  expect(() => joinFile('', 0)).toThrow('has printed no command');
});
