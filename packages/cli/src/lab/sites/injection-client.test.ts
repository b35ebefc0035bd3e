import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withdrawFault } from './injection-client.ts';

test('a partial response rejects instead of crashing', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-injection-'));
  const socket = join(folder, 'daemon.sock');
  const dying = createServer((_, response) => response.end('{"id"')).listen(socket);
  await once(dying, 'listening');
  await expect(withdrawFault(socket, 'x')).rejects.toThrow(SyntaxError);
  dying.close();
  await rm(folder, { recursive: true });
});
