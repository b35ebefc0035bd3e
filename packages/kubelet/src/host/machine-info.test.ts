import { expect, it } from 'vitest';
import { systemInfo } from './machine-info.ts';

it('a node reports an empty kubeProxyVersion, since the kubelet does not know it', async () => {
  expect(await systemInfo('docker://1')).toMatchObject({ kubeletVersion: 'v1.37.0', kubeProxyVersion: '' });
});
