import { systemClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { CommandError, runCommand } from './commands.ts';

it('runCommand abandons a program that times out, even if a child still holds its output', async () => {
  const startedAtMs = systemClock.monotonicMs();
  const failure = await runCommand('sh', ['-c', 'echo begun; sleep 5 & wait'], { timeoutMs: 100 }).catch(
    (error) => error,
  );
  expect(failure).toBeInstanceOf(CommandError);
  expect(failure).toMatchObject({ timedOut: true });
  expect(systemClock.monotonicMs() - startedAtMs).toBeLessThan(4_000);
});

it('runCommand keeps the output of a program that failed', async () => {
  const failure = await runCommand('sh', ['-c', 'echo some; echo why >&2; exit 3']).catch((error) => error);
  expect(failure).toMatchObject({
    timedOut: false,
    output: 'some\n',
    message: expect.stringContaining('(exit code 3): why'),
  });
});
