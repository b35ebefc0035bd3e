import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { clusterLayout } from '@wherry/clusters/home';
import { expect, onTestFinished, test } from 'vitest';
import { importArchive } from './containerd.ts';

test('imports that overlap, as those of nodes that start together, each keep their own archive', async () => {
  const home = mkdtempSync(join(tmpdir(), 'import-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const layout = clusterLayout(home, 'c');
  mkdirSync(layout.folder);
  // As that of containerd 2.
  const ctr =
    'case "$3 $7" in --help*) echo "  --local" ;; *--local) read -r text <"$9"; echo "unpacking $text" ;; esac';
  writeFileSync(join(home, 'ctr'), `#!/bin/sh -e\n${ctr}\n`, { mode: 0o755 });
  const environment = { PATH: `${home}:${process.env.PATH}` };
  const context = { environment, pid: process.pid, signal: new AbortController().signal };
  const slow = new PassThrough();
  const first = importArchive(context, layout, ['node-1'], slow);
  expect(await importArchive(context, layout, ['node-2'], Readable.from(['second\n']))).toEqual(['second']);
  slow.end('first\n');
  expect(await first).toEqual(['first']);
  expect(readdirSync(layout.folder)).toEqual([]);
});
