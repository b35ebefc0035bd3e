// The examples of docs/use/instead-of-envtest.md, run as their first lines say.
import { copyFileSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { npmPackages } from '../../harness/npm-clients.ts';
import { repository } from '../../harness/repository.ts';
import { run, succeed } from '../../harness/run.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { unpackedPackage } from '../../harness/unpacked-package.ts';

const SLOW_MS = 1_800_000;
const folder = testFolder('with-cluster');
const wherry = join(repository, 'wherry');
const example = (path: string) => join(repository, 'examples', path);
const options = (cwd: string, more = {}) => ({
  cwd,
  timeoutMs: SLOW_MS,
  environment: { WHERRY_HOME: folder, ...more },
});

const removeFolder = () => rmSync(folder, { recursive: true, force: true });
beforeAll(removeFolder);
afterAll(removeFolder);

test('Go, with client-go', { timeout: SLOW_MS }, async () => {
  const debian = await unpackedPackage('golang-k8s-client-go-dev', 'trixie', true);
  const environment = {
    GO111MODULE: 'off',
    GOPATH: join(debian, 'usr/share/gocode'),
    GOCACHE: join(repository, '.cache/go'),
    GOTOOLCHAIN: 'local',
    CGO_ENABLED: '0',
  };
  // Without optimization client-go compiles in half the time.
  const quickly = ['-vet=off', '-gcflags=all=-N -l'];
  const args = ['test', '-v', ...quickly, '-exec', `'${wherry}' with-cluster --hollow-nodes 1 --`];
  const output = await succeed(join(debian, 'usr/lib/go-1.24/bin/go'), args, options(example('go-test'), environment));
  expect(output.match(/^--- PASS/gm)).toHaveLength(3);
});

test('Python', { timeout: SLOW_MS }, async () => {
  const args = ['with-cluster', '--hollow-nodes', '1', '--', '/usr/bin/python3', '-B', '-m', 'unittest'];
  expect(await run(wherry, args, options(example('python-test')))).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('Ran 2 tests'),
  });
});

test("TypeScript, with Pepr's sample module", { timeout: SLOW_MS }, async () => {
  const packages = join(await npmPackages('pepr', { pepr: '1.1.4' }), 'node_modules');
  mkdirSync(folder, { recursive: true });
  const answers = ['--name=sample', '--description=sample', '--error-behavior=reject', '--uuid=sample'];
  await succeed(join(packages, '.bin/pepr'), ['init', '--yes', '--skip-post-init', ...answers], options(folder));
  const project = join(folder, 'sample');
  symlinkSync(packages, join(project, 'node_modules'));
  mkdirSync(join(project, 'test'));
  copyFileSync(example('pepr-test/pepr.test.mts'), join(project, 'test/pepr.test.mts'));
  const vitest = [
    join(repository, 'node_modules/vitest/vitest.mjs'),
    'run',
    '--reporter=json',
    '--outputFile=out.json',
  ];
  await succeed(wherry, ['with-cluster', '--', process.execPath, ...vitest, '--reporter=default'], options(project));
  expect(JSON.parse(readFileSync(join(project, 'out.json'), 'utf8'))).toMatchObject({ numPassedTests: 3 });
});
