import { mkdtemp, rm, stat, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { hostPath } from './host-path.ts';

const noFolder = 'is not a directory';
it.each<readonly [string, string, string]>([
  ['', 'new', 'nothing'],
  ['', 'file/below', 'nothing'],
  ['Directory', 'file/below', noFolder],
  ['Directory', 'folder', 'folder'],
  ['Directory', 'new', noFolder],
  ['DirectoryOrCreate', 'new', 'folder'],
  ['DirectoryOrCreate', 'file', noFolder],
  ['File', 'file', 'file'],
  ['File', 'folder', 'is not a file'],
  ['FileOrCreate', 'new', 'file'],
  ['FileOrCreate', 'folder', 'is not a file'],
  ['Socket', 'socket', 'socket'],
  ['Socket', 'file', 'is not a socket file'],
  ['CharDevice', '/dev/null', 'device'],
  ['CharDevice', 'file', 'is not a character device'],
  ['BlockDevice', '/dev/null', 'is not a block device'],
])('a host path of type "%s" at %s: %s', async (type, name, expected) => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-host-'));
  await writeFile(join(folder, 'file'), '');
  const server = createServer().listen(join(folder, 'socket'));
  const path = { folder, '/dev/null': name }[name] ?? join(folder, name);
  const outcome = await hostPath({ path, type }).then(
    () => stat(path).then(kindOf, () => 'nothing'),
    (error: Error) => error.message.replace(`hostPath type check failed: ${path} `, ''),
  );
  server.close();
  await rm(folder, { recursive: true });
  expect(outcome).toBe(expected);
});

function kindOf(facts: Awaited<ReturnType<typeof stat>>): string {
  if (facts.isDirectory()) return 'folder';
  if (facts.isSocket()) return 'socket';
  return facts.isCharacterDevice() ? 'device' : 'file';
}
