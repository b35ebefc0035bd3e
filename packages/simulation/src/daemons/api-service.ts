import { requestEntityTooLarge } from '@wherry/api';
import type { Handle, ApiRequest as ServerRequest, Shutdown, StreamResponse } from '@wherry/apiserver';
import { type ApiRequest, WholeBody } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import type { Budget } from '../capacity/budget.ts';
import { ChunkQueue } from '../network/chunk-queue.ts';
import type { HttpService, Identity } from '../network/http.ts';

/** All streams share this one abort reason, because a stack trace for each is costly. */
const streamEnded = new Error('the stream has ended');

/** How often a stopping server looks whether its watches have ended. */
const SWEEP_EVERY_MS = 250;

/** Waits for the watches that a shutdown leaves open. The others end with the process. */
export async function awaitWatches(open: ReadonlySet<ChunkQueue>, shutdown: Shutdown, clock: Clock): Promise<void> {
  if (shutdown.watchIntervalMs(open.size) !== undefined) {
    return;
  }
  const endMs = clock.monotonicMs() + shutdown.graceMs;
  while (open.size > 0 && clock.monotonicMs() < endMs) {
    await clock.sleep(SWEEP_EVERY_MS);
  }
}

/**
 * The API server's transport in the simulation.
 * @param open kept equal to the streams in progress
 * @param opens until then the port is open, and requests wait
 */
export function apiService(
  handle: Handle,
  open: Set<ChunkQueue>,
  budget: Budget,
  opens: Promise<void> | undefined,
): HttpService {
  return async (request, caller) => {
    const signal = request.signal ?? new AbortController().signal;
    await opens;
    signal.throwIfAborted();
    if (budget.isLimited) {
      await budget.spend(budget.costs.arrivalMs ?? 0, signal);
    }
    const response = await handle(serverRequest(request, caller), signal);
    const { status, headers } = response;
    switch (response.kind) {
      case 'bytes': {
        const { buffer, byteOffset, length } = response.body;
        return { status, headers, body: new WholeBody(Buffer.from(buffer, byteOffset, length)) };
      }
      case 'chunks':
        return { status, headers, body: pulled(response.chunks) };
      case 'stream':
        return { status, headers, body: budget.metered(pushed(response, signal, open), 'sender') };
      case 'upgrade':
        throw new Error('A simulated connection cannot be upgraded');
    }
  };
}

async function* pulled(chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield* chunks;
}

function pushed(response: StreamResponse, closed: AbortSignal, open: Set<ChunkQueue>): ChunkQueue {
  const queue = new ChunkQueue(() => undefined);
  open.add(queue);
  // As with a socket, the handler's signal also aborts after the handler has ended the stream.
  const over = new AbortController();
  const end = (): void => {
    open.delete(queue);
    queue.end();
    over.abort(streamEnded);
  };
  let onDrain = (): void => undefined;
  const write = (chunk: Uint8Array): boolean => {
    if (queue.write(chunk)) {
      return true;
    }
    queue.onDrain(() => onDrain());
    return false;
  };
  const setOnDrain = (listener: () => void): void => {
    onDrain = listener;
  };
  response.run({ write, end, onDrain: setOnDrain }, over.signal);
  if (closed.aborted) {
    end();
  } else {
    closed.addEventListener('abort', end, { once: true });
  }
  return queue;
}

function serverRequest(request: ApiRequest, caller: Identity | undefined): ServerRequest {
  const mark = request.path.indexOf('?');
  const headers = new Map(
    Object.entries(request.headers ?? {}).map(([name, value]) => [name.toLowerCase(), [value].flat()]),
  );
  const body = Buffer.from(request.body ?? '');
  return {
    method: request.method,
    path: mark === -1 ? request.path : request.path.slice(0, mark),
    query: mark === -1 ? '' : request.path.slice(mark + 1),
    header: (name) => headers.get(name)?.[0],
    headers: (name) => headers.get(name) ?? [],
    headerNames: () => headers.keys(),
    readBody: (bytesMax) =>
      body.length > bytesMax ? Promise.reject(requestEntityTooLarge(`limit is ${bytesMax}`)) : Promise.resolve(body),
    bodyStream: () => new WholeBody(body),
    peer: {
      address: '127.0.0.1',
      certificate:
        caller === undefined
          ? { kind: 'none' }
          : {
              kind: 'trusted',
              commonName: caller.name,
              organizations: caller.groups,
              fingerprint: caller.name,
              expiresAtMs: Number.MAX_SAFE_INTEGER,
            },
    },
  };
}
