import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { listProcesses } from '@wherry/clusters/home';
import { expect, onTestFinished, test } from 'vitest';
import { isDaemonOf } from '../daemons/orphans.ts';

test.each([process.platform, 'darwin'])('a daemon is found by its command line as on %s', async (platform) => {
  const words = ['/my tools/wherry/lib/programs/store/main.mjs', '--data-dir=/my home/one/data'];
  const child = spawn('sh', ['-c', 'echo; read line', ...words]);
  onTestFinished(() => void child.kill());
  await once(child.stdout, 'data');
  const { command } = listProcesses(platform).find(({ pid }) => pid === child.pid);
  expect(isDaemonOf({ folder: '/my home/one' }, command)).toBe(true);
  expect(isDaemonOf({ folder: '/my home/two' }, command)).toBe(false);
});
