// Reading bodies from and writing responses to Node streams, shared by HTTP/1.1 and HTTP/2.
import type { Readable, Writable } from 'node:stream';
import { badRequest, requestEntityTooLarge, type StatusError } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import { drained } from '../request/drained.ts';
import type { ChunksResponse, StreamResponse } from '../request/exchange.ts';
import type { Shutdown } from './shutdown.ts';
import { WriteBudget } from './write-budget.ts';

/**
 * The abort reason of every request; shared, because capturing a stack trace per request is expensive. It is the
 * client's error, so a request that fails with it is not logged or counted as the server's.
 */
export const connectionClosed: StatusError = badRequest('the connection was closed');

export function bodyTooLarge(bytesMax: number): StatusError {
  return requestEntityTooLarge(`limit is ${bytesMax}`);
}

/** @throws StatusError RequestEntityTooLarge, or BadRequest when the client disconnects first */
export function readWhole(body: Readable, bytesMax: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    if (body.destroyed) {
      return reject(connectionClosed);
    }
    const chunks: Buffer[] = [];
    let size = 0;
    const take = (chunk: Buffer): void => {
      size += chunk.length;
      if (size <= bytesMax) {
        chunks.push(chunk);
      } else {
        body.off('data', take).resume();
        reject(bodyTooLarge(bytesMax));
      }
    };
    body.on('data', take);
    body.on('end', () => resolve(chunks.length === 1 && chunks[0] !== undefined ? chunks[0] : Buffer.concat(chunks)));
    for (const event of ['error', 'aborted']) {
      body.on(event, () => reject(connectionClosed));
    }
  });
}

/** Sends response bodies with backpressure, and keeps the open watches for a shutdown. */
export class ResponseSender {
  readonly #clock: Clock;
  readonly #budget: WriteBudget;
  /** A set instead of one abort listener per watch: an AbortSignal scans all its listeners on each add and remove. */
  readonly #streams = new Set<Writable>();

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#budget = new WriteBudget(clock);
  }

  endStreams(shutdown: Shutdown): void {
    const intervalMs = shutdown.watchIntervalMs(this.#streams.size);
    if (intervalMs === undefined) {
      return;
    }
    for (const [index, output] of [...this.#streams].entries()) {
      if (intervalMs === 0) {
        output.end();
      } else {
        this.#clock.setTimer(index * intervalMs, () => output.end());
      }
    }
  }

  sendBytes(body: Uint8Array, output: Writable): void {
    if (body.length < output.writableHighWaterMark) {
      return void output.end(body);
    }
    this.#budget.writerOf(output)(body);
    output.end();
  }

  /**
   * Writes as fast as the connection drains. If the source fails, the stream is reset so that truncation is visible.
   */
  sendChunks({ chunks, compressible }: ChunksResponse, output: Writable): void {
    // Proxied responses, such as a log piped into a pager, may wait for their reader indefinitely.
    const write = compressible ? this.#budget.writerOf(output) : (chunk: Uint8Array) => output.write(chunk);
    const send = async (): Promise<void> => {
      for await (const chunk of chunks) {
        if (output.destroyed) {
          return;
        }
        if (!write(chunk)) {
          await drained(output);
        }
      }
      output.end();
    };
    send().catch((error: unknown) => output.destroy(error as Error));
  }

  /** @param closed aborts when `output` closes */
  sendStream(response: StreamResponse, output: Writable, closed: AbortSignal): void {
    if (!closed.aborted) {
      this.#streams.add(output);
    }
    output.on('close', () => this.#streams.delete(output));
    const write = this.#budget.writerOf(output);
    response.run(
      {
        write,
        end: () => {
          output.end();
        },
        onDrain: (listener) => {
          output.on('drain', listener);
        },
      },
      closed,
    );
  }
}
