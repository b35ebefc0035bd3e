// The RangeAllocation in which API servers record the node ports in use.
// Upstream: pkg/registry/core/service/allocator/bitmap.go, Snapshot and Restore.
import { readStored, type StorageMediaType, writeStored } from '../../cache/stored-object.ts';
import { MASTER_LEASES_PREFIX, type Storage } from '../../storage/storage.ts';
import { PortBitmap, type PortRange, parsePortRange } from './port-bitmap.ts';

/** Upstream stores the bitmap as one big-endian integer. Releases up to 0.4 read and write it little-endian. */
export type ByteOrder = 'bigEndian' | 'littleEndian';

export interface NodePortRecord {
  readonly ports: PortBitmap;
  readonly order: ByteOrder;
}

/** Releases up to 0.4 begin every record so. Upstream's JSON may too, but it ends with a line break. */
const EARLIER_START = '{"kind":"RangeAllocation","apiVersion":"v1","metadata":{"creationTimestamp":null},';

/** @throws Error if the value is no RangeAllocation */
export function decodeRecord(value: Buffer, ownRange: PortRange): NodePortRecord {
  const text = value.toString('latin1');
  const order = text.startsWith(EARLIER_START) && !text.endsWith('\n') ? 'littleEndian' : 'bigEndian';
  const { range, data } = readStored(value).object as { readonly range?: string; readonly data?: string | null };
  const bytes = Buffer.from(data ?? '', 'base64');
  if (order === 'bigEndian') bytes.reverse();
  // The record has another range after a change of --service-node-port-range.
  const stored = new PortBitmap(range ? parsePortRange(range) : ownRange, bytes);
  return { ports: stored.within(ownRange), order };
}

export function encodeRecord({ ports, order }: NodePortRecord, mediaType?: StorageMediaType): Buffer {
  const { bytes, range } = ports;
  const isEarlier = order === 'littleEndian';
  // An integer has no leading zeros.
  const data = isEarlier ? bytes : bytes.subarray(0, bytes.findLastIndex(Boolean) + 1).toReversed();
  const record = {
    kind: 'RangeAllocation',
    apiVersion: 'v1',
    metadata: isEarlier ? { creationTimestamp: null } : {},
    range: `${range.from}-${range.to}`,
    data: Buffer.from(data).toString('base64'),
  };
  return writeStored(record, isEarlier ? 'application/json' : mediaType);
}

/**
 * The byte order that every running API server reads. One of a release up to 0.4 is known by its lease for the Service
 * default/kubernetes, which is JSON without a generation.
 */
export async function sharedByteOrder(storage: Pick<Storage, 'list'>): Promise<ByteOrder> {
  const { items } = await storage.list(MASTER_LEASES_PREFIX, { revision: 0, limit: 0 });
  const leases = items.map(({ value }) => value.toString('latin1'));
  return leases.some((text) => text.startsWith('{') && !text.includes('"generation":')) ? 'littleEndian' : 'bigEndian';
}
