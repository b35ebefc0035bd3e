import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { askBriefly } from './health.ts';

test('a daemon that does not answer within a second is told from one that is unhealthy', async () => {
  const server = createServer(() => undefined).listen(0, '127.0.0.1');
  onTestFinished(() => server.close());
  await once(server, 'listening');
  const probe = { scheme: 'http', host: '127.0.0.1', port: server.address().port };
  const record = { spec: { name: 'dns', kind: 'dns', flags: [], addresses: [], probe }, process: { pid: 1 } };
  expect(await askBriefly({ state: 'running', record })).toMatchObject({
    healthy: false,
    leader: false,
    isUnanswered: true,
  });
  const { healthy, leader, isUnanswered } = await askBriefly({ state: 'paused', record });
  expect([healthy, leader, isUnanswered]).toEqual([false, false, undefined]);
});
