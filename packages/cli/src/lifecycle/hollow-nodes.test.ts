import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeRecord } from '../daemons/records.ts';
import { identify } from '../host/process-identity.ts';
import { clusterLayout } from '../state/layout.ts';
import { waitForHollowNodes } from './hollow-nodes.ts';

test('waitForHollowNodes keeps its time limit and the last progress when a probe gets no answer', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-hollow-wait-'));
  let nowMs = 0;
  await using daemon = createServer((request, response) => {
    if (nowMs > 0) request.destroy();
    else response.writeHead(500).end('[-]hollow-nodes failed: 7 of 5000 nodes are Ready\n');
  }).listen(0, '127.0.0.1');
  onTestFinished(() => rm(folder, { recursive: true }));
  await once(daemon, 'listening');
  const layout = clusterLayout(folder, 'test');
  const probe = { scheme: 'http', host: '127.0.0.1', port: daemon.address().port };
  const spec = { name: 'hollow-nodes', kind: 'hollow-nodes', order: 0, flags: [], files: [], addresses: [], probe };
  const startedAt = '2026-01-01T00:00:00Z';
  await writeRecord(layout, { spec, command: ['hollow'], digest: '', process: identify(process.pid), startedAt });
  const clock = {
    monotonicMs: () => nowMs,
    setTimer: () => ({ cancel() {} }),
    async sleep() {
      nowMs += 100_000;
    },
  };

  const context = { clock, environment: {}, signal: new AbortController().signal };
  await expect(waitForHollowNodes(context, layout, 5000, () => {})).rejects.toThrow(
    'Waited 310 s (--timeout) for hollow nodes: 7 of 5000 nodes are Ready',
  );
});
