// The get and list verbs.
// Upstream: k8s.io/apiserver/pkg/storage/cacher/cacher.go and delegator.go.

import { badRequest, expired, type ListMeta, notFound } from '@wherry/api';
import type { Entry } from '../../cache/entry.ts';
import type { Snapshot } from '../../cache/paged-lists.ts';
import { lowerBound } from '../../cache/sorted-entries.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { isTrue } from '../../request/request-info.ts';
import { awaitConversion } from '../../resources/custom-conversion.ts';
import { withStatusErrors } from '../../resources/object-store.ts';
import { isStorageError } from '../../storage/storage.ts';
import { awaitRevision, catchUp, checkCacheIsReady, revisionTooLarge } from '../cache-readiness.ts';
import type { StoredContext } from '../context.ts';
import { type ContinueToken, continueExpired, decodeContinue, encodeContinue } from '../continue-token.ts';
import { type ListOptions, parseListOptions, parseResourceVersion } from '../options.ts';
import { listResponse } from '../responses/list-response.ts';
import { entryResponse } from '../responses/object-response.ts';
import { type EntrySelection, selectionOf } from '../selection.ts';

/** Page size for lists that are read from the store. */
const PAGE_KEYS = 1_000;

export async function get(context: StoredContext): Promise<ApiResponse> {
  if (isTrue(context.query.get('export'))) {
    throw badRequest('the export parameter, deprecated since v1.14, is no longer supported');
  }
  return entryResponse(context, 200, await getEntry(context));
}

export async function getEntry(context: StoredContext): Promise<Entry> {
  const { info, storedKind } = context;
  const entry = await findEntry(context, parseResourceVersion(context.query.get('resourceVersion') ?? ''));
  if (entry === undefined) {
    throw notFound(storedKind, info.name);
  }
  await awaitConversion(context.kind, [entry])?.catch((error: unknown) => {
    // Upstream's cache of this version cannot be filled while one of its objects cannot be converted.
    storedKind.cache.fillFailed(error);
    throw error;
  });
  return entry;
}

async function findEntry(context: StoredContext, revision: number | undefined): Promise<Entry | undefined> {
  const { info, storedKind, registry } = context;
  const namespace = storedKind.namespaced ? info.namespace : '';
  if (revision === undefined || registry.watchCache.notReadyForMs !== undefined) {
    return registry.objects.current(storedKind, namespace, info.name, context.signal);
  }
  await awaitRevision(context, revision);
  storedKind.cache.unreadable.check(namespace, info.name);
  return storedKind.cache.get(namespace, info.name);
}

/** One page of a list. */
export interface Page {
  readonly entries: readonly Entry[];
  readonly revision: number;
  /** The start of the next page, relative to the resource's prefix. */
  readonly next?: string;
  readonly remaining?: number | undefined;
}

export async function list(context: StoredContext): Promise<ApiResponse> {
  const options = parseListOptions(context.query, false);
  const found = await findEntries(context, options);
  return listResponse(context, found.entries, listMetadata(found));
}

export function listMetadata(found: Page): ListMeta {
  return {
    resourceVersion: String(found.revision),
    ...(found.next === undefined ? {} : { continue: encodeContinue({ revision: found.revision, start: found.next }) }),
    ...(found.remaining === undefined ? {} : { remainingItemCount: found.remaining }),
  };
}

export async function findEntries(context: StoredContext, options: ListOptions): Promise<Page> {
  const { storedKind } = context;
  const selection = selectionOf(context, options);
  const { watchCache } = context.registry;
  const token = options.continueToken === '' ? undefined : decodeContinue(options.continueToken);
  if (token !== undefined && (options.resourceVersion ?? 0) > 0) {
    throw badRequest('specifying resource version is not allowed when using continue');
  }
  const filling = context.registry.fillFailure(context);
  const failure = filling && (await filling);
  const isStopped = failure !== undefined || watchCache.notReadyForMs !== undefined;
  if (isStopped && options.limit > 0 && selection.selectsAll) {
    // Only a list that costs the store one bounded read is passed on to it.
    const revision = isExact(options) ? (options.resourceVersion ?? 0) : 0;
    return findInStore(context, selection, token ?? { revision, start: '' }, options.limit);
  }
  checkCacheIsReady(context);
  if (failure !== undefined) {
    throw failure;
  }
  if (token !== undefined) {
    return findNextPage(context, selection, token, options.limit);
  }
  if (options.resourceVersion !== undefined && isExact(options)) {
    await awaitRevision(context, options.resourceVersion);
    if (storedKind.cache.changedAt > options.resourceVersion) {
      return findInStore(context, selection, { revision: options.resourceVersion, start: '' }, options.limit);
    }
    await checkNotCompacted(context, { revision: options.resourceVersion, start: '' });
    return findInCache(context, selection, options.resourceVersion, '', options.limit);
  }
  const revision = context.registry.consistency.listRevision(options.resourceVersion);
  if (revision !== undefined) {
    await awaitRevision(context, revision);
  } else {
    const isFresh = await catchUp(context);
    if (!isFresh) {
      return findInStore(context, selection, { revision: 0, start: '' }, options.limit);
    }
  }
  // With resourceVersion=0, upstream serves the whole list from its cache and ignores the limit.
  const limit = options.resourceVersion === 0 ? 0 : options.limit;
  return findInCache(context, selection, watchCache.revision, '', limit);
}

/** A page after the first. */
async function findNextPage(
  context: StoredContext,
  selection: EntrySelection,
  token: ContinueToken,
  limit: number,
): Promise<Page> {
  const { cache } = context.storedKind;
  const { watchCache } = context.registry;
  if (token.revision > 0) {
    await checkNotCompacted(context, token);
  } else {
    const isFresh = await catchUp(context);
    if (!isFresh) {
      return findInStore(context, selection, token, limit);
    }
  }
  const revision = token.revision > 0 ? token.revision : watchCache.revision;
  if (cache.changedAt <= revision && revision <= watchCache.revision) {
    return findInCache(context, selection, revision, token.start, limit);
  }
  const snapshot = cache.pagedLists.find(revision, selection.namespace);
  return snapshot === undefined
    ? findInStore(context, selection, token, limit)
    : findInSnapshot(context, selection, snapshot, token, limit);
}

/**
 * A revision expires on compaction even if this server still has it in memory, so the store is asked for an empty
 * range.
 * @throws StatusError Expired
 */
async function checkNotCompacted(context: StoredContext, token: ContinueToken): Promise<void> {
  const emptyRange = `${context.storedKind.cache.resource.prefix}/`;
  await listAt(context, emptyRange, token, emptyRange);
}

/** For compatibility, a limit with a resourceVersion and no resourceVersionMatch means Exact. */
function isExact({ match, limit, resourceVersion }: ListOptions): boolean {
  return match === 'Exact' || (match === '' && limit > 0 && (resourceVersion ?? 0) > 0);
}

async function findInCache(
  context: StoredContext,
  selection: EntrySelection,
  revision: number,
  start: string,
  limit: number,
): Promise<Page> {
  const { cache } = context.storedKind;
  cache.unreadable.check(selection.namespace, selection.name);
  if (selection.name !== undefined && selection.namespace !== undefined) {
    const entry = cache.get(selection.namespace, selection.name);
    if (entry !== undefined) {
      await selection.prepare?.([entry]);
    }
    return { entries: entry !== undefined && selection.matches(entry) ? [entry] : [], revision };
  }
  const parts = cache.snapshot(selection.namespace);
  if (limit === 0 && start === '' && selection.selectsAll) {
    return { entries: (parts.length === 1 && parts[0]) || parts.flat(), revision };
  }
  return findInSnapshot(context, selection, parts, { revision, start }, limit);
}

async function findInSnapshot(
  { storedKind: { cache, namespaced } }: StoredContext,
  selection: EntrySelection,
  parts: Snapshot,
  { revision, start }: ContinueToken,
  limit: number,
): Promise<Page> {
  await selection.prepare?.(parts.flat());
  const entries: Entry[] = [];
  for (const [partIndex, part] of parts.entries()) {
    for (let index = startIndex(part, start, namespaced); index < part.length; index += 1) {
      const entry = part[index];
      if (entry === undefined || !selection.matches(entry)) {
        continue;
      }
      if (limit > 0 && entries.length >= limit) {
        cache.pagedLists.keep(revision, selection.namespace, parts);
        const left = parts.slice(partIndex).reduce((sum, { length }) => sum + length, -index);
        const next = relativeKey(entries.at(-1) ?? entry, namespaced);
        return { entries, revision, next, remaining: selection.selectsAll ? left : undefined };
      }
      entries.push(entry);
    }
  }
  return { entries, revision };
}

/** The smallest key after the entry's: its own with a zero byte appended. */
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
  const partNamespace = `${first.namespace}/`;
  if (partNamespace === namespace) {
    return lowerBound(part, start.slice(slash + 1));
  }
  return partNamespace < namespace ? part.length : 0;
}

/**
 * Lists from the store: at a revision that the cache has moved past, or in the place of a cache that lags or is not
 * ready. Without a revision in the token, it lists at the newest.
 */
async function findInStore(
  context: StoredContext,
  selection: EntrySelection,
  token: ContinueToken,
  limit: number,
): Promise<Page> {
  const { storedKind, registry } = context;
  const { cache } = storedKind;
  const prefix = cache.resource.prefix + (selection.namespace === undefined ? '' : `${selection.namespace}/`);
  const entries: Entry[] = [];
  let start = token.start === '' ? prefix : `${cache.resource.prefix}${token.start}`;
  let revision = Math.max(0, token.revision);
  for (;;) {
    const page = await listAt(context, prefix, { ...token, revision }, start);
    revision = page.revision;
    // A list of one name must not fail for another object.
    const named = page.items.filter(({ key }) => selection.name === undefined || key.endsWith(`/${selection.name}`));
    const decoded = named.map((item) => cache.decode(item, 'list'));
    await selection.prepare?.(decoded);
    for (const [index, entry] of decoded.entries()) {
      if (!selection.matches(entry)) {
        continue;
      }
      if (limit > 0 && entries.length >= limit) {
        const remaining = page.items.length - index + page.remaining;
        const next = relativeKey(entries.at(-1) ?? entry, storedKind.namespaced);
        return { entries, revision, next, remaining: selection.selectsAll ? remaining : undefined };
      }
      entries.push(entry);
    }
    const last = page.items.at(-1);
    if (last === undefined || page.remaining === 0) {
      return { entries, revision };
    }
    start = `${last.key}\0`;
    registry.logger.debug({ start }, 'reading the next page of a list from the store');
  }
}

async function listAt(context: StoredContext, prefix: string, token: ContinueToken, start: string) {
  try {
    return await context.registry.storage.list(prefix, { revision: token.revision, from: start, limit: PAGE_KEYS });
  } catch (error) {
    if (isStorageError(error, 'compacted')) {
      throw token.start === ''
        ? expired(`The resourceVersion for the provided list is too old.`)
        : continueExpired(token.start);
    }
    if (isStorageError(error, 'futureRevision')) {
      throw revisionTooLarge(token.revision, context.registry.watchCache.revision);
    }
    return withStatusErrors(Promise.reject(error));
  }
}
