import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { eventually } from '../../harness/eventually.ts';
import type { ApiClient } from './api-client.ts';

const folder = join(import.meta.dirname, 'definitions');
const path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

interface Definition {
  readonly metadata: { readonly name: string };
}

/**
 * Creates the CRDs of `definitions/` and waits until the server publishes them, so that their samples work like any
 * other.
 */
export async function defineKinds(server: ApiClient): Promise<void> {
  for (const file of readdirSync(folder)) {
    const definition = load(readFileSync(join(folder, file), 'utf8')) as Definition;
    const { status, body } = await server.send({ method: 'POST', path, body: definition });
    if (status === 409) {
      continue;
    }
    if (status !== 201) {
      throw new Error(`${file}: ${status} ${body}`);
    }
    const [plural = '', ...group] = definition.metadata.name.split('.');
    await eventually(`${plural} are described`, async () => {
      const { body: document } = await server.send({ method: 'GET', path: '/openapi/v2' });
      if (!document.includes(`/apis/${group.join('.')}/v1/${plural}`)) {
        throw new Error(`No ${plural} yet`);
      }
    });
  }
}
