import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

const program = `
import { runDaemon } from '${new URL('./run-daemon.ts', import.meta.url)}';
const start = async ({ count }, host) => {
  host.logger.info({ pid: process.pid, count }, 'born');
  if (count === 3) return host.exit(0, 'enough');
  process.env.WHERRY_COUNT = String(count + 1);
  host.restart('once more');
};
runDaemon({ name: 'phoenix', flags: { count: { kind: 'integer', default: 0, help: 'lives so far' } }, start });
`;

it('a daemon that restarts in place keeps its process but loses its state', async () => {
  const options = { env: { ...process.env, WHERRY_COUNT: '1' } };
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', program], options);
  const lines = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  const births = lines.filter(({ msg }) => msg === 'born');
  expect(births.map(({ count }) => count)).toEqual([1, 2, 3]);
  expect(new Set(births.map(({ pid }) => pid)).size).toBe(1);
  expect(lines.filter(({ msg }) => msg === 'starting anew').map(({ reason }) => reason)).toEqual([
    'once more',
    'once more',
  ]);
});

const failing = `
import { readFile } from 'node:fs/promises';
import { runDaemon } from '${new URL('./run-daemon.ts', import.meta.url)}';
runDaemon({ name: 'kubelet', standIn: { program: 'kubelet' }, flags: {}, start: () => readFile('/no/file') });
`;

it("--version has upstream's text on standard output, and says on standard error whose program it is", async () => {
  const args = ['--input-type=module', '--eval', failing, '--', 'kubelet', '--stand-in', '--version'];
  expect(await promisify(execFile)(process.execPath, args)).toEqual({
    stdout: 'Kubernetes v1.37.0\n',
    stderr: "This is Wherry's kubelet.\n",
  });
});

it("a stand-in that cannot start ends with upstream's line, and no stack trace", async () => {
  const options = { env: { ...process.env, WHERRY_STAND_IN: 'true' } };
  const ended = promisify(execFile)(process.execPath, ['--input-type=module', '--eval', failing], options);
  await expect(ended).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^E\d{4} .*\] "command failed" err="open \/no\/file: no such file or directory"\n$/),
  });
});

const printingMetrics = `
import { runDaemon } from '${new URL('./run-daemon.ts', import.meta.url)}';
const start = async (flags, host) => {
  console.log(await host.metrics.registry.metrics());
  host.exit(0, 'printed');
};
runDaemon({ name: 'kubelet', standIn: { program: 'kubelet' }, flags: {}, start });
`;

it('the metrics of a component have the stage and the value of each feature gate', async () => {
  const gates = '--feature-gates=GracefulNodeShutdown=false,ComponentFlagz=true';
  const args = ['--input-type=module', '--eval', printingMetrics, '--', 'kubelet', gates];
  const { stdout } = await promisify(execFile)(process.execPath, args);
  expect(stdout.split('\n')).toEqual(
    expect.arrayContaining([
      'kubernetes_feature_enabled{name="ComponentFlagz",stage="BETA"} 1',
      'kubernetes_feature_enabled{name="QOSReserved",stage="ALPHA"} 0',
      'kubernetes_feature_enabled{name="WatchList",stage="BETA"} 1',
      'kubernetes_feature_enabled{name="GracefulNodeShutdown",stage="BETA"} 0',
      'kubernetes_feature_enabled{name="RecoverVolumeExpansionFailure",stage=""} 1',
      'kubernetes_feature_enabled{name="KMSv1",stage="DEPRECATED"} 0',
    ]),
  );
  expect(stdout).not.toContain('PodIndexLabel');
});

it.each([
  ['kubelet', /^ {2}--v <integer> +log verbosity/m],
  ['etcd', /^ {2}--v <integer>\n +log verbosity/m],
])("--help in the place of %s has a flag's description on the line where that program has it", async (name, line) => {
  const args = ['--input-type=module', '--eval', failing.replaceAll('kubelet', name), '--', name, '--stand-in', '-h'];
  expect((await promisify(execFile)(process.execPath, args)).stdout).toMatch(line);
});
