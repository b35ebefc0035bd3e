// The encryption keys that a backup needs.
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { type ClusterLayout, type Context, keysFileOf, unlessCode } from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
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

/** Matches the start of a stored value that is encrypted, and captures the name of its key. */
export const ENCRYPTED_VALUE = '^k8s:enc:(?:secretbox|aescbc|aesgcm|kms):v[12]:([\\w.-]+):';

/**
 * Call it before the backup is saved, so that none exists without its keys.
 * @param keysFile also write them there. It keeps its keys, which the backup that it came with needs if this one fails.
 * @returns what to tell the user once the backup is saved
 */
export async function saveBackupKeys(layout: ClusterLayout, keysFile: string | undefined): Promise<string | undefined> {
  const inForce = encryptionConfigInForce(layout);
  if (inForce === undefined) {
    return undefined;
  }
  const needs = (path: string) => `Its encrypted objects cannot be read without the keys in ${path}`;
  const state = encryptionConfigState(layout);
  if (inForce !== layout.encryptionConfig || state === 'edited') {
    return `${needs(inForce)}: keep a copy, apart from the backup`;
  }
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
  if (keysFile !== undefined && keys.length === 0) {
    throw new Failure(existsSync(keysFile) ? `There is no key in ${keysFile}` : `There is no file ${keysFile}`);
  }
  return keys;
}

/**
 * The keys of these names that this machine has.
 * @param mayLack whether the user accepts objects that cannot be decrypted
 * @throws Failure if the cluster's API servers would lack one
 */
export function findBackupKeys(
  { terminal }: Pick<Context, 'terminal'>,
  layout: ClusterLayout,
  names: readonly string[],
  brought: readonly EncryptionKey[],
  mayLack: boolean,
): readonly EncryptionKey[] {
  const known = [...brought, ...keptKeys(layout), ...keysInFolder(backupKeysFolder(layout))];
  const found = known.filter(({ name }) => names.includes(name));
  const inForce = encryptionConfigInForce(layout) ?? layout.encryptionConfig;
  // No key is added to a configuration of the user's.
  const isUsers = inForce !== layout.encryptionConfig || encryptionConfigState(layout) === 'edited';
  const present = [...namesInConfig(inForce), ...(isUsers ? [] : found.map(({ name }) => name))];
  const missing = names.filter((name) => !present.includes(name));
  if (missing.length === 0) {
    return found;
  }
  const problem = `has objects that cannot be decrypted without the key ${missing.join(', ')}`;
  if (mayLack) {
    terminal.err(`Warning: the backup ${problem}`);
    return found;
  }
  const cure = isUsers
    ? `Add it to ${inForce}`
    : 'Give --keys-file a copy of the encryption-config.json of its cluster';
  throw new Failure(
    `Cannot restore the backup: it ${problem}. ${cure}, or restore only the other objects with --skip-key-check. Nothing was changed`,
  );
}

/** The names of the keys and providers in an EncryptionConfiguration, which may be JSON or YAML. */
function namesInConfig(path: string): readonly string[] {
  const text = unlessCode(['ENOENT', 'EISDIR'], () => readFileSync(path, 'utf8')) ?? '';
  return [...text.matchAll(/\bname["']?: *["']?([\w.-]+)/g)].map(([, name = '']) => name);
}

/** Adds keys to the cluster's configuration. Its current key goes on encrypting. */
export async function addBackupKeys(
  { terminal }: Context,
  layout: ClusterLayout,
  keys: readonly EncryptionKey[],
): Promise<void> {
  if (keys.length === 0) {
    return;
  }
  for (const { name } of await addEncryptionKeys(layout, keys)) {
    terminal.out(`Added ${name} to ${layout.encryptionConfig}, for the backup's Secrets`);
  }
}
