import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

const program = `
import { runDaemon } from '${new URL('../index.ts', import.meta.url)}';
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
import { runDaemon } from '${new URL('../index.ts', import.meta.url)}';
runDaemon({ name: 'kubelet', standIn: { program: 'kubelet' }, flags: {}, start: () => readFile('/no/file') });
`;

it("--version has upstream's text on standard output, and says on standard error whose program it is", async () => {
  const args = ['--input-type=module', '--eval', failing, '--', 'kubelet', '--stand-in', '--version'];
  expect(await promisify(execFile)(process.execPath, args)).toEqual({
    stdout: 'Kubernetes v1.35.0\n',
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
