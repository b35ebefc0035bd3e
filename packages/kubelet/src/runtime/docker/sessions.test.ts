import { duplexPair } from 'node:stream';
import { systemClock } from '@wherry/daemon';
import type Docker from 'dockerode';
import { expect, it } from 'vitest';
import { execToEnd } from './sessions.ts';

it('a command times out even if the engine responds to its start late or never', async () => {
  const [connection, engine] = duplexPair();
  const exec = { start: async () => connection, inspect: async () => ({ Pid: 0, ExitCode: 126 }) };
  const answer = Promise.withResolvers<typeof exec>();
  const docker = { getContainer: () => ({ exec: () => answer.promise }) } as unknown as Docker;
  const result = execToEnd({ docker, clock: systemClock }, 'id', ['true'], Promise.resolve('timeout'));
  await expect(result).rejects.toThrow('command timed out');
  answer.resolve(exec);
  await new Promise((gone) => connection.once('close', gone));
  engine.destroy();
});
