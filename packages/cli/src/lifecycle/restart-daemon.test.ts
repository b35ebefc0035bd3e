import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clusterLayout } from '@wherry/clusters/home';
import { VirtualClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { restartDaemon } from './restart-daemon.ts';

test('restartDaemon does not wait for an engine that hangs', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-restart-'));
  const socket = join(folder, 'docker.sock');
  const silent = createServer(() => {}).listen(socket);
  await once(silent, 'listening');
  try {
    const clock = new VirtualClock();
    silent.on('connection', () => clock.advance(20_000));
    const given = { clock, signal: new AbortController().signal, environment: { DOCKER_HOST: `unix://${socket}` } };
    const spec: Pick<DaemonSpec, 'name' | 'kind' | 'namespace'> = {
      name: 'proxy-node-1',
      kind: 'proxy',
      namespace: 'node-1',
    };
    await expect(restartDaemon(given, clusterLayout(folder, 'test'), spec as DaemonSpec)).rejects.toThrow(
      `Cannot enter node node-1: no Docker engine answers at unix://${socket}`,
    );

    const interruption = new AbortController();
    silent.removeAllListeners('connection').on('connection', () => interruption.abort(new Error('interrupted')));
    const interrupted = restartDaemon({ ...given, signal: interruption.signal }, clusterLayout(folder, 'test'), spec);
    await expect(interrupted).rejects.toThrow('interrupted');
  } finally {
    silent.close();
    await rm(folder, { recursive: true });
  }
});
