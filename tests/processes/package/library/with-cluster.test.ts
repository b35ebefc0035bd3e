import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, globSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, inject, onTestFinished, test } from 'vitest';
import { identify } from '../../../../packages/clusters/src/host/process-identity.ts';
import { eventually } from '../../../harness/eventually.ts';
import { run } from '../../../harness/run.ts';
import { processesOf } from '../installed-package.ts';
import { newUser } from '../user.ts';

const { root, command } = inject('installed');

const withCluster = (user, args: string[], input = '') => run(command, ['with-cluster', ...args], { ...user, input });

/** Starts a program as a shell with job control does, in a process group of its own. */
function job(user, args: string[], program = command) {
  const child = spawn(program, args, { cwd: user.cwd, env: { ...process.env, ...user.environment }, detached: true });
  onTestFinished(() => void child.kill('SIGKILL'));
  let output = '';
  child.stdout.on('data', (text) => {
    output += text;
  });
  child.stderr.resume();
  const prints = (text: string | RegExp) => eventually(`${text}`, () => expect(output).toMatch(text), { everyMs: 20 });
  return { child, pid: Number(child.pid), ended: once(child, 'close'), prints, output: () => output };
}

/** Prints each signal that it gets, and exits at the end of its input or at a line. */
const listener = `for (const name of ['SIGHUP', 'SIGINT', 'SIGQUIT', 'SIGTERM', 'SIGUSR1', 'SIGUSR2'])
    process.on(name, () => console.log(name));
  process.stdin.on('data', () => process.exit(3)).on('end', () => process.exit(3));
  console.log('ready', process.stdin.isTTY === true);`;

test('two at once: manifests, environment, streams and exit code; the logs of the one that fails', async () => {
  const user = newUser();
  Object.assign(user.environment, {
    KUBECONFIG: user.write('own-kubeconfig', 'mine'),
    WHERRY_CLUSTER: 'mine',
    KUBERNETES_SERVICE_HOST: '127.0.0.1',
  });
  user.write('config/a.yaml', 'apiVersion: example.com/v1\nkind: Widget\nmetadata: { name: first }\n');
  const definition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: widgets.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { plural: widgets, kind: Widget }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]`;
  const passing = `"$0" get widgets,nodes -o name; "$0" status -o json | grep -c '^  "healthy": true'`;
  const failing = 'cat; echo "$USE_EXISTING_CLUSTER,$KUBERNETES_SERVICE_HOST,$NODE_COMPILE_CACHE,$1"; exit 7';
  const flags = ['--hollow-nodes', '1', '-f', 'config', '-f', '-', '--keep-logs', 'passed'];
  const [passed, failed] = await Promise.all([
    withCluster(user, [...flags, '--', 'sh', '-ec', passing, command], definition),
    withCluster(user, ['--keep-logs=failed', '--', 'sh', '-c', failing, 'sh', '--help'], 'input\n'),
  ]);
  expect(passed).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^widget.example.com\/first\nnode\/\S+\n1\n$/),
  });
  expect(existsSync(join(user.cwd, 'passed'))).toBe(false);
  expect(failed).toMatchObject({ code: 7, stdout: 'input\ntrue,,,--help\n' });
  const logs = /logs are in (.*)\n$/.exec(failed.stderr)?.[1];
  expect(globSync(join(user.cwd, 'failed/test-*'))).toEqual([logs]);
  expect(readFileSync(`${logs}/apiserver-1.jsonl`, 'utf8')).not.toBe('');
  expect(readFileSync(join(user.cwd, 'own-kubeconfig'), 'utf8')).toBe('mine');
  expect(user.leftovers()).toEqual([]);
});

test.each([
  [[], 125, 'give the command after "--"'],
  [['-f', 'a.yaml', 'b.yaml', '--', 'true'], 125, 'give the command after "--"'],
  [['--name', 'default', '--', 'true'], 125, "unknown option '--name'"],
  [['--nodes', 'many', '--', 'true'], 125, 'must be a whole number'],
  [['--stores', '2', '--', 'true'], 125, 'a store has 1, 3, 5 or 7 members'],
  [['--nodes', '1', '--', 'true'], 125, 'Docker'],
  [['-f', 'missing.yaml', '--', 'true'], 125, 'the path "missing.yaml" does not exist'],
  [['-f', 'typo.yaml', '--', 'true'], 125, 'Cannot apply ConfigMap "c" of typo.yaml'],
  [['--', 'no-such-program'], 127, 'Cannot run "no-such-program": command not found'],
  [['--', './typo.yaml'], 126, 'Cannot run "./typo.yaml"'],
  [['--keep-logs', 'typo.yaml', '--', 'sh', '-c', 'kill -9 $$'], 137, 'Cannot keep the logs in'],
])('%j exits with %i', async (args, code, message) => {
  const user = newUser();
  user.write('typo.yaml', 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: c }\ndate: {}\n');
  expect(await withCluster(user, args)).toEqual({ code, stdout: '', stderr: expect.stringContaining(message) });
  expect(user.leftovers()).toEqual([]);
});

test('each signal arrives once, whether it is sent to wherry or to its process group', async () => {
  const user = newUser();
  const { child, pid, ended, prints, output } = job(user, ['with-cluster', '--', process.execPath, '-e', listener]);
  let expected = 'ready false\n';
  await prints(expected);
  for (const signal of ['SIGHUP', 'SIGINT', 'SIGQUIT', 'SIGTERM', 'SIGUSR1']) {
    // SIGUSR2 passes through wherry after the others, so a second copy of those would come before it.
    for (const [target, name] of [
      [pid, signal],
      [-pid, signal],
      [pid, 'SIGUSR2'],
    ]) {
      process.kill(target, name);
      expected += `${name}\n`;
      await prints(expected);
    }
  }
  child.stdin.end();
  expect(await ended).toEqual([3, null]);
  expect(output()).toBe(expected);
  expect(user.leftovers()).toEqual([]);
});

test('the command has the terminal, and gets one SIGINT for Ctrl-C', async () => {
  const user = newUser();
  const line = `exec ${command} with-cluster -- ${process.execPath} '${user.write('listener.cjs', listener)}'`;
  const { child, ended, prints, output } = job(user, ['-qec', line, '/dev/null'], 'script');
  await prints(/ready .*true/);
  child.stdin.write('\x03');
  await prints('SIGINT');
  process.kill(processesOf(root).find((each) => each.command.includes('with-cluster')).pid, 'SIGUSR2');
  await prints('SIGUSR2');
  child.stdin.write('\n');
  expect(await ended).toEqual([3, null]);
  expect(output().match(/SIGINT/g)).toHaveLength(1);
});

const storeRuns = () => processesOf(root).some((each) => each.command.join(' ').includes('programs/store/'));

test('Ctrl-C while the cluster starts removes it, and the command does not run', async () => {
  const user = newUser();
  const { pid, ended, output } = job(user, ['with-cluster', '--', 'echo', 'ran']);
  await eventually('the store runs', () => expect(storeRuns()).toBe(true), { everyMs: 20 });
  process.kill(-pid, 'SIGINT');
  expect(await ended).toEqual([130, null]);
  expect(output()).toBe('');
  expect(user.leftovers()).toEqual([]);
});

test.each([
  ['wherry', 1],
  ['its process group', -1],
])('after SIGKILL of %s, neither the cluster nor the command is left, but the logs are', async (_, sign) => {
  const user = newUser();
  mkdirSync(join(user.cwd, 'logs'));
  const script = '"$0" get namespaces >&2; sleep 600 & echo $$ $!; wait';
  const { pid, prints, output } = job(user, ['with-cluster', '--keep-logs', 'logs', '--', 'sh', '-c', script, command]);
  await prints(/\d+ \d+\n/);
  const survivors = () =>
    output()
      .split(' ')
      .flatMap((word) => identify(Number(word)) ?? []);
  expect(survivors()).toHaveLength(2);
  process.kill(sign * pid, 'SIGKILL');
  await eventually('the removal', () => expect([...user.leftovers(), ...survivors()]).toEqual([]));
  expect(globSync('logs/test-*/store-1.jsonl', { cwd: user.cwd })).toHaveLength(1);
});
