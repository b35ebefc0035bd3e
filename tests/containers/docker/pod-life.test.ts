// Pod lifecycle features of the kubelet, tested on one set of pods that start together.
import { rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Container, Pod, PodSpec } from '@wherry/api';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { cluster } from './shared-cluster.ts';

const namespace = 'pod-life';
const image = 'wherry/echo:1';
const node = (program: string): Pick<Container, 'image' | 'command'> => ({ image, command: ['node', '-e', program] });
const forever = 'setInterval(() => {}, 1e6)';
const untilTold = `process.on('SIGTERM', () => process.exit(0)); ${forever}`;

const podOf = (name: string, spec: PodSpec): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace },
  spec: { terminationGracePeriodSeconds: 5, ...spec },
});

const onExit42 = { action: 'Restart', exitCodes: { operator: 'In', values: [42] } };
const pods: readonly Pod[] = [
  podOf('resized', {
    containers: [
      {
        name: 'main',
        ...node(forever),
        resources: { requests: { cpu: '50m' }, limits: { cpu: '100m', memory: '100Mi' } },
        resizePolicy: [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }],
      },
    ],
  }),
  podOf('helped', {
    restartPolicy: 'Never',
    initContainers: [{ name: 'sidecar', ...node(untilTold), restartPolicy: 'Always' }],
    containers: [{ name: 'main', ...node('setTimeout(() => {}, 1000)') }],
  }),
  podOf('ruled', {
    restartPolicy: 'Never',
    containers: [{ name: 'main', ...node('process.exit(42)'), restartPolicy: 'Never', restartPolicyRules: [onExit42] }],
  }),
  podOf('forbidden', {
    securityContext: { sysctls: [{ name: 'kernel.msgmax', value: '1' }] },
    containers: [{ name: 'main', ...node(forever) }],
  }),
  podOf('too-large', {
    nodeName: 'node-1',
    containers: [{ name: 'main', ...node(forever), resources: { requests: { cpu: '1000' } } }],
  }),
];

const get = (name: string) => cluster.get<Pod>(['pod', name, '-n', namespace]);
const statusOf = async (name: string) => (await get(name)).status?.containerStatuses?.[0];
const resize = (resources: object) => {
  const patch = JSON.stringify({ spec: { containers: [{ name: 'main', resources }] } });
  return cluster.kubectlOk(['patch', 'pod', 'resized', '-n', namespace, '--subresource=resize', '-p', patch]);
};

describe('pod lifecycle', () => {
  beforeAll(async () => {
    await cluster.kubectlOk(['create', 'namespace', namespace]);
    await eventually('its service account is there', () =>
      cluster.kubectlOk(['get', 'serviceaccount', 'default', '-n', namespace]),
    );
    await cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: pods }));
    await cluster.kubectlOk(['wait', '--for=condition=Ready', 'pod/resized', '-n', namespace, '--timeout=150s']);
  });
  afterAll(() => cluster.kubectlOk(['delete', 'namespace', namespace]));

  it('debugs a running container from another one, which sees its processes', async () => {
    const program = "console.log(require('fs').readFileSync('/proc/1/cmdline', 'utf8').includes('1e6'))";
    const debug = ['debug', 'resized', '-n', namespace, `--image=${image}`, '-c', 'look', '--target=main'];
    await cluster.kubectlOk([...debug, '--', 'node', '-e', program]);
    await eventually('it has looked', async () => {
      expect((await cluster.kubectlOk(['logs', 'resized', '-c', 'look', '-n', namespace])).trim()).toBe('true');
      const [status] = (await get('resized')).status?.ephemeralContainerStatuses ?? [];
      expect(status?.state?.terminated?.exitCode).toBe(0);
    });
  });

  it('says why a command cannot be run, as containerd does', async () => {
    const { code, stdout, stderr } = await cluster.kubectl(['exec', 'resized', '-n', namespace, '--', 'nope']);
    expect(code).toBe(1);
    expect(stdout).toBe('');
    expect(stderr).toContain('Internal error occurred: error executing command in container: failed to exec');
    expect(stderr).toContain('executable file not found in $PATH');
  });

  it('changes CPU while the container runs, and memory by a restart where its policy says so', async () => {
    await resize({ requests: { cpu: '60m' }, limits: { cpu: '200m' } });
    await eventually('the new CPU limit holds', async () => {
      const status = await statusOf('resized');
      expect(status?.resources?.limits?.['cpu']).toBe('200m');
      expect(status?.restartCount).toBe(0);
    });
    await resize({ limits: { memory: '120Mi' } });
    await eventually('it has restarted with more memory', async () => {
      const status = await statusOf('resized');
      expect(status).toMatchObject({ restartCount: 1, ready: true, resources: { limits: { memory: '120Mi' } } });
    });
    await expect(resize({ requests: { cpu: '1000' }, limits: { cpu: '1000' } })).rejects.toThrow(
      "node didn't have enough allocatable resources",
    );
  });

  it('stops a sidecar after the main containers', async () => {
    await eventually('the pod has succeeded', async () =>
      expect((await get('helped')).status?.phase).toBe('Succeeded'),
    );
    const { initContainerStatuses, containerStatuses } = (await get('helped')).status ?? {};
    const sidecar = initContainerStatuses?.[0]?.state?.terminated;
    expect(sidecar?.exitCode).toBe(0);
    const mainEnd = containerStatuses?.[0]?.state?.terminated?.finishedAt ?? '';
    expect(Date.parse(sidecar?.finishedAt ?? '')).toBeGreaterThanOrEqual(Date.parse(mainEnd));
  });

  it('applies a container’s restart rules by exit code in a pod with restartPolicy Never', async () => {
    await eventually('it was restarted', async () => {
      expect((await statusOf('ruled'))?.restartCount).toBeGreaterThanOrEqual(1);
    });
    expect((await get('ruled')).status?.phase).toBe('Running');
  });

  it('rejects pods that do not fit the node', async () => {
    await eventually('both are refused', async () => {
      expect((await get('forbidden')).status).toMatchObject({ phase: 'Failed', reason: 'SysctlForbidden' });
      expect((await get('too-large')).status).toMatchObject({ phase: 'Failed', reason: 'OutOfcpu' });
    });
  });

  it('runs a static pod regardless of changes to its mirror pod', async () => {
    const folder = cluster.path('data', 'node-1', 'manifests');
    const file = join(folder, 'static.json');
    const { metadata: _, ...pod } = podOf('', { containers: [{ name: 'main', ...node(untilTold) }] });
    // The kubelet would report a half-written manifest as an error.
    const draft = join(folder, '.static.json');
    await writeFile(draft, JSON.stringify({ ...pod, metadata: { name: 'static', namespace } }));
    await rename(draft, file);
    const isReady = () =>
      cluster.kubectlOk(['wait', '--for=condition=Ready', 'pod/static-node-1', '-n', namespace, '--timeout=5s']);
    await eventually('it is shown and ready', isReady);
    const before = await statusOf('static-node-1');
    // Repeated, because kubectl would hang if the new mirror pod appeared while it waits for the deletion of the old
    // one.
    for (let round = 0; round < 5; round++) {
      await cluster.kubectlOk(['delete', 'pod', 'static-node-1', '-n', namespace], { timeoutMs: 20_000 });
      await eventually('it is shown again', isReady);
    }
    expect((await statusOf('static-node-1'))?.containerID).toBe(before?.containerID);
    await rm(file);
    await eventually('it has gone with its file', async () => {
      const { stderr } = await cluster.kubectl(['get', 'pod', 'static-node-1', '-n', namespace]);
      expect(stderr).toContain('NotFound');
    });
  });
});
