import { nodeMachine } from '@wherry/kubectl';
import { commandFor } from '@wherry/presets';
import { expect, test } from 'vitest';
import { createProgram } from '../program.ts';
import { explainName, fillInName, takesClusterName } from './choosing-a-cluster.ts';

const context = { home: '/my home', words: [], environment: {}, machine: nodeMachine };
const program = createProgram(context);
const leavesOf = (command, path) =>
  command.commands.length === 0
    ? [{ command, words: path.join(' ') }]
    : command.commands.flatMap((each) => leavesOf(each, [...path, each.name()]));

test('a hint names its cluster in the way that its command understands', () => {
  const wrong = leavesOf(program, [])
    .filter(({ command }) => takesClusterName(command) || command.options.some(({ long }) => long === '--kubeconfig'))
    // Only Wherry itself runs these.
    .filter(({ words }) => !/^(container|supervise)/.test(words))
    .filter(
      ({ command, words }) => commandFor({ name: 'a' }, words).endsWith('--name a') !== takesClusterName(command),
    );
  expect(wrong.map(({ words }) => words)).toEqual([]);
});

test.each([
  ['get pods --name a', {}, "set WHERRY_CLUSTER=a, or give --kubeconfig '/my home/a/kubeconfig'"],
  ['why pod/web --name=a', { KUBECONFIG: '/b' }, 'unset KUBECONFIG and set WHERRY_CLUSTER=a'],
  ['lab run e --name a', {}, 'give --cluster a'],
  ['--name a status', {}, 'after the command'],
])('%s', (line, environment, advice) => {
  const text = "error: unknown option '--name'\n";
  expect(explainName(text, program, { ...context, words: line.split(' '), environment })).toContain(advice);
});

const differing = { ...context, environment: { WHERRY_CLUSTER: 'a', KUBECONFIG: '/my home/b/kubeconfig' } };

test('every command with --name is refused while the two variables differ', async () => {
  const commands = leavesOf(createProgram(differing), []).filter(({ command }) => takesClusterName(command));
  expect(commands.length).toBeGreaterThan(30);
  for (const { command, words } of commands) {
    await expect(fillInName(differing, command), words).rejects.toThrow('Two clusters could be meant');
  }
  await expect(createProgram(differing).parseAsync(['status'], { from: 'user' })).rejects.toThrow('Two clusters');
});

test.each([
  ['status', [], 'b'],
  ['status', ['--name', 'c'], 'c'],
  ['down', ['--name', 'default'], 'default'],
  ['fault list', ['--compose'], 'default'],
  ['status', ['--hosts', 'a'], 'default'],
  ['status', ['--vagrant'], 'default'],
])('with the KUBECONFIG of "b", %s %j means %s', async (path, flags, name) => {
  const shell = { ...context, environment: { KUBECONFIG: '/my home/b/kubeconfig' } };
  const { command } = leavesOf(createProgram(shell), []).find(({ words }) => words === path);
  command.parseOptions(flags);
  await fillInName(shell, command);
  expect(command.opts().name).toBe(name);
});
