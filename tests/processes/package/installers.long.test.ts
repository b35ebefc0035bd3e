// These fetch npm 12, the optional Node and, for a git URL, the build tools, through npm's configured registry.
import { globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { cachedFolder } from '../../harness/cached-folder.ts';
import { packCheckout } from '../../harness/npm-pack.ts';
import { repository } from '../../harness/repository.ts';
import { run, succeed } from '../../harness/run.ts';

const NPM_12 = 'npm@12.2.3';
const commit = (await succeed('git', ['rev-parse', 'HEAD'], { cwd: repository })).trim();
const url = `git+file://${repository}#${commit}`;

/** npm 12 needs a newer Node.js than 20. */
async function pathWithNpm12() {
  const folder = await cachedFolder(NPM_12, (tree) => succeed('npm', ['install', `--prefix=${tree}`, NPM_12]));
  return `${folder}/node_modules/.bin:${dirname(process.execPath)}:${process.env.PATH}`;
}

describe.each(["this machine's npm", NPM_12])('%s', { timeout: 900_000 }, (npm) => {
  async function newUser() {
    const cwd = mkdtempSync(join(tmpdir(), 'wherry-git-'));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    writeFileSync(join(cwd, 'package.json'), '{}');
    mkdirSync(join(cwd, 'lib'));
    const environment = {
      // `npm run` passes on its own --silent.
      npm_config_loglevel: 'notice',
      npm_config_prefer_offline: 'true',
      ...(npm === NPM_12 && { PATH: await pathWithNpm12(), npm_config_allow_git: 'root' }),
    };
    return { cwd, timeoutMs: 800_000, environment };
  }
  const expectCommand = async (user, program, ...args) =>
    expect(await succeed(program, [...args, '--version'], user)).toContain(`(commit ${commit.slice(0, 12)}`);

  test.each(['the tarball', 'a git URL'])(
    'installs %s globally, without a warning, and links no Node.js',
    async (source) => {
      const user = await newUser();
      const pack = () => packCheckout(user.cwd, user.environment);
      const args = source === 'a git URL' ? [`--allow-scripts=${url}`, url] : [await pack()];
      const { code, stderr } = await run('npm', ['install', '--global', `--prefix=${user.cwd}`, ...args], user);
      expect(code, stderr).toBe(0);
      // npm also warns of this machine's own settings.
      expect(stderr.match(/^npm warn (?!Unknown \w+ config).*/gm)).toBeNull();
      expect(globSync('**/{bin,.bin}/node', { cwd: user.cwd })).toEqual([]);
      await expectCommand(user, join(user.cwd, 'bin/wherry'));
    },
  );

  test('installs a git URL into a project', async () => {
    const user = await newUser();
    await succeed('npm', ['install', url], user);
    await expectCommand(user, join(user.cwd, 'node_modules/.bin/wherry'));
  });

  test('runs a git URL with npx', async () => {
    const user = await newUser();
    await expectCommand(user, 'npx', '--yes', `--cache=${join(user.cwd, 'cache')}`, url);
  });
});
