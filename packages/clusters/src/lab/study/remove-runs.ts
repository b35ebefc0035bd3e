import { counted } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../../context/context.ts';
import { writerOf } from '../../host/folder-writer.ts';
import { isRenamed, removeRunFolder } from '../run-folder.ts';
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
  const { own = [], renamed = [] } = Object.groupBy(groups, ({ folders }) =>
    folders.some(isRenamed) ? 'renamed' : 'own',
  );
  const chosen = all ? own.filter((group) => !isWritten(group)) : groups.filter(({ name }) => names.includes(name));
  for (const { name } of all ? renamed : []) {
    context.terminal.err(`Kept "${name}", which you have renamed or copied: name it to remove it`);
  }
  for (const folder of chosen.flatMap(({ folders }) => folders)) {
    if (await removeRunFolder(folder)) {
      context.terminal.err(`Kept the files that you have added or edited in ${folder}`);
    }
  }
  const kept = all && chosen.length < own.length ? `; ${own.length - chosen.length} still being written` : '';
  context.terminal.err(`Removed ${counted(chosen.flatMap(({ folders }) => folders).length, 'record')}${kept}`);
}
