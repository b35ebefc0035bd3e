import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { listenOnPrivateSocket } from './private-socket.ts';

it('replaces an earlier socket, but no other file', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const socket = join(folder, 'socket');
  onTestFinished(await listenOnPrivateSocket(createServer(), socket));
  onTestFinished(await listenOnPrivateSocket(createServer(), socket));

  const file = join(folder, 'file');
  await writeFile(file, 'text');
  await expect(listenOnPrivateSocket(createServer(), file)).rejects.toThrow(file);
  expect(await readFile(file, 'utf8')).toBe('text');
});
