// A copied cluster begins with its original's keys and tokens. So those of the copy would also open the original.

import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { resources, StatusError } from '@wherry/api';
import { type ApiClient, unlessNotFound } from '@wherry/client';
import type { ClusterLayout } from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import { authorities } from '@wherry/pki';
import { hintFor } from '@wherry/presets';

/** Exists from the first `up` of a copy until its store has no token of the original. */
const markerOf = ({ pki }: ClusterLayout): string => join(pki, 'has-copied-tokens');

/** `up` then makes new CAs and a new key for tokens, and issues all certificates again. The keys of Secrets stay. */
export async function dropCopiedKeys(layout: ClusterLayout): Promise<void> {
  await writeAtomically(markerOf(layout), '');
  const ofAuthorities = authorities.flatMap(({ name }) => [`${name}.crt`, `${name}.key`]);
  for (const name of ['rotation.json', ...ofAuthorities, 'sa.pub', 'sa.key']) {
    await rm(join(layout.pki, name), { force: true });
  }
}

/**
 * Deletes a copy's bootstrap tokens, and empties its Secrets of ServiceAccount tokens, which their controller fills again.
 * @returns notes for the user
 */
export async function dropCopiedTokens(
  client: ApiClient,
  layout: ClusterLayout,
  signal: AbortSignal,
): Promise<readonly string[]> {
  if (!existsSync(markerOf(layout))) {
    return [];
  }
  const ofType = async (type: string) => {
    const { items } = await client.list(resources.secrets, { fieldSelector: `type=${type}`, signal });
    return items.map(({ metadata: { name, namespace = '' } }) => ({ name, options: { namespace, signal } }));
  };
  try {
    for (const { name, options } of await ofType('bootstrap.kubernetes.io/token')) {
      await unlessNotFound(client.delete(resources.secrets, name, options));
    }
    for (const { name, options } of await ofType('kubernetes.io/service-account-token')) {
      await unlessNotFound(client.patch(resources.secrets, name, { data: { token: null } }, options));
    }
  } catch (error) {
    // A webhook may refuse the change until its pod runs, so the start must go on.
    if (!(error instanceof StatusError)) {
      throw error;
    }
    return [`cannot remove the original's tokens: ${error.message}. ${hintFor(layout, 'up')} tries again`];
  }
  await rm(markerOf(layout));
  return [];
}
