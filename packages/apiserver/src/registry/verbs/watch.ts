// Upstream: k8s.io/apiserver/pkg/endpoints/handlers/watch.go.

import { badRequest, exactFieldValue, expired, internalError, type Status } from '@wherry/api';
import { routineClock } from '@wherry/daemon';
import type { Entry } from '../../cache/entry.ts';
import type { WatchEncoder } from '../../cache/watch-encoder.ts';
import { type WatchEnd, Watcher, type WatcherStart } from '../../cache/watcher.ts';
import { clientOf } from '../../faults/match-client.ts';
import type { ApiResponse, StreamOutput } from '../../request/exchange.ts';
import { awaitConversion } from '../../resources/custom-conversion.ts';
import { REVISION_WAIT, withStatusErrors } from '../../resources/object-store.ts';
import type { Bookmarks } from '../bookmarks.ts';
import { checkCacheIsReady, revisionTooLarge } from '../cache-readiness.ts';
import type { StoredContext } from '../context.ts';
import { type ListOptions, parseListOptions } from '../options.ts';
import { watchEncoder } from '../responses/watch-encoders.ts';
import { type EntrySelection, selectionOf } from '../selection.ts';

type Start = Omit<WatcherStart, 'backlogMax'> | { readonly expired: Status };

export async function watch(context: StoredContext, bookmarks: Bookmarks): Promise<ApiResponse> {
  const options = withName(parseListOptions(context.query, true), context.info.name);
  const selection = selectionOf(context, options);
  checkCacheIsReady(context);
  const filling = context.registry.fillFailure(context);
  const failure = filling && (await filling);
  if (failure !== undefined) {
    throw failure;
  }
  const lag = await awaitInitialState(context, options);
  context.storedKind.cache.unreadable.check(selection.namespace, selection.name);
  const encoder = watchEncoder(context);
  if (options.sendInitialEvents === true) {
    await prepareInitial(context, selection);
  }
  // The cache may have stopped during the waits, and has then ended only the watches that it had.
  checkCacheIsReady(context);
  return {
    kind: 'stream',
    status: 200,
    headers: { 'content-type': encoder.contentType },
    run: (plain, signal) => {
      const output = withClientFaults(context, plain, encoder, signal);
      if (lag === undefined) {
        run(context, options, selection, encoder, bookmarks, output, signal);
      } else {
        endWithError(output, encoder, lag);
      }
    },
  };
}

function withClientFaults(
  { registry, request, user, info }: StoredContext,
  output: StreamOutput,
  encoder: WatchEncoder,
  signal: AbortSignal,
): StreamOutput {
  const expiry = () => encoder.error(expired('too old resource version: an injected fault has dropped events').status);
  return registry.clientFaults?.watchOutput(clientOf(request, user.name), info, output, expiry, signal) ?? output;
}

/** Waits until the cache has the state at which the watch begins. Returns the error to send if it lags. */
async function awaitInitialState({ registry }: StoredContext, options: ListOptions): Promise<Status | undefined> {
  if (options.resourceVersion !== undefined && options.sendInitialEvents !== true) {
    return undefined;
  }
  const { storage, watchCache } = registry;
  const revision = options.resourceVersion ?? (await withStatusErrors(storage.currentRevision()));
  const isReached = await watchCache.reached(revision, REVISION_WAIT.ms);
  return isReached ? undefined : revisionTooLarge(revision, watchCache.revision).status;
}

function endWithError(output: StreamOutput, encoder: WatchEncoder, status: Status): void {
  output.write(encoder.error(status));
  output.end();
}

/** A watch is authorized for its name, so a selector of its own must select that name. */
function withName(options: ListOptions, name: string): ListOptions {
  if (name === '' || exactFieldValue(options.fields, 'metadata.name') === name) {
    return options;
  }
  if (options.fields.length > 0) {
    throw badRequest("fieldSelector metadata.name doesn't match requested name");
  }
  return { ...options, fields: [{ field: 'metadata.name', operator: '=', value: name }] };
}

function run(
  context: StoredContext,
  options: ListOptions,
  selection: EntrySelection,
  encoder: WatchEncoder,
  bookmarks: Bookmarks,
  output: StreamOutput,
  signal: AbortSignal,
): void {
  if (signal.aborted) {
    // The client disconnected while the watch was being prepared, and the abort event will not fire again.
    return;
  }
  const { clock, faults, logger, random, watchCache, watchMetrics } = context.registry;
  const { cache } = context.storedKind;
  const start = startOf(context, options, selection);
  if ('expired' in start) {
    endWithError(output, encoder, start.expired);
    return;
  }
  const seconds = options.timeoutSeconds || context.registry.watchSecondsMin * (1 + random.next());
  const end = (reason: WatchEnd | 'timeout' | 'gone' | 'fault', error?: unknown): void => {
    timer.cancel();
    unsubscribeFaults?.();
    watcher.close();
    bookmarks.remove(watcher);
    if (reason === 'fault') {
      faults?.countHit(...faults.all('watch'));
    }
    if (reason === 'tooSlow' || reason === 'fellBehind') {
      watchMetrics.terminated(context.storedKind);
    }
    if (reason === 'fellBehind' || reason === 'cutOff') {
      output.write(encoder.error(expired('too old resource version: the watch fell behind the history').status));
    } else if (reason === 'failed') {
      logger.error({ err: error, path: context.info.path }, 'cannot encode an object for a watch');
      output.write(encoder.error(internalError((error as Error).message).status));
    }
    if (reason !== 'gone') {
      output.end();
    }
  };
  const backlogMax = watchCache.slowWatchers.backlogMax(cache, selection);
  const onSent = watchMetrics.of(context.kind.resource);
  const watcher = new Watcher(cache, selection, encoder, output, { ...start, backlogMax }, end, onSent);
  const timer = routineClock(clock).setTimer(seconds * 1000, () => {
    if (options.allowWatchBookmarks) {
      watcher.bookmark(watchCache.revision);
    }
    end('timeout');
  });
  if (options.allowWatchBookmarks) {
    bookmarks.add(watcher);
  }
  const unsubscribeFaults = faults?.onChange(() => faults.of('watch') !== undefined && end('fault'));
  const onGone = (): void => {
    if (watcher.isBlocked) {
      logger.warn({ err: signal.reason, path: context.info.path }, 'Failed to encode watch event');
    }
    end('gone');
  };
  signal.addEventListener('abort', onGone, { once: true });
  output.onDrain(() => watcher.resume());
  watcher.advance();
  if (faults?.of('watch') !== undefined) {
    end('fault');
  }
}

function startOf(
  { storedKind: { cache }, registry, request, user, info }: StoredContext,
  options: ListOptions,
  selection: EntrySelection,
): Start {
  const { revision } = registry.watchCache;
  const { resourceVersion, sendInitialEvents } = options;
  if (sendInitialEvents === true) {
    return {
      // The snapshot is taken now, not when the generator first runs, so that it matches `position`.
      initial: flattened(cache.snapshot(selection.namespace)),
      position: cache.history.end,
      afterRevision: revision,
      ...(options.allowWatchBookmarks ? { bookmarkAfterInitial: revision } : {}),
    };
  }
  if (resourceVersion === undefined || resourceVersion === 0) {
    return { position: cache.history.end, afterRevision: revision };
  }
  const afterRevision = registry.consistency.watchRevision(resourceVersion, revision);
  const position = cache.history.positionAfter(afterRevision);
  // A restore may have set the revision back, and a client that lists must be able to watch from there.
  const droppedUntil = Math.min(
    revision,
    registry.clientFaults?.oldestRevision(clientOf(request, user.name), info) ?? 0,
  );
  if (position === undefined || afterRevision < droppedUntil) {
    const oldest = Math.max(cache.history.oldestRevision, droppedUntil);
    return { expired: expired(`too old resource version: ${resourceVersion} (${oldest})`).status };
  }
  return { position, afterRevision };
}

/** Converts the initial objects in batches; the watcher would call the webhook once per object. */
async function prepareInitial({ kind, storedKind }: StoredContext, selection: EntrySelection): Promise<void> {
  if (kind.custom?.converter === undefined) {
    return;
  }
  const entries = [...storedKind.cache.entries(selection.namespace)];
  await selection.prepare?.(entries);
  await awaitConversion(kind, entries.filter(selection.matches));
}

function* flattened(parts: readonly (readonly Entry[])[]): Generator<Entry> {
  for (const part of parts) {
    yield* part;
  }
}
