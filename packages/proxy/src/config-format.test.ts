import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';

it("the proxy's file wins over its flags, except for the node's name", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'proxy-config-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const lines = [
    'apiVersion: kubeproxy.config.k8s.io/v1alpha1',
    'kind: KubeProxyConfiguration',
    'mode: ""',
    'clusterCIDR: 10.244.0.0/16,fd00::/56',
    'hostnameOverride: other',
    'iptables: { syncPeriod: 30s, masqueradeBit: null }',
    'ipvs: { scheduler: rr, strictARP: true, tcpTimeout: 1m }',
    'nftables: { minSyncPeriod: 2s }',
    'clientConnection: { qps: 0.5, burst: 3 }',
  ];
  writeFileSync(join(folder, 'config.yaml'), lines.join('\n'));
  const flags = [`--config=${folder}/config.yaml`, '--hostname-override=n', '--cluster-cidr=invalid', '--check-flags'];
  const { stdout } = await promisify(execFile)(process.execPath, [join(import.meta.dirname, 'main.ts'), ...flags]);
  expect(stdout.trim().split('\n')).toEqual([
    'kube-proxy: field "ipvs.tcpTimeout" has no effect: it is always "0s"',
    'kube-proxy: field "hostnameOverride" has no effect: --hostname-override=n overrides it',
  ]);
});

it("takes kubeadm's configuration without a warning", async () => {
  const config = `--config=${import.meta.dirname}/testing/kubeadm-config.yaml`;
  const flags = ['--stand-in', config, '--hostname-override=n', '--profiling=false', '--check-flags'];
  const { stdout } = await promisify(execFile)(process.execPath, [join(import.meta.dirname, 'main.ts'), ...flags]);
  expect(stdout).toBe('');
});
