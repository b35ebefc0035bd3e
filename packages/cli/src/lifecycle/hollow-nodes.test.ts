import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clusterLayout, identify, stateOf } from '@wherry/clusters/home';
import { sleepOn, VirtualClock } from '@wherry/daemon';
import { expect, onTestFinished, test } from 'vitest';
import { writeRecord } from '../daemons/records.ts';
import { waitForHollowNodes } from './hollow-nodes.ts';

test('waitForHollowNodes keeps its time limit and the last progress when a probe gets no answer', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-hollow-wait-'));
  const clock = new VirtualClock();
  let requests = 0;
  await using daemon = createServer((request, response) => {
    requests++;
    if (requests === 1) {
      response.writeHead(500).end('[-]hollow-nodes failed: 7 of 5000 nodes are Ready\n');
    } else if (requests === 2) {
      request.destroy();
    } else {
      void clock.advance(400_000);
    }
  }).listen(0, '127.0.0.1');
  onTestFinished(() => rm(folder, { recursive: true }));
  await once(daemon, 'listening');
  const layout = clusterLayout(folder, 'test');
  const probe = { scheme: 'http', host: '127.0.0.1', port: daemon.address().port };
  const spec = { name: 'hollow-nodes', kind: 'hollow-nodes', order: 0, flags: [], files: [], addresses: [], probe };
  const child = spawn('sh', ['-c', 'read line']);
  onTestFinished(() => void child.kill('SIGKILL'));
  child.kill('SIGSTOP');
  await expect.poll(() => stateOf(identify(child.pid))).toBe('paused');
  const startedAt = '2026-01-01T00:00:00Z';
  await writeRecord(layout, { spec, command: ['hollow'], digest: '', process: identify(child.pid), startedAt });
  // Only the pauses between probes pass at once.
  clock.sleep = (ms, signal) => (ms < 1000 ? Promise.resolve(signal.throwIfAborted()) : sleepOn(clock, ms, signal));

  const context = { clock, environment: {}, terminal: { err() {} }, signal: new AbortController().signal };
  await expect(waitForHollowNodes(context, layout, 5000, () => {})).rejects.toThrow(
    'Waited 311 s (310 s without progress) for hollow nodes: 7 of 5000 nodes are Ready; hollow-nodes is paused',
  );
});
