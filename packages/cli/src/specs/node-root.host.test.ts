// The script of a node's containerd, with a shell in the place of that. It runs in a mount namespace of the test, whose
// mounts are all shared, as those of a computer with systemd are.
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { clusterLayout } from '@wherry/clusters/home';
import { nodeFolderOf, prepareNodeFolder } from '@wherry/daemon';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { containerdScript, containerdScriptPath } from './node-root.ts';

let top: string;
let root: string;
let script: string;
const at = (path: string): string => join(top, path);

beforeEach(async () => {
  top = realpathSync(mkdtempSync(join(tmpdir(), "wherry node's root-")));
  const layout = clusterLayout(at('home'), 'a');
  root = join(layout.data, 'node-1');
  script = containerdScriptPath(layout, 'node-1');
  for (const folder of [at('private'), at('shared'), at('system/below'), dirname(script)]) {
    mkdirSync(folder, { recursive: true });
  }
  writeFileSync(at('private/file'), 'mine');
  writeFileSync(at('system/containerd'), '#!/bin/sh\nexec sh -ec "$1"\n', { mode: 0o755 });
  await prepareNodeFolder(root, 'node-1');
  const mounts = [{ folder: at('shared'), path: '/src' }];
  writeFileSync(script, containerdScript({ mounts }, layout, 'node-1', [at('system')]), { mode: 0o700 });
});

afterEach(() => rmSync(top, { recursive: true }));

/** @param after runs on the computer, where the file `before` has the earlier mount points */
function inNode(command: string, after = ':') {
  const computer = `mount --make-rshared /
    mount -t tmpfs tmpfs "$TOP/system/below"
    findmnt -ln -o TARGET >"$TOP/before"
    "$1" "$2"
    ${after}`;
  const env = { PATH: `${at('system')}:/usr/bin:/bin`, TOP: top };
  const args = ['--mount', '--propagation=private', 'sh', '-ec', computer, 'sh', script, command];
  const { status, stdout, stderr } = spawnSync('unshare', args, { env, encoding: 'utf8' });
  return { status, stdout, stderr };
}

const succeeded = (stdout = '') => ({ status: 0, stdout, stderr: '' });

test("paths are the node's own, except for the folders of --mount", () => {
  const write =
    'mkdir -p "$TOP/private"; for path in "$TOP/private" /src /var/log /var/lib/kubelet; do printf node >"$path/file"; done';
  expect(inNode(write)).toEqual(succeeded());
  expect(readFileSync(at('private/file'), 'utf8')).toBe('mine');
  for (const folder of [join(nodeFolderOf(root), at('private')), at('shared'), join(root, 'log'), root]) {
    expect(readFileSync(join(folder, 'file'), 'utf8')).toBe('node');
  }
});

test('the system is read-only, also where the computer has a mount below it', () => {
  const writable =
    'for path in /usr/bin /usr/lib "$TOP/system" "$TOP/system/below" /etc; do [ ! -w "$path" ] || echo "$path"; done';
  expect(inNode(writable)).toEqual(succeeded('/etc\n'));
});

test("the computer loses no mount, and gets only those of the node's folders", () => {
  const mount =
    'for path in /mnt /src/new /var/lib/kubelet/volume; do mkdir -p $path; mount -t tmpfs tmpfs $path; done';
  const changes = 'findmnt -ln -o TARGET | sort -u >"$TOP/after"; sort -u "$TOP/before" | comm -3 - "$TOP/after"';
  const added = [dirname(dirname(script)), root, join(root, 'volume')];
  expect(inNode(mount, changes)).toEqual(succeeded(added.map((path) => `\t${path}\n`).join('')));
});

test('a link that a pod has made leads no mount point to the computer', () => {
  rmSync(join(nodeFolderOf(root), 'usr'), { recursive: true });
  symlinkSync(at('private'), join(nodeFolderOf(root), 'usr'));
  expect(inNode(':')).toMatchObject({ status: 1, stderr: expect.stringContaining('is behind a symbolic link') });
  expect(existsSync(at('private/bin'))).toBe(false);
});
