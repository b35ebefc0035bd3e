import { mkdir, readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { folderWith } from '../testing/folder-with.ts';
import { podPaths } from '../volumes/mount/paths.ts';
import { diskPodFiles } from './disk-files.ts';
import { writeHostsFile } from './sandbox.ts';

const pod = { metadata: { uid: 'u', name: 'p', namespace: 'n' }, spec: { containers: [] } };

it('a container that starts gets its hosts file where a runtime has made a directory', async () => {
  const root = await folderWith({});
  const { etcHosts } = podPaths(root, 'u');
  await mkdir(etcHosts, { recursive: true });
  await writeHostsFile(pod, ['10.0.0.2'], { dns: { domain: '' }, files: diskPodFiles(root, '') });
  expect(await readFile(etcHosts, 'utf8')).toContain('10.0.0.2\tp\n');
});
