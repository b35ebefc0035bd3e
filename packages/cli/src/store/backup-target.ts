import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { operate } from '../daemons/operate.ts';
import { realPathOf } from '../host/real-path.ts';
import { encryptionConfigText, keysInFile } from '../state/encryption-config.ts';

function hasContents(path: string): boolean {
  const found = statSync(path, { throwIfNoEntry: false });
  return found?.isFile() === true && found.size > 0;
}

/**
 * A backup replaces only an earlier backup, and its keys only a file of such keys.
 * @throws Failure if one of the two holds something else
 */
export async function checkBackupTargets(context: Context, file: string, keysFile: string | undefined): Promise<void> {
  const advice = 'remove it, or name another file';
  if (keysFile !== undefined && realPathOf(keysFile) === realPathOf(file)) {
    throw new Failure("Cannot use --keys-file with the backup's own name");
  }
  if (hasContents(file)) {
    await operate(context, { kind: 'snapshotStatus', file: resolve(file), skipHashCheck: false }).catch(() => {
      throw new Failure(`Cannot replace ${file}, which is not a whole backup for "store snapshot status": ${advice}`);
    });
  }
  if (keysFile === undefined || !hasContents(keysFile)) {
    return;
  }
  if (readFileSync(keysFile, 'utf8') !== encryptionConfigText(keysInFile(keysFile))) {
    throw new Failure(`Cannot replace ${keysFile}, which holds more than the keys of a backup: ${advice}`);
  }
}
