import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, inject, onTestFinished, test } from 'vitest';
import { writeRelease } from '../../../../packages/cli/src/bundles/release.ts';
import { toFragment } from '../../../../packages/playground/src/link/link.ts';
import { run } from '../../../harness/run.ts';
import { newUser } from '../user.ts';

const { root, command } = inject('installed');

async function serve({ cwd, environment }, ...args) {
  const env = { ...process.env, ...environment };
  const child = spawn(command, ['playground', ...args], { cwd, env, stdio: ['ignore', 'pipe', 'ignore'] });
  const [link] = await once(createInterface(child.stdout), 'line');
  return { child, link };
}

test('the installed package serves the playground and the manual until it is interrupted', async () => {
  const user = newUser();
  const { child, link } = await serve(user);
  const [script] = /assets\/\w+\/main\.js/.exec(await (await fetch(link)).text());
  for (const path of [script, script.replace('main', 'worker'), 'docs/', 'docs/pagefind/pagefind.js', 'LICENSE.txt']) {
    expect((await fetch(link + path)).status, path).toBe(200);
  }

  const taken = await run(command, ['playground', '--port', new URL(link).port], user);
  expect(taken).toMatchObject({ code: 1, stderr: expect.stringContaining('choose another with --port') });
  const second = await serve(user);
  expect(second.link).not.toBe(link);
  for (const each of [child, second.child]) {
    each.kill('SIGINT');
    expect(await once(each, 'exit')).toEqual([0, null]);
  }
  expect(user.leftovers()).toEqual([]);
});

test("the installed package plays, checks, publishes and links a teacher's course", async () => {
  const user = newUser();
  const wherry = (...args) => run(command, args, user);
  cpSync(join(root, 'examples/course'), join(user.cwd, 'my course'), { recursive: true });
  const checked = await wherry('course', 'check', 'my course');
  expect(checked).toMatchObject({ code: 0, stdout: expect.stringMatching(/^✓ 1-no-scheduler.md.*\n✓ 2-after.*\n$/) });

  expect(await wherry('course', 'publish', 'my course', 'my course')).toMatchObject({ code: 1 });
  expect(await wherry('course', 'publish', 'my course', 'site')).toMatchObject({ code: 0 });
  for (const path of ['site/CNAME', 'site/assets/logo.svg']) {
    writeFileSync(join(user.cwd, path), '');
  }
  expect(await wherry('course', 'publish', 'my course', 'site')).toMatchObject({ code: 0 });
  const kept = ['CNAME', 'assets/logo.svg', 'docs/index.html'].map((path) => existsSync(join(user.cwd, 'site', path)));
  expect(kept).toEqual([true, true, true]);
  expect(readFileSync(join(user.cwd, 'site/index.html'), 'utf8')).toContain('Where pods come from');

  const lesson = 'my course/1-no-scheduler.md';
  const linked = await wherry('course', 'link', lesson, '--playground', 'https://example.org/a/');
  expect(linked.stdout).toMatch(/^https:\/\/example.org\/a\/#version=.*\n$/);
  expect(await wherry('playground', '--replay', linked.stdout.trim())).toMatchObject({ code: 0 });

  const text = readFileSync(join(user.cwd, lesson), 'utf8');
  writeFileSync(join(user.cwd, lesson), text.replace('apply -f web.yaml', 'apply -f wbe.yaml'));
  const refused = { code: 2, stdout: '', stderr: expect.stringContaining('"wbe.yaml" does not exist') };
  expect(await wherry('course', 'publish', 'my course', 'other')).toMatchObject(refused);
  expect(existsSync(join(user.cwd, 'other'))).toBe(false);
  expect(await wherry('course', 'link', lesson, '--playground', 'https://example.org/a/')).toMatchObject(refused);

  const { child, link } = await serve(user, 'my course');
  onTestFinished(() => void child.kill());
  expect(await (await fetch(link)).text()).toContain('The scheduler is down');
  writeFileSync(join(user.cwd, lesson), '# A\n\n## Predict\n\n## Anser\n');
  expect(await (await fetch(link)).text()).toContain('1-no-scheduler.md: line 5: a lesson has no section "Anser"');
});

test('the release of an image says where the playground is', async () => {
  const user = newUser();
  await writeRelease(root, join(user.cwd, 'release'));
  const program = join(user.cwd, 'release/lib/programs/cli/main.mjs');
  const { code, stderr } = await run(process.execPath, [program, 'playground'], user);
  expect([code, stderr]).toEqual([1, expect.stringContaining('from the npm package')]);
});

test("a link's replay shows its terminal as text, and reads no file of this machine", async () => {
  const user = newUser();
  const path = user.write('own.yaml', 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: own}');
  const lines = ['get deployment echo -o name', `apply -f "${path}"`, 'get \x1b[2J'];
  const actions = lines.map((line, index) => [(10 + index) * 1e6, { kind: 'command', line }]);
  const link = await toFragment({ version: 'other', seed: 1, scene: { kind: 'application' }, actions, untilUs: 13e6 });
  const { code, stdout, stderr } = await run(command, ['playground', '--replay', link], user);
  expect(stdout).toMatch(/deployment.apps\/echo\n.*Trace: \w+-\d+\n$/s);
  expect(stdout).not.toContain('configmap/own');
  expect(stdout).not.toContain('\x1b');
  expect([code, stderr]).toEqual([0, expect.stringContaining('This link is from Wherry other')]);
});
