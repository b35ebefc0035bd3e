import { badRequest, expired, notFound, StatusError, timeout, tooManyRequests } from '@wherry/api';
import type { Entry } from '../../cache/entry.ts';
import type { Snapshot } from '../../cache/paged-lists.ts';
import { lowerBound } from '../../cache/sorted-entries.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { prepared } from '../../resources/custom-conversion.ts';
import { REVISION_WAIT_MS_MAX, translated } from '../../resources/object-store.ts';
import { isStorageError } from '../../storage/storage.ts';
import type { StoredRequest } from '../context.ts';
import { type ContinueToken, continueExpired, decodeContinue, encodeContinue } from '../continue-token.ts';
import { type ListOptions, parseListOptions, parseResourceVersion } from '../options.ts';
import { listResponse } from '../responses/list-response.ts';
import { entryResponse } from '../responses/object-response.ts';
import { type EntrySelection, selectionOf } from '../selection.ts';

/** Keys read from the store at one time for lists at a past revision. */
const PAGE_KEYS = 1_000;

export async function get(from: StoredRequest): Promise<ApiResponse> {
  return entryResponse(from, 200, await getEntry(from));
}

export async function getEntry(from: StoredRequest): Promise<Entry> {
  const { info, stored } = from;
  await awaitRevision(from, parseResourceVersion(from.query.get('resourceVersion') ?? ''));
  const entry = stored.cache.get(info.namespace === '' || !stored.namespaced ? '' : info.namespace, info.name);
  if (entry === undefined) {
    throw notFound(stored, info.name);
  }
  await prepared(from.kind, [entry]);
  return entry;
}

/** @param revision undefined: everything acknowledged so far; 0: whatever is there; else at least so new */
export async function awaitRevision(from: StoredRequest, revision: number | undefined): Promise<void> {
  const { store, watchCache } = from.registry;
  if (revision === undefined) {
    await store.fresh();
  } else if (!(await watchCache.reached(revision, REVISION_WAIT_MS_MAX))) {
    throw revision === 0 ? tooManyRequests('storage is (re)initializing', 1) : tooLarge(revision, watchCache.revision);
  }
}

export function tooLarge(revision: number, current: number): StatusError {
  const error = timeout(`Too large resource version: ${revision}, current: ${current}`, 1);
  const causes = [{ reason: 'ResourceVersionTooLarge', message: 'Too large resource version' }];
  return new StatusError({ ...error.status, details: { ...error.status.details, causes } });
}

/** What a list found. */
export interface Found {
  readonly entries: readonly Entry[];
  readonly revision: number;
  /** Key relative to the prefix at which the rest begins. */
  readonly next: string | undefined;
  readonly remaining: number | undefined;
}

export async function list(from: StoredRequest): Promise<ApiResponse> {
  const options = parseListOptions(from.query, false);
  const found = await findEntries(from, options);
  return listResponse(from, found.entries, {
    resourceVersion: String(found.revision),
    ...(found.next === undefined ? {} : { continue: encodeContinue({ revision: found.revision, start: found.next }) }),
    ...(found.remaining === undefined ? {} : { remainingItemCount: found.remaining }),
  });
}

export async function findEntries(from: StoredRequest, options: ListOptions): Promise<Found> {
  const { kind, stored, info } = from;
  const selection = selectionOf(kind, stored, stored.namespaced ? info.namespace : '', options.labels, options.fields);
  const { watchCache } = from.registry;
  if (options.continueToken !== '') {
    const token = decodeContinue(options.continueToken);
    if ((options.resourceVersion ?? 0) > 0) {
      throw badRequest('specifying resource version is not allowed when using continue');
    }
    return findRest(from, selection, token, options.limit);
  }
  if (options.resourceVersion !== undefined && isExact(options)) {
    await awaitRevision(from, options.resourceVersion);
    if (stored.cache.changedAt > options.resourceVersion) {
      return findInPast(from, selection, { revision: options.resourceVersion, start: '' }, options.limit);
    }
    await checkNotCompacted(from, { revision: options.resourceVersion, start: '' });
    return findInCache(from, selection, options.resourceVersion, '', options.limit);
  }
  await awaitRevision(from, options.resourceVersion);
  // Who takes whatever is there gets all of it: upstream answers from its cache then and looks at no limit.
  const limit = options.resourceVersion === 0 ? 0 : options.limit;
  return findInCache(from, selection, watchCache.revision, '', limit);
}

/** A further page. */
async function findRest(
  from: StoredRequest,
  selection: EntrySelection,
  token: ContinueToken,
  limit: number,
): Promise<Found> {
  const { cache } = from.stored;
  const { store, watchCache } = from.registry;
  if (token.revision > 0) await checkNotCompacted(from, token);
  else await store.fresh();
  const revision = token.revision > 0 ? token.revision : watchCache.revision;
  if (cache.changedAt <= revision && revision <= watchCache.revision) {
    return findInCache(from, selection, revision, token.start, limit);
  }
  const kept = cache.pagedLists.find(revision, selection.namespace);
  return kept === undefined
    ? findInPast(from, selection, token, limit)
    : findInSnapshot(from, selection, kept, token, limit);
}

/**
 * A revision expires by compaction, whatever a server still has in memory: the store is asked for keys that it cannot have.
 * @throws StatusError Expired
 */
async function checkNotCompacted(from: StoredRequest, token: ContinueToken): Promise<void> {
  const nowhere = `${from.stored.cache.resource.prefix}/`;
  await listAt(from, nowhere, token, nowhere);
}

/** A limited list at a revision has always meant that very revision. */
function isExact({ match, limit, resourceVersion }: ListOptions): boolean {
  return match === 'Exact' || (match === '' && limit > 0 && (resourceVersion ?? 0) > 0);
}

async function findInCache(
  from: StoredRequest,
  selection: EntrySelection,
  revision: number,
  start: string,
  limit: number,
): Promise<Found> {
  const { cache } = from.stored;
  if (selection.name !== undefined && selection.namespace !== undefined) {
    const entry = cache.get(selection.namespace, selection.name);
    if (entry !== undefined) await selection.prepare?.([entry]);
    return {
      entries: entry !== undefined && selection.matches(entry) ? [entry] : [],
      revision,
      next: undefined,
      remaining: undefined,
    };
  }
  const parts = cache.snapshot(selection.namespace);
  if (limit === 0 && start === '' && selection.selectsAll) {
    const only = parts[0];
    return {
      entries: parts.length === 1 && only !== undefined ? only : parts.flat(),
      revision,
      next: undefined,
      remaining: undefined,
    };
  }
  return findInSnapshot(from, selection, parts, { revision, start }, limit);
}

async function findInSnapshot(
  { stored: { cache, namespaced } }: StoredRequest,
  selection: EntrySelection,
  parts: Snapshot,
  { revision, start }: ContinueToken,
  limit: number,
): Promise<Found> {
  await selection.prepare?.(parts.flat());
  const entries: Entry[] = [];
  for (const [place, part] of parts.entries()) {
    for (let index = startIndex(part, start, namespaced); index < part.length; index += 1) {
      const entry = part[index];
      if (entry === undefined || !selection.matches(entry)) {
        continue;
      }
      if (limit > 0 && entries.length >= limit) {
        cache.pagedLists.keep(revision, selection.namespace, parts);
        const left = parts.slice(place).reduce((sum, { length }) => sum + length, -index);
        const next = relativeKey(entries.at(-1) ?? entry, namespaced);
        return { entries, revision, next, remaining: selection.selectsAll ? left : undefined };
      }
      entries.push(entry);
    }
  }
  return { entries, revision, next: undefined, remaining: undefined };
}

/** The key after the last one sent; nothing lies between a key and itself with a zero byte. */
function relativeKey(entry: Entry, namespaced: boolean): string {
  return `${namespaced ? `${entry.namespace}/` : ''}${entry.name}\0`;
}

function startIndex(part: readonly Entry[], start: string, namespaced: boolean): number {
  const first = part[0];
  if (start === '' || first === undefined) {
    return 0;
  }
  if (!namespaced) {
    return lowerBound(part, start);
  }
  const slash = start.indexOf('/');
  const namespace = start.slice(0, slash + 1);
  const own = `${first.namespace}/`;
  if (own === namespace) {
    return lowerBound(part, start.slice(slash + 1));
  }
  return own < namespace ? part.length : 0;
}

/** A list as of a revision that the cache has left behind: read from the store's history, page by page. */
async function findInPast(
  from: StoredRequest,
  selection: EntrySelection,
  token: ContinueToken,
  limit: number,
): Promise<Found> {
  const { stored, registry } = from;
  const { cache } = stored;
  const prefix = cache.resource.prefix + (selection.namespace === undefined ? '' : `${selection.namespace}/`);
  const entries: Entry[] = [];
  let start = token.start === '' ? prefix : `${cache.resource.prefix}${token.start}`;
  for (;;) {
    const page = await listAt(from, prefix, token, start);
    const decoded = page.items.map((item) => cache.decode(item));
    await selection.prepare?.(decoded);
    for (const [index, entry] of decoded.entries()) {
      if (!selection.matches(entry)) {
        continue;
      }
      if (limit > 0 && entries.length >= limit) {
        const remaining = page.items.length - index + page.remaining;
        const next = relativeKey(entries.at(-1) ?? entry, stored.namespaced);
        return { entries, revision: token.revision, next, remaining: selection.selectsAll ? remaining : undefined };
      }
      entries.push(entry);
    }
    const last = page.items.at(-1);
    if (last === undefined || page.remaining === 0) {
      return { entries, revision: token.revision, next: undefined, remaining: undefined };
    }
    start = `${last.key}\0`;
    registry.logger.debug({ start }, 'list in the past goes on');
  }
}

async function listAt(from: StoredRequest, prefix: string, token: ContinueToken, start: string) {
  try {
    return await from.registry.storage.list(prefix, { revision: token.revision, from: start, limit: PAGE_KEYS });
  } catch (error) {
    if (isStorageError(error, 'compacted')) {
      throw token.start === ''
        ? expired(`The resourceVersion for the provided list is too old.`)
        : continueExpired(token.start);
    }
    if (isStorageError(error, 'futureRevision')) {
      throw tooLarge(token.revision, from.registry.watchCache.revision);
    }
    return translated(Promise.reject(error));
  }
}
