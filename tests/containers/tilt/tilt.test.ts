// docs/use/tilt.md with the real Tilt. The images busybox:1.37 and registry:2 are made of Debian's programs.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, cpSync, mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { linkedLibraries } from '../../../packages/cli/src/images/linked-libraries.ts';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { registryProgram, tiltFolder } from '../../harness/fetched-programs.ts';
import { longTimers } from '../../harness/long-timers.ts';
import { repository } from '../../harness/repository.ts';
import { pathOf, run, succeed } from '../../harness/run.ts';
import { testFolder } from '../../harness/test-folder.ts';

const folder = testFolder('tilt-work');
const project = join(folder, 'project');
const tilt = join(await tiltFolder(), 'tilt');
const removeFolder = () => rmSync(folder, { recursive: true, force: true });

async function importImage(name, program, command, finish) {
  const tree = join(folder, name);
  const libraries = await linkedLibraries({ environment: process.env, signal: new AbortController().signal }, [
    program,
  ]);
  for (const library of libraries) {
    cpSync(realpathSync(library), join(tree, library));
  }
  cpSync(realpathSync(program), join(tree, 'bin', command[0]));
  await finish(tree);
  const script = 'tar -C "$1" -c . | docker import -c "CMD $2" - "$3"';
  await succeed('sh', ['-c', script, 'sh', tree, JSON.stringify(command), name]);
}

beforeAll(async () => {
  removeFolder();
  await importImage('busybox:1.37', await pathOf('busybox'), ['busybox'], (tree) =>
    succeed('chroot', [tree, '/bin/busybox', '--install', '-s', '/bin']),
  );
  const config = { version: '0.1', storage: { filesystem: { rootdirectory: '/images' } }, http: { addr: ':5000' } };
  await importImage('registry:2', await registryProgram(), ['registry', 'serve', '/config.yml'], (tree) =>
    writeFileSync(join(tree, 'config.yml'), JSON.stringify(config)),
  );
});
afterAll(removeFolder);

describe.each([
  ['on the host', []],
  ['inside a container', ['--in-container']],
  ['on containerd', ['--runtime', 'containerd']],
])('a cluster %s', (where, flags) => {
  const cluster = new Cluster({
    name: 'tilt',
    nodes: 1,
    port: 17_640,
    flags: [...flags, ...longTimers, '--publish', '5001:30501'],
  });
  beforeAll(() => cluster.up());
  afterAll(() => cluster.down());

  const environment = {
    HOME: join(folder, 'home'),
    PATH: `${repository}:${process.env.PATH}`,
    WHERRY_HOME: cluster.home,
    KUBECONFIG: cluster.kubeconfig,
    // Tilt sends nothing and asks for no newer version; this namespace has no network either.
    TILT_DISABLE_ANALYTICS: '1',
  };
  const copyExample = (edit = (tiltfile) => tiltfile) => {
    rmSync(project, { recursive: true, force: true });
    mkdirSync(environment.HOME, { recursive: true });
    cpSync(join(repository, 'examples/tilt'), project, { recursive: true });
    const path = join(project, 'Tiltfile');
    writeFileSync(path, `version_settings(check_updates=False)\n${edit(readFileSync(path, 'utf8'))}`);
  };
  const ci = () => run(tilt, ['ci', '--port=0'], { cwd: project, environment, timeoutMs: 300_000 });
  const down = () => succeed(tilt, ['down'], { cwd: project, environment });
  const pods = async () => JSON.parse(await cluster.wherryOk(['get', 'pods', '-o', 'json'])).items;

  it('is taken for production without allow_k8s_contexts', async () => {
    copyExample((tiltfile) => tiltfile.replace('allow_k8s_contexts(k8s_context())', 'pass'));
    const { code, stdout, stderr } = await ci();
    expect([code, stdout + stderr]).toEqual([1, expect.stringContaining('wherry-tilt might be production')]);
  });

  it('gets the example built and deployed, updated in place, rebuilt, and removed', async () => {
    copyExample();
    const child = spawn(tilt, ['up', '--stream', '--port=17641'], {
      cwd: project,
      env: { ...process.env, ...environment },
    });
    const ended = once(child, 'exit');
    const stop = () => child.kill() && ended;
    onTestFinished(stop);
    let output = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (text) => {
        output += text;
      });
    }
    const served = (text) =>
      eventually(text, async () => {
        const page = await fetch('http://127.0.0.1:8000', { signal: AbortSignal.timeout(5000) }).then(
          (response) => response.text(),
          String,
        );
        expect(page, output).toContain(text);
      });
    const containerIds = async () => (await pods()).map(({ status }) => status.containerStatuses[0].containerID);

    await served('Hello from Tilt');
    const first = await containerIds();
    // Tilt builds anew for a change that comes before it has seen the container run.
    await expect.poll(() => output).toContain('response:200');
    writeFileSync(join(project, 'www/index.html'), 'changed');
    await served('changed');
    expect(await containerIds(), output).toEqual(first);

    appendFileSync(join(project, 'Dockerfile'), 'RUN echo rebuilt > /www/index.html\n');
    await served('rebuilt');
    expect(await containerIds()).not.toEqual(first);

    await stop();
    await down();
    await eventually('no pod is left', async () => expect(await pods()).toEqual([]));
  });

  it('lets docker_build push to the registry that examples/registry.yaml announces', async () => {
    if (where === 'on containerd') {
      const hosts = join(cluster.home, 'tilt/containerd/certs.d/localhost:5001');
      const address = await cluster.wherryOk(['get', 'node', 'node-1', '-o=jsonpath={.status.addresses[0].address}']);
      mkdirSync(hosts, { recursive: true });
      writeFileSync(join(hosts, 'hosts.toml'), `[host."http://${address.trim()}:30501"]\n`);
    }
    await cluster.wherryOk(['image', 'load', 'registry:2']);
    await cluster.wherryOk(['apply', '-f', join(repository, 'examples/registry.yaml')]);
    await cluster.wherryOk(['rollout', 'status', '-n', 'kube-system', 'deployment/registry', '--timeout=3m']);
    const catalog = async () => (await fetch('http://localhost:5001/v2/_catalog')).json();
    expect(await eventually('the registry answers', catalog)).toEqual({ repositories: [] });
    copyExample((tiltfile) => tiltfile.replace(/custom_build\(\n.*?\n\)/s, "docker_build('hello', '.')"));
    const { code, stdout, stderr } = await ci();
    expect(code, stdout + stderr).toBe(0);
    expect(await catalog()).toEqual({ repositories: ['hello'] });
    expect(await pods()).toMatchObject([
      { spec: { containers: [{ image: expect.stringMatching(/^localhost:5001/) }] } },
    ]);
  });
});
