import { mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { withKubeconfigLocks } from './kubeconfig-lock.ts';

function setUp() {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-lock-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  let nowMs = 0;
  const sleep = async (ms) => {
    nowMs += ms;
  };
  return { folder, a: join(folder, 'a'), b: join(folder, 'b'), clock: { monotonicMs: () => nowMs, sleep } };
}

it("another program's lock keeps the work from running, and stays", async () => {
  const { folder, a, b, clock } = setUp();
  writeFileSync(`${b}.lock`, '');
  await expect(withKubeconfigLocks([a, b], expect.unreachable, clock)).rejects.toThrow(`open ${b}.lock: file exists`);
  expect(readdirSync(folder)).toEqual(['b.lock']);
});

it('client-go cannot take a lock that is held', async () => {
  const { folder, a, clock } = setUp();
  await expect(withKubeconfigLocks([a], () => open(`${a}.lock`, 'wx'), clock)).rejects.toThrow('EEXIST');
  expect(readdirSync(folder)).toEqual([]);
});

it('the lock of a command that was killed is taken over', async () => {
  const { a, clock } = setUp();
  symlinkSync(`wherry-${2 ** 30}@${hostname()}`, `${a}.lock`);
  expect(await withKubeconfigLocks([a], async () => 'done', clock)).toBe('done');
});

it('writers take turns', async () => {
  const { a, b } = setUp();
  let count = 0;
  const add = async () => {
    const read = count;
    await setImmediate();
    count = read + 1;
  };
  const clock = { monotonicMs: () => 0, sleep: () => setImmediate() };
  await Promise.all([[a, b], [b, a], [a], [a, a]].map((paths) => withKubeconfigLocks(paths, add, clock)));
  expect(count).toBe(4);
});
