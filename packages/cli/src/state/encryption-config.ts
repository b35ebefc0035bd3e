// The EncryptionConfiguration of `wherry up --secrets-encryption`. Every key is also kept in a file of its own, which
// no command changes, so the configuration can be replaced, damaged or lost.

import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type ClusterLayout, namesIn, readJsonFile, unlessCode, unlessDamaged } from '@wherry/clusters/home';
import { type Random, renameDurably, writeAtomically } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import { readConfig } from './stored-config.ts';

export interface EncryptionKey {
  readonly name: string;
  /** The key, encoded in base64. */
  readonly secret: string;
}

const SECRET_BYTES = 32;

/** The keys that backups need. It is outside the cluster's folder, because backups outlive `down --delete`. */
export const backupKeysFolder = ({ folder }: ClusterLayout): string => join(dirname(folder), '.backup-keys');
const keptKeysFolder = ({ pki }: ClusterLayout): string => join(pki, 'encryption-keys');

export function newEncryptionKey(random: Random, nowMs: number): EncryptionKey {
  const name = `key-${new Date(nowMs).toISOString().replace(/\D/g, '')}`;
  return { name, secret: Buffer.from(random.bytes(SECRET_BYTES)).toString('base64') };
}

/** The first key encrypts. `identity` keeps the Secrets readable that were written before encryption was on. */
export function encryptionConfigText(keys: readonly EncryptionKey[]): string {
  const resources = [{ resources: ['secrets'], providers: [{ secretbox: { keys } }, { identity: {} }] }];
  const config = { apiVersion: 'apiserver.config.k8s.io/v1', kind: 'EncryptionConfiguration', resources };
  return `${JSON.stringify(config, undefined, 2)}\n`;
}

const readText = (path: string): string => unlessCode(['ENOENT', 'EISDIR'], () => readFileSync(path, 'utf8')) ?? '';

/** The whole keys in a file, also in one that is damaged elsewhere; none if it is missing. */
export function keysInFile(path: string): readonly EncryptionKey[] {
  const found = readText(path).matchAll(/"name": *"([\w-]{1,64})",\s*"secret": *"([A-Za-z0-9+/]{43}=)"/g);
  return [...found].map(([, name = '', secret = '']) => ({ name, secret }));
}

/** Returns the keys of the newest file first. */
export const keysInFolder = (folder: string, prefix = ''): readonly EncryptionKey[] =>
  namesIn(folder)
    .filter((name) => name.startsWith(prefix) && name.endsWith('.json'))
    .sort()
    .reverse()
    .flatMap((name) => keysInFile(join(folder, name)));

export const distinctKeys = (keys: readonly EncryptionKey[]): readonly EncryptionKey[] => [
  ...new Map(keys.map((key) => [`${key.name} ${key.secret}`, key])).values(),
];

/** Every key that the cluster has had, newest first. */
export const keptKeys = (layout: ClusterLayout): readonly EncryptionKey[] =>
  distinctKeys([...keysInFolder(keptKeysFolder(layout)), ...keysInFolder(layout.pki, 'encryption-config.before-')]);

/** Gives each key a file in this folder. */
export async function keepKeys(folder: string, keys: readonly EncryptionKey[]): Promise<void> {
  for (const key of keys) {
    // Two keys may have one name.
    const path = join(folder, `${key.name}-${createHash('sha256').update(key.secret).digest('hex').slice(0, 8)}.json`);
    const text = encryptionConfigText([key]);
    if (readText(path) !== text) {
      await writeAtomically(path, text);
    }
  }
}

/** Replaces the configuration, once its old and new keys are kept. */
export async function writeEncryptionKeys(layout: ClusterLayout, keys: readonly EncryptionKey[]): Promise<void> {
  await keepKeys(keptKeysFolder(layout), [...keysInFile(layout.encryptionConfig), ...keys]);
  await writeAtomically(layout.encryptionConfig, encryptionConfigText(keys));
}

/** `edited`: by the user, who may have added resources or providers, or written it as YAML. */
export function encryptionConfigState({
  encryptionConfig: path,
}: ClusterLayout): 'missing' | 'damaged' | 'edited' | 'whole' {
  if (!existsSync(path)) {
    return 'missing';
  }
  const text = readText(path);
  const keys = keysInFile(path);
  if (keys.length > 0 && text === encryptionConfigText(keys)) {
    return 'whole';
  }
  const isJson = text.trimStart().startsWith('{');
  if (!text.includes('EncryptionConfiguration') || (isJson && readJsonFile(path, {}) === 'damaged')) {
    return 'damaged';
  }
  return 'edited';
}

/**
 * Adds keys that only decrypt, unless the configuration is the user's.
 * @returns those that it did not have
 */
export async function addEncryptionKeys(
  layout: ClusterLayout,
  keys: readonly EncryptionKey[],
): Promise<readonly EncryptionKey[]> {
  const state = encryptionConfigState(layout);
  const inForce = encryptionConfigInForce(layout) ?? layout.encryptionConfig;
  if (state === 'edited' || inForce !== layout.encryptionConfig) {
    return [];
  }
  const current = distinctKeys(state === 'whole' ? keysInFile(layout.encryptionConfig) : keptKeys(layout));
  const all = distinctKeys([...current, ...keys]);
  if (all.length > current.length) {
    await writeEncryptionKeys(layout, all);
  }
  return all.slice(current.length);
}

/**
 * Once there is a key, encryption stays on, even if the `up` that made the key was rolled back.
 * @throws Failure if all keys are gone, unless a new one is asked for
 */
export function usesEncryption(layout: ClusterLayout, isAsked: boolean, wasOn: boolean): boolean {
  const state = encryptionConfigState(layout);
  if (isAsked || state === 'whole' || state === 'edited' || keysInFolder(keptKeysFolder(layout)).length > 0) {
    return true;
  }
  if (state === 'missing' && !wasOn) {
    return false;
  }
  throw new Failure(
    `Cannot read this cluster's Secrets without their key, as its file is ${state}: put ${layout.encryptionConfig} back. ${hintFor(layout, 'up --secrets-encryption')} would make a new key, which cannot read them`,
  );
}

/**
 * Keeps the configuration's keys. If it is missing or damaged, writes it from the kept ones, or else with a new key.
 * @returns what the user should know
 */
export async function ensureEncryptionConfig(
  layout: ClusterLayout,
  newKey: () => EncryptionKey,
): Promise<'unchanged' | 'repaired' | 'new'> {
  const { encryptionConfig: path } = layout;
  await keepKeys(keptKeysFolder(layout), keysInFile(path));
  const state = encryptionConfigState(layout);
  if (state === 'whole' || state === 'edited') {
    return 'unchanged';
  }
  const kept = keysInFolder(keptKeysFolder(layout));
  if (state === 'damaged') {
    await renameDurably(path, `${path}.damaged`);
  }
  await writeEncryptionKeys(layout, kept.length > 0 ? kept : [newKey()]);
  return kept.length > 0 ? 'repaired' : 'new';
}

/** The file of --secrets-encryption, or the one that the user has given to the API server. */
export function encryptionConfigInForce(layout: ClusterLayout): string | undefined {
  const config = unlessDamaged(() => readConfig(layout));
  const own = config?.extraFlags?.apiserver?.['encryption-provider-config'];
  if (own !== undefined) {
    return own;
  }
  const isOn = config?.secretsEncryption === true || existsSync(layout.encryptionConfig);
  return isOn ? layout.encryptionConfig : undefined;
}
