// What a cluster inside a container gets of this computer's folders, and what the computer's neighbours get of the cluster.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { run, succeed } from '../../harness/run.ts';
import { testFolder } from '../../harness/test-folder.ts';

const API_PORT = 19_431;
const PUBLISHED = 19_432;
const NEIGHBOUR = 'wherry-neighbour';
const folder = testFolder('computer-folders');
const source = join(folder, 'source');
const cluster = new Cluster({
  name: 'computer',
  nodes: 1,
  port: API_PORT,
  flags: [
    '--in-container',
    '--disable=ingress,metrics-server,local-path,dns',
    `--publish=${PUBLISHED}:30080`,
    `--mount=${source}:/src`,
    // The container has a /tmp and an /opt of its own.
    '--mount=/tmp:/of-tmp',
    '--mount=/opt:/of-opt',
  ],
});

const docker = async (...words: readonly string[]) => (await succeed('docker', words)).trim();

beforeAll(async () => {
  mkdirSync(source, { recursive: true });
  writeFileSync(join(source, 'input'), 'of the user');
  await cluster.wherryOk(['engine', 'start', '--yes']);
  await cluster.up();
});

afterAll(async () => {
  await cluster.down();
  for (const path of [folder, cluster.home]) {
    rmSync(path, { recursive: true, force: true });
  }
});

test('a pod reads and writes a folder of --mount', async () => {
  const container = {
    name: 'c',
    image: 'wherry/echo:1',
    command: ['/bin/node', '--eval', "fs.writeFileSync('/src/output', fs.readFileSync('/src/input'))"],
    volumeMounts: [{ name: 'src', mountPath: '/src' }],
    securityContext: { runAsUser: 0 },
  };
  const spec = {
    restartPolicy: 'Never',
    containers: [container],
    volumes: [{ name: 'src', hostPath: { path: '/src' } }],
  };
  await cluster.wherryOk(['run', 'copy', '--image=wherry/echo:1', `--overrides=${JSON.stringify({ spec })}`]);
  await cluster.wherryOk(['wait', 'pod/copy', '--for=jsonpath={.status.phase}=Succeeded', '--timeout=2m']);
  expect(readFileSync(join(source, 'output'), 'utf8')).toBe('of the user');
});

// In a mount namespace of its own the command has other files than the engine, as it has in a dev container.
test.each([
  ['lacks', 'missing'],
  ['has with other files', ''],
])('a folder that the engine %s is refused, and the container stays', async (_, name) => {
  const hidden = join(folder, 'hidden');
  mkdirSync(hidden, { recursive: true });
  const before = await docker('inspect', '--format={{.Id}} {{.State.Running}}', 'wherry-computer');
  const script = 'mount -t tmpfs tmpfs "$1"; mkdir -p "$2"; sh "$3" up --name computer --mount "$2:/other"';
  const words = ['--mount', 'sh', '-ec', script, 'sh', hidden, join(hidden, name), join(repository, 'wherry')];
  const { code, stderr } = await run('unshare', words, {
    environment: { WHERRY_HOME: cluster.home },
    timeoutMs: 120_000,
  });
  expect([code, stderr]).toEqual([1, expect.stringContaining("the engine does not have this computer's folder")]);
  expect(readdirSync(hidden)).toEqual([]);
  expect(await docker('inspect', '--format={{.Id}} {{.State.Running}}', 'wherry-computer')).toBe(before);
});

test('--mount / is refused', async () => {
  expect((await cluster.wherry(['up', '--mount=/'])).stderr).toContain('does not have all files of this computer');
});

test('this computer reaches the published ports, and a neighbour that routes through it does not', async () => {
  const remove = () => run('ip', ['netns', 'delete', NEIGHBOUR]);
  await remove();
  onTestFinished(remove);
  const inside = `ip netns exec ${NEIGHBOUR}`;
  const setUp = `ip netns add ${NEIGHBOUR}
    ip link add wherry-near up type veth peer name eth0 netns ${NEIGHBOUR}
    ip address add 198.18.94.1/30 dev wherry-near
    ${inside} ip link set eth0 up
    ${inside} ip address add 198.18.94.2/30 dev eth0
    ${inside} sysctl -qw net.ipv4.conf.eth0.route_localnet=1
    ${inside} ip route add default via 198.18.94.1`;
  await succeed('sh', ['-ec', setUp]);
  const reaches = async (prefix: readonly string[], address: string, port: number) => {
    const connect = `net.connect(${port}, '${address}', () => process.exit(0)); setTimeout(() => process.exit(1), 3000)`;
    return (await run('env', [...prefix, process.execPath, '-e', connect])).code === 0;
  };
  const own = await docker(
    'inspect',
    '--format={{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}',
    'wherry-computer',
  );
  const reached = [];
  for (const address of ['127.0.0.1', own]) {
    for (const port of [API_PORT, PUBLISHED]) {
      await eventually(`${address}:${port} listens`, async () => expect(await reaches([], address, port)).toBe(true));
      if (await reaches(inside.split(' '), address, port)) {
        reached.push(`${address}:${port}`);
      }
    }
  }
  expect(reached).toEqual([]);
});
