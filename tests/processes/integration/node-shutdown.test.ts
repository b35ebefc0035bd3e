import type { ChildProcess } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runCommand } from '../../../packages/kubelet/src/host/commands.ts';
import { Logind } from '../../../packages/kubelet/src/shutdown/logind.ts';
import { spawnChild } from '../../harness/child-process.ts';
import { ensurePackages } from '../../harness/debian.ts';
import { eventually } from '../../harness/eventually.ts';
import { succeed } from '../../harness/run.ts';

/** A message bus of its own, on which Debian's python3-dbusmock answers as systemd-logind. */
const login = ['org.freedesktop.login1', '/org/freedesktop/login1'] as const;
const manager = `${login[0]}.Manager`;
const mock = 'org.freedesktop.DBus.Mock';
const children: ChildProcess[] = [];
let folder: string;

const start = (program: string, ...args: readonly string[]): void => {
  children.push(spawnChild([program, ...args], { stdio: 'ignore' }));
};
const call = (...args: readonly string[]) => succeed('busctl', ['--system', 'call', ...login, ...args]);

beforeAll(async () => {
  await ensurePackages(['dbus', 'systemd', 'python3-dbusmock']);
  folder = await mkdtemp(join(tmpdir(), 'wherry-bus-'));
  const address = `unix:path=${join(folder, 'bus')}`;
  process.env.DBUS_SYSTEM_BUS_ADDRESS = address;
  start('dbus-daemon', '--session', '--nofork', `--address=${address}`);
  await eventually('the bus is there', () => succeed('busctl', ['--system', 'list']));
  start('/usr/bin/python3', '-m', 'dbusmock', '--system', '--template', 'logind');
  await eventually('logind answers', () =>
    call(mock, 'AddProperty', 'ssv', manager, 'InhibitDelayMaxUSec', 't', '5000000'),
  );
});
afterAll(async () => {
  delete process.env.DBUS_SYSTEM_BUS_ADDRESS;
  for (const child of children.reverse()) {
    child.kill('SIGKILL');
  }
  await rm(folder, { recursive: true, force: true });
});

const locks = () => call(manager, 'ListInhibitors');

test('a kubelet takes an inhibitor lock, is notified of the shutdown and releases the lock', async () => {
  const logind = new Logind(runCommand, join(folder, 'logind.conf'));
  const release = await logind.hold(5_000);
  expect(await locks()).toContain('"shutdown" "kubelet"');

  const heard: boolean[] = [];
  const end = new AbortController();
  const following = logind.follow((isShuttingDown) => heard.push(isShuttingDown), end.signal);
  await eventually('it hears what is said', async () => {
    await call(mock, 'EmitSignal', 'sssav', manager, 'PrepareForShutdown', 'b', '1', 'b', 'true');
    expect(heard).toContain(true);
  });
  end.abort();
  await following;

  release();
  await eventually('the lock is gone', async () => expect(await locks()).not.toContain('kubelet'));
});

test('logind’s inhibit delay is raised where it is too short', async () => {
  const settings = join(folder, 'more', 'logind.conf');
  // There is no systemd on this bus to make logind reload its settings.
  await expect(new Logind(runCommand, settings).hold(30_000)).rejects.toThrow('org.freedesktop.systemd1');
  expect(await readFile(settings, 'utf8')).toContain('[Login]\nInhibitDelayMaxSec=30\n');
});
