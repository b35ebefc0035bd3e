import type { ApiObject } from '@wherry/api';
import { type ApiClient, readDocuments } from '@wherry/client';
import { ensureHollowRbac, ensureMetricsApi, ensureObjects } from '@wherry/presets/addons';
import type { ClusterSettings } from '../daemons/settings.ts';
import { text } from './addons.build-time.ts';

const objectsOf = (name: string) => readDocuments(Buffer.from(JSON.parse(text)[name])) as readonly ApiObject[];

/** Creates the objects that `wherry up` creates for the daemons that a simulation has. */
export async function ensureAddons(client: ApiClient, settings: ClusterSettings, isNewCluster: boolean): Promise<void> {
  const { signal } = new AbortController();
  const objects = ['dns', 'network', 'local-path', 'metrics-server'].flatMap(objectsOf);
  await ensureObjects(client, objects, { signal, isNewCluster });
  if (settings.nodes + settings.hollowNodes > 0) {
    await ensureMetricsApi(client, { authority: '' }, signal);
  }
  if (settings.hollowNodes > 0) {
    await ensureHollowRbac(client, objectsOf('hollow-nodes'), settings, signal);
  }
}
