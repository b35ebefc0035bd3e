// deploy/entrypoint.sh on a stand-in for cgroup v2, with only the programs that an image of this machine is sure to have.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findProgram } from '@wherry/daemon';
import { expect, onTestFinished, test } from 'vitest';
import { requiredPrograms } from './host-image.ts';

const entrypoint = readFileSync(join(import.meta.dirname, '../../../../deploy/entrypoint.sh'), 'utf8');
const functions = entrypoint.slice(0, entrypoint.indexOf('\nrole='));

/**
 * Writing to `cgroup.subtree_control` fails while that is a folder.
 * @param pause runs between two attempts
 */
function delegate(pause: string) {
  const group = mkdtempSync(join(tmpdir(), 'wherry-cgroup-'));
  onTestFinished(() => rmSync(group, { recursive: true }));
  for (const name of ['bin', 'cgroup.subtree_control']) {
    mkdirSync(join(group, name));
  }
  for (const name of requiredPrograms) {
    symlinkSync(findProgram(name) ?? name, join(group, 'bin', name));
  }
  writeFileSync(join(group, 'cgroup.controllers'), 'cpu memory\n');
  writeFileSync(join(group, 'cgroup.procs'), '1\n');
  const script = `${functions.replace('/sys/fs/cgroup', '.')}\nsleep() { ${pause}; }\ndelegate_cgroups`;
  const { status } = spawnSync('/bin/sh', ['-c', script], { cwd: group, env: { PATH: join(group, 'bin') } });
  return { status, read: (name: string) => readFileSync(join(group, name), 'utf8') };
}

test('moves a process that entered the root cgroup meanwhile, and enables the controllers then', () => {
  const { status, read } = delegate('echo 42 >cgroup.procs; rm -r cgroup.subtree_control');
  expect(status).toBe(0);
  expect([read('init/cgroup.procs'), read('cgroup.subtree_control')]).toEqual(['42\n', '+cpu +memory\n']);
});

test('gives up after 100 attempts', () => {
  const { status, read } = delegate('printf . >>pauses');
  expect([status, read('pauses').length]).toEqual([1, 100]);
});

test('a command that is handed over keeps its words, streams and exit code', () => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-commands-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'functions'), functions.replaceAll('/run/', './'));
  const script = `. ./functions
    serve_commands
    trap "kill $!" EXIT
    echo input | { SETTING="it's set" sh -c '. ./functions; hand_over "$@"' sh "$@" 2>&1 || echo "code $?"; } | cat`;
  const program = 'cat; printf "[%s]" "$@"; echo "$SETTING" >&2; exit 7';
  const words = ['', "a'b", '$(exit 1) * \\', 'two\nlines\n'];
  const args = ['-c', script, 'sh', 'sh', '-c', program, 'sh', ...words];
  const { stdout } = spawnSync('/bin/sh', args, { cwd: folder, encoding: 'utf8', timeout: 60_000 });
  expect(stdout).toBe(`input\n[${words.join('][')}]it's set\ncode 7\n`);
  expect(readdirSync(folder)).toEqual(['commands', 'functions']);
});
