import type { EndpointSlice } from '@wherry/api';
import { ApiClient, InformerCache, ownSlice } from '@wherry/client';
import { Scope, silentLogger, systemClock, systemRandom } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { startFakeUpstream } from '../testing/fake-upstream.ts';
import { MANAGER, PeerWatch } from './peer-watch.ts';

const slice = (name: string, port: number): EndpointSlice => {
  const service = { namespace: 'kube-system', name: 'kube-dns' };
  const made = ownSlice({ name, service, manager: MANAGER, address: '127.0.0.1', ports: [{ port, protocol: 'UDP' }] });
  return { ...made, metadata: { ...made.metadata, uid: name } };
};

it('removes only the name server that does not respond', { timeout: 30_000 }, async () => {
  const alive = await startFakeUpstream(() => ({}));
  const dead = await startFakeUpstream(() => undefined);
  const slices = new InformerCache<EndpointSlice>({}, (object) => object);
  slices.replace([slice('own', dead.port), slice('alive', alive.port), slice('dead', dead.port)], '1');
  const removed = Promise.withResolvers<string>();
  const client = new ApiClient({
    request: async ({ method, path }) => {
      removed.resolve(`${method} ${path.split('/').at(-1)}`);
      async function* body() {
        yield Buffer.from('{"kind":"Status","status":"Success"}');
      }
      return { status: 200, headers: {}, body: body() };
    },
    close: async () => {},
  });
  const scope = new Scope('test', silentLogger);
  const ownKeys = ['kube-system/own'];
  new PeerWatch({ client, slices, ownKeys, clock: systemClock, random: systemRandom, logger: silentLogger }).run(scope);
  expect(await removed.promise).toBe('DELETE dead');
  expect(dead.asked.length).toBeGreaterThanOrEqual(3);
  expect(alive.asked.length).toBeGreaterThanOrEqual(2);
  await scope.close();
  await Promise.all([alive.close(), dead.close()]);
});
