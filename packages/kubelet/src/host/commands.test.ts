import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { CommandError, runCommand } from './commands.ts';

it('runCommand abandons a program that times out, even if a child still holds its output', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-commands-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  // The child holds the output until the test has ended, so waiting for it would never finish.
  const script = 'echo begun; while [ -d "$0" ]; do sleep 0.2; done & wait';
  const failure = await runCommand('sh', ['-c', script, folder], { timeoutMs: 100 }).catch((error) => error);
  expect(failure).toBeInstanceOf(CommandError);
  expect(failure).toMatchObject({ timedOut: true });
});

it('runCommand keeps the output of a program that failed', async () => {
  const failure = await runCommand('sh', ['-c', 'echo some; echo why >&2; exit 3'], { timeoutMs: 60_000 }).catch(
    (error) => error,
  );
  expect(failure).toMatchObject({
    timedOut: false,
    output: 'some\n',
    message: expect.stringContaining('(exit code 3): why'),
  });
});

it('runCommand fails instead of returning a part of the output', async () => {
  const printing = runCommand(process.execPath, ['-p', '"x".repeat(4 << 20)'], { timeoutMs: 60_000 });
  await expect(printing).rejects.toThrow('printed more than 4194304 bytes');
});
