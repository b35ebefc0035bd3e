import { rm } from 'node:fs/promises';
import { counted } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../../context/context.ts';
import { writerOf } from '../../host/folder-writer.ts';
import { findSaved, savedGroups } from '../runs.ts';

/**
 * `wherry lab remove`. A study goes with its runs.
 * @throws Failure before anything is removed
 */
export async function removeRuns(context: Context, names: readonly string[], all: boolean): Promise<void> {
  if (all === names.length > 0) {
    throw new Failure('Name the runs and studies to remove, or give --all. "wherry lab runs" lists them');
  }
  const groups = savedGroups(context);
  const isWritten = ({ folders }: (typeof groups)[number]) => folders.some((folder) => writerOf(folder) === 'running');
  for (const name of names) {
    const { folder } = findSaved(context, name);
    const group = groups.find(({ folders }) => folders.includes(folder));
    if (group !== undefined && !names.includes(group.name)) {
      throw new Failure(`"${name}" is a run of the study ${group.name}: remove that, and its runs go with it`);
    }
    if (group !== undefined && isWritten(group)) {
      throw new Failure(`"${name}" is still being written: wait until its command has ended`);
    }
  }
  const chosen = groups.filter((group) => (all ? !isWritten(group) : names.includes(group.name)));
  for (const folder of chosen.flatMap(({ folders }) => folders)) {
    await rm(folder, { recursive: true, force: true });
  }
  const kept = all && chosen.length < groups.length ? `; ${groups.length - chosen.length} still being written` : '';
  context.terminal.err(`Removed ${counted(chosen.flatMap(({ folders }) => folders).length, 'record')}${kept}`);
}
