// The README's tour in short, on `wherry up --runtime containerd`.
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { succeed } from '../../harness/run.ts';

const flags = ['--runtime', 'containerd', '--cni', 'bridge', '--timeout', '3m'];
const cluster = new Cluster({ name: 'cri-tour', nodes: 1, port: 17_611, flags });

beforeAll(() => cluster.up());
afterAll(() => cluster.down());

const served = (restarts) =>
  eventually(
    `the pod answers after ${restarts} restarts`,
    async () => {
      const { status } = await cluster.get(['pod', 'echo']);
      expect(status.containerStatuses[0]).toMatchObject({ ready: true, restartCount: restarts });
      expect(await (await fetch(`http://${status.hostIP}:18766`)).text()).toContain('Hello from');
      return status.containerStatuses[0].containerID;
    },
    { timeoutMs: 180_000, everyMs: 2_000 },
  );

it('gives a pod with hostNetwork the name of its node, and runs a privileged debug container in it', async () => {
  const image = 'wherry/echo:1';
  const spec = { hostNetwork: true, terminationGracePeriodSeconds: 1, containers: [{ name: 'echo', image }] };
  await cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'host' }, spec }));
  await cluster.kubectlOk(['wait', '--for=condition=Ready', 'pod/host', '--timeout=3m']);
  expect(await cluster.kubectlOk(['exec', 'host', '--', 'cat', '/proc/sys/kernel/hostname', '/etc/hostname'])).toBe(
    'node-1\nnode-1\n',
  );
  await cluster.kubectlOk(['debug', 'host', `--image=${image}`, '--profile=sysadmin', '--', 'cat', '/etc/hostname']);
  await eventually('the debug container has run', async () => {
    const { status } = await cluster.get(['pod', 'host']);
    expect(status.ephemeralContainerStatuses[0].state).toMatchObject({ terminated: { reason: 'Completed' } });
  });
  await cluster.kubectlOk(['delete', 'pod', 'host']);
});

it("tells a pod how to get an image of the user's engine, and that advice works", async () => {
  // Nothing listens on this port, so no registry is asked.
  const image = '127.0.0.1:1/wherry-test/local';
  await succeed('sh', ['-c', 'tar -c -C "$(dirname "$(command -v busybox)")" busybox | docker import - "$0"', image]);
  onTestFinished(() => succeed('docker', ['rmi', image]));
  const start = (name, ...flags) =>
    cluster.kubectlOk([
      'run',
      name,
      `--image=${image}`,
      '--restart=Never',
      ...flags,
      '--command',
      '--',
      '/busybox',
      'true',
    ]);
  const described = (name, text) =>
    eventually(`pod ${name} is told ${text}`, async () =>
      expect(await cluster.kubectlOk(['describe', 'pod', name])).toContain(text),
    );
  const load = `run "wherry image load ${image}:latest"`;
  await start('always');
  await start('never', '--image-pull-policy=Never');
  await start('if-not-present', '--image-pull-policy=IfNotPresent');
  await described('always', `${load}, and set imagePullPolicy to IfNotPresent`);
  for (const name of ['never', 'if-not-present']) {
    await described(name, `${load}\n`);
  }
  await cluster.wherryOk(['image', 'load', `${image}:latest`]);
  await cluster.kubectlOk([
    'wait',
    '--for=jsonpath={.status.phase}=Succeeded',
    'pod/never',
    'pod/if-not-present',
    '--timeout=3m',
  ]);
  await described('always', `The node has image "${image}:latest". To use it, set imagePullPolicy to IfNotPresent`);
  await cluster.kubectlOk(['delete', 'pod', 'always', 'never', 'if-not-present']);
});

it('runs a pod through the deaths of its kubelet, its containerd and its node, and leaves nothing behind', async () => {
  const ports = [{ containerPort: 8080, hostPort: 18_766 }];
  const spec = { containers: [{ name: 'echo', image: 'wherry/echo:1', ports }] };
  await cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'echo' }, spec }));
  const id = await served(0);
  expect(id).toMatch(/^containerd:\/\//);

  for (const daemon of ['kubelet', 'containerd']) {
    await cluster.wherryOk(['daemon', 'kill', daemon]);
  }
  await cluster.wherryOk(['up', '--timeout', '3m'], { timeoutMs: 300_000 });
  expect(await cluster.kubectlOk(['exec', '-i', 'echo', '--', 'cat'], { input: 'hello' })).toBe('hello');
  expect(await cluster.kubectlOk(['logs', 'echo'])).toContain('listening');
  expect(await served(0)).toBe(id);

  const bootId = () => cluster.kubectlOk(['get', 'node/node-1', '-o', 'jsonpath={.status.nodeInfo.bootID}']);
  const formerBootId = await bootId();
  await cluster.wherryOk(['node', 'kill', 'node-1']);
  expect(await succeed('find', ['/sys/fs/cgroup/', '-maxdepth', '4', '-path', `*/wherry/${cluster.name}/node-1`])).toBe(
    '',
  );
  expect(readFileSync('/proc/self/mounts', 'utf8')).not.toContain(`${cluster.path('data/node-1')}/`);
  await cluster.wherryOk(['node', 'start', 'node-1']);
  await served(1);
  expect(await bootId()).not.toBe(formerBootId);

  await cluster.down();
  expect(await succeed('ps', ['-eo', 'args'])).not.toContain(cluster.home);
  expect(readFileSync('/proc/self/mounts', 'utf8')).not.toContain(cluster.home);
});
