import { rmSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { run } from '../../harness/run.ts';

const cluster = new Cluster({ name: 'restarted', nodes: 0, port: 17_541, expectedErrors: ['exited by itself'] });

const status = async () => JSON.parse(await cluster.wherryOk(['status', '-o', 'json']));
const scheduler = async () => (await status()).daemons.find(({ kind }) => kind === 'scheduler');

async function fault(...args: string[]) {
  const finished = await cluster.wherry(['fault', ...args, '--name', cluster.name]);
  expect(finished).toMatchObject({ code: 0 });
  return finished;
}

/** SIGABRT is how Node.js ends when its heap is full. */
async function crash(): Promise<void> {
  process.kill((await scheduler()).pid, 'SIGABRT');
  await eventually('it waits for its restart', async () => expect((await scheduler()).backingOff).toBe(true));
}

beforeAll(async () => {
  await cluster.up();
});
afterAll(async () => {
  await cluster.down();
  rmSync(cluster.home, { recursive: true });
});

test('a cluster fails as upstream unless it is told otherwise, and then fault says so', async () => {
  expect((await status()).failures).toBe('upstream');
  await cluster.wherryOk(['up', '--failures', 'mitigated']);
  const { stderr } = await fault('add', 'pause', 'scheduler', '--for', '100ms');
  expect(stderr).toContain('This cluster is mitigated');
  await fault('clear', '--all');
  await cluster.wherryOk(['up', '--failures', 'upstream', '--mitigation', 'startup-gate', '--enable-fault-injection']);
  expect(await cluster.wherryOk(['status'])).toContain('Failures: upstream, with startup-gate');
});

test('up leaves the daemons of such a cluster alone', async () => {
  const before = await status();
  await cluster.wherryOk(['up']);
  expect(await status()).toEqual(before);
});

test('a daemon that exits by itself is started again, with the faults that it had', async () => {
  await fault('add', 'clock', 'scheduler', '--skew', '1s', '--for', '5m');
  await crash();
  expect((await cluster.wherry(['status'])).stdout).toMatch(/scheduler-1 +0 +in \d+s +code 134/);
  await eventually('it runs again', async () =>
    expect(await scheduler()).toMatchObject({ healthy: true, restarts: 1 }),
  );
  await eventually('it has the fault again', async () => {
    const log = await cluster.wherryOk(['daemon', 'logs', 'scheduler']);
    expect(log).toMatch(/restarting after a back-off.*fault begins/s);
  });
  await fault('clear', '--all');
});

test('daemon kill ends the back-off, and a killed daemon has none', async () => {
  await crash();
  expect((await scheduler()).lastExit.delayMs).toBe(20_000);
  await cluster.wherryOk(['daemon', 'kill', 'scheduler']);
  expect(await scheduler()).toMatchObject({ pid: 0, backingOff: false });
  await cluster.wherryOk(['daemon', 'start', 'scheduler']);
  const { pid } = await scheduler();
  const parent = (await run('ps', ['-o', 'ppid=', '-p', String(pid)])).stdout.trim();
  process.kill(pid, 'SIGKILL');
  await eventually('its restarter has ended', async () => {
    expect((await run('ps', ['-o', 'args=', '-p', parent])).stdout).not.toContain(cluster.name);
  });
  expect(await scheduler()).not.toHaveProperty('lastExit');
});

test('down leaves no restarter', async () => {
  await cluster.wherryOk(['up']);
  await crash();
  await cluster.wherryOk(['down']);
  expect((await run('ps', ['-A', '-o', 'args='])).stdout).not.toContain(`--name ${cluster.name}`);
});
