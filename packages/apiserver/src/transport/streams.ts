// What HTTP/1.1 and HTTP/2 do alike with Node's streams.
import type { Readable, Writable } from 'node:stream';
import { requestEntityTooLarge, type StatusError } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import type { ChunksResponse, StreamResponse } from '../request/exchange.ts';
import { Backlog } from './write-budget.ts';

/** Why a request's signal aborts; one for all, since making an error with its stack for each request costs. */
export const connectionClosed = new Error('the connection was closed');

/** In upstream's words. */
export function bodyTooLarge(bytesMax: number): StatusError {
  return requestEntityTooLarge(`limit is ${bytesMax}`);
}

/** @throws StatusError RequestEntityTooLarge; Error when the client goes away before the end */
export function readWhole(body: Readable, bytesMax: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    if (body.destroyed) return reject(connectionClosed);
    const chunks: Buffer[] = [];
    let size = 0;
    const take = (chunk: Buffer): void => {
      size += chunk.length;
      if (size <= bytesMax) chunks.push(chunk);
      else {
        body.off('data', take).resume();
        reject(bodyTooLarge(bytesMax));
      }
    };
    body.on('data', take);
    body.on('end', () => resolve(chunks.length === 1 && chunks[0] !== undefined ? chunks[0] : Buffer.concat(chunks)));
    body.on('error', reject);
    body.on('aborted', () => reject(connectionClosed));
  });
}

/** The lists and watches that one server is sending. */
export class LongAnswers {
  readonly #backlog: Backlog;
  /** Not listeners of the signal: it looks through all of those for each that comes or goes. */
  readonly #streams = new Set<Writable>();

  /** @param drain ends the streams */
  constructor(clock: Clock, drain: AbortSignal) {
    this.#backlog = new Backlog(clock);
    drain.addEventListener('abort', () => {
      for (const output of this.#streams) output.end();
    });
  }

  sendBytes(body: Uint8Array, output: Writable): void {
    if (body.length < output.writableHighWaterMark) return void output.end(body);
    this.#backlog.writerOf(output)(body);
    output.end();
  }

  /** Writes as fast as the connection drains; a failing source cuts the connection, so nobody takes half for all. */
  sendChunks({ chunks, compressible }: ChunksResponse, output: Writable): void {
    // What is passed on from elsewhere, as a log to a pager, may wait for its reader for as long as that likes.
    const write = compressible ? this.#backlog.writerOf(output) : (chunk: Uint8Array) => output.write(chunk);
    const send = async (): Promise<void> => {
      for await (const chunk of chunks) {
        if (output.destroyed) return;
        if (!write(chunk)) await drained(output);
      }
      output.end();
    };
    send().catch((error: unknown) => output.destroy(error as Error));
  }

  /** @param gone aborts when `output` closes */
  sendStream(response: StreamResponse, output: Writable, gone: AbortSignal): void {
    if (!gone.aborted) this.#streams.add(output);
    output.on('close', () => this.#streams.delete(output));
    const write = this.#backlog.writerOf(output);
    response.run(
      { write, end: () => void output.end(), onDrain: (listener) => void output.on('drain', listener) },
      gone,
    );
  }
}

function drained(output: Writable): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      output.off('drain', done);
      output.off('close', done);
      resolve();
    };
    output.on('drain', done);
    output.on('close', done);
  });
}
