import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { decodeText } from '@wherry/client';
import type { Context } from '../command-line/context.ts';
import type { EditedFile } from '../command-line/machine.ts';
import { CommandError } from '../errors/command-error.ts';

export function openEditedFile({ environment }: Context, name: string): EditedFile {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-edit-'));
  const file = join(folder, name);
  const editor = environment['KUBE_EDITOR'] || environment['EDITOR'] || 'vi';
  return {
    async edit(text) {
      writeFileSync(file, text, { mode: 0o600 });
      // Run through the shell, because $EDITOR may contain flags.
      const { status, error } = spawnSync('/bin/sh', ['-c', `${editor} "$0"`, file], { stdio: 'inherit' });
      if (error !== undefined) {
        throw new CommandError(`unable to launch the editor "${editor}"`, { cause: error });
      }
      if (status !== 0) {
        throw new CommandError(`there was a problem with the editor "${editor}"`);
      }
      return decodeText(readFileSync(file));
    },
    keep: () => file,
    remove: () => rmSync(folder, { recursive: true, force: true }),
  };
}
