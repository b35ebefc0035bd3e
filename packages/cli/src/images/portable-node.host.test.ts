import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { portableNode, portableNodeIfAny } from './portable-node.ts';

const OFFICIAL = ['libdl.so.2', 'libatomic.so.1', 'libstdc++.so.6', 'libgcc_s.so.1', 'ld-linux-x86-64.so.2'];

/** A release under a Node.js that `ldd` says is linked to these libraries. */
function installation(libraries, launcher = 'printf /fetched/node', environment = {}) {
  const root = mkdtempSync(join(tmpdir(), 'wherry-portable-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const listing = libraries.map((name) => `echo "\t${name} => /lib/${name} (0x01)"`).join('\n');
  writeFileSync(join(root, 'ldd'), `#!/bin/sh\n${listing}\n`, { mode: 0o755 });
  writeFileSync(join(root, 'node'), '\x7fELF /lib/ld-linux');
  writeFileSync(join(root, 'wherry'), launcher);
  const warnings = [];
  return {
    root,
    node: join(root, 'node'),
    environment: { PATH: `${root}:/usr/bin:/bin`, ...environment },
    signal: new AbortController().signal,
    terminal: { err: (line) => warnings.push(line) },
    warnings,
  };
}

test('an official build is copied itself, so nothing is fetched', async () => {
  const context = installation(OFFICIAL);
  expect(await portableNode(context)).toBe(context.node);
});

test.each(['libnode.so.147', 'libicuuc.so.78', 'libcrypto.so.3', 'ld-musl-x86_64.so.1'])(
  'the pinned Node.js replaces one that needs %s',
  async (library) => expect(await portableNode(installation([...OFFICIAL, library]))).toBe('/fetched/node'),
);

test('the one that the launcher has found comes first', async () => {
  const context = installation(OFFICIAL, undefined, { WHERRY_PINNED_NODE: '/pinned/node' });
  expect(await portableNode(context)).toBe('/pinned/node');
});

test('a failed fetch is an error, or a warning for an image that can do without', async () => {
  const context = installation(['libnode.so.147'], 'echo no registry >&2; exit 1');
  await expect(portableNode(context)).rejects.toThrow('needs files of its distribution');
  expect(await portableNodeIfAny(context)).toBeUndefined();
  expect(context.warnings).toEqual([expect.stringContaining('no registry')]);
});
