import { existsSync, rmdirSync, statSync } from 'node:fs';
import { cp, mkdir, mkdtemp, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { isAsWritten, lineFor, pathsIn, readWritten, saveWritten, unlessCode } from '@wherry/clusters/home';
import { keepCopy } from '@wherry/daemon';
import type { Say } from '../host/generated-file.ts';
import { type ReleaseFile, writeFiles } from './release.ts';

/**
 * Makes these the files that Wherry has in a folder. Those of the last time go, unless they were edited. All others
 * stay, and one that has the name of a new file is kept in a copy. It can be repeated after an interruption.
 * @throws Error before any change, if a folder has the name of a file
 */
export async function replaceFiles(out: string, files: readonly ReleaseFile[], say: Say): Promise<void> {
  const before = readWritten(out);
  const after = new Set(files.map(({ path, content }) => lineFor(path, content)));
  const both = before.union(after);
  const inTheWay = [...pathsIn(after)].filter((path) => existsSync(join(out, path)) && !isAsWritten(out, path, both));
  const folder = inTheWay.find((path) => !statSync(join(out, path)).isFile());
  if (folder !== undefined) {
    throw new Error(`Cannot write ${join(out, folder)}, which is not a file: move it away`);
  }
  await (before.size === 0 ? keepTogether(out, inTheWay, say) : keepEach(out, inTheWay, say));

  await writeFiles(out, []);
  await saveWritten(out, both);
  for (const path of pathsIn(before).difference(pathsIn(after))) {
    if (isAsWritten(out, path, before)) {
      await rm(join(out, path));
      removeEmptyFolders(out, dirname(path));
    }
  }
  // A write through a link would change a file elsewhere.
  for (const { path } of files) {
    await rm(join(out, path), { force: true });
  }
  await writeFiles(out, files);
  await saveWritten(out, after);
}

async function keepEach(out: string, paths: readonly string[], say: Say): Promise<void> {
  for (const file of paths.map((path) => join(out, path))) {
    say(`${file} is not as wherry wrote it, so it is kept as ${await keepCopy(file)}`);
  }
}

/**
 * Copies the files into one new folder. Without a record of what was written, any of thousands may have been edited.
 */
async function keepTogether(out: string, paths: readonly string[], say: Say): Promise<void> {
  if (paths.length === 0) {
    return;
  }
  const copy = await mkdtemp(join(out, '.replaced-'));
  for (const path of paths) {
    await mkdir(dirname(join(copy, path)), { recursive: true });
    await cp(join(out, path), join(copy, path), { dereference: true });
  }
  say(`${out} has no record of what wherry wrote there, so the replaced files are kept in ${copy}`);
}

function removeEmptyFolders(out: string, innermost: string): void {
  for (let folder = innermost; folder !== '.'; folder = dirname(folder)) {
    unlessCode(['ENOTEMPTY', 'ENOTDIR', 'EBUSY'], () => rmdirSync(join(out, folder)));
  }
}
