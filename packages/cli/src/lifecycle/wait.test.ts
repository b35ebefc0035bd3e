import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clusterLayout } from '@wherry/clusters/home';
import { VirtualClock } from '@wherry/daemon';
import { expect, onTestFinished, test, vi } from 'vitest';
import { logPath } from '../daemons/logs.ts';
import { writeRecord } from '../daemons/records.ts';
import { waitForApi } from './wait.ts';

const client = {
  async raw({ signal }) {
    await once(signal, 'abort');
    throw signal.reason;
  },
};

test('the exit of the store ends a request that gets no response', async () => {
  const home = mkdtempSync(join(tmpdir(), 'wherry-wait-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const layout = clusterLayout(home, 'test');
  mkdirSync(layout.logs, { recursive: true });
  writeFileSync(logPath(layout, 'store-1'), 'disk full\n');
  await writeRecord(layout, {
    spec: { name: 'store-1', kind: 'store', order: 0, flags: [], addresses: [], probe: {} },
    process: { pid: process.pid, startTime: 'earlier', bootId: '' },
  });
  const clock = new VirtualClock();
  const context = { clock, signal: new AbortController().signal, environment: {} };
  const outcome = waitForApi(context, layout, client).catch((error) => error.message);
  await clock.advance(1000);
  expect(await outcome).toContain('store-1 ended: disk full');
});

test('a request that gets no response ends at the time limit', async () => {
  const clock = new VirtualClock();
  const context = {
    clock,
    signal: new AbortController().signal,
    terminal: { err() {} },
    environment: { WHERRY_TIMEOUT: '10s' },
  };
  const failed = vi.fn();
  waitForApi(context, clusterLayout('/nonexistent', 'test'), client).catch(failed);

  await clock.advance(9_999);
  expect(failed).not.toHaveBeenCalled();
  await clock.advance(1);
  expect(failed.mock.lastCall?.[0].message).toBe('Waited 10 s (--timeout) for the API server: no answer');
});

test('of the checks of /readyz only the first that fails is shown', async () => {
  const clock = new VirtualClock();
  const context = { clock, signal: new AbortController().signal, environment: { WHERRY_TIMEOUT: '1s' } };
  const raw = () => Promise.reject(new Error('500: [+]ping ok\n[+]log ok\n[-]etcd failed\n[-]informers failed'));
  const outcome = waitForApi(context, clusterLayout('/nonexistent', 'test'), { raw }).catch((error) => error.message);
  await clock.advance(1000);
  expect(await outcome).toBe('Waited 1 s (--timeout) for the API server: 500: [-]etcd failed');
});
