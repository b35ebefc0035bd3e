// `wherry course`.
import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { type Context, WRITTEN_FILES } from '@wherry/clusters/home';
import { counted, messageOf } from '@wherry/formats';
import { Exit, Failure } from '@wherry/kubectl/failure';
import { escapeControls } from '@wherry/kubectl/lazy';
import { readTree } from '../bundles/release.ts';
import { releaseVersion, versionWithCommit } from '../bundles/release-version.ts';
import { replaceFiles } from '../bundles/replace-files.ts';
import { realPathOf } from '../host/real-path.ts';
import { type Course, loadPlayground, readCourse, withFolder } from './read-course.ts';
import { coursePage, siteFolder } from './site-folder.ts';

const CHECK_FAILED = 2;
const marks = { passed: '✓', failed: '✗', skipped: '-' };

/** @throws Exit if a lesson or a challenge fails */
export async function check(context: Context, folder: string): Promise<void> {
  await requirePassing(context, await readCourse(context, folder), (line) => context.terminal.out(line));
}

/** The one check of `check`, `publish` and `link`. */
async function requirePassing(context: Context, course: Course, print: (line: string) => void): Promise<void> {
  const { clock, signal } = context;
  const { checkCourse } = await loadPlayground(context);
  const nextTurn = (fn: () => void) => clock.setTimer(0, fn);
  const verdicts: string[] = [];
  for await (const { file, verdict, text } of checkCourse(course, { nextTurn, signal })) {
    print(escapeControls(`${marks[verdict]} ${file}: ${text.replaceAll('\n', '\n    ')}`));
    verdicts.push(verdict);
  }
  const failures = verdicts.filter((verdict) => verdict === 'failed').length;
  if (failures > 0) {
    print(`\n${failures} of ${verdicts.length} failed.`);
    throw new Exit(CHECK_FAILED);
  }
}

/** @throws Exit before anything is written, if the course fails its check */
export async function publish(context: Context, folder: string, out: string): Promise<void> {
  const course = await readCourse(context, folder);
  const { SITE_MARKER } = await loadPlayground(context);
  const isEarlierSite = [SITE_MARKER, WRITTEN_FILES].some((name) => existsSync(join(out, name)));
  if (!isEarlierSite && hasFiles(out)) {
    throw new Failure(`Cannot write the site to ${out}: that is neither an empty folder nor an earlier site`);
  }
  const inSite = (name: string) => `${realPathOf(folder)}/`.startsWith(`${realPathOf(join(out, name))}/`);
  if (realPathOf(folder) === realPathOf(out) || ['assets', 'docs'].some(inSite)) {
    throw new Failure(`Cannot write the site to ${out}: the course's folder is among the site's files`);
  }

  await requirePassing(context, course, (line) => context.terminal.err(line));
  const site = await siteFolder(context);
  const page = Buffer.from(await coursePage(context, site, course));
  const files = readTree(site, '.').map((file) => (file.path === 'index.html' ? { ...file, content: page } : file));
  await replaceFiles(out, files, context.terminal.err);
  const parts = `${counted(course.lessons.length, 'lesson')} and ${counted(course.challenges.length, 'challenge')}`;
  context.terminal.out(`Wrote a site with ${parts} to ${out}. Any static host can serve it, below any path.`);
}

/** Hidden ones do not count, so that the work tree of a branch for a static host is empty. */
function hasFiles(path: string): boolean {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) {
    return false;
  }
  return !found.isDirectory() || readdirSync(path).some((name) => !name.startsWith('.'));
}

export interface LinkFlags {
  readonly playground: string;
  readonly course?: string;
}

/** @throws Exit if the lesson or the challenge fails its check */
export async function link(context: Context, path: string, flags: LinkFlags): Promise<void> {
  const url = URL.parse(flags.playground);
  if (url === null || !['http:', 'https:'].includes(url.protocol)) {
    throw new Failure(`--playground takes an address such as https://example.org/wherry/, not "${flags.playground}"`);
  }
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) {
    throw new Failure(`There is no file ${path}: name one lesson or challenge`);
  }
  const { course: folder = dirname(path) } = flags;
  const file = relative(folder, path);
  const { course } = await withFolder(context, folder, ({ readAlone }, files) => readAlone(files, file));
  const { partFragment } = await loadPlayground(context);
  const version = versionWithCommit(releaseVersion(context.root));
  url.hash = await partFragment(version, file, course.files).catch((error: unknown) => {
    throw new Failure(messageOf(error));
  });
  await requirePassing(context, course, (line) => context.terminal.err(line));
  context.terminal.out(url.href);
}
