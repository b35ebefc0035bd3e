import { mkdir, readFile, stat } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { folderWith } from '../testing/folder-with.ts';
import { podPaths } from '../volumes/mount/paths.ts';
import { diskPodFiles } from './disk-files.ts';
import { ensureResolvConf, writeHostsFile } from './sandbox.ts';

const pod = { metadata: { uid: 'u', name: 'p', namespace: 'n' }, spec: { containers: [] } };

/** A pod with directories in the place of both files. */
async function damagedPod(runtime = {}) {
  const root = await folderWith({ resolver: '' });
  const paths = podPaths(root, 'u');
  for (const path of [paths.resolvConf, paths.etcHosts]) await mkdir(path, { recursive: true });
  const dns = { nameservers: ['10.96.0.10'], domain: '' };
  return { paths, environment: { runtime, dns, files: diskPodFiles(root, `${root}/resolver`) } };
}

it('a container that starts gets files where release 0.5.0 has left directories', async () => {
  const { paths, environment } = await damagedPod();
  expect(await ensureResolvConf(pod, 's', environment)).toBe(false);
  await writeHostsFile(pod, ['10.0.0.2'], environment);
  expect(await readFile(paths.resolvConf, 'utf8')).toContain('nameserver 10.96.0.10\n');
  expect(await readFile(paths.etcHosts, 'utf8')).toContain('10.0.0.2\tp\n');
});

it('a resolv.conf that exists stays as the sandbox got it', async () => {
  const { paths, environment } = await damagedPod();
  await environment.files.write('u', 'resolvConf', 'earlier');
  await ensureResolvConf(pod, 's', environment);
  expect(await readFile(paths.resolvConf, 'utf8')).toBe('earlier');
});

it('none is written where the runtime provides it', async () => {
  const { paths, environment } = await damagedPod({ providesResolvConf: async () => true });
  expect(await ensureResolvConf(pod, 's', environment)).toBe(true);
  expect((await stat(paths.resolvConf)).isFile()).toBe(false);
});
