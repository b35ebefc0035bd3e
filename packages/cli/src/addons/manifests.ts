import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ApiObject, Service } from '@wherry/api';
import { type ApiClient, readDocuments } from '@wherry/client';
import type { Context } from '@wherry/clusters/home';
import { type EnsureOptions, ensureObjects } from '@wherry/presets/addons';

export interface AddonContext extends Pick<Context, 'root'>, EnsureOptions {
  /** The address of the Service kube-dns, if not that of its manifest. */
  readonly dnsIp?: string;
}

/** The objects in deploy/addons/<name>.yaml. */
export function readAddon(root: string, name: string): readonly ApiObject[] {
  return readDocuments(readFileSync(join(root, 'deploy/addons', `${name}.yaml`))) as readonly ApiObject[];
}

/** Creates the objects of an add-on that do not exist yet. Existing objects are not changed. */
export async function ensureAddon(context: AddonContext, client: ApiClient, name: string): Promise<void> {
  const objects = readAddon(context.root, name).map((object) => withDnsIp(object, context.dnsIp));
  await ensureObjects(client, objects, context);
}

function withDnsIp(object: ApiObject, clusterIP: string | undefined): ApiObject {
  if (clusterIP === undefined || object.kind !== 'Service' || object.metadata?.name !== 'kube-dns') {
    return object;
  }
  const service = object as Service;
  return { ...service, spec: { ...service.spec, clusterIP } } as Service;
}
