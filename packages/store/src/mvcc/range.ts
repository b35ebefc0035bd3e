// Upstream: etcd, server/etcdserver/txn (Range).

import type { KeyValue, RangeRequest, RangeResponse } from '../schema/messages.ts';
import { NO_KEY } from './key-table.ts';
import type { Mvcc } from './mvcc.ts';
import type { Refusal } from './refusal.ts';
import type { KeyRow, VersionRow } from './rows.ts';
import { type Span, toSpan } from './span.ts';
import type { Version } from './version.ts';
import { NO_VERSION } from './version-table.ts';

const EMPTY = Buffer.alloc(0);

/** Rejects a read at a future or compacted revision. 0 means the current revision. */
export function checkRevision(mvcc: Mvcc, revision: number): Refusal | undefined {
  if (revision > mvcc.revision) {
    return { refused: 'futureRevision' };
  }
  if (revision > 0 && revision < mvcc.compactRevision) {
    return { refused: 'compacted', compactRevision: mvcc.compactRevision };
  }
  return undefined;
}

export function range(mvcc: Mvcc, request: RangeRequest): RangeResponse | Refusal {
  const requested = request.revision ?? 0;
  const refusal = checkRevision(mvcc, requested);
  if (refusal !== undefined) {
    return refusal;
  }
  // An open transaction reads its own writes, which carry the next revision.
  const now = mvcc.changed ? mvcc.nextRevision : mvcc.revision;
  const revision = requested > 0 ? requested : now;
  const span = toSpan(request);
  const limit = request.limit !== undefined && request.limit > 0 ? request.limit : Number.POSITIVE_INFINITY;
  if (request.countOnly === true) {
    return { revision: now, kvs: [], more: false, count: countAt(mvcc, span, revision) };
  }
  const readsAll = needsAll(request);
  // One extra key shows whether `more` is true.
  const found = collect(mvcc, span, revision, readsAll ? Number.POSITIVE_INFINITY : limit + 1);
  const count = readsAll || found.length <= limit ? found.length : countAt(mvcc, span, revision);
  const versions = found.map((version) => mvcc.read(version));
  const sorted = readsAll || (request.sortTarget ?? 'key') !== 'key';
  const chosen = sorted ? filterAndSort(versions, request) : versions;
  const more = chosen.length > limit;
  if (more) {
    chosen.length = limit;
  }
  return { revision: now, kvs: request.keysOnly === true ? chosen.map(withoutValue) : chosen, more, count };
}

/** Versions of the span at a revision, in key order, at most `countMax`. */
export function collect(mvcc: Mvcc, span: Span, revision: number, countMax: number): VersionRow[] {
  const found: VersionRow[] = [];
  const take = (key: KeyRow): boolean => {
    const version = mvcc.versionAt(key, revision);
    if (version !== NO_VERSION) {
      found.push(version);
    }
    return found.length < countMax;
  };
  if (!span.single) {
    mvcc.index.walk(span.start, span.end, take);
  } else {
    const key = mvcc.index.find(span.start);
    if (key !== NO_KEY) {
      take(key);
    }
  }
  return found;
}

function countAt(mvcc: Mvcc, span: Span, revision: number): number {
  if (span.single) {
    return collect(mvcc, span, revision, 1).length;
  }
  return mvcc.index.count(span.start, span.end, revision, (key) => mvcc.versionAt(key, revision) !== NO_VERSION);
}

/** Whether the limit applies only after sorting and filtering. Without a sort order, etcd limits by key first. */
function needsAll(request: RangeRequest): boolean {
  const byKey = request.sortTarget === undefined || request.sortTarget === 'key';
  return (
    request.sortOrder === 'descend' ||
    (request.sortOrder === 'ascend' && !byKey) ||
    (request.minModRevision ?? 0) > 0 ||
    (request.maxModRevision ?? 0) > 0 ||
    (request.minCreateRevision ?? 0) > 0 ||
    (request.maxCreateRevision ?? 0) > 0
  );
}

function filterAndSort(found: readonly Version[], request: RangeRequest): Version[] {
  const above = (value: number, max: number | undefined) => max !== undefined && max > 0 && value > max;
  const kept = found.filter(
    (version) =>
      version.modRevision >= (request.minModRevision ?? 0) &&
      !above(version.modRevision, request.maxModRevision) &&
      version.createRevision >= (request.minCreateRevision ?? 0) &&
      !above(version.createRevision, request.maxCreateRevision),
  );
  const descending = request.sortOrder === 'descend';
  const target = request.sortTarget ?? 'key';
  // The versions are already in key order.
  if (target === 'key') {
    return descending ? kept.reverse() : kept;
  }
  const sign = descending ? -1 : 1;
  return kept.sort((a, b) => sign * compareBy(target, a, b));
}

function compareBy(target: Exclude<RangeRequest['sortTarget'], 'key' | undefined>, a: Version, b: Version): number {
  switch (target) {
    case 'version':
      return a.version - b.version;
    case 'create':
      return a.createRevision - b.createRevision;
    case 'mod':
      return a.modRevision - b.modRevision;
    case 'value':
      return a.value.compare(b.value);
    case 'unknown':
      throw new Error('A range with an unknown sort target has passed validation');
  }
}

function withoutValue(version: Version): KeyValue {
  const { key, createRevision, modRevision, lease } = version;
  return { key, value: EMPTY, createRevision, modRevision, version: version.version, lease };
}
