import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { identify, type ProcessIdentity, signalProcess, stateOf } from './process-identity.ts';

test('a process is followed through pause, resume and end', async () => {
  const child = spawn('sh', ['-c', 'read line']);
  onTestFinished(() => void child.kill('SIGKILL'));
  await once(child, 'spawn');
  const identity = identify(child.pid ?? 0) as ProcessIdentity;
  expect(stateOf(identity)).toBe('running');
  signalProcess(identity, 'SIGSTOP');
  await expect.poll(() => stateOf(identity)).toBe('paused');
  signalProcess(identity, 'SIGCONT');
  await expect.poll(() => stateOf(identity)).toBe('running');
  expect(signalProcess(identity, 'SIGKILL')).toBe(true);
  await once(child, 'exit');
  expect(stateOf(identity)).toBe('gone');
  expect(signalProcess(identity, 'SIGKILL')).toBe(false);
  expect(identify(child.pid ?? 0)).toBeUndefined();
});

// The memory makes the exit slow. Which thread frees it varies, hence the repeats.
test('a killed process is gone only once its sockets are closed', { repeats: 3 }, async () => {
  const program = `globalThis.memory = Buffer.alloc(1e8, 1);
    const server = require('node:net').createServer().listen(0, '127.0.0.1', () => console.log('' + server.address().port));`;
  const child = spawn(process.execPath, ['-e', program]);
  onTestFinished(() => void child.kill('SIGKILL'));
  const [port] = await once(child.stdout, 'data');
  const identity = identify(child.pid);
  signalProcess(identity, 'SIGKILL');
  while (stateOf(identity) !== 'gone') {}
  await expect(once(connect(Number(port), '127.0.0.1'), 'connect')).rejects.toMatchObject({ code: 'ECONNREFUSED' });
});

test('another process with the same pid, also after a reboot, is not mistaken for it', () => {
  const own = identify(process.pid) as ProcessIdentity;
  expect(stateOf(own)).toBe('running');
  expect(stateOf({ ...own, startTime: `${own.startTime}1` })).toBe('gone');
  expect(stateOf({ ...own, bootId: 'another' })).toBe('gone');
  expect(signalProcess({ ...own, bootId: 'another' }, 'SIGKILL')).toBe(false);
});
