import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { debianMirror, ensurePackages } from '../../harness/debian.ts';
import { repository } from '../../harness/repository.ts';
import { succeed } from '../../harness/run.ts';
import { KEYRING } from '../../harness/unpacked-package.ts';
import { adaptations } from './adaptations.ts';

export const folder = join(repository, '.cache', 'conformance');
/** The source's location in GOPATH. */
const source = join(folder, 'go/src/k8s.io/kubernetes');
const SLOW = { timeoutMs: 1_800_000 };

/** Go packages of the source, by the program that each becomes. */
const programs = {
  ginkgo: './vendor/github.com/onsi/ginkgo/ginkgo',
  agnhost: './test/images/agnhost',
  'regression-issue-74839': './test/images/regression-issue-74839',
  nnp: './test/images/nonewprivs',
  'kube-sample-apiserver': './vendor/k8s.io/sample-apiserver',
} as const;

/** Upstream's tests as they are, or with `adaptations`. */
export type Suite = 'e2e.test' | 'adapted.test';
export type Program = keyof typeof programs | Suite;
export const program = (name: Program): string => join(folder, 'bin', name);
export const sourceFile = (path: string): string => join(source, path);

/** Builds the official suite from the source that Debian's kubernetes package is made of; takes minutes, once. */
export async function ensurePrograms(suite: Suite): Promise<void> {
  await ensurePackages(['golang-1.19-go', 'go-bindata']);
  if (!existsSync(source)) {
    await fetchSource();
  }
  for (const [name, from] of Object.entries(programs)) {
    await build(name as Program, ['build', '-o'], from);
  }
  // Always rebuilt, because adaptations change. Go's build cache keeps that fast.
  if (suite === 'adapted.test') {
    rmSync(program(suite), { force: true });
  }
  const changes = suite === 'adapted.test' ? ['-vet=off', '-overlay', writeOverlay()] : [];
  await build(suite, ['test', ...changes, '-c', '-o'], './test/e2e');
}

/** @returns a file that tells Go to read adapted copies in the place of the source's own files */
function writeOverlay(): string {
  const copies: Record<string, string> = {};
  mkdirSync(join(folder, 'overlay'), { recursive: true });
  for (const { file, from, to } of adaptations) {
    const original = sourceFile(file);
    const text = readFileSync(copies[original] ?? original, 'utf8');
    if (!text.includes(from)) {
      throw new Error(`${file} does not say ${from}`);
    }
    copies[original] = join(folder, 'overlay', file.replaceAll('/', '-'));
    writeFileSync(copies[original], text.replaceAll(from, to));
  }
  const overlay = join(folder, 'overlay.json');
  writeFileSync(overlay, JSON.stringify({ Replace: copies }));
  return overlay;
}

async function build(name: Program, args: readonly string[], from: string): Promise<void> {
  if (existsSync(program(name))) {
    return;
  }
  process.stderr.write(`Building ${name} …\n`);
  const environment = {
    GOPATH: join(folder, 'go'),
    GOCACHE: join(folder, 'go-cache'),
    GO111MODULE: 'off',
    GOFLAGS: '',
    CGO_ENABLED: '0',
  };
  const half = `${program(name)}.part`;
  await succeed('/usr/lib/go-1.19/bin/go', [...args, half, from], { ...SLOW, environment, cwd: source });
  renameSync(half, program(name));
}

async function fetchSource(): Promise<void> {
  const work = join(folder, 'source');
  rmSync(work, { recursive: true, force: true });
  for (const part of ['lists/partial', 'tree']) {
    mkdirSync(join(work, part), { recursive: true });
  }
  writeFileSync(join(work, 'sources.list'), `deb-src [signed-by=${KEYRING}] ${debianMirror()} bookworm main\n`);
  const options = [
    `Dir::Etc::sourcelist=${work}/sources.list`,
    'Dir::Etc::sourceparts=/nonexistent',
    `Dir::State::lists=${work}/lists`,
    `Dir::Cache=${work}`,
    'APT::Sandbox::User=root',
  ].flatMap((option) => ['-o', option]);
  await succeed('apt-get', [...options, '-q', 'update'], SLOW);
  await succeed('apt-get', [...options, '-q', 'source', '--download-only', 'kubernetes'], { ...SLOW, cwd: work });
  const archive = readdirSync(work).find((file) => file.includes('.orig.tar'));
  if (archive === undefined) {
    throw new Error('apt-get downloaded no source of kubernetes');
  }
  const tree = join(work, 'tree');
  await succeed('tar', ['-xf', join(work, archive), '-C', tree, '--strip-components=1'], SLOW);
  await generate(tree);
  expectNoSecrets(tree);
  mkdirSync(join(folder, 'bin'), { recursive: true });
  mkdirSync(join(source, '..'), { recursive: true });
  renameSync(tree, source);
  rmSync(work, { recursive: true });
}

/** Generates the files that upstream's build embeds in programs. */
async function generate(tree: string): Promise<void> {
  const ignored = ['.jpg', '.png', '.md', 'BUILD(\\.bazel)?'].flatMap((pattern) => ['-ignore', pattern]);
  const pack = (to: string, ...from: readonly string[]) =>
    succeed('go-bindata', ['-nometadata', '-o', to, '-pkg', 'generated', ...ignored, ...from], { cwd: tree });
  const data = ['conformance/testdata', 'e2e/testing-manifests', 'e2e_node/testing-manifests', 'images', 'fixtures'];
  await pack('test/e2e/generated/bindata.go', ...data.map((part) => `test/${part}/...`));
  await pack('staging/src/k8s.io/kubectl/pkg/generated/bindata.go', 'translations/...');
}

/** Before 1.24 each ServiceAccount had a Secret, and every test waited for it. */
function expectNoSecrets(tree: string): void {
  const file = join(tree, 'test/e2e/framework/util.go');
  const text = readFileSync(file, 'utf8');
  const changed = text.replace('return len(t.Secrets) > 0, nil', 'return t != nil, nil');
  if (changed === text) {
    throw new Error(`${file} no longer waits for the Secrets of accounts`);
  }
  writeFileSync(file, changed);
}
