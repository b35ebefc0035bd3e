import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { installPackages } from './install.ts';

let folder = '';
const program = (name, body) => writeFileSync(join(folder, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
const calls = () => (existsSync(join(folder, 'calls')) ? readFileSync(join(folder, 'calls'), 'utf8') : '');

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'wherry-install-'));
  program('apt-get', `echo "$*" >>'${folder}/calls'`);
  program('apt-cache', 'echo "docker-cli - Linux container runtime -- client"');
  program('busybox', '');
});
afterEach(() => rmSync(folder, { recursive: true }));

async function install(packages, { canAsk = false, answer = undefined, yes = false } = {}) {
  const said = [];
  const ask = async (question) => {
    said.push(question);
    return answer;
  };
  const context = { environment: { PATH: folder }, terminal: { canAsk, ask }, signal: new AbortController().signal };
  await installPackages(context, packages, { say: (what) => said.push(`${what}, after: ${calls()}`), yes });
  return said;
}

test('it announces the packages first, and never removes or upgrades one', async () => {
  expect(await install(['nftables'], { yes: true })).toEqual(['installing nftables with apt-get, after: ']);
  expect(calls()).toMatch(/--no-remove --no-upgrade install nftables\n$/);
});

test('the docker command is installed with the engine where it is a separate package', async () => {
  await install(['docker.io'], { yes: true });
  expect(calls()).toMatch(/install docker.io docker-cli\n$/);
  program('docker', '');
  await install(['docker.io'], { yes: true });
  expect(calls()).toMatch(/install docker.io\n$/);
});

test('without a terminal it installs nothing, and names the flag and the command', async () => {
  await expect(install(['nftables'])).rejects.toThrow('allow it with --yes, or run "apt-get install nftables"');
  expect(calls()).toBe('');
});

test.each(['', 'n', undefined])('on a terminal the answer %j installs nothing', async (answer) => {
  await expect(install(['nftables'], { canAsk: true, answer })).rejects.toThrow('--yes');
  expect(calls()).toBe('');
});

test('on a terminal it prompts, unless prompting is disabled', async () => {
  expect((await install(['nftables'], { canAsk: true, answer: 'y' }))[0]).toBe('Install nftables with apt-get? [y/N] ');
  expect(await install(['nftables'], { canAsk: true, yes: true })).toHaveLength(1);
});
