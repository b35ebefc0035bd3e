import { join } from 'node:path';
import { isConflict, isNotFound, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { type ClusterLayout, type Context, clusterLayout, withLockInTurn } from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import { up } from '../lifecycle/up/up.ts';
import { withAdminClient } from '../lifecycle/wait.ts';
import {
  type EncryptionKey,
  encryptionConfigInForce,
  encryptionConfigState,
  encryptionConfigText,
  keysInFile,
  newEncryptionKey,
  usesEncryption,
  writeEncryptionKeys,
} from '../state/encryption-config.ts';
import { requireConfig } from '../state/stored-config.ts';

const PAGE_SECRETS = 500;

/** Implements `wherry secrets-encrypt status`. */
export async function showEncryption({ home, terminal }: Context, name: string): Promise<void> {
  const layout = clusterLayout(home, name);
  const keys = await readKeys(layout);
  if (keys === undefined) {
    return terminal.out(`Secrets are not encrypted: ${hintFor({ name }, 'up --secrets-encryption')} turns it on`);
  }
  terminal.out(`Secrets are encrypted with secretbox, by ${layout.encryptionConfig}`);
  for (const key of keys) {
    terminal.out(`${key.name}: ${key === keys[0] ? 'encrypts and decrypts' : 'only decrypts'}`);
  }
}

/**
 * `wherry secrets-encrypt rotate-keys`. No key is removed before every Secret has the new one, so an interrupted run
 * loses nothing, and the next one completes it.
 */
export async function rotateEncryptionKeys(context: Context, name: string): Promise<void> {
  const { terminal, clock, random, signal } = context;
  const layout = clusterLayout(context.home, name);
  await withLockInTurn(context, layout, async () => {
    const old = await readKeys(layout);
    if (old === undefined) {
      throw new Failure(`Cannot rotate the key: run ${hintFor({ name }, 'up --secrets-encryption')} first`);
    }
    const key = newEncryptionKey(random, clock.now());
    /** `up` restarts the API servers, because their file has changed. */
    const apply = async (goal: string, keys: readonly EncryptionKey[]): Promise<void> => {
      terminal.err(goal);
      await writeEncryptionKeys(layout, keys);
      await up(context, layout, {}, new Progress(terminal, clock));
    };
    if (requireConfig(layout).apiservers > 1) {
      await apply('All API servers learn the new key', [...old, key]);
    }
    await apply('The new key encrypts', [key, ...old]);
    const count = await withAdminClient(layout, (client) => rewriteSecrets(client, signal)).catch((cause: unknown) => {
      throw new Failure('Cannot rewrite every Secret, so the old keys are kept (run the same command again)', {
        cause,
      });
    });
    const retired = join(layout.pki, `encryption-config.before-${key.name}.json`);
    await writeAtomically(retired, encryptionConfigText(old));
    await apply('The old keys are removed', [key]);
    terminal.out(
      `${key.name} encrypts all Secrets (${count}). The old keys stay in ${retired}, where a restore finds them`,
    );
  });
}

/**
 * An update that changes nothing is stored if the stored value has an old key, or none.
 * @returns their number
 */
async function rewriteSecrets(client: ApiClient, signal: AbortSignal): Promise<number> {
  let count = 0;
  let token = '';
  do {
    const page = await client.list(resources.secrets, { limit: PAGE_SECRETS, continue: token, signal });
    for (const secret of page.items) {
      // A Secret that has changed meanwhile was written with the new key.
      await client.update(resources.secrets, secret, { signal }).catch((error: unknown) => {
        if (!isConflict(error) && !isNotFound(error)) {
          throw error;
        }
      });
    }
    count += page.items.length;
    token = page.metadata?.continue ?? '';
  } while (token !== '');
  return count;
}

/**
 * @returns undefined without encryption
 * @throws Failure if a user's own configuration is in force
 */
async function readKeys(layout: ClusterLayout): Promise<readonly EncryptionKey[] | undefined> {
  const { secretsEncryption = false } = requireConfig(layout);
  const own = (what: string) =>
    new Failure(`Cannot manage the keys: ${what}. See docs/operate/encryption.md for the steps`);
  if ((encryptionConfigInForce(layout) ?? layout.encryptionConfig) !== layout.encryptionConfig) {
    throw own('the API server has an --encryption-provider-config of yours');
  }
  if (!usesEncryption(layout, false, secretsEncryption)) {
    return undefined;
  }
  const state = encryptionConfigState(layout);
  if (state === 'edited') {
    throw own(`${layout.encryptionConfig} was changed by hand`);
  }
  if (state !== 'whole') {
    throw new Failure(
      `${layout.encryptionConfig} is ${state}: ${hintFor(layout, 'up')} writes it anew from the kept keys`,
    );
  }
  return keysInFile(layout.encryptionConfig);
}
