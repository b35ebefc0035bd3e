import { setTimeout as sleep } from 'node:timers/promises';
import type { StoreClient } from '@wherry/store/client';
import { GrpcChannel } from '../../../packages/store/src/etcd/client/channel.ts';
import { hashRequest, hashResponse } from '../../../packages/store/src/etcd/protocol/codecs.ts';
import { eventually } from '../../harness/eventually.ts';
import { checkSerializable, checkTraffic, checkWatch, stateAt } from './checks.ts';
import type { FaultyStore } from './faulty-store.ts';
import { LeaseHolders } from './lease-holders.ts';
import { connectToMembers } from './member-connection.ts';
import { Traffic } from './traffic.ts';
import { Watching } from './watching.ts';

const everything = { key: '\0', rangeEnd: '\0' };
const LEASE_HOLDERS = 3;

/** A cluster under load: clients on every member, lease holders, and watches from different revisions. */
export class Experiment {
  readonly traffic: Traffic;
  readonly #cluster: FaultyStore;
  readonly #client: StoreClient;
  readonly #leases: LeaseHolders;
  /** The first one sees everything from the beginning. */
  readonly #watchings: Watching[] = [];

  static async start(cluster: FaultyStore, seed: number): Promise<Experiment> {
    const client = await cluster.store.client();
    await eventually('the cluster serves', () => client.put({ key: 'first', value: '' }));
    return new Experiment(cluster, client, new Traffic(await connectToMembers(cluster.store), seed));
  }

  private constructor(cluster: FaultyStore, client: StoreClient, traffic: Traffic) {
    this.#cluster = cluster;
    this.#client = client;
    this.traffic = traffic;
    this.#leases = new LeaseHolders(client, LEASE_HOLDERS);
    this.watch(client, 2);
  }

  /** Adds a watcher that starts at a revision which the first one has already seen. */
  watch(client: StoreClient, from = Math.max(2, (this.#watchings[0]?.revision ?? 0) - 20)): void {
    const name = `watcher ${this.#watchings.length}`;
    this.#watchings.push(new Watching(name, from, client.watch({ ...everything, startRevision: from })));
  }

  /** Stops the load, waits until the members agree, and returns all violations. */
  async finish(): Promise<string[]> {
    await this.traffic.stop();
    await this.#leases.stop();
    await eventually('leases end', async () => {
      const { count } = await this.#client.range({ key: 'lease/', rangeEnd: 'lease0', countOnly: true });
      if (count > 0) {
        throw new Error(`${count} keys are left`);
      }
    });
    const { revision, kvs } = await this.#client.range(everything);
    for (const watching of this.#watchings) {
      while (watching.revision < revision) {
        await sleep(10);
      }
    }
    await Promise.all(this.#watchings.map((watching) => watching.stop()));
    const batches = this.#watchings[0]?.batches ?? [];
    const history = batches.flatMap(({ events }) => events);
    const traffic = history.filter(({ key }) => key >= 'k' && key < 'l');
    const present = kvs.map(({ key, value, modRevision }) => ({ key: `${key}`, value: `${value}`, modRevision }));
    return [
      ...this.#watchings.flatMap((watching) => checkWatch(watching, history)),
      ...(JSON.stringify(present) === JSON.stringify(stateAt(history, revision)) ? [] : ['State is not its history']),
      ...checkTraffic(this.traffic, batches),
      ...checkSerializable(this.traffic.serializableReads, traffic),
      ...this.#leases.check(batches),
      ...(await differingMembers(this.#cluster, revision)),
    ];
  }
}

/** The members whose HashKV at a revision differs from that of the first member. */
export async function differingMembers({ store }: FaultyStore, revision: number): Promise<string[]> {
  const tls = await store.tls();
  const hashes = await Promise.all(
    store.members.map(({ name, clientUrl: url }) =>
      eventually(`${name} has revision ${revision}`, async () => {
        const channel = new GrpcChannel(url, { tls });
        try {
          return await channel.unary('Maintenance/HashKV', hashRequest, { revision }, hashResponse);
        } finally {
          channel.close();
        }
      }),
    ),
  );
  const told = hashes.map(
    ({ hash, compactRevision }, i) => `${store.members[i]?.name}: ${hash} from ${compactRevision}`,
  );
  return new Set(hashes.map(({ hash }) => hash)).size === 1
    ? []
    : [`Members differ at ${revision}: ${told.join(', ')}`];
}
