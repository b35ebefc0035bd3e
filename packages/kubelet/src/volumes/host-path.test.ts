import { mkdtemp, rm, stat, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { hostPath } from './host-path.ts';

const missing = ', PATH is not a directory, unable to determine its type: path "PATH" does not exist';
it.each<readonly [string, string, string]>([
  ['', 'new', 'nothing'],
  ['', 'file/below', 'nothing'],
  ['Directory', 'file/below', missing],
  ['Directory', 'folder', 'folder'],
  ['Directory', 'new', missing],
  ['DirectoryOrCreate', 'new', 'folder'],
  ['DirectoryOrCreate', 'file', ": PATH is not a directory, it's a File"],
  ['File', 'file', 'file'],
  ['File', 'folder', ": PATH is not a file, it's a Directory"],
  ['FileOrCreate', 'new', 'file'],
  ['FileOrCreate', 'folder', ": PATH is not a file, it's a Directory"],
  ['Socket', 'socket', 'socket'],
  ['Socket', 'file', ": PATH is not a socket file, it's a File"],
  ['CharDevice', '/dev/null', 'device'],
  ['CharDevice', 'file', ": PATH is not a character device, it's a File"],
  ['BlockDevice', '/dev/null', ": PATH is not a block device, it's a CharDevice"],
])('a host path of type "%s" at %s: %s', async (type, name, expected) => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-host-'));
  await writeFile(join(folder, 'file'), '');
  const server = createServer().listen(join(folder, 'socket'));
  const path = { folder, '/dev/null': name }[name] ?? join(folder, name);
  const outcome = await hostPath({ path, type }).then(
    () => stat(path).then(kindOf, () => 'nothing'),
    (error: Error) => error.message.replace('hostPath type check failed', '').replaceAll(path, 'PATH'),
  );
  server.close();
  await rm(folder, { recursive: true });
  expect(outcome).toBe(expected);
});

function kindOf(facts: Awaited<ReturnType<typeof stat>>): string {
  if (facts.isDirectory()) {
    return 'folder';
  }
  if (facts.isSocket()) {
    return 'socket';
  }
  return facts.isCharacterDevice() ? 'device' : 'file';
}
