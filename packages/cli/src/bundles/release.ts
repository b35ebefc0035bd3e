import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { chmod, mkdir, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { libraryFiles } from './library.ts';
import { licenseNotices } from './license-notices.ts';
import { isCheckout, PROGRAMS_FOLDER, programBundle, programNames, SITE_FOLDER } from './programs.ts';
import { RELEASE_FILE, type ReleaseRecord, readRelease, releaseVersion } from './release-version.ts';

/** The build output. All other files of a release are copied from the checkout, at the same paths. */
export const BUILT_FOLDER = 'lib';

export interface ReleaseFile {
  /** Relative to the root of the release. */
  readonly path: string;
  readonly mode: number;
  readonly content: Buffer;
}

/**
 * Writes a release: what "files" of package.json lists, which the npm package holds together with the site. It runs
 * without sources, node_modules or write access, as `<out>/wherry` or `node <out>/lib/programs/cli/main.mjs`.
 * @param root a checkout, whose programs are bundled, or a release, which is copied
 * @param out a new or empty folder
 */
export async function writeRelease(root: string, out: string): Promise<void> {
  await writeFiles(out, await releaseFiles(root));
}

/**
 * Changes when any file of the release does. A release has it recorded; a checkout rebuilds its bundles to compute it.
 */
export async function releaseDigest(root: string): Promise<string> {
  return isCheckout(root) ? (await build(root)).record.digest : readRelease(root).digest;
}

/** The files of `writeRelease`, in memory. */
export async function releaseFiles(root: string): Promise<readonly ReleaseFile[]> {
  if (!isCheckout(root)) {
    return [...listedFiles(root), ...readTree(root, BUILT_FOLDER, [SITE_FOLDER])];
  }
  const { files, record } = await build(root);
  return [...files, releaseEntry(RELEASE_FILE, `${JSON.stringify(record, undefined, 2)}\n`)];
}

/**
 * Makes the files world-readable regardless of the umask, because an image's daemons run as other users than its
 * builder.
 */
export async function writeFiles(out: string, files: readonly ReleaseFile[]): Promise<void> {
  const folders = new Set(['.']);
  for (const { path } of files) {
    for (let at = dirname(path); !folders.has(at); at = dirname(at)) {
      folders.add(at);
    }
  }
  for (const folder of [...folders].sort()) {
    if ((await mkdir(join(out, folder), { recursive: true })) !== undefined) {
      await chmod(join(out, folder), 0o755);
    }
  }
  for (const { path, mode, content } of files) {
    await writeFile(join(out, path), content);
    await chmod(join(out, path), mode);
  }
}

async function build(root: string): Promise<{ files: readonly ReleaseFile[]; record: ReleaseRecord }> {
  const bundles = await Promise.all(programNames.map((name) => programBundle(root, name)));
  const libraries = bundles.flatMap((bundle) => bundle.libraries);
  const files = [
    ...listedFiles(root),
    ...bundles.flatMap(({ name, file }) =>
      readTree(dirname(file), '.').map(({ path, content }) => releaseEntry(join(PROGRAMS_FOLDER, name, path), content)),
    ),
    ...(await libraryFiles(root)).map(([path, content]) => releaseEntry(path, content)),
    releaseEntry(join(BUILT_FOLDER, 'THIRD-PARTY-NOTICES.txt'), licenseNotices(root, libraries)),
  ];
  const version = releaseVersion(root);
  const hash = createHash('sha256').update(JSON.stringify(version));
  for (const { path, content } of files) {
    hash.update(`${path}\0${content.length}\0`).update(content);
  }
  return { files, record: { ...version, digest: hash.digest('hex') } };
}

/** Entries of "files" are plain paths, not globs; a leading `!` excludes one. */
function listedFiles(root: string): readonly ReleaseFile[] {
  const { files }: { files: readonly string[] } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const excluded = files.filter((entry) => entry.startsWith('!')).map((entry) => entry.slice(1));
  const listed = files.filter((entry) => !entry.startsWith('!') && entry !== BUILT_FOLDER);
  return ['package.json', ...listed].flatMap((path) => readTree(root, path, excluded));
}

export function readTree(root: string, path: string, excluded: readonly string[] = []): readonly ReleaseFile[] {
  if (excluded.includes(path) || basename(path) === 'node_modules') {
    return [];
  }
  const at = join(root, path);
  if (!statSync(at).isDirectory()) {
    return [releaseEntry(path, readFileSync(at))];
  }
  return readdirSync(at)
    .filter((name) => !name.startsWith('.'))
    .sort()
    .flatMap((name) => readTree(root, join(path, name), excluded));
}

function releaseEntry(path: string, content: Buffer | string): ReleaseFile {
  const mode = path === 'wherry' || path.endsWith('.sh') ? 0o755 : 0o644;
  return { path, mode, content: typeof content === 'string' ? Buffer.from(content) : content };
}
