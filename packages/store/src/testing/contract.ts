import { describe, expect, it } from 'vitest';
import type { StoreClient } from '../client/types.ts';
import { prefixEnd } from '../schema/keys.ts';
import type { WatchBatch } from '../schema/messages.ts';

export interface StoreUnderTest {
  readonly name: string;
  /** Creates a fresh, empty store and arranges its clean-up. */
  readonly make: () => Promise<StoreClient>;
  /** False for etcd, whose error for a compacted range lacks the compact revision. */
  readonly tellsCompactRevision: boolean;
}

export const all = { key: '/', rangeEnd: prefixEnd('/') };

export async function take(watch: AsyncIterable<WatchBatch>, count: number): Promise<string[]> {
  const lines: string[] = [];
  for await (const { events } of watch) {
    for (const { kind, kv, prevKv } of events) {
      lines.push(
        `${kv.modRevision} ${kind} ${kv.key} ${kv.value}${prevKv === undefined ? '' : ` was ${prevKv.value}`}`,
      );
    }
    if (lines.length >= count) {
      break;
    }
  }
  return lines;
}

/** The tests that every `StoreClient` must pass. */
export function storeContract({ name, make, tellsCompactRevision }: StoreUnderTest): void {
  describe(`a store ${name}`, () => {
    it('puts, ranges and deletes', async () => {
      const store = await make();
      expect(await store.put({ key: '/a', value: 'ä' })).toEqual({ revision: 2 });
      expect(await store.put({ key: '/a', value: 'b', prevKv: true })).toMatchObject({
        revision: 3,
        prevKv: { value: Buffer.from('ä'), modRevision: 2 },
      });
      expect(await store.range(all)).toEqual({
        revision: 3,
        more: false,
        count: 1,
        kvs: [
          { key: Buffer.from('/a'), value: Buffer.from('b'), createRevision: 2, modRevision: 3, version: 2, lease: 0 },
        ],
      });
      expect(await store.deleteRange({ ...all, prevKv: true })).toMatchObject({
        revision: 4,
        deleted: 1,
        prevKvs: [{ version: 2 }],
      });
      expect(await store.range({ ...all, revision: 2 })).toMatchObject({ revision: 4, count: 1 });
    });

    it('evaluates transactions', async () => {
      const store = await make();
      const create = (value: string) =>
        store.txn({
          compare: [{ key: '/a', target: 'mod', result: 'equal', modRevision: 0 }],
          success: [{ kind: 'put', request: { key: '/a', value } }],
          failure: [{ kind: 'range', request: { key: '/a' } }],
        });
      expect(await create('1')).toMatchObject({ revision: 2, succeeded: true, responses: [{ kind: 'put' }] });
      expect(await create('2')).toMatchObject({
        revision: 2,
        succeeded: false,
        responses: [{ kind: 'range', response: { kvs: [{ value: Buffer.from('1') }] } }],
      });
    });

    it.each<[string, (store: StoreClient) => Promise<unknown>, object]>([
      ['no key', (store) => store.put({ key: '', value: '' }), { kind: 'emptyKey', outcome: 'none' }],
      ['the future', (store) => store.range({ key: '/a', revision: 99 }), { kind: 'futureRevision' }],
      [
        'the forgotten',
        (store) => store.range({ key: '/a', revision: 2 }),
        { kind: 'compacted', ...(tellsCompactRevision ? { compactRevision: 3 } : {}) },
      ],
      ['compacting twice', (store) => store.compact(3), { kind: 'compacted' }],
      ['a lease that is not', (store) => store.put({ key: '/a', value: '', lease: 5 }), { kind: 'leaseNotFound' }],
      ['renewing one that is not', (store) => store.leaseKeepAlive(5), { kind: 'leaseNotFound' }],
    ])('refuses %s with a typed error', async (_what, call, expected) => {
      const store = await make();
      for (const value of ['1', '2', '3']) {
        await store.put({ key: '/a', value });
      }
      await store.compact(3);
      await expect(call(store)).rejects.toMatchObject(expected);
    });

    it.each([
      [1_700_000, /^etcdserver: request is too large$/],
      [
        2_500_000,
        /^rpc error: code = ResourceExhausted desc = trying to send message larger than max \(25000\d\d vs. 2097152\)$/,
      ],
    ])('refuses a value of %d bytes, and the writes beside it succeed', async (sizeBytes, text) => {
      const store = await make();
      await store.status();
      const before = store.put({ key: '/before', value: '' });
      const large = store.put({ key: '/large', value: Buffer.alloc(sizeBytes) });
      const after = store.put({ key: '/after', value: '' });
      const refusal = { kind: 'requestTooLarge', outcome: 'none', message: expect.stringMatching(text) };
      await expect(large).rejects.toMatchObject(refusal);
      await Promise.all([before, after]);
      expect((await store.range(all)).kvs.map(({ key }) => String(key))).toEqual(['/after', '/before']);
    });

    it('watches from the past into the future', async () => {
      const store = await make();
      await store.put({ key: '/a', value: '1' });
      const watch = store.watch({ ...all, startRevision: 2, prevKv: true });
      await store.put({ key: '/a', value: '2' });
      await store.put({ key: 'other', value: '' });
      await store.deleteRange({ key: '/a' });
      expect(await take(watch, 3)).toEqual(['2 put /a 1', '3 put /a 2 was 1', '5 delete /a  was 2']);
    });

    it('ends a watch that is behind a compaction', async () => {
      const store = await make();
      for (const value of ['1', '2', '3']) {
        await store.put({ key: '/a', value });
      }
      await store.compact(4);
      const watching = take(store.watch({ ...all, startRevision: 2 }), 1);
      await expect(watching).rejects.toMatchObject({ kind: 'compacted', compactRevision: 4 });
    });

    it('reports progress on request, after all earlier events', async () => {
      const store = await make();
      // Progress arrives as a notification or, from an old etcd, as the progress key's event. Either follows all
      // earlier events.
      const watch = store.watch({ ...all, startRevision: 1 }, { progressKey: '/progress' });
      await store.put({ key: '/a', value: '1' });
      const { revision } = await store.put({ key: 'other', value: '1' });
      watch.requestProgress();
      const seen: string[] = [];
      for await (const batch of watch) {
        for (const { kv } of batch.events) {
          if (kv.key.toString() !== '/progress') {
            seen.push(`${kv.modRevision} ${kv.key}`);
          }
        }
        if (batch.revision >= revision) {
          break;
        }
      }
      expect(seen).toEqual(['2 /a']);
    });

    it('delivers each revision whole, however large', async () => {
      const store = await make();
      const value = Buffer.alloc(300_000);
      const total = 5;
      for (let i = 0; i < total; i++) {
        const keys = [`/${i}/a`, `/${i}/b`, `/${i}/c`];
        await store.txn({ success: keys.map((key) => ({ kind: 'put', request: { key, value } })) });
      }
      const seen: number[] = [];
      for await (const { events, revision } of store.watch({ ...all, startRevision: 2 })) {
        const revisions = events.map(({ kv }) => kv.modRevision);
        expect(revisions.at(-1)).toBeLessThanOrEqual(revision);
        for (const one of new Set(revisions)) {
          expect(revisions.filter((other) => other === one)).toHaveLength(3);
        }
        seen.push(...new Set(revisions));
        if (seen.length >= total) {
          break;
        }
      }
      expect(seen).toEqual([2, 3, 4, 5, 6]);
    });

    it('lets a reader fall behind without losing anything or holding the others up', async () => {
      const store = await make();
      const slow = store.watch({ ...all, startRevision: 2 });
      const total = 9000;
      for (let i = 0; i < total; i += 500) {
        await Promise.all(Array.from({ length: 500 }, (_, k) => store.put({ key: `/${i + k}`, value: '' })));
      }
      const lines = await take(slow, total);
      expect(lines.length).toBe(total);
      expect(new Set(lines).size).toBe(total);
    });

    it('leases', async () => {
      const store = await make();
      const { id } = await store.leaseGrant({ ttlSeconds: 60 });
      await store.put({ key: '/a', value: '', lease: id });
      expect(await store.leaseTimeToLive(id, { keys: true })).toMatchObject({
        grantedTtlSeconds: 60,
        keys: [Buffer.from('/a')],
      });
      expect(await store.leaseKeepAlive(id)).toMatchObject({ id, ttlSeconds: 60 });
      await store.leaseRevoke(id);
      expect((await store.range(all)).count).toBe(0);
      expect((await store.leaseTimeToLive(id)).ttlSeconds).toBe(-1);
    });

    it('stops on abort and on close', async () => {
      const store = await make();
      const signal = AbortSignal.abort(new Error('enough'));
      await expect(store.range(all, { signal })).rejects.toThrow('enough');
      const abort = new AbortController();
      const watching = take(store.watch(all, { signal: abort.signal }), 1);
      abort.abort();
      expect(await watching).toEqual([]);
      await store.close();
      await expect(store.range(all)).rejects.toMatchObject({ kind: 'unavailable' });
    });
  });
}
