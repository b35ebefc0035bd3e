import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { nodeMachine } from '@wherry/kubectl';
import { expect, it } from 'vitest';
import { createProgram } from './program.ts';

it.each(['engine', 'a-service-with-a-name-of-more-than-thirty-characters'])(
  'does not take --name %s of expose for the name of a cluster',
  async (name) => {
    const home = join(tmpdir(), 'wherry-absent-home');
    const context = {
      home,
      environment: { HOME: home },
      machine: nodeMachine,
      checkClusterFormat() {},
    } as unknown as Context;
    const running = createProgram(context).parseAsync(['expose', 'deployment', 'web', '--name', name], {
      from: 'user',
    });
    await expect(running).rejects.toThrow('No cluster is configured');
  },
);

it.each([
  ['up', '--mitigation'],
  ['up', '--bug'],
  ['up', '--publish'],
  ['lab run', '--mitigation'],
  ['lab run', '--bug'],
  ['lab explore', '--bug'],
  ['pki init', '--apiserver-address'],
  ['pki node', '--address'],
  ['pki store', '--address'],
  ['join', '--discovery-token-ca-cert-hash'],
])('%s takes a list with commas in %s', (path, flag) => {
  let command = createProgram({ environment: {}, machine: nodeMachine });
  for (const word of path.split(' ')) {
    command = command.commands.find((each) => each.name() === word);
  }
  command.parseOptions([flag, 'a,b', flag, 'c']);
  expect(Object.values(command.opts())).toContainEqual(['a', 'b', 'c']);
});
