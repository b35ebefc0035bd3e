// The kubelet on a real engine. This machine's own network namespace is the node.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { systemClock, systemRandom } from '@wherry/daemon';
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runCommand } from './host/commands.ts';
import type { Runtime } from './runtime/runtime.ts';
import { DockerNode, busybox as image, onDocker, removeNodeRules } from './testing/docker-node.ts';
import { runtimeCases } from './testing/runtime-cases.ts';
import {
  containerOf,
  isReady,
  podOf,
  putPod,
  statusOf,
  type TestKubelet,
  type TestKubeletOptions,
  until,
} from './testing/test-kubelet.ts';

let node: DockerNode;
let runtime: Runtime;
const startReal = (options?: Partial<TestKubeletOptions>) => node.kubelet(options);
const end = (test: TestKubelet) => node.end(test);

const shell = (script: string) => ({ args: ['sh', '-c', script] });
const httpd = shell('echo hello > /index.html; trap "exit 0" TERM; /busybox httpd -f -p 80 -h / & wait');

const bothFamilies = { nodeIps: ['127.0.0.1', '::1'], podCidrs: ['10.251.7.0/24', 'fd00:10:251:7::/64'] };

async function get(ip: string): Promise<string> {
  const response = await fetch(`http://${ip}/index.html`, { headers: { connection: 'close' } });
  return (await response.text()).trim();
}

beforeEach(async () => {
  node = await DockerNode.start();
  runtime = node.runtime;
});

afterEach(() => node.cleanUp());

describe('the runtime', () => {
  it.each(runtimeCases)('$name', async ({ run }) => {
    const args = ['sh', '-c', 'trap "exit 0" TERM; while true; do sleep 0.05; done'];
    const name = onDocker ? image : `docker.io/${image}`;
    await run({ runtime, image: name, args, newUid: () => systemRandom.uuid(), sleep: (ms) => systemClock.sleep(ms) });
  });

  it('reports why a command cannot be started', async () => {
    const test = await startReal();
    putPod(test.api, { name: 'bad', container: { command: ['/nope'] } });
    await until(
      'it fails to start',
      () => containerOf(test.api, 'bad')?.lastState?.terminated?.reason === 'StartError',
    );
    expect(containerOf(test.api, 'bad')?.lastState?.terminated).toMatchObject({ exitCode: 128 });
    expect(containerOf(test.api, 'bad')?.lastState?.terminated?.message).toContain('/nope');
    await end(test);
  });
});

describe('kubelet on a real runtime', () => {
  afterAll(removeNodeRules);

  it('gives a pod an address, a name, files and resources', async () => {
    const test = await startReal();
    const { api } = test;
    api.put('configmaps', { metadata: { name: 'cfg', namespace: 'default' }, data: { color: 'blue' } });
    api.put('secrets', {
      metadata: { name: 'top', namespace: 'default' },
      data: { pass: Buffer.from('s3cret').toString('base64') },
    });
    const report =
      'cat /c/color /s/pass /t/token /d/labels /etc/resolv.conf /etc/hosts; hostname; id -u; cat /e/x; stat -c %a /s/..data/pass; cat /sys/fs/cgroup/memory/memory.limit_in_bytes /sys/fs/cgroup/memory.max 2>/dev/null; echo end; sleep 100';
    putPod(api, {
      name: 'all',
      labels: { app: 'x' },
      spec: {
        initContainers: [
          {
            name: 'i',
            image,
            imagePullPolicy: 'IfNotPresent',
            args: ['sh', '-c', 'echo made > /e/x'],
            volumeMounts: [{ name: 'e', mountPath: '/e' }],
          },
        ],
        volumes: [
          { name: 'c', configMap: { name: 'cfg' } },
          { name: 's', secret: { secretName: 'top', defaultMode: 0o400 } },
          { name: 't', projected: { sources: [{ serviceAccountToken: { path: 'token' } }] } },
          { name: 'd', downwardAPI: { items: [{ path: 'labels', fieldRef: { fieldPath: 'metadata.labels' } }] } },
          { name: 'e', emptyDir: { medium: 'Memory', sizeLimit: '1Mi' } },
        ],
      },
      container: {
        ...shell(report),
        resources: { limits: { memory: '32Mi', cpu: '500m' } },
        volumeMounts: ['c', 's', 't', 'd', 'e'].map((name) => ({ name, mountPath: `/${name}` })),
      },
    });
    await until('it runs', () => isReady(api, 'all'));
    const log = await node.log(test, 'all', '\nend\n');
    const ip = statusOf(api, 'all').podIP ?? '';
    for (const part of [
      'blue',
      's3cret',
      'token-default',
      'app="x"',
      'nameserver 10.96.0.10',
      `${ip}\tall`,
      '\nall\n',
      'made',
      '400',
      String(32 << 20),
    ]) {
      expect(log).toContain(part);
    }
    expect(log).not.toContain('127.0.0.11');
    expect(await runCommand('mount', [])).toMatch(/empty-dir\/e type tmpfs .*size=1024k/);
    await end(test);
  });

  it('gives a pod an immediately usable address of each family, and forwards host ports in both', async () => {
    const test = await startReal({ config: bothFamilies });
    const ports = [{ containerPort: 80, hostPort: 28_080 }];
    const env = [{ name: 'IPS', valueFrom: { fieldRef: { fieldPath: 'status.podIPs' } } }];
    const served = shell('{ echo $IPS; cat /etc/hosts; } > /index.html; exec /busybox httpd -f -p 80 -h /');
    const readinessProbe = { tcpSocket: { port: 80 }, periodSeconds: 1 };
    putPod(test.api, { name: 'dual', container: { ...served, ports, env, readinessProbe } });
    await until('it runs', () => isReady(test.api, 'dual'));
    const { podIP = '', podIPs = [], hostIPs } = statusOf(test.api, 'dual');
    const [first = '', second = ''] = podIPs.map(({ ip }) => ip);
    expect([first, hostIPs]).toEqual([podIP, [{ ip: '127.0.0.1' }, { ip: '::1' }]]);
    expect(second).toMatch(/^fd00:10:251:7::/);
    const page = await get(`[${second}]`);
    expect(page).toContain(`${first},${second}\n`);
    expect(page).toContain(`\n${first}\tdual\n${second}\tdual`);
    for (const address of ['127.0.0.1:28080', '[fd00:10:251:7::1]:28080']) {
      expect(await get(address)).toBe(page);
    }
    await end(test);
  });

  it('needs no IPv4', async () => {
    const { nodeIps, podCidrs } = bothFamilies;
    const test = await startReal({ config: { nodeIps: nodeIps.slice(1), podCidrs: podCidrs.slice(1) } });
    const readinessProbe = { httpGet: { path: '/index.html', port: 80 }, periodSeconds: 1 };
    putPod(test.api, { name: 'six', container: { ...httpd, readinessProbe } });
    await until('it is ready', () => isReady(test.api, 'six'));
    const { podIP = '', podIPs, hostIP } = statusOf(test.api, 'six');
    expect([podIPs, hostIP]).toEqual([[{ ip: expect.stringContaining('fd00:10:251:7::') }], '::1']);
    expect(await get(`[${podIP}]`)).toBe('hello');
    await end(test);
  });

  it('becomes ready by its probe, keeps serving while it terminates, and is undisturbed by a kubelet restart', async () => {
    const test = await startReal();
    const { api } = test;
    const readinessProbe = { httpGet: { port: 80, path: '/index.html' }, periodSeconds: 1 };
    api.put('services', {
      metadata: { name: 'web', namespace: 'default' },
      spec: { selector: { app: 'web' }, clusterIP: '10.96.0.77', ports: [{ port: 80 }] },
    });
    putPod(api, {
      name: 'web',
      labels: { app: 'web' },
      spec: { terminationGracePeriodSeconds: 5 },
      container: { ...httpd, readinessProbe },
    });
    await until('it is ready', () => isReady(api, 'web'));
    const ip = statusOf(api, 'web').podIP ?? '';
    expect(await get(ip)).toBe('hello');
    const before = containerOf(api, 'web')?.containerID;
    await test.stop();
    const again = await startReal({ api, rootDirectory: test.rootDirectory });
    await systemClock.sleep(500);
    expect(containerOf(api, 'web')).toMatchObject({ containerID: before, ready: true, restartCount: 0 });
    expect(await get(ip)).toBe('hello');
    api.delete('pods', 'default', 'web');
    await systemClock.sleep(150);
    expect(await get(ip)).toBe('hello');
    await until('it is gone', () => podOf(api, 'web') === undefined);
    await end(again);
  });

  it('restarts a container that fails its liveness probe, and keeps its termination message', async () => {
    const test = await startReal();
    const { api } = test;
    const livenessProbe = {
      exec: { command: ['/busybox', 'test', '!', '-e', '/sick'] },
      periodSeconds: 1,
      failureThreshold: 1,
    };
    putPod(api, {
      name: 'frail',
      spec: { terminationGracePeriodSeconds: 1 },
      container: {
        ...shell(
          'echo bye > /dev/termination-log; trap "exit 9" TERM; sleep 1; touch /sick; while true; do sleep 0.1; done',
        ),
        livenessProbe,
      },
    });
    await until('it was restarted', () => containerOf(api, 'frail')?.restartCount === 1, 15_000);
    expect(containerOf(api, 'frail')?.lastState?.terminated).toMatchObject({
      exitCode: 9,
      message: 'bye\n',
      reason: 'Error',
    });
    const messages = api.list('events').map((event) => String(event['message']));
    expect(messages.some((message) => message.startsWith('Liveness probe failed:'))).toBe(true);
    expect(messages).toContain('Container c failed liveness probe, will be restarted');
    await end(test);
  });

  it('restarts a container with its tokens and ConfigMaps while the API server is down', async () => {
    const test = await startReal();
    const { api } = test;
    api.put('configmaps', { metadata: { name: 'cfg', namespace: 'default' }, data: { color: 'blue' } });
    putPod(api, {
      name: 'lonely',
      spec: {
        volumes: [
          {
            name: 'v',
            projected: { sources: [{ serviceAccountToken: { path: 'token' } }, { configMap: { name: 'cfg' } }] },
          },
        ],
      },
      container: {
        ...httpd,
        env: [{ name: 'COLOR', valueFrom: { configMapKeyRef: { name: 'cfg', key: 'color' } } }],
        volumeMounts: [{ name: 'v', mountPath: '/v' }],
      },
    });
    await until('it runs', () => isReady(api, 'lonely'));
    await systemClock.sleep(5_100);
    api.away = true;
    const first = (await runtime.list())[0]?.containers[0]?.id ?? '';
    await runtime.stopContainer(first, 0);
    const running = async () => (await runtime.list())[0]?.containers.find(({ phase }) => phase === 'running');
    for (let tries = 0; tries < 100 && (await running()) === undefined; tries++) {
      await systemClock.sleep(50);
    }
    expect((await running())?.attempt).toBe(1);
    api.away = false;
    await until('the API knows', () => containerOf(api, 'lonely')?.restartCount === 1);
    await end(test);
  });

  it('kills the command of an exec that takes too long', async () => {
    const test = await startReal();
    putPod(test.api, { name: 'slow', container: shell('trap "exit 0" TERM; while true; do sleep 0.1; done') });
    await until('it runs', () => isReady(test.api, 'slow'));
    const id = (await runtime.list())[0]?.containers[0]?.id ?? '';
    // The shorter times end before Docker has created the process.
    for (const timeoutMs of onDocker ? [1, 10, 30, 100, 300] : [300]) {
      await expect(runtime.exec(id, ['/busybox', 'sleep', '123'], timeoutMs)).rejects.toThrow('command timed out');
    }
    await expect
      .poll(async () => (await runtime.exec(id, ['/busybox', 'ps'], 5_000)).output)
      .not.toContain('sleep 123');
    await end(test);
  });

  it('creates a new sandbox when the old one dies', async () => {
    const test = await startReal();
    const { api } = test;
    putPod(api, { name: 'web', container: httpd });
    await until('it runs', () => isReady(api, 'web'));
    const { id: first, pid } = (await runtime.list())[0].sandboxes[0];
    // CRI's call would kill the containers first.
    if (onDocker) {
      await runtime.stopSandbox(first);
    } else {
      process.kill(pid, 'SIGKILL');
    }
    await until('it runs again', () => containerOf(api, 'web')?.restartCount === 1 && isReady(api, 'web'));
    const [sandbox, ...others] = (await runtime.list())[0]?.sandboxes ?? [];
    expect(sandbox?.attempt).toBe(1);
    // A CRI runtime keeps the dead sandbox for the container that ran in it.
    expect(others).toMatchObject(onDocker ? [] : [{ id: first, ready: false }]);
    // A running container may not be listening yet: this one has no readiness probe.
    await expect.poll(() => get(statusOf(api, 'web').podIP ?? '')).toBe('hello');
    await end(test);
  });

  it('shows a changed config map in a running pod', async () => {
    const test = await startReal();
    const { api } = test;
    api.put('configmaps', { metadata: { name: 'cfg', namespace: 'default' }, data: { color: 'blue' } });
    const pod = putPod(api, {
      name: 'reader',
      spec: { volumes: [{ name: 'c', configMap: { name: 'cfg' } }] },
      container: {
        ...shell('trap "exit 0" TERM; while true; do sleep 0.1; done'),
        volumeMounts: [{ name: 'c', mountPath: '/c' }],
      },
    });
    await until('it runs', () => isReady(api, 'reader'));
    api.put('configmaps', { metadata: { name: 'cfg', namespace: 'default' }, data: { color: 'red', shade: 'dark' } });
    // Responses are cached for five seconds; any later sync of the pod refreshes the volume.
    await systemClock.sleep(5_100);
    const current = podOf(api, 'reader') ?? pod;
    api.put('pods', { ...current, metadata: { ...current.metadata, labels: { touched: 'yes' } } });
    const path = join(test.rootDirectory, 'pods', pod.metadata?.uid ?? '', 'volumes/kubernetes.io~configmap/c');
    for (let tries = 0; tries < 100 && (await readFile(join(path, 'color'), 'utf8')) === 'blue'; tries++) {
      await systemClock.sleep(20);
    }
    const container = (await runtime.list())[0]?.containers[0];
    const { output } = await runtime.exec(container?.id ?? '', ['/busybox', 'cat', '/c/color', '/c/shade'], 5_000);
    expect(output).toBe('reddark');
    await end(test);
  });

  it('kills a container that outlasts its grace period, which a later delete can shorten', async () => {
    const test = await startReal();
    const { api } = test;
    putPod(api, {
      name: 'stubborn',
      spec: { terminationGracePeriodSeconds: 60 },
      container: shell('trap "" TERM; while true; do sleep 0.1; done'),
    });
    await until('it runs', () => isReady(api, 'stubborn'));
    api.delete('pods', 'default', 'stubborn');
    await systemClock.sleep(500);
    expect(podOf(api, 'stubborn')).toBeDefined();
    api.delete('pods', 'default', 'stubborn', 1);
    await until('it is gone', () => podOf(api, 'stubborn') === undefined, 5_000);
    await end(test);
  });

  it('reports its address before its first container starts, for network policies', async () => {
    const test = await startReal();
    const { api } = test;
    const postStart = { exec: { command: ['/busybox', 'sh', '-c', 'while [ ! -e /go ]; do sleep 0.1; done'] } };
    const wait = shell('trap "exit 0" TERM; sleep 5; touch /go; while true; do sleep 0.1; done');
    putPod(api, { name: 'early', container: { ...wait, lifecycle: { postStart } } });
    await until('its address is known', () => statusOf(api, 'early').podIP !== undefined);
    expect(statusOf(api, 'early')).toMatchObject({ phase: 'Pending', podIPs: [{ ip: expect.any(String) }] });
    await until('it runs', () => isReady(api, 'early'));
    await end(test);
  });

  it('runs hooks: postStart before it counts as started, preStop before it ends', async () => {
    const test = await startReal();
    const { api } = test;
    const directory = join(test.rootDirectory, 'hooks');
    await runCommand('mkdir', ['-p', directory]);
    await writeFile(join(directory, 'log'), '');
    const exec = (word: string) => ({ exec: { command: ['/busybox', 'sh', '-c', `echo ${word} >> /h/log`] } });
    putPod(api, {
      name: 'hooked',
      spec: { volumes: [{ name: 'h', hostPath: { path: directory, type: 'Directory' } }] },
      container: {
        ...shell('trap "echo term >> /h/log; exit 0" TERM; while true; do sleep 0.1; done'),
        lifecycle: { postStart: exec('started'), preStop: exec('stopping') },
        volumeMounts: [{ name: 'h', mountPath: '/h' }],
      },
    });
    await until('it runs', () => isReady(api, 'hooked'));
    api.delete('pods', 'default', 'hooked');
    await until('it is gone', () => podOf(api, 'hooked') === undefined);
    expect((await readFile(join(directory, 'log'), 'utf8')).split('\n')).toEqual(['started', 'stopping', 'term', '']);
    await end(test);
  });
});
