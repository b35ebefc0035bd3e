import { execFile, execFileSync, spawn, spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { expect, test } from 'vitest';
import { hermeticEnvironment } from './environment.ts';
import { takeRefusals } from './host-programs.ts';

test('unit tests have only node and sh on PATH, and their own home, locale and time zone', () => {
  expect(readdirSync(process.env.PATH)).toEqual(['node', 'sh']);
  expect(homedir()).toContain('/wherry-user-');
  expect(new Intl.DateTimeFormat().resolvedOptions()).toMatchObject({ locale: 'et-EE', timeZone: 'Pacific/Chatham' });
});

test.each([spawn, spawnSync, execFile, execFileSync])('a program of the host is refused, case %#', (start) => {
  expect(() => start('/usr/bin/env')).toThrow('is a program of the host');
  expect(() => start('env', [], { env: {} })).toThrow('is a program of the host');
  expect(takeRefusals()).toHaveLength(2);
});

test("the tests' settings are inherited, and the user's are not", () => {
  const names = ['KUBECONFIG', 'WHERRY_HOME', 'https_proxy', 'FORCE_COLOR', 'NODE_OPTIONS', 'LC_ALL'];
  const users = Object.fromEntries(names.map((name) => [name, 'set']));
  const environment = hermeticEnvironment({ ...users, TMPDIR: process.env.TMPDIR, WHERRY_TEST_SEED: '7' });
  environment[Symbol.dispose]();
  expect(names.filter((name) => name in environment.variables)).toEqual([]);
  expect(environment.variables.WHERRY_TEST_SEED).toBe('7');
  expect(existsSync(environment.variables.HOME)).toBe(false);
});
