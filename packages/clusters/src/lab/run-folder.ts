// The files in the folder of a saved run or study. The user may add others, edit them, or copy the folder.
import { existsSync, lstatSync, rmdirSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { nameGivenTo, WRITER_FILE } from '../host/folder-writer.ts';
import { unlessCode } from '../host/unless-code.ts';
import { isAsWritten, lineFor, pathsIn, readWritten, saveWritten, WRITTEN_FILES } from '../host/written-files.ts';
import { namesIn } from '../state/folder-contents.ts';

export const recordFiles = { run: 'run.json', study: 'study.json' } as const;

/** These files are removed last, so that an interrupted removal can be repeated. A damaged record is removed too. */
const ownFiles: readonly string[] = [recordFiles.run, recordFiles.study, WRITTEN_FILES, WRITER_FILE];
/** The drafts of a killed command, and the pages that are not in the record: comparisons, and those from a container or an earlier release. */
const UNRECORDED =
  /^(\..*\.wherry-\d+-\d+\.tmp|(report|\d+-(room|death|drain|zone)|compared-with-.*-\d{8}-\d{6})\.html)$/;

/** Writes a page, or another file that goes with the run unless the user edits it. */
export async function writeRunFile(folder: string, name: string, text: string): Promise<void> {
  await writeAtomically(join(folder, name), text);
  const others = [...readWritten(folder)].filter((line) => !line.endsWith(`  ${name}`));
  await saveWritten(folder, [...others, lineFor(name, text)]);
}

/** Whether the user has given the folder its name. Such a run goes only when it is named. */
export function isRenamed(folder: string): boolean {
  const given = nameGivenTo(folder);
  return given === undefined ? !/-\d{8}-\d{6}$/.test(folder) : given !== basename(folder);
}

/** @returns whether the folder stays, because it has files of the user's */
export async function removeRunFolder(folder: string): Promise<boolean> {
  if (lstatSync(folder, { throwIfNoEntry: false })?.isSymbolicLink()) {
    await rm(folder);
    return false;
  }
  const written = readWritten(folder);
  const recorded = pathsIn(written);
  const isOurs = (name: string) => (recorded.has(name) ? isAsWritten(folder, name, written) : UNRECORDED.test(name));
  for (const name of [...namesIn(folder).filter(isOurs), ...ownFiles]) {
    await rm(join(folder, name), { force: true });
  }
  unlessCode(['ENOTEMPTY', 'ENOENT'], () => rmdirSync(folder));
  return existsSync(folder);
}
