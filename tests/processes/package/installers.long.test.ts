// These fetch npm 12, pnpm, Yarn, the optional Node and, for a git URL, the build tools, through npm's configured registry.
import { globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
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

describe('other package managers', () => {
  let packed = '';
  let tarball = '';
  beforeAll(async () => {
    packed = mkdtempSync(join(tmpdir(), 'wherry-packed-'));
    tarball = await packCheckout(packed);
  }, 900_000);
  afterAll(() => rmSync(packed, { recursive: true }));

  test.for([
    ['pnpm@12.32.0', 'pnpm', {}],
    ['@yarnpkg/cli-dist@4.19.0', 'yarn', { YARN_NODE_LINKER: 'pnp' }],
    ['@yarnpkg/cli-dist@4.19.0', 'yarn', { YARN_NODE_LINKER: 'node-modules' }],
  ])('under %s, %s %j runs the command and startCluster', { timeout: 900_000 }, async ([spec, manager, settings]) => {
    const install = (tree) => succeed('npm', ['install', `--prefix=${tree}`, spec], { timeoutMs: 300_000 });
    const folder = await cachedFolder(spec.replace(/^@.*\//, 'yarn-'), install);
    const cwd = mkdtempSync(join(tmpdir(), 'wherry-manager-'));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const environment = {
      ...settings,
      PATH: `${folder}/node_modules/.bin:${dirname(process.execPath)}:${process.env.PATH}`,
      WHERRY_HOME: join(cwd, 'home'),
      XDG_CACHE_HOME: cwd,
      XDG_DATA_HOME: join(cwd, 'data'),
      XDG_STATE_HOME: join(cwd, 'state'),
      YARN_GLOBAL_FOLDER: join(cwd, 'global'),
      YARN_ENABLE_TELEMETRY: '0',
    };
    const manage = (...args) => succeed(manager, args, { cwd, environment, timeoutMs: 600_000 });
    writeFileSync(join(cwd, 'package.json'), '{ "private": true, "scripts": { "start": "node start.mjs" } }');
    const script = `import { startCluster } from 'wherry';
    await using cluster = await startCluster({ hollowNodes: 1 });
    console.log(await cluster.wherry('get', 'nodes', '-o', 'name'));`;
    writeFileSync(join(cwd, 'start.mjs'), script);
    await manage('add', '-D', `wherry@file:${tarball}`);
    expect(await manage('wherry', '--version')).toMatch(/^wherry v\d/m);
    expect(await manage('start')).toContain('node/hollow-node-1');
    // The command writes files, and the user's program finds the project's packages.
    await manage('wherry', 'envtest', '--bin-dir', 'bin');
    const resolves = ['node', '--print', "require.resolve('wherry')"];
    expect(await manage('wherry', 'with-cluster', '--', ...resolves)).toContain('index.cjs');
  });
});
