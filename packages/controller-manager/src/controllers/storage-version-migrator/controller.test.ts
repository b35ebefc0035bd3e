import { resources } from '@wherry/api';
import { afterEach, expect, it } from 'vitest';
import { World } from '../../testing/world.ts';
import { definitionStatus } from './plan.ts';

let world: World | undefined;
afterEach(() => world?.close());

/** @param answer the code with which the API server refuses a patch, if it does */
async function migrate(resource: string, answer: (count: number) => number | undefined = () => undefined) {
  world = new World('storage-version-migrator-controller');
  const patched: string[] = [];
  world.send = async (request) => {
    if (request.method !== 'PATCH') {
      return world.api.request(request);
    }
    const code = answer(patched.push(request.path));
    if (code === undefined) {
      return world.api.request(request);
    }
    const body = Buffer.from(
      JSON.stringify({ kind: 'Status', apiVersion: 'v1', status: 'Failure', code, message: 'no' }),
    );
    return { status: code, headers: { 'content-type': 'application/json' }, body: ReadableStream.from([body]) };
  };
  for (const name of ['a', 'b']) {
    await world.client.create(resources.secrets, { metadata: { name, namespace: 'default' } });
  }
  await world.client.create(resources.storageversionmigrations, {
    metadata: { name: 'm' },
    spec: { resource: { group: '', resource } },
  });
  await world.run(120_000, 500);
  const { conditions } = world.api.list(resources.storageversionmigrations)[0].status;
  return { patched, conditions: conditions.map(({ type, status, message }) => `${type}=${status}: ${message}`) };
}

it('writes each object again', async () => {
  expect(await migrate('secrets')).toEqual({
    patched: ['/api/v1/namespaces/default/secrets/a', '/api/v1/namespaces/default/secrets/b'],
    conditions: ['Running=False: Migration completed', 'Succeeded=True: Migration completed'],
  });
});

it('goes on after an overloaded API server', async () => {
  const { conditions } = await migrate('secrets', (count) => (count === 2 ? 503 : undefined));
  expect(conditions).toContain('Succeeded=True: Migration completed');
});

it('fails when an object is refused', async () => {
  const { conditions } = await migrate('secrets', (count) => (count === 2 ? 403 : undefined));
  expect(conditions).toContain('Failed=True: 1/2 not yet migrated. migration encountered unhandled error: no');
});

it('fails for a resource that is not served', async () => {
  expect((await migrate('none')).conditions).toContain('Failed=True: resource does not exist in discovery');
});

it.each([
  ['Succeeded', 2, ['v2']],
  ['Succeeded', 3, undefined],
  ['Failed', 2, undefined],
])('after %s, a CRD of generation %i gets the stored versions %j', (type, generation, storedVersions) => {
  const definition = {
    metadata: { generation },
    spec: { versions: [{ name: 'v1' }, { name: 'v2', storage: true }] },
    status: { conditions: [{ type: 'StorageMigrating', observedGeneration: 2 }] },
  };
  const migration = { status: { conditions: [{ type, status: 'True' }] } };
  expect(definitionStatus(definition, { kind: 'end', migration }, '').storedVersions).toEqual(storedVersions);
});
