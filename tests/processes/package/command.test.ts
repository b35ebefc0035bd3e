import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, inject, test } from 'vitest';
import { releaseDigest, writeRelease } from '../../../packages/cli/src/bundles/release.ts';
import { releaseVersion } from '../../../packages/cli/src/bundles/release-version.ts';
import { longTimers } from '../../harness/long-timers.ts';
import { repository } from '../../harness/repository.ts';
import { run, succeed } from '../../harness/run.ts';
import { offline } from './installed-package.ts';
import { newUser, usersNode } from './user.ts';

const { folder, tarball, project, root, command } = inject('installed');

const filesBelow = (path: string) => readdirSync(path, { recursive: true, encoding: 'utf8' }).sort();

test('the command names release and commit', async () => {
  const user = newUser();
  const { version, commit = 'unknown' } = releaseVersion(repository);
  expect(await succeed(command, ['--version'], user)).toContain(`wherry v${version} (commit ${commit.slice(0, 12)}`);
  expect(await succeed(command, ['version', '--client'], user)).toContain(
    `v${version} (wherry, commit ${commit.slice(0, 12)}`,
  );
  const { clientVersion } = JSON.parse(await succeed(command, ['version', '--client', '-o', 'json'], user));
  expect(clientVersion).toMatchObject({ gitVersion: `v${version}`, platform: expect.stringMatching(/^\w+\/\w+$/) });
  expect(clientVersion.gitCommit || 'unknown').toBe(commit);
});

test('the package is the release of the checkout, with licences and without sources or dependencies', async () => {
  const copy = join(newUser().cwd, 'release');
  await writeRelease(repository, copy);
  expect(filesBelow(root).filter((path) => !path.startsWith('lib/site'))).toEqual(filesBelow(copy));
  expect(await releaseDigest(root)).toBe(await releaseDigest(copy));
  expect(filesBelow(copy).filter((path) => /\/src\/|deploy\/compose|node_modules/.test(path))).toEqual([]);
  expect(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).dependencies).toBeUndefined();
  const notices = readFileSync(join(root, 'lib/THIRD-PARTY-NOTICES.txt'), 'utf8');
  for (const library of ['fastify', 'commander', 'undici']) {
    expect(notices).toContain(readFileSync(join(repository, 'node_modules', library, 'LICENSE'), 'utf8').trim());
  }
});

test('only the checkout has what a git URL needs, so npm finds no script in the tarball to warn about', () => {
  const [packed, checkout] = [root, repository].map((at) => JSON.parse(readFileSync(join(at, 'package.json'), 'utf8')));
  expect(packed.scripts.prepare).toBeUndefined();
  expect(checkout).toMatchObject({ scripts: { prepare: 'node scripts/prepare.mjs' } });
});

test('a cluster and an experiment run from the read-only package, and write only to the home and the cache', async () => {
  const user = newUser();
  const wherry = (...args: string[]) => succeed(command, args, user);
  const before = filesBelow(project);
  const next = await wherry(
    'up',
    '--name',
    'one',
    '--nodes',
    '0',
    '--hollow-nodes',
    '1',
    '--bind-address',
    '127.0.0.1',
    '--enable-fault-injection',
    ...longTimers,
  );
  expect(next).not.toContain('./wherry');
  expect(next).toContain(`${root}/docs/use/hollow-nodes.md`);
  expect(next).toContain(`kubectl --kubeconfig ${user.home}/.wherry/one/kubeconfig`);
  const kubeconfig = ['--kubeconfig', join(user.home, '.wherry/one/kubeconfig')];
  await wherry('apply', '-f', join(root, 'examples/echo.yaml'), ...kubeconfig);
  await wherry('rollout', 'status', 'deployment/echo', ...kubeconfig);
  expect(await wherry('store', 'status', '--name', 'one')).toMatch(/store-1 .* leader/);
  const printed = await wherry('lab', 'run', 'second-binding', '--cluster', 'one');
  const report = /^Report: (.*)$/m.exec(printed)?.[1] ?? '';
  expect(readFileSync(report, 'utf8')).toContain(readFileSync(join(root, 'packages/lab/page/timeline.js'), 'utf8'));
  await wherry('down', '--delete', '--name', 'one');
  expect(user.leftovers()).toEqual(['.lab']);
  expect(filesBelow(project)).toEqual(before);
  expect(readdirSync(user.home).sort()).toEqual(['.cache', '.wherry', 'tmp']);
  expect(readdirSync(join(user.home, '.cache'))).toEqual(['wherry']);
});

test('"daemon exec" needs neither HOME nor a Node on PATH', async () => {
  const help = await succeed('env', ['-i', 'PATH=/usr/bin:/bin', command, 'daemon', 'exec', 'kubelet', '--', '--help']);
  expect(help).toContain('--hostname-override');
});

test('a global installation takes the Node.js on PATH, if it is new enough', async () => {
  const user = newUser();
  const prefix = join(user.cwd, 'global');
  await succeed('npm', ['install', '--global', `--prefix=${prefix}`, tarball, ...offline(folder)], { cwd: user.cwd });
  const link = join(user.cwd, 'link');
  symlinkSync('global/bin/wherry', link);
  const withNode = (path: string) =>
    run(link, ['--version'], { environment: { ...user.environment, PATH: `${path}:/usr/bin:/bin` } });
  expect((await withNode(dirname(process.execPath))).stdout).toMatch(/^wherry v/);

  const old = join(user.cwd, 'old');
  mkdirSync(old);
  for (const version of ['v20.19.0', 'v24.24.0']) {
    writeFileSync(join(old, 'node'), `#!/bin/sh\necho ${version}\n`, { mode: 0o755 });
    const { code, stderr } = await withNode(old);
    expect(stderr).toContain(`Node.js 26 or newer is needed, this one is ${version}`);
    expect(code).toBe(1);
  }
  expect(existsSync(join(prefix, 'bin/node'))).toBe(false);
});

test('the library starts a cluster under the Node of the user, and stop() leaves nothing', async () => {
  const user = newUser();
  const text = `import { startCluster } from 'wherry';
    const cluster = await startCluster({ hollowNodes: 1, upArgs: ${JSON.stringify(longTimers)} });
    process.stdout.write(await cluster.wherry('get', 'nodes', '-o', 'name'));
    await cluster.stop();`;
  expect(await succeed(usersNode, [user.write('script.mjs', text)], user)).toBe('node/hollow-node-1\n');
  expect(user.leftovers()).toEqual([]);
});
