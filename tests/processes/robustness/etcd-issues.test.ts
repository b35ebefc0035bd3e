import { setTimeout as sleep } from 'node:timers/promises';
import type { StoreClient } from '@wherry/store/client';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { writeUntilTruncated } from '../../harness/log-truncation.ts';
import { checkWatch } from './checks.ts';
import { differingMembers } from './experiment.ts';
import { FaultyStore } from './faulty-store.ts';
import { GrpcWatch } from './grpc-watch.ts';
import { connectToMembers, type MemberConnection } from './member-connection.ts';
import { Watching } from './watching.ts';

// Reproductions of etcd's past bugs, each with its number at github.com/etcd-io/etcd/issues.

const everything = { key: '\0', rangeEnd: '\0' };

let cluster: FaultyStore;
let client: StoreClient;
let connections: readonly MemberConnection[];
/** The reference watch, which sees every event. */
let witness: Watching;
const open: { close(): void }[] = [];

beforeAll(async () => {
  cluster = await FaultyStore.start(3, ['--snapshot-count=500']);
  client = await cluster.store.client();
  await eventually('the cluster serves', () => client.put({ key: 'first', value: '' }));
  witness = new Watching('witness', 2, client.watch({ ...everything, startRevision: 2 }));
  connections = await connectToMembers(cluster.store);
}, 120_000);

afterEach(async () => {
  for (const one of open.splice(0)) {
    one.close();
  }
  cluster.network.heal();
});

afterAll(async () => {
  for (const connection of connections ?? []) {
    connection.close();
  }
  await witness?.stop();
  await cluster?.close();
});

async function watchAt(member: number, startRevision: number): Promise<GrpcWatch> {
  const watch = await GrpcWatch.open(cluster.store, member, startRevision);
  open.push(watch);
  return watch;
}

const revisionNow = async () => (await client.range({ key: 'first' })).revision;

/**
 * Puts keys in concurrent batches.
 * @returns a revision after all of them
 */
async function putMany(count: number, value = 'x', atOnce = 100): Promise<number> {
  for (let done = 0; done < count; done += atOnce) {
    // The leader may change; lost puts do not matter here.
    await Promise.allSettled(
      Array.from({ length: atOnce }, (_, i) => client.put({ key: `many/${i}`, value: `${done} ${value}` })),
    );
  }
  return (await eventually('the last one is written', () => client.put({ key: 'many/last', value: '' }))).revision;
}

/** Waits for the reference watch first: compaction would remove events that it has not received. */
async function compact(revision: number): Promise<void> {
  while (witness.revision < revision) {
    await sleep(10);
  }
  await client.compact(revision);
}

/** Waits until the watches reach a revision, and returns their violations. */
async function problems(revision: number, watches: readonly GrpcWatch[]): Promise<string[]> {
  for (const watch of [witness, ...watches]) {
    while (watch.revision < revision) {
      await sleep(10);
    }
  }
  return watches.flatMap((watch) => checkWatch(watch, witness.events));
}

describe('watches', () => {
  it('on a member that was partitioned for long resume where they were (#15271)', async () => {
    const leader = await cluster.leader();
    const away = (leader + 1) % 3;
    const watches = [await watchAt(away, 2), await watchAt(away, await revisionNow())];
    cluster.network.isolate(away, 3);
    const others = [0, 1, 2].filter((member) => member !== away);
    // The revision approximates the log index.
    await writeUntilTruncated(cluster.store, others, await revisionNow(), () => putMany(500));
    cluster.network.breakConnections();
    cluster.network.heal();
    await eventually('a snapshot comes', () => expect(cluster.store.output).toContain('snapshot installed'));
    expect(await problems(await putMany(100), watches)).toEqual([]);
  });

  it('lose nothing when their reader is slow and others are many (#17529)', async () => {
    const from = (await revisionNow()) + 1;
    const watches = await Promise.all(Array.from({ length: 12 }, (_, i) => watchAt(i % 3, from)));
    const slow = watches.slice(0, 3);
    for (const watch of slow) {
      watch.pause();
    }
    const revision = await putMany(300, 'x'.repeat(10_000));
    for (const watch of slow) {
      watch.read();
    }
    expect(await problems(revision, watches)).toEqual([]);
  });

  it('get progress notifications only after the events that these cover (#15220)', async () => {
    const watches = await Promise.all([0, 1, 2].map((member) => watchAt(member, 2)));
    const writing = putMany(1_000, 'x', 10);
    let isWritten = false;
    void writing.finally(() => {
      isWritten = true;
    });
    while (!isWritten) {
      for (const watch of watches) {
        watch.askProgress();
      }
      await sleep(2);
    }
    expect(await problems(await writing, watches)).toEqual([]);
    for (const watch of watches) {
      watch.askProgress();
      await eventually('progress is told', () => expect(watch.batches.at(-1)?.events).toEqual([]));
    }
  });

  it('from a future revision get no older event and no earlier progress notification (#20221)', async () => {
    const from = (await revisionNow()) + 50;
    const watches = await Promise.all([0, 1, 2].map((member) => watchAt(member, from)));
    for (const watch of watches) {
      watch.askProgress();
    }
    const revision = await putMany(100, 'x', 10);
    expect(await problems(revision, watches)).toEqual([]);
    for (const { batches } of watches) {
      expect(batches.filter((batch) => batch.revision < from - 1)).toEqual([]);
    }
  });

  it('see a delete at the compaction revision (#18089, #19179)', async () => {
    await client.put({ key: 'gone', value: '' });
    const { revision } = await client.deleteRange({ key: 'gone' });
    await client.put({ key: 'other', value: '' });
    await compact(revision);
    const watches = await Promise.all([0, 1, 2].map((member) => watchAt(member, revision)));
    const problem = await problems(revision, watches);
    expect(problem).toEqual([]);
    for (const { batches } of watches) {
      expect(batches[0]?.events[0]).toMatchObject({ kind: 'delete', key: 'gone' });
    }
  });
});

describe('a leader that was paused while another was elected', () => {
  it('serves no stale read', async () => {
    for (let round = 0; round < 3; round++) {
      const former = await cluster.leader();
      await client.put({ key: 'fresh', value: `${round} before` });
      cluster.pause(former);
      await cluster.leader();
      await eventually('the others write', () => client.put({ key: 'fresh', value: `${round} after` }));
      const { name } = cluster.store.members[former] ?? { name: '' };
      const old = connections.filter((connection) => connection.name.startsWith(name));
      // Sent before the old leader can learn of the election.
      const reads = old.map((connection) => connection.range({ key: 'fresh' }).catch(() => undefined));
      cluster.resume(former);
      for (const answer of await Promise.all(reads)) {
        if (answer !== undefined) {
          expect(answer.kvs[0]?.value.toString()).toBe(`${round} after`);
        }
      }
    }
  });

  it('revokes no lease that was renewed meanwhile (#15247)', async () => {
    const former = await cluster.leader();
    const { id, ttlSeconds } = await client.leaseGrant({ ttlSeconds: 3 });
    await client.put({ key: 'held', value: '', lease: id });
    cluster.pause(former);
    await cluster.leader();
    const renew = () => eventually('the lease is renewed', () => client.leaseKeepAlive(id));
    // Renews until the lease has expired in the old leader's view.
    for (let part = 0; part < 5; part++) {
      await renew();
      await sleep((ttlSeconds * 1000) / 4);
    }
    await renew();
    cluster.resume(former);
    for (let part = 0; part < 4; part++) {
      await sleep(200);
      await renew();
      expect((await client.range({ key: 'held' })).count).toBe(1);
    }
    await client.leaseRevoke(id);
  });
});

describe('compaction', () => {
  it('fails a transaction that reads a compacted revision, on all members alike (#18667)', async () => {
    const revision = await putMany(10, 'x', 10);
    await compact(revision);
    const request = {
      success: [
        { kind: 'put', request: { key: 'half', value: '' } },
        { kind: 'range', request: { key: 'half', revision: revision - 1 } },
      ],
    } as const;
    await expect(client.txn(request)).rejects.toMatchObject({ kind: 'compacted' });
    expect((await client.range({ key: 'half' })).count).toBe(0);
    expect(await differingMembers(cluster, await revisionNow())).toEqual([]);
  });

  it('loses no revision to crashes in the middle of it (#17780, #13766)', async () => {
    for (let round = 0; round < 2; round++) {
      await putMany(200);
      const { revision } = await client.deleteRange({ key: 'many/', rangeEnd: 'many0' });
      const compacting = compact(revision).catch(() => undefined);
      // Crashes during the compaction, which runs in batches.
      await sleep(5 * round);
      await Promise.all([0, 1, 2].map((index) => cluster.store.stop(index, 'SIGKILL')));
      await compacting;
      // In another order each time.
      for (const index of [0, 1, 2]) {
        cluster.startMember((index * 2 + round) % 3);
      }
      await eventually('the cluster is back', async () => expect(await revisionNow()).toBeGreaterThanOrEqual(revision));
      expect((await client.put({ key: 'first', value: '' })).revision).toBeGreaterThan(revision);
    }
    expect(await differingMembers(cluster, await revisionNow())).toEqual([]);
  });
});
