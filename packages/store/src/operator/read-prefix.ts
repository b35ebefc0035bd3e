import { prefixEnd } from '../schema/keys.ts';
import { rangeRequest, rangeResponse } from '../schema/kv-codecs.ts';
import type { Bytes, RangeResponse } from '../schema/messages.ts';
import { mostCurrentMember } from './cluster-operations.ts';
import type { Channel } from './machine.ts';

const PAGE_KEYS = 1_000;

/** Reads the values below a prefix, as text, at one revision. */
export async function readPrefix(clients: readonly Channel[], prefix: string): Promise<object> {
  const client = await mostCurrentMember(clients);
  const values: { readonly value: string; readonly modRevision: number }[] = [];
  let key: Bytes = prefix;
  for (let revision = 0; ;) {
    const request = { key, rangeEnd: prefixEnd(prefix), revision, limit: PAGE_KEYS };
    const page: RangeResponse = await client.unary('KV/Range', rangeRequest, request, rangeResponse);
    values.push(...page.kvs.map(({ value, modRevision }) => ({ value: String(value), modRevision })));
    const last = page.kvs.at(-1);
    if (!page.more || last === undefined) return { values };
    revision ||= page.revision;
    key = Buffer.concat([last.key, Buffer.alloc(1)]);
  }
}
