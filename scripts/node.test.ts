import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';

const PINNED = `node_modules/node-${process.platform}-${process.arch}/bin`;
const PROGRAM = 'lib/programs/cli/main.mjs';
const WITHOUT_EXECVE = '--import=data:text/javascript,delete process.execve';
let root: string;

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text, { mode: 0o755 });
}

/** In place of running a program, it prints `output`. */
function writeNode(folder: string, version: string, output: string): void {
  write(`${folder}/node`, `#!/bin/sh\nif [ "$1" = --version ]; then echo ${version}; else echo "${output}"; fi\n`);
}

beforeEach(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), 'wherry node-')));
  write(PROGRAM, 'console.log(process.execPath);');
  for (const path of ['wherry', 'scripts/node.mjs']) {
    cpSync(join(import.meta.dirname, '..', path), join(root, path));
  }
  writeNode(PINNED, 'v26.20.2', 'pinned');
});
afterEach(() => rmSync(root, { recursive: true }));

describe.each([
  ['the command', '/bin/sh', ['wherry']],
  ['the command as Yarn runs it', process.execPath, ['wherry']],
  ['the command as Yarn runs it without execve', process.execPath, [WITHOUT_EXECVE, 'wherry']],
  ['a script', process.execPath, ['scripts/node.mjs', PROGRAM]],
])('%s', (_, program, args) => {
  const runWith = (...folders: string[]): string =>
    execFileSync(program, args, { cwd: root, encoding: 'utf8', env: { PATH: folders.join(':') } }).trim();

  test.each([
    ['v26.20.10', 'own'],
    ['v26.100.0', 'own'],
    ['v26.20.2', 'pinned'],
    ['v26.9.3', 'pinned'],
    ['v24.30.0', 'pinned'],
    ['v28.30.0', 'pinned'],
    ['v26.30.0-rc.1', 'pinned'],
    ['', 'pinned'],
  ])('with 26.20.2 pinned and %j on PATH runs under the %s Node.js', (version, chosen) => {
    writeNode('own', version, 'own');
    expect(runWith(join(root, 'own'))).toBe(chosen);
  });

  test("finds the user's Node.js behind the pinned one, and names that for images", () => {
    writeNode('own', 'v26.21.0', '$WHERRY_PINNED_NODE');
    expect(runWith(join(root, PINNED), join(root, 'missing'), join(root, 'own'))).toBe(join(root, PINNED, 'node'));
  });

  test('prefers no Node.js that only the working directory brings', () => {
    for (const folder of ['.', 'node_modules/.bin']) {
      writeNode(folder, 'v26.21.0', 'local');
    }
    expect(runWith('', '.', join(root, 'node_modules/.bin'))).toBe('pinned');
  });

  test("uses the user's Node.js where the pinned one lacks its loader, as on Alpine", () => {
    write(`${PINNED}/node`, '#!/lib/no-such-loader\n');
    expect(runWith(dirname(process.execPath))).toBe(process.execPath);
  });
});

test.each([
  '--require /app/.pnp.cjs --experimental-loader file:///app/.pnp.loader.mjs --use-system-ca',
  '--require "/my app/.pnp.cjs" --experimental-loader file:///my%20app/.pnp.loader.mjs --use-system-ca',
])("the program runs without Yarn's resolver in %s", (NODE_OPTIONS) => {
  writeNode(PINNED, 'v26.20.2', '$NODE_OPTIONS|$WHERRY_USER_NODE_OPTIONS');
  const env = { PATH: '/usr/bin:/bin', NODE_OPTIONS };
  expect(execFileSync('/bin/sh', ['wherry'], { cwd: root, encoding: 'utf8', env })).toBe(
    `--use-system-ca|${NODE_OPTIONS}\n`,
  );
});

describe('a release without a Node.js of its own', () => {
  const manifest = (path: string) => readFileSync(join(import.meta.dirname, '..', path), 'utf8');
  const run = (...args: string[]) => {
    const env = { PATH: `${root}/own:/usr/bin:/bin`, HOME: root };
    return spawnSync('/bin/sh', ['wherry', ...args], { cwd: root, encoding: 'utf8', env });
  };

  beforeEach(() => {
    rmSync(join(root, 'node_modules'), { recursive: true });
    write('packages/cli/package.json', manifest('packages/cli/package.json'));
    writeNode('package/bin', 'v26.20.2', 'fetched');
    // As npm does, it refuses to work in a project of pnpm.
    write('package.json', '{ "devEngines": { "packageManager": { "name": "pnpm" } } }');
    const refusal = '[ -f package.json ] && ! grep -q pnpm package.json || exit 1';
    write('own/npm', `#!/bin/sh\n${refusal}\necho "$2" >>"$HOME/asked"\ntar -czf node.tgz -C "$HOME" package\n`);
  });

  test('has no dependency that npm would link into a project', () => {
    const fields = Object.keys(JSON.parse(manifest('package.json')));
    expect(fields.filter((field) => /dependencies$/i.test(field))).toEqual(['devDependencies']);
  });

  test.each(['v20.19.0', 'v24.24.0', 'v28.1.0'])('fetches the pinned one once, beside %s', (version) => {
    writeNode('own', version, 'own');
    expect([run().stdout, run().stdout]).toEqual(['fetched\n', 'fetched\n']);
    expect(readFileSync(join(root, 'asked'), 'utf8')).toMatch(/^node-[a-z0-9-]+@26\.\d+\.\d+\n$/);
    expect(readdirSync(join(root, 'bin'))).toEqual(['node']);
  });

  test('fetches none beside a Node.js 26', () => {
    writeNode('own', 'v26.0.0', 'own');
    expect(run()).toMatchObject({ stdout: 'own\n', stderr: '' });
  });

  test('fetches it once for images, and goes on running under the Node.js 26 on PATH', () => {
    writeNode('own', 'v26.0.0', 'own');
    const [first, second] = [run('--print-pinned-node').stdout, run('--print-pinned-node').stdout];
    expect([second, execFileSync(first, { encoding: 'utf8' })]).toEqual([first, 'fetched\n']);
    expect(readFileSync(join(root, 'asked'), 'utf8')).toMatch(/^\S+\n$/);
    expect(run().stdout).toBe('own\n');
  });

  test.each([
    ['v28.1.0', { status: 0, stdout: 'own\n' }],
    ['v20.19.0', { status: 1, stderr: expect.stringContaining('26 or newer is needed, this one is v20.19.0') }],
  ])('without a registry and with %s', (version, outcome) => {
    writeNode('own', version, 'own');
    write('own/npm', '#!/bin/sh\nexit 1\n');
    expect(run()).toMatchObject(outcome);
    expect(readdirSync(join(root, 'bin'))).toEqual([]);
  });
});
