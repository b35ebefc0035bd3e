import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { activityOf, identify } from './process-identity.ts';

test.each([...new Set([process.platform, 'darwin'])])(
  'the activity of a process is read as on %s',
  async (platform) => {
    const child = spawn('sh', ['-c', 'read line; while :; do :; done']);
    onTestFinished(() => void child.kill('SIGKILL'));
    await once(child, 'spawn');
    const identity = identify(child.pid);
    const state = () => activityOf(identity, platform)?.state;
    await expect.poll(state).toBe('sleeping');
    child.stdin.write('\n');
    await expect.poll(state).toBe('busy');
    child.kill('SIGSTOP');
    await expect.poll(state).toBe('paused');
    child.kill('SIGKILL');
    await expect.poll(state).toBeUndefined();
  },
);
