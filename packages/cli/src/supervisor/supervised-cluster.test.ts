import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { identify } from '@wherry/clusters/home';
import { systemClock } from '@wherry/daemon';
import { expect, onTestFinished, test } from 'vitest';
import { SupervisedCluster } from './supervised-cluster.ts';

const start = { kind: 'start', cwd: '/', upArgs: [], hasRealNodes: true, manifests: [] };
const name = `unit-${process.pid}`;

/** A cluster whose `wherry` is a shell script: `up` fails with this message, and `down` does that. */
function withCommands(upError: string, down = 'true') {
  const root = mkdtempSync(join(tmpdir(), 'wherry-supervised-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const folder of ['lib/programs/cli', name]) {
    mkdirSync(join(root, folder), { recursive: true });
  }
  const script = `echo $1 >> "$WHERRY_HOME/calls"\nif [ $1 = up ]; then echo '${upError}' >&2; exit 1; fi\n${down}`;
  writeFileSync(join(root, 'lib/programs/cli/main.mjs'), script);
  const { signal } = new AbortController();
  const context = { root, home: root, node: '/bin/sh', environment: {}, clock: systemClock, signal };
  const read = (path: string) => readFileSync(join(root, path), 'utf8');
  return { cluster: new SupervisedCluster(context, name), read, calls: () => read('calls').trim().split('\n') };
}

test.each([
  ['store-1 ended: listen EADDRINUSE: address already in use 127.0.0.1:20001', 5],
  ['Pool overlaps with other one on this address space', 5],
  ['a store has 1, 3, 5 or 7 members', 1],
])('after "%s" there are %i clean starts', async (message, starts) => {
  const { cluster, calls } = withCommands(message);
  await expect(cluster.serve(start)).rejects.toThrow(message);
  await cluster.remove();
  expect(calls()).toEqual(Array(starts).fill(['up', 'down']).flat());
});

test('processes of a cluster inside a container are left to "down"', async () => {
  const { cluster, calls } = withCommands('no');
  const expiry = spawn('sh', ['-c', 'echo; read line', 'fault', 'keep', `--name=${name}`]);
  onTestFinished(() => void expiry.kill());
  await once(expiry.stdout, 'data');
  await expect(cluster.serve(start)).rejects.toThrow('no');
  await cluster.remove();
  expect(identify(expiry.pid)).toBeDefined();
  expect(calls()).toEqual(['up', 'down']);
});

test('a failed removal explains how to retry, and leaves its reason in the folder', async () => {
  const { cluster, read } = withCommands('no', 'echo engine is gone >&2; exit 1');
  await expect(cluster.serve(start)).rejects.toThrow('no');
  await expect(cluster.remove()).rejects.toThrow(`wherry down --delete --name ${name}`);
  expect(read(`${name}/removal-error.log`)).toContain('engine is gone');
});
