// The encryption keys that a backup needs.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../context/context.ts';
import {
  addEncryptionKeys,
  backupKeysFolder,
  distinctKeys,
  type EncryptionKey,
  encryptionConfigInForce,
  encryptionConfigState,
  encryptionConfigText,
  keepKeys,
  keptKeys,
  keysInFile,
  keysInFolder,
} from '../state/encryption-config.ts';
import { type ClusterLayout, keysFileOf } from '../state/layout.ts';

/** Matches the start of a stored value that a key of `--secrets-encryption` may have encrypted. */
export const ENCRYPTED_VALUE = '^k8s:enc:secretbox:v1:([\\w-]+):';

/**
 * Call it before the backup is saved, so that none exists without its keys.
 * @param keysFile also write them there. It keeps its keys, which the backup that it came with needs if this one fails.
 * @returns what to tell the user once the backup is saved
 */
export async function saveBackupKeys(layout: ClusterLayout, keysFile: string | undefined): Promise<string | undefined> {
  const inForce = encryptionConfigInForce(layout);
  if (inForce === undefined) return undefined;
  const needs = (path: string) => `Its encrypted objects cannot be read without the keys in ${path}`;
  const state = encryptionConfigState(layout);
  if (inForce !== layout.encryptionConfig || state === 'edited')
    return `${needs(inForce)}: keep a copy, apart from the backup`;
  const keys = state === 'whole' ? keysInFile(inForce) : keptKeys(layout);
  if (keysFile === undefined) {
    await keepKeys(backupKeysFolder(layout), keys);
    return `${needs(inForce)}: keep a copy, apart from the backup. For a restore on this machine they are also in ${backupKeysFolder(layout)}`;
  }
  await writeAtomically(resolve(keysFile), encryptionConfigText(distinctKeys([...keys, ...keysInFile(keysFile)])));
  return `${needs(keysFile)}: keep that file, apart from the backup`;
}

/**
 * The keys that came with a backup.
 * @throws Failure if a file that the user has named holds none
 */
export function keysOfBackup(backup: string, keysFile: string | undefined): readonly EncryptionKey[] {
  const keys = keysInFile(keysFile ?? keysFileOf(backup));
  if (keysFile !== undefined && keys.length === 0)
    throw new Failure(existsSync(keysFile) ? `There is no key in ${keysFile}` : `There is no file ${keysFile}`);
  return keys;
}

/** Adds the keys of these names to the cluster's configuration. Its current key goes on encrypting. */
export async function restoreBackupKeys(
  { terminal }: Context,
  layout: ClusterLayout,
  names: readonly string[],
  brought: readonly EncryptionKey[],
): Promise<void> {
  if (names.length === 0) return;
  const known = [...brought, ...keptKeys(layout), ...keysInFolder(backupKeysFolder(layout))];
  const needed = known.filter(({ name }) => names.includes(name));
  for (const { name } of await addEncryptionKeys(layout, needed))
    terminal.out(`Added ${name} to ${layout.encryptionConfig}, for the backup's Secrets`);
  if ((encryptionConfigInForce(layout) ?? layout.encryptionConfig) !== layout.encryptionConfig) return;
  const usable = encryptionConfigState(layout) === 'edited' ? [] : needed;
  const present = [...usable, ...keysInFile(layout.encryptionConfig)].map(({ name }) => name);
  const missing = names.filter((name) => !present.includes(name));
  if (missing.length > 0) {
    terminal.err(
      `Warning: the backup has Secrets that cannot be decrypted without the key ${missing.join(', ')}. Restore it again with --keys-file, which takes a copy of the encryption-config.json of its cluster`,
    );
  }
}
