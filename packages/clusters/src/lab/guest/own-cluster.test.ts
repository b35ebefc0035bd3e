import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemClock } from '@wherry/daemon';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Context } from '../../context/context.ts';
import { withOwnCluster } from './own-cluster.ts';
import { runTidy } from './tidy-up.ts';

let context: Context;
beforeEach(() => {
  const home = mkdtempSync(join(tmpdir(), 'wherry-own-'));
  const { signal } = new AbortController();
  context = { home, pid: process.pid, clock: systemClock, environment: {}, signal, terminal: { err() {} } };
});
afterEach(() => rmSync(context.home, { recursive: true }));

const wanted = { name: 'lab-e', keeps: false };

function create(name, file, text = '') {
  mkdirSync(join(context.home, name), { recursive: true });
  writeFileSync(join(context.home, name, file), text);
}

test("a run takes neither a user's cluster nor that of a run which goes on, and removes its own when it throws", async () => {
  create('lab-e', 'cluster.json');
  const failing = withOwnCluster(context, wanted, (first) =>
    withOwnCluster(context, wanted, async (second) => {
      await runTidy(context, {});
      expect(existsSync(first.folder)).toBe(true);
      throw new Error(`${first.name} ${second.name}`);
    }),
  );
  await expect(failing).rejects.toThrow('lab-e-2 lab-e-3');
  expect(readdirSync(context.home)).toEqual(['lab-e']);
});

test('"lab tidy" removes the cluster of a killed run, but no kept one and no copy', async () => {
  await withOwnCluster(context, { ...wanted, keeps: true }, async ({ name }) => create(name, 'cluster.json'));
  create('lab-killed', 'made-by-lab-run', join(context.home, 'lab-killed'));
  cpSync(join(context.home, 'lab-killed'), join(context.home, 'copy'), { recursive: true });
  await runTidy(context, {});
  expect(readdirSync(context.home)).toEqual(['copy', 'lab-e']);
});
