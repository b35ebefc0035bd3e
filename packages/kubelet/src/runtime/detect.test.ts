import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { speaksCri } from './detect.ts';

it.each([
  ['Docker', 'HTTP/1.0 200 OK\r\n\r\nOK', false],
  ['a Docker that fails', 'HTTP/1.0 500 Internal Server Error\r\n\r\n', false],
  ['containerd', '\0\0\0\x04\0\0\0\0\0', true],
  ['CRI-O', 'HTTP/1.0 404 Not Found\r\n\r\n', true],
])('recognizes %s', async (_, answer, isCri) => {
  const folder = mkdtempSync(join(tmpdir(), 'detect-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  await using server = createServer((socket) => socket.once('data', () => socket.end(answer)));
  await once(server.listen(join(folder, 's')), 'listening');
  expect(await speaksCri(`unix://${folder}/s`)).toBe(isCri);
});
