import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ApiObject } from '@wherry/api';
import { type ApiClient, readDocuments } from '@wherry/client';
import { type EnsureOptions, ensureObjects } from '@wherry/presets/addons';
import type { Context } from '../context/context.ts';

export type AddonContext = Pick<Context, 'root'> & EnsureOptions;

/** The objects in deploy/addons/<name>.yaml. */
export function readAddon(root: string, name: string): readonly ApiObject[] {
  return readDocuments(readFileSync(join(root, 'deploy/addons', `${name}.yaml`))) as readonly ApiObject[];
}

/** Creates the objects of an add-on that do not exist yet. Existing objects are not changed. */
export async function ensureAddon(context: AddonContext, client: ApiClient, name: string): Promise<void> {
  await ensureObjects(client, readAddon(context.root, name), context);
}
