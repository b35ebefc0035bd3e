import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { silentLogger, systemClock, systemRandom } from '@wherry/daemon';
import { createStoreClient, networkConnector, type StoreClient } from '@wherry/store/client';
import { VALUE } from './h2load.ts';
import type { Members } from './members.ts';

export async function tlsOf({ folder }: Members): Promise<{ ca: string; cert: string; key: string }> {
  const read = (file: string) => readFile(join(folder, 'pki', file), 'utf8');
  const identity = 'apiserver-etcd-client';
  const [ca, cert, key] = await Promise.all([read('etcd/ca.crt'), read(`${identity}.crt`), read(`${identity}.key`)]);
  return { ca, cert, key };
}

/** The store's client as the API server uses it, over the framed protocol. */
export async function ownClient(members: Members): Promise<StoreClient> {
  return createStoreClient({
    balancing: 'leaderOnly',
    endpoints: members.places.map(({ client }) => `https://127.0.0.1:${client}`),
    connector: networkConnector(await tlsOf(members)),
    clock: systemClock,
    random: systemRandom,
    logger: silentLogger,
  });
}

/**
 * Loads the leader through one connection.
 * @returns requests per second
 * @throws unless every put created a revision
 */
export async function ownLoad(
  members: Members,
  method: 'Put' | 'Range',
  inFlight: number,
  seconds: number,
): Promise<number> {
  const client = await ownClient(members);
  try {
    const before = (await client.status()).revision;
    const request =
      method === 'Put' ? () => client.put({ key: '/bench/1', value: VALUE }) : () => client.range({ key: '/bench/1' });
    let answered = 0;
    const startMs = performance.now();
    const endMs = startMs + seconds * 1000;
    const work = async () => {
      while (performance.now() < endMs) {
        await request();
        answered++;
      }
    };
    await Promise.all(Array.from({ length: inFlight }, work));
    const tookSeconds = (performance.now() - startMs) / 1000;
    const gained = (await client.status()).revision - before;
    const expected = method === 'Put' ? answered : 0;
    if (gained !== expected) {
      throw new Error(`${answered} requests were answered, but ${gained} revisions gained`);
    }
    return answered / tookSeconds;
  } finally {
    await client.close();
  }
}
