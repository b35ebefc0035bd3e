// The RangeAllocation in which API servers record the node ports in use.
// Upstream: pkg/registry/core/service/allocator/bitmap.go, Snapshot and Restore.
import { readStored, type StorageMediaType, writeStored } from '../../cache/stored-object.ts';
import { PortBitmap, type PortRange, parsePortRange } from './port-bitmap.ts';

/**
 * The bitmap is stored as one big-endian integer.
 * @throws Error if the value is no RangeAllocation
 */
export function decodeRecord(value: Buffer, ownRange: PortRange): PortBitmap {
  const { range, data } = readStored(value).object as { readonly range?: string; readonly data?: string | null };
  const bytes = Buffer.from(data ?? '', 'base64').reverse();
  // The record has another range after a change of --service-node-port-range.
  const stored = new PortBitmap(range ? parsePortRange(range) : ownRange, bytes);
  return stored.within(ownRange);
}

export function encodeRecord({ bytes, range }: PortBitmap, mediaType?: StorageMediaType): Buffer {
  // An integer has no leading zeros.
  const data = bytes.subarray(0, bytes.findLastIndex(Boolean) + 1).toReversed();
  const record = {
    kind: 'RangeAllocation',
    apiVersion: 'v1',
    metadata: {},
    range: `${range.from}-${range.to}`,
    data: Buffer.from(data).toString('base64'),
  };
  return writeStored(record, mediaType);
}
