import { once } from 'node:events';
import { ByteReader } from '@wherry/formats';
import { GrpcChannel } from '../../../packages/store/src/etcd/client/channel.ts';
import { nothing, watchCall, watchRequest } from '../../../packages/store/src/etcd/protocol/codecs.ts';
import { encode, list, message, nested } from '../../../packages/store/src/schema/codec.ts';
import { putRequest } from '../../../packages/store/src/schema/kv-codecs.ts';
import { watchEvent } from '../../../packages/store/src/schema/lease-watch-codecs.ts';
import type { WatchEvent } from '../../../packages/store/src/schema/messages.ts';
import { interleaveAll, median, type Row } from '../figures.ts';
import { VALUE } from './h2load.ts';
import { type Members, withBoth } from './members.ts';
import { ownClient, tlsOf } from './own-client.ts';

const REPEATS = 5;
const PUTS = 300;
const KEY = Buffer.from('/watched/1');
/** Omits the header, in which etcd uses larger numbers than Wherry's store does. */
const watchResponse = message<{ readonly events: readonly WatchEvent[] }>(
  { events: [11, list(11, nested(watchEvent))] },
  { events: [] },
);

/** A writer and a watcher, each with a connection of its own. */
interface Pair {
  put(): Promise<unknown>;
  /** Calls back for each event from now on. */
  watch(onEvent: () => void): void;
  close(): Promise<void>;
}

/** The latency from sending a put to its event at one watcher, one put at a time. */
export async function putToEvent(): Promise<readonly Row[]> {
  const rows: Row[] = [];
  for (const count of [1, 3]) {
    rows.push(
      ...(await withBoth(count, async (ours, theirs) => {
        const what = `put → watch event, ${count === 1 ? '1 store' : `${count} stores`}`;
        const series = await interleaveAll(REPEATS, what, {
          own: async () => delays(await ownPair(ours)),
          grpc: async () => delays(await grpcPair(ours)),
          etcd: async () => delays(await grpcPair(theirs)),
        });
        const row = { number: '15', unit: 'ms', peer: { name: 'etcd', series: series.etcd } };
        return [
          { ...row, what: `${what}, framed protocol`, ours: series.own, goal: '≤ 1.48' },
          { ...row, what: `${what}, gRPC`, ours: series.grpc, goal: '' },
        ];
      })),
    );
  }
  return rows;
}

/** @returns median of many, in milliseconds */
async function delays(pair: Pair): Promise<number> {
  try {
    const events = new EventTarget();
    pair.watch(() => events.dispatchEvent(new Event('seen')));
    const tookMs: number[] = [];
    for (let i = 0; i < PUTS; i++) {
      const seen = once(events, 'seen');
      const startMs = performance.now();
      const put = pair.put();
      await seen;
      tookMs.push(performance.now() - startMs);
      await put;
    }
    return median(tookMs);
  } finally {
    await pair.close();
  }
}

async function ownPair(members: Members): Promise<Pair> {
  const [writer, reader] = await Promise.all([ownClient(members), ownClient(members)]);
  const startRevision = 1 + (await writer.status()).revision;
  return {
    put: () => writer.put({ key: KEY, value: VALUE }),
    watch(onEvent) {
      const watch = reader.watch({ key: KEY, startRevision });
      void (async () => {
        for await (const { events } of watch) for (const _ of events) onEvent();
      })();
    },
    async close() {
      await Promise.all([writer.close(), reader.close()]);
    },
  };
}

/** The same client for both stores. */
async function grpcPair(members: Members): Promise<Pair> {
  const url = `https://127.0.0.1:${(await members.leader()).client}`;
  const tls = await tlsOf(members);
  const writer = new GrpcChannel(url, { tls });
  const reader = new GrpcChannel(url, { tls });
  const startRevision = 1 + (await members.revision());
  return {
    put: () => writer.unary('KV/Put', putRequest, { key: KEY, value: VALUE }, nothing),
    watch(onEvent) {
      const request = { create: encode(watchRequest, { key: KEY, startRevision }) };
      const over = reader.stream('Watch/Watch', watchCall, request, (message) => {
        for (const _ of watchResponse.read(new ByteReader(message)).events) onEvent();
      });
      // `close` ends the stream. If it ends earlier, the wait for events fails.
      over.catch(() => undefined);
    },
    async close() {
      writer.close();
      reader.close();
    },
  };
}
