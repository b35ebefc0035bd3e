// These fetch the optional Node and, for a git URL, the build tools, through npm's configured registry.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { repository } from '../harness/repository.ts';
import { succeed } from '../harness/run.ts';

test.each(['project', 'global', 'npx'])('a git URL gives the command: %s', { timeout: 900_000 }, async (way) => {
  const cwd = mkdtempSync(join(tmpdir(), 'wherry-git-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const commit = (await succeed('git', ['rev-parse', 'HEAD'], { cwd: repository })).trim();
  const url = `git+file://${repository}#${commit}`;
  const options = { cwd, timeoutMs: 800_000, environment: { npm_config_prefer_offline: 'true' } };
  writeFileSync(join(cwd, 'package.json'), '{}');
  mkdirSync(join(cwd, 'lib'));
  if (way === 'project') await succeed('npm', ['install', url], options);
  if (way === 'global') await succeed('npm', ['install', '--global', `--prefix=${cwd}`, url], options);
  const [program, ...args] = {
    project: [join(cwd, 'node_modules/.bin/wherry')],
    global: [join(cwd, 'bin/wherry')],
    npx: ['npx', '--yes', `--cache=${join(cwd, 'cache')}`, url],
  }[way];
  expect(await succeed(program, [...args, '--version'], options)).toContain(`(commit ${commit.slice(0, 12)})`);
});
