import { resources, StatusError } from '@wherry/api';
import { VirtualClock } from '@wherry/daemon';
import { expect, it, vi } from 'vitest';
import { apiReferences, ObjectCache } from './object-cache.ts';

async function readAgain(error) {
  const get = vi.fn().mockResolvedValueOnce({ data: 'last' }).mockRejectedValue(error);
  const cache = new ObjectCache({ get }, new VirtualClock(), resources.secrets);
  await cache.get('ns', 'a', 0);
  return cache.get('ns', 'a', Number.POSITIVE_INFINITY);
}

it.each([
  ['is unreachable', new Error('connect ECONNREFUSED')],
  ['has lost its store', new StatusError({ code: 500 })],
  ['is overloaded', new StatusError({ code: 429 })],
])('gives the last response while the API server %s', async (_, error) => {
  expect(await readAgain(error)).toEqual({ data: 'last' });
});

it('drops an object with the last pod that names it', async () => {
  const podWith = (name) => ({ metadata: { namespace: 'ns' }, spec: { volumes: [{ configMap: { name } }] } });
  const handlers = [];
  const pods = { list: () => [podWith('shared')], onChange: (handler) => handlers.push(handler) };
  const get = vi.fn().mockResolvedValue({});
  const references = apiReferences({ get }, new VirtualClock(), pods);
  const readBoth = () => Promise.all(['own', 'shared'].map((name) => references.configMap('ns', name, 0)));
  await readBoth();
  for (const handler of handlers) {
    handler({ kind: 'deleted' });
  }
  await readBoth();
  expect(get.mock.calls.map(([, name]) => name)).toEqual(['own', 'shared', 'own']);
});

it('gives no object that was deleted, or that the node may no longer read', async () => {
  expect(await readAgain(new StatusError({ code: 404, reason: 'NotFound' }))).toBeUndefined();
  await expect(readAgain(new StatusError({ code: 403, message: 'not yours' }))).rejects.toThrow('not yours');
});

it('waits for a slow API server when it has no earlier response, and keeps a response that comes late', async () => {
  const clock = new VirtualClock();
  let data = 'first';
  const get = async (_resource, _name, { signal }) => {
    const read = { data };
    await clock.sleep(7_000, signal);
    return read;
  };
  const cache = new ObjectCache({ get }, clock, resources.secrets);
  const read = async () => {
    const startMs = clock.monotonicMs();
    const outcome = cache.get('ns', 'a', startMs).then(
      (object) => [object.data, clock.monotonicMs() - startMs],
      (error) => error,
    );
    await clock.advance(60_000);
    return outcome;
  };
  expect(await read()).toEqual(['first', 7_000]);
  data = 'second';
  expect(await read()).toEqual(['first', 5_000]);
  expect(await read()).toEqual(['second', 5_000]);
});
