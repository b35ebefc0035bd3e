import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { podPaths } from '../volumes/mount/paths.ts';
import { diskPodFiles } from './disk-files.ts';
import { newPodState } from './pod-environment.ts';
import { withTerminationMessages } from './termination-messages.ts';

const identity = { uid: 'u', name: 'p', namespace: 'ns' };

async function messageOf(written: string, containerCount: number, logs: () => unknown) {
  const root = await mkdtemp(join(tmpdir(), 'wherry-messages-'));
  onTestFinished(() => rm(root, { recursive: true }));
  const path = podPaths(root, 'u').terminationLog('c', 0);
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, written);
  const containers = Array(containerCount).fill({ name: 'c', terminationMessagePolicy: 'FallbackToLogsOnError' });
  const state = newPodState(identity, { spec: { containers } }, 0);
  const failed = { id: 'id', podUid: 'u', name: 'c', attempt: 0, phase: 'exited', exitCode: 1 };
  const pod = { ...identity, sandboxes: [], containers: [failed as never] };
  return (await withTerminationMessages(state, pod, { logs } as never, diskPodFiles(root, ''))).containers[0]?.message;
}

const a = 'a'.repeat(2048);
const b = 'b'.repeat(2048);
const logs = async () => Readable.from([Buffer.from(a), Buffer.from(b)]);

it.each([
  ['the last 4 KiB of the file', `start${a}${b}`, 1, a + b],
  ['the container’s share of 12 KiB', a + b, 6, a],
  ['the last 2 KiB of the log without a file', '', 1, b],
])('a termination message is %s', async (_, written, containerCount, expected) => {
  expect(await messageOf(written, containerCount, logs)).toBe(expected);
});

it('a log that cannot be read does not keep the end of a container from being reported', async () => {
  const message = await messageOf('', 1, () => Promise.reject(new Error('no log driver')));
  expect(message).toBe('Error on reading termination message from logs: no log driver');
});
