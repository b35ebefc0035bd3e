import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { kubeletConfigFormat } from './config-format.ts';
import { kubeletFlags } from './flags.ts';

it('names only flags that the kubelet has', () => {
  const flags = Object.values(kubeletConfigFormat.fields).flatMap(({ flag }) => flag ?? []);
  expect(flags.filter((flag) => !(flag in kubeletFlags))).toEqual(['v', 'feature-gates', 'logging-format']);
});

const defaults = { 'memory.available': '100Mi', 'nodefs.available': '10%' };
const own = { 'memory.available': '1Gi' };

it.each([
  [{}, defaults],
  [{ evictionHard: own }, own],
  [{ evictionHard: {} }, {}],
  [
    { evictionHard: own, mergeDefaultEvictionSettings: true },
    { ...defaults, ...own },
  ],
])('%j has the hard thresholds %j', (file, evictionHard) => {
  expect(kubeletConfigFormat.complete(file, { evictionHard: defaults })).toEqual({ evictionHard });
});

it('the kubelet takes a required flag from its file, and names what has no effect', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kubelet-config-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const lines = [
    'apiVersion: kubelet.config.k8s.io/v1beta1',
    'kind: KubeletConfiguration',
    'port: 20250',
    'clusterDomain: example.test',
    'serializeImagePulls: false',
    'authentication: { x509: { clientCAFile: ca.crt }, anonymous: { enabled: true } }',
    'authorization: { mode: AlwaysAllow }',
    'volumeStatsAggPeriod: 5s',
    'registerWithTaints: [{ key: a, effect: NoSchedule }]',
    'crashLoopBackOff: { maxContainerRestartPeriod: 5s }',
    'imageMaximumGCAge: 1h',
    'imagePullCredentialsVerificationPolicy: NeverVerifyAllowlistedImages',
    'preloadedImagesVerificationAllowlist: [a.test/*]',
    'seccompDefault: true',
    'kubeReserved: { pid: "100" }',
    'evictionHard: { containerfs.available: 5% }',
  ];
  writeFileSync(join(folder, 'config.yaml'), lines.join('\n'));
  const { stdout } = await promisify(execFile)(process.execPath, [
    join(import.meta.dirname, 'main.ts'),
    ...['--kubeconfig=k', '--hostname-override=n', '--node-ip=192.0.2.1', '--port=10250', '--cluster-domain=other'],
    ...[`--config=${folder}/config.yaml`, '--config-overrides=cluster-domain', '--check-flags'],
  ]);
  expect(stdout.trim().split('\n')).toEqual([
    'kubelet: field "volumeStatsAggPeriod" has no effect: it is always "1m0s"',
    'kubelet: field "port" has no effect: --port=10250 overrides it',
    'kubelet: with anonymous requests and AlwaysAllow, anyone who reaches the kubelet controls its pods',
    'kubelet: the eviction threshold for containerfs.available has no effect: that of nodefs applies',
  ]);
});

it("takes kubeadm's configuration without a warning", async () => {
  const config = `--config=${import.meta.dirname}/testing/kubeadm-config.yaml`;
  const flags = [
    '--stand-in',
    config,
    '--kubeconfig=k',
    '--pod-infra-container-image=pause',
    '--anonymous-auth=false',
    '--read-only-port=0',
    '--check-flags',
  ];
  const { stdout } = await promisify(execFile)(process.execPath, [join(import.meta.dirname, 'main.ts'), ...flags]);
  expect(stdout).toBe('');
});

it.each([
  [{ featureGates: { CustomCPUCFSQuotaPeriod: false } }, ['--feature-gates=CustomCPUCFSQuotaPeriod=true'], true],
  [{ featureGates: { CustomCPUCFSQuotaPeriod: true } }, ['--feature-gates=CustomCPUCFSQuotaPeriod=false'], false],
])('with %j and %j, cpuCFSQuotaPeriod is accepted: %s', async (fields, flags, isAccepted) => {
  const folder = mkdtempSync(join(tmpdir(), 'kubelet-config-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { apiVersion, kind } = kubeletConfigFormat;
  writeFileSync(join(folder, 'config'), JSON.stringify({ apiVersion, kind, cpuCFSQuotaPeriod: '10ms', ...fields }));
  const args = ['--stand-in', '--kubeconfig=k', `--config=${folder}/config`, '--check-flags', ...flags];
  const ended = promisify(execFile)(process.execPath, [join(import.meta.dirname, 'main.ts'), ...args]);
  const said = await ended.then(
    ({ stdout }) => stdout,
    ({ stderr }) => stderr,
  );
  expect(said).toContain(
    isAccepted ? 'field "cpuCFSQuotaPeriod" has no effect' : 'requires feature gate CustomCPUCFSQuotaPeriod',
  );
});

it('says that Wherry has no CPU manager', async () => {
  const flags = ['--stand-in', '--kubeconfig=k', '--cpu-manager-policy=static', '--check-flags'];
  const ended = promisify(execFile)(process.execPath, [join(import.meta.dirname, 'main.ts'), ...flags]);
  await expect(ended).rejects.toThrow('--cpu-manager-policy=static is not implemented: Wherry has no CPU manager');
});
