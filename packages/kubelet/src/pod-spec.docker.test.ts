// Pod spec fields as a container sees them, and pods that cannot run.
import { readlinkSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Container, PodSpec } from '@wherry/api';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runCommand } from './host/commands.ts';
import { startDevicePlugin } from './testing/device-plugin.ts';
import { DockerNode, busybox as image, onDocker, removeNodeRules } from './testing/docker-node.ts';
import { containerOf, isReady, podOf, putPod, statusOf, type TestKubelet, until } from './testing/test-kubelet.ts';

interface Case {
  readonly name: string;
  readonly spec?: Partial<PodSpec>;
  readonly container?: Partial<Container>;
  readonly script: string;
  readonly prints: string;
}

const shell = (script: string) => ({ args: ['sh', '-c', script] });
const idle = 'trap "exit 0" TERM; while true; do sleep 0.1; done';
const namespaceOf = (kind: string) => readlinkSync(`/proc/self/ns/${kind}`);
const fromResource = (resource: string, divisor?: string) => ({
  valueFrom: { resourceFieldRef: { resource, ...(divisor !== undefined && { divisor }) } },
});

const cases: readonly Case[] = [
  {
    name: 'user, groups and rights',
    spec: { securityContext: { runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000, supplementalGroups: [4000] } },
    container: {
      securityContext: {
        readOnlyRootFilesystem: true,
        allowPrivilegeEscalation: false,
        capabilities: { drop: ['ALL'], add: ['NET_BIND_SERVICE'] },
      },
    },
    script:
      'id -u; id -G; touch /x 2>/dev/null || echo read-only; grep -E "CapBnd|NoNewPrivs" /proc/self/status | tr "\\t" " "',
    prints: '1000\n3000 2000 4000\nread-only\nCapBnd: 0000000000000400\nNoNewPrivs: 1\n',
  },
  {
    name: 'a seccomp profile of the node',
    spec: { securityContext: { seccompProfile: { type: 'Localhost', localhostProfile: 'no-mkdir.json' } } },
    script: 'mkdir /d 2>/dev/null || echo forbidden',
    prints: 'forbidden\n',
  },
  {
    name: 'kernel settings, in both spellings',
    spec: {
      securityContext: {
        sysctls: [
          { name: 'kernel/shm_rmid_forced', value: '1' },
          { name: 'net.ipv4.ip_unprivileged_port_start', value: '77' },
        ],
      },
    },
    script: 'cat /proc/sys/kernel/shm_rmid_forced /proc/sys/net/ipv4/ip_unprivileged_port_start',
    prints: '1\n77\n',
  },
  {
    name: 'all of /proc',
    container: { securityContext: { procMount: 'Unmasked' } },
    script: 'grep -c " /proc/" /proc/mounts || true',
    prints: '0\n',
  },
  {
    name: 'processes of its own pod',
    spec: { shareProcessNamespace: true },
    script: 'cat /proc/1/comm',
    prints: 'pause\n',
  },
  {
    name: 'the namespaces of its node',
    spec: { hostNetwork: true, hostPID: true, hostIPC: true, dnsPolicy: 'ClusterFirstWithHostNet' },
    script: 'for kind in net pid ipc; do readlink /proc/self/ns/$kind; done; grep nameserver /etc/resolv.conf',
    prints: `${['net', 'pid', 'ipc'].map(namespaceOf).join('\n')}\nnameserver 10.96.0.10\n`,
  },
  {
    name: 'names',
    spec: {
      hostname: 'db',
      subdomain: 'peers',
      setHostnameAsFQDN: true,
      hostAliases: [{ ip: '192.0.2.1', hostnames: ['a.test', 'b.test'] }],
    },
    script: 'hostname; tail -n 1 /etc/hosts | tr "\\t" " "',
    prints: 'db.peers.default.svc.cluster.local\n192.0.2.1 a.test b.test\n',
  },
  {
    name: 'variables made of others and of its resources',
    container: {
      resources: { requests: { memory: '33554433' }, limits: { cpu: '1250m', memory: '64Mi' } },
      env: [
        { name: 'A', value: 'a' },
        { name: 'B', value: '$(A) $$(A) $(C)' },
        { name: 'MILLIS', ...fromResource('limits.cpu', '1m') },
        { name: 'CPUS', ...fromResource('limits.cpu') },
        { name: 'MEBIBYTES', ...fromResource('requests.memory', '1Mi') },
      ],
    },
    script: 'echo "$B $MILLIS $CPUS $MEBIBYTES"',
    prints: 'a $(A) $(C) 1250 2 33\n',
  },
  {
    name: 'a part of a volume named by a variable',
    spec: {
      volumes: [{ name: 'v', emptyDir: {} }],
      initContainers: [
        {
          name: 'before',
          image,
          imagePullPolicy: 'IfNotPresent',
          ...shell('echo left > /v/file'),
          volumeMounts: [{ name: 'v', mountPath: '/v', subPath: 'logs/me' }],
        },
      ],
    },
    container: {
      env: [{ name: 'WHO', value: 'me' }],
      volumeMounts: [{ name: 'v', mountPath: '/v', subPathExpr: 'logs/$(WHO)' }],
    },
    script: 'cat /v/file',
    prints: 'left\n',
  },
  {
    name: 'a token for the only user of its pod',
    spec: {
      securityContext: { runAsUser: 1000 },
      volumes: [{ name: 't', projected: { sources: [{ serviceAccountToken: { path: 'token' } }] } }],
    },
    container: { volumeMounts: [{ name: 't', mountPath: '/t' }] },
    script: 'stat -Lc "%a %u" /t/token; cat /t/token',
    prints: '600 1000\ntoken-default',
  },
  {
    name: 'a terminal, in a folder',
    container: { tty: true, stdin: true, workingDir: '/made/for/it' },
    script: 'tty; pwd',
    // containerd drops the carriage returns when it splits the lines.
    prints: onDocker ? '/dev/pts/0\r\n/made/for/it\r\n' : '/dev/pts/0\n/made/for/it\n',
  },
];

interface Refused {
  readonly name: string;
  readonly spec?: Partial<PodSpec>;
  readonly container?: Partial<Container>;
  readonly event: string;
  readonly words: string;
  /** The expected waiting reason of its container. */
  readonly waiting: string;
}

const refused: readonly Refused[] = [
  {
    name: 'one byte of memory',
    container: { resources: { limits: { memory: '1' } } },
    event: 'Failed',
    words: 'memory limit',
    waiting: 'CreateContainerError',
  },
  {
    name: 'a seccomp profile that is not there',
    spec: { securityContext: { seccompProfile: { type: 'Localhost', localhostProfile: 'none.json' } } },
    event: 'Failed',
    words: 'cannot load seccomp profile',
    waiting: 'CreateContainerError',
  },
  {
    name: 'a folder over a file',
    spec: { volumes: [{ name: 'v', emptyDir: {} }] },
    container: { volumeMounts: [{ name: 'v', mountPath: '/busybox' }] },
    event: 'Failed',
    words: 'not a directory',
    waiting: 'RunContainerError',
  },
  {
    name: 'a folder that the node has not',
    spec: { volumes: [{ name: 'v', hostPath: { path: '/no/such', type: 'Directory' } }] },
    container: { volumeMounts: [{ name: 'v', mountPath: '/v' }] },
    event: 'FailedMount',
    words: 'hostPath type check failed, /no/such is not a directory',
    waiting: 'ContainerCreating',
  },
  {
    name: 'a RuntimeClass that nobody has made',
    spec: { runtimeClassName: 'none' },
    event: 'FailedCreatePodSandBox',
    words: 'RuntimeClass "none" not found',
    waiting: 'ContainerCreating',
  },
];

const nameOf = (list: readonly { readonly name: string }[], one: { readonly name: string }, prefix: string) =>
  `${prefix}-${list.indexOf(one)}`;

let node: DockerNode;
let test: TestKubelet;

beforeAll(async () => {
  node = await DockerNode.start();
  test = await node.kubelet({ config: { podsMax: 40 } });
  const profiles = join(test.rootDirectory, 'seccomp');
  await mkdir(profiles);
  const syscalls = [{ names: ['mkdir', 'mkdirat'], action: 'SCMP_ACT_ERRNO' }];
  await writeFile(join(profiles, 'no-mkdir.json'), JSON.stringify({ defaultAction: 'SCMP_ACT_ALLOW', syscalls }));
  for (const one of cases) {
    const container = { ...one.container, ...shell(one.script) };
    putPod(test.api, { name: nameOf(cases, one, 'asks'), spec: { restartPolicy: 'Never', ...one.spec }, container });
  }
  for (const one of refused) {
    const container = { ...one.container, ...shell(idle) };
    putPod(test.api, { name: nameOf(refused, one, 'refused'), spec: { ...one.spec }, container });
  }
});

afterAll(async () => {
  await node.end(test);
  await node.cleanUp();
  await removeNodeRules();
});

describe('a container has', () => {
  it.each(cases)('$name', async (one) => {
    const name = nameOf(cases, one, 'asks');
    await until('it has ended', () => statusOf(test.api, name).phase === 'Succeeded', 60_000);
    expect(await node.log(test, name, one.prints)).toBe(one.prints);
  });
});

describe('a pod that requests', () => {
  // Only Docker has a minimum for memory limits.
  it.each(refused.filter(({ words }) => onDocker || words !== 'memory limit'))(
    '$name waits with the reason',
    async (one) => {
      const name = nameOf(refused, one, 'refused');
      const waiting = () => containerOf(test.api, name)?.state?.waiting?.reason;
      await until(`it waits for ${one.waiting}`, () => waiting() === one.waiting, 60_000);
      const events = () =>
        test.api
          .list('events')
          .filter((event) => (event['involvedObject'] as { readonly name?: string }).name === name)
          .map(({ reason, message }) => `${String(reason)}: ${String(message)}`);
      await expect.poll(events).toContainEqual(expect.stringMatching(new RegExp(`^${one.event}: .*${one.words}`)));
    },
  );
});

it.each([
  ['fails', 'echo logged; exit 1', 'logged\n'],
  ['succeeds', 'echo logged', undefined],
  ['writes', 'echo logged; echo written > /dev/termination-log; exit 1', 'written\n'],
])('with FallbackToLogsOnError, the termination message of one that %s', async (name, script, message) => {
  const container = { ...shell(script), terminationMessagePolicy: 'FallbackToLogsOnError' };
  putPod(test.api, { name, spec: { restartPolicy: 'Never' }, container });
  const end = () => containerOf(test.api, name)?.state?.terminated;
  await until('it has ended', () => end() !== undefined, 30_000);
  expect(end()?.message).toBe(message);
});

it('a hook that never ends blocks only its own pod, and only for the grace period', async () => {
  const { api } = test;
  const forever = { exec: { command: ['/busybox', 'sleep', '1000'] } };
  const spec = { terminationGracePeriodSeconds: 2 };
  putPod(api, { name: 'stops', spec, container: { ...shell(idle), lifecycle: { preStop: forever } } });
  putPod(api, { name: 'starts', spec, container: { ...shell(idle), lifecycle: { postStart: forever } } });
  await until('one runs', () => isReady(api, 'stops'));
  await until('the other is there', () => statusOf(api, 'starts').podIP !== undefined);
  for (const name of ['stops', 'starts']) {
    api.delete('pods', 'default', name);
  }
  putPod(api, { name: 'other', container: shell(idle) });
  await until('another one runs', () => isReady(api, 'other'));
  await until('both are gone', () => podOf(api, 'stops') === undefined && podOf(api, 'starts') === undefined, 15_000);
  expect(api.list('events').map(({ message }) => message)).toContain('PreStopHook failed');
});

it('a container gets the device that it requests, and the next one has to wait', async () => {
  const { api, rootDirectory } = test;
  const plugin = await startDevicePlugin(rootDirectory, 'example.com/gpu', { gpu0: 'Healthy' });
  const capacity = () => api.get('nodes', '', 'n1')?.status;
  await until('the node tells of it', () => JSON.stringify(capacity())?.includes('"example.com/gpu":"1"'));
  const one = { 'example.com/gpu': '1' };
  const resources = { limits: one, requests: one };
  putPod(api, { name: 'first', container: { ...shell(`ls /dev/gpu0; echo $GPUS; ${idle}`), resources } });
  await until('it runs', () => isReady(api, 'first'));
  expect(await node.log(test, 'first', 'gpu0\ngpu0\n')).toBe('/dev/gpu0\ngpu0\n');
  putPod(api, { name: 'second', container: { ...shell(idle), resources } });
  await until('it is refused', () => statusOf(api, 'second').reason === 'OutOfexample.com/gpu');
  plugin.stop();
});

it('later mounts propagate in the directions that a container’s mountPropagation requests', async () => {
  const { api, rootDirectory } = test;
  const folder = join(rootDirectory, 'shared');
  await mkdir(folder);
  const volumes = [{ name: 'h', hostPath: { path: folder } }];
  for (const mountPropagation of ['None', 'HostToContainer', 'Bidirectional']) {
    const container = { ...shell(idle), volumeMounts: [{ name: 'h', mountPath: '/h', mountPropagation }] };
    putPod(api, { name: mountPropagation.toLowerCase(), spec: { volumes }, container });
  }
  const names = ['none', 'hosttocontainer', 'bidirectional'];
  for (const name of names) {
    await until(`${name} runs`, () => isReady(api, name), 30_000);
  }
  const processOf = async (name: string) => {
    const id = containerOf(api, name)?.containerID?.split('://')[1] ?? '';
    if (!onDocker) {
      const tasks = await runCommand('sh', ['-c', 'ctr -a "$WHERRY_TEST_CRI_SOCKET" -n k8s.io tasks list']);
      return new RegExp(`${id} +(\\d+)`).exec(tasks)?.[1];
    }
    return (await runCommand('docker', ['inspect', '--format', '{{.State.Pid}}', id])).trim();
  };
  const seen = async (path: string) => {
    const tables = names.map(async (name) => readFile(`/proc/${await processOf(name)}/mounts`, 'utf8'));
    return (await Promise.all(tables)).map((table) => table.includes(` ${path} `));
  };
  for (const name of ['node', 'pod']) {
    await mkdir(join(folder, name));
  }
  await runCommand('mount', ['-t', 'tmpfs', 'none', join(folder, 'node')]);
  expect(await seen('/h/node')).toEqual([false, true, true]);
  const inside = ['--target', await processOf('bidirectional'), '--mount', '/busybox'];
  await runCommand('nsenter', [...inside, 'mount', '-t', 'tmpfs', 'none', '/h/pod']);
  expect(await seen('/h/pod')).toEqual([false, true, true]);
  for (const name of ['node', 'pod']) {
    await runCommand('umount', [join(folder, name)]);
  }
});

it('a read-only mount leaves the mounts below it writable', async () => {
  const folder = join(test.rootDirectory, 'read-only');
  await mkdir(join(folder, 'below'), { recursive: true });
  await runCommand('mount', ['-t', 'tmpfs', 'none', join(folder, 'below')]);
  const paths = { h: folder, missing: join(test.rootDirectory, 'missing'), root: '/' };
  const volumes = Object.entries(paths).map(([name, path]) => ({ name, hostPath: { path } }));
  const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}`, readOnly: true }));
  const script = 'for f in /h /h/below /missing; do touch $f/x 2>/dev/null && echo $f; done; echo end';
  putPod(test.api, {
    name: 'below',
    spec: { volumes, restartPolicy: 'Never' },
    container: { ...shell(script), volumeMounts },
  });
  await expect.poll(() => containerOf(test.api, 'below')?.state, { timeout: 30_000 }).toHaveProperty('terminated');
  expect(await node.log(test, 'below', 'end')).toBe('/h/below\nend\n');
  test.api.delete('pods', 'default', 'below', 1);
  await runCommand('umount', [join(folder, 'below')]);
});

it.runIf(onDocker)(
  'the engine is asked for the SELinux labels of pod and container, and to relabel all volumes but hostPath',
  async () => {
    const volumes = [
      { name: 'empty', emptyDir: {} },
      { name: 'facts', downwardAPI: { items: [] } },
      { name: 'host', hostPath: { path: test.rootDirectory } },
    ];
    const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }));
    const containers = [
      { name: 'c', image, ...shell(idle), volumeMounts },
      { name: 'own', image, ...shell(idle), securityContext: { seLinuxOptions: { level: 's0:c3,c4' } } },
    ];
    const securityContext = { seLinuxOptions: { type: 'container_t', level: 's0:c1,c2' } };
    const uid = putPod(test.api, { name: 'labelled', spec: { volumes, containers, securityContext } }).metadata?.uid;
    await until('it runs', () => isReady(test.api, 'labelled'), 30_000);
    const asked = async (name: string): Promise<{ SecurityOpt: string[]; Binds: string[] }> =>
      JSON.parse(
        await runCommand('docker', ['inspect', '-f', '{{json .HostConfig}}', `k8s_${name}_labelled_default_${uid}_0`]),
      );
    const labels = async (name: string) =>
      (await asked(name)).SecurityOpt.filter((option) => option.startsWith('label='));
    const ofPod = ['label=type:container_t', 'label=level:s0:c1,c2'];
    expect(await Promise.all(['POD', 'c', 'own'].map(labels))).toEqual([ofPod, ofPod, ['label=level:s0:c3,c4']]);
    expect((await asked('c')).Binds.map((bind) => bind.slice(bind.indexOf(':') + 1))).toEqual([
      '/etc/hosts:rw,Z',
      '/etc/resolv.conf:rw,Z',
      '/dev/termination-log:rw,Z',
      '/empty:rw,Z',
      '/facts:ro,Z',
      '/host:rw',
    ]);
  },
);

it('a secret that cannot be an environment variable appears in no status and no event', async () => {
  const { api } = test;
  api.put('secrets', { metadata: { name: 'binary', namespace: 'default' }, data: { KEY: btoa('hunter2\0hunter3') } });
  const container = { ...shell(idle), envFrom: [{ secretRef: { name: 'binary' } }] };
  putPod(api, { name: 'binary', spec: { restartPolicy: 'Never' }, container });
  await expect
    .poll(() => containerOf(api, 'binary')?.state?.terminated?.reason, { timeout: 30_000 })
    .toBe('StartError');
  expect(containerOf(api, 'binary')?.state?.terminated?.message).not.toContain('hunter');
  expect(api.list('events').filter(({ message }) => String(message).includes('hunter'))).toEqual([]);
});

it.each([
  ['relative', { workingDir: 'tmp' }, 'Cwd must be an absolute path'],
  ['file', { workingDir: '/busybox' }, 'not a directory'],
  ['empty', { command: [''] }, 'executable file not found'],
])('a container that cannot start (%s) fails its pod', async (name, fields, cause) => {
  const { api } = test;
  putPod(api, { name, spec: { restartPolicy: 'Never' }, container: { ...shell(idle), ...fields } });
  await expect
    .poll(() => containerOf(api, name)?.state?.terminated, { timeout: 30_000 })
    .toMatchObject({ reason: 'StartError', exitCode: 128, message: expect.stringContaining(cause) });
});
