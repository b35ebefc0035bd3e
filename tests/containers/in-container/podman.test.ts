// A cluster on conda-forge's Podman, as root. The runner starts this in namespaces of its own.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { podmanFolders } from '../../harness/fetched-programs.ts';
import { repository } from '../../harness/repository.ts';
import { pathOf, run, succeed } from '../../harness/run.ts';
import { testFolder } from '../../harness/test-folder.ts';

const SLOW_MS = 900_000;
const PUBLISHED = 19_427;
const folder = testFolder('podman');
const at = (name) => join(folder, name);
const [programs, aardvark] = await podmanFolders();
const prefix = dirname(programs);
const environment = {
  HOME: folder,
  PATH: `${process.env.PATH}:${prefix}/bin`,
  CONTAINERS_CONF: at('containers.conf'),
  CONTAINERS_STORAGE_CONF: at('storage.conf'),
  DOCKER_HOST: `unix://${at('podman.sock')}`,
  WHERRY_HOME: at('home'),
  WHERRY_CLUSTER: 'podman',
  KUBECONFIG: undefined,
};
const options = { environment, timeoutMs: SLOW_MS, cwd: repository };
const wherry = (line) => succeed('./wherry', line.split(' '), options);
const podman = (line) => succeed(join(prefix, 'bin/podman'), line.split(' '), options);
const answers = () =>
  eventually('the NodePort answers', async () => {
    const response = await fetch(`http://127.0.0.1:${PUBLISHED}/`, { signal: AbortSignal.timeout(3000) });
    expect(await response.text()).toContain('Hello from echo-');
  });

async function configure() {
  // Podman's own limits are higher, and a machine without CAP_SYS_RESOURCE cannot grant them.
  const [files, processes] = (await succeed('bash', ['-c', 'ulimit -Hn; ulimit -Hu']))
    .replaceAll('unlimited', '-1')
    .split('\n');
  const containers = `[containers]
default_ulimits = ["nofile=${files}:${files}", "nproc=${processes}:${processes}"]
[engine]
helper_binaries_dir = ["${prefix}/lib/podman", "${prefix}/libexec/podman", "${aardvark}/usr/lib/podman"]
conmon_path = ["${prefix}/bin/conmon"]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
lock_type = "file"
[network]
network_config_dir = "${at('networks')}"
`;
  mkdirSync(at('.config/containers'), { recursive: true });
  copyFileSync(join(prefix, 'etc/containers/policy.json'), at('.config/containers/policy.json'));
  writeFileSync(at('containers.conf'), containers);
  // The runner gives these namespaces a /var/lib/docker of their own, and removes it with its mounts.
  const storage = 'driver = "overlay"\ngraphroot = "/var/lib/docker/podman"\nrunroot = "/run/containers/storage"';
  writeFileSync(at('storage.conf'), `[storage]\n${storage}\n`);
}

beforeAll(async () => {
  rmSync(folder, { recursive: true, force: true });
  await configure();
  const args = ['system', 'service', '--time=0', environment.DOCKER_HOST];
  const service = spawn(join(prefix, 'bin/podman'), args, { env: environment, stdio: 'ignore' });
  const ended = once(service, 'exit');
  await eventually('Podman answers', () => podman(`--url ${environment.DOCKER_HOST} version`));
  return async () => {
    await run('./wherry', ['down', '--delete'], options);
    service.kill();
    await ended;
    rmSync(folder, { recursive: true });
  };
});

test('doctor names Podman, and join refuses it', async () => {
  expect(await wherry('doctor')).toMatch(/^✓ engine +Podman \d.*clusters run inside a container/m);
  const args = [
    'join',
    '127.0.0.1:1',
    '--token',
    'abcdef.0123456789abcdef',
    '--discovery-token-ca-cert-hash',
    `sha256:${'0'.repeat(64)}`,
  ];
  const patient = { ...options, environment: { ...environment, WHERRY_TIMEOUT: '3m' } };
  expect((await run('./wherry', args, patient)).stderr).toContain('does not run pods on Podman');
});

test('up runs pods, whose NodePort is published', { timeout: SLOW_MS }, async () => {
  await wherry(`up --nodes 1 --publish ${PUBLISHED}:30080`);
  await wherry('apply -f examples/echo.yaml');
  await answers();
  expect(await wherry('doctor')).toMatch(/^✓ service /m);
});

test("a pod runs an image of Podman's, by the name that it was built with", { timeout: SLOW_MS }, async () => {
  mkdirSync(at('image'));
  copyFileSync(await pathOf('busybox'), at('image/busybox'));
  writeFileSync(at('image/Dockerfile'), 'FROM scratch\nCOPY busybox /\n');
  await podman(`build --tag own:1 ${at('image')}`);
  await wherry('image load own:1');
  await wherry('run own --image=own:1 --image-pull-policy=Never --restart=Never --command -- /busybox echo hello');
  await eventually('the pod has run', async () => expect(await wherry('logs own')).toBe('hello\n'));
});

test('the cluster resumes after down, and down --delete leaves nothing', { timeout: SLOW_MS }, async () => {
  await wherry('down');
  await wherry('up');
  await answers();
  await wherry('down --delete');
  for (const list of ['ps --all', 'volume ls', 'network ls']) {
    expect(await podman(`${list} --quiet --filter label=io.wherry.home`)).toBe('');
  }
});
