import { prefixEnd } from '../schema/keys.ts';
import { rangeRequest, rangeResponse } from '../schema/kv-codecs.ts';
import type { Bytes, RangeResponse } from '../schema/messages.ts';
import { mostCurrentMember } from './cluster-operations.ts';
import type { Channel } from './machine.ts';

const PAGE_KEYS = 1_000;

/** Reads the keys and values below a prefix, as text, at one revision. */
export async function readPrefix(clients: readonly Channel[], prefix: string): Promise<object> {
  const client = await mostCurrentMember(clients);
  const values: { readonly key: string; readonly value: string; readonly modRevision: number }[] = [];
  let key: Bytes = prefix;
  for (let revision = 0; ;) {
    const request = { key, rangeEnd: prefixEnd(prefix), revision, limit: PAGE_KEYS };
    const page: RangeResponse = await client.unary('KV/Range', rangeRequest, request, rangeResponse);
    values.push(
      ...page.kvs.map((kv) => ({ key: String(kv.key), value: String(kv.value), modRevision: kv.modRevision })),
    );
    const last = page.kvs.at(-1);
    if (!page.more || last === undefined) {
      return { values };
    }
    revision ||= page.revision;
    key = Buffer.concat([last.key, Buffer.alloc(1)]);
  }
}
