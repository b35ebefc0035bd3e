import { appendFile, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Context, clusterLayout } from '@wherry/clusters/home';
import { serveLivePage } from '@wherry/clusters/lab';
import { systemClock } from '@wherry/daemon';
import type { TimelineEvent } from '@wherry/lab';
import { expect, test } from 'vitest';
import { processCluster } from './process-cluster.ts';

test('the page needs its secret URL, and streams new log events', async () => {
  const home = await mkdtemp(join(tmpdir(), 'wherry-live-'));
  const stop = new AbortController();
  try {
    const layout = clusterLayout(home, 'live');
    await mkdir(layout.logs, { recursive: true });
    const log = join(layout.logs, 'scheduler-1.jsonl');
    await writeFile(log, '');
    const context = {
      home,
      root: join(import.meta.dirname, '../../../..'),
      clock: systemClock,
      signal: stop.signal,
    } as Context;
    const address = await serveLivePage(context, processCluster(context, layout), 0, ({ text }) => text !== 'boring');
    expect(await (await fetch(address)).text()).toContain('<title>Cluster “live”</title>');
    expect((await fetch(new URL('/', address))).status).toBe(404);
    expect((await fetch(address, { headers: { origin: 'https://example.com' } })).status).toBe(403);
    expect((await fetch(address)).headers.get('content-security-policy')).toContain("script-src 'sha256-");

    const { body } = await fetch(`${address}events`);
    if (body === null) {
      throw new Error('no events');
    }
    const told: TimelineEvent[] = [];
    let text = '';
    let sent = false;
    for await (const part of body.pipeThrough(new TextDecoderStream())) {
      text += part;
      const whole = text.split('\n\n');
      text = whole.pop() ?? '';
      for (const message of whole) {
        const { events = [] } = JSON.parse(message.slice(message.indexOf('data: ') + 6)) as {
          events?: TimelineEvent[];
        };
        told.push(...events);
        // By now it has recorded the end of the log.
        if (message.startsWith('event: told') && !sent) {
          sent = true;
          const line = (msg: string) => `${JSON.stringify({ time: new Date().toISOString(), level: 30, msg })}\n`;
          await appendFile(log, line('boring') + line('serving'));
        }
      }
      if (told.length > 0) {
        break;
      }
    }
    expect(told).toMatchObject([{ lane: 'scheduler-1', text: 'serving' }]);
  } finally {
    stop.abort();
    await rm(home, { recursive: true });
  }
});
