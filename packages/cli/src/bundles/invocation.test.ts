import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { shippedPath, typedCommand } from './invocation.ts';

test('the command is named in a form that the user can run again', () => {
  const project = realpathSync(mkdtempSync(join(tmpdir(), 'wherry-typed-')));
  onTestFinished(() => rmSync(project, { recursive: true }));
  const root = join(project, 'node_modules/wherry');
  const [own, npms, other] = ['bin', 'node_modules/.bin', 'other'].map((name) => join(project, name));
  for (const folder of [root, own, npms, other]) {
    mkdirSync(folder, { recursive: true });
  }
  for (const folder of [root, other]) {
    writeFileSync(join(folder, 'wherry'), '', { mode: 0o755 });
  }
  for (const folder of [own, npms]) {
    symlinkSync(join(root, 'wherry'), join(folder, 'wherry'));
  }
  const typed = (PATH: string, cwd: string) => typedCommand({ root, environment: { PATH } }, cwd);
  expect(typed(own, '/')).toBe('wherry');
  expect(typed(npms, project)).toBe('npx wherry');
  expect(typed(npms, '/')).toBe(join(root, 'wherry'));
  expect(typed(`${other}:${own}`, '/')).toBe(join(root, 'wherry'));
  expect(typed('', root)).toBe('./wherry');
});

test.each([
  ['/app/node_modules/.pnpm/wherry@0.8.0/node_modules/wherry', 'pnpm wherry'],
  ['/app/.yarn/unplugged/wherry-npm-0.8.0-1/node_modules/wherry', 'yarn wherry'],
])('in its project, %s is run with "%s"', (root, command) =>
  expect(typedCommand({ root, environment: {} }, '/app/test')).toBe(command),
);

test.each([
  ['/src/wherry', '/src/wherry', 'docs/operate/etcd.md'],
  ['/app/node_modules/wherry', '/app', 'node_modules/wherry/docs/operate/etcd.md'],
  ['/app2/wherry', '/app', '/app2/wherry/docs/operate/etcd.md'],
  ["/it's here", '/app', "'/it'\\''s here/docs/operate/etcd.md'"],
])('a file of %s, seen from %s', (root, cwd, path) =>
  expect(shippedPath({ root }, 'docs/operate/etcd.md', cwd)).toBe(path),
);
