import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeMachine } from '@wherry/kubectl';
import { expect, it } from 'vitest';
import type { Context } from './context/context.ts';
import { createProgram } from './program.ts';

it.each([
  'engine',
  'a-service-with-a-name-of-more-than-thirty-characters',
])('does not take --name %s of expose for the name of a cluster', async (name) => {
  const home = join(tmpdir(), 'wherry-absent-home');
  const context = {
    home,
    environment: { HOME: home },
    machine: nodeMachine,
    checkClusterFormat() {},
  } as unknown as Context;
  const running = createProgram(context).parseAsync(['expose', 'deployment', 'web', '--name', name], { from: 'user' });
  await expect(running).rejects.toThrow('No cluster is configured');
});
