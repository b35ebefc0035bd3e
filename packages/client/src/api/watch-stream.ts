import { type ApiObject, type Status, StatusError } from '@wherry/api';
import { parseJson } from '@wherry/formats';

export interface WatchEvent<T> {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK';
  readonly object: T;
}

/** Limit for one watch event. A stored object has at most 1.5 MiB. */
const LINE_BYTES_MAX = 16 * 1024 * 1024;
const NEWLINE = 0x0a;

/** Splits a byte stream into lines, without the newline. An unterminated last line is truncated data and is dropped. */
export async function* lines(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Buffer> {
  for await (const batch of lineBatches(chunks)) {
    yield* batch;
  }
}

/** The lines that each chunk completes. */
async function* lineBatches(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<readonly Buffer[]> {
  let pending: Uint8Array[] = [];
  let pendingBytes = 0;
  for await (const chunk of chunks) {
    const batch: Buffer[] = [];
    let start = 0;
    for (let end = chunk.indexOf(NEWLINE); end !== -1; end = chunk.indexOf(NEWLINE, start)) {
      const tail = Buffer.from(chunk.buffer, chunk.byteOffset + start, end - start);
      batch.push(pendingBytes === 0 ? tail : Buffer.concat([...pending, tail]));
      pending = [];
      pendingBytes = 0;
      start = end + 1;
    }
    if (batch.length > 0) {
      yield batch;
    }
    if (start < chunk.byteLength) {
      pending.push(chunk.subarray(start));
      pendingBytes += chunk.byteLength - start;
      if (pendingBytes > LINE_BYTES_MAX) {
        throw new Error(`A watch event is larger than ${LINE_BYTES_MAX} bytes`);
      }
    }
  }
}

/**
 * The member `managedFields`, whose value has no brackets outside its strings. Cutting it from the text takes the time
 * to parse a running pod from 30 µs to 21.
 */
const managedFields = /,"managedFields":\[[^"[\]]*(?:"[^"\\]*(?:\\.[^"\\]*)*"[^"[\]]*)*\]/;

/** Parses the JSON of one object, or of its watch event. */
export function parseObject(bytes: Buffer, skipsManagedFields = false): unknown {
  const text = bytes.toString('utf8');
  return parseJson(skipsManagedFields ? text.replace(managedFields, '') : text);
}

/** @throws StatusError for an ERROR event */
export async function* watchEvents<T extends ApiObject>(
  body: AsyncIterable<Uint8Array>,
  skipsManagedFields = false,
): AsyncGenerator<WatchEvent<T>> {
  for await (const batch of watchBatches<T>(body, skipsManagedFields)) {
    yield* batch;
  }
}

/** The events that arrived together. Each is parsed as it is read, which throws StatusError for an ERROR event. */
export async function* watchBatches<T extends ApiObject>(
  body: AsyncIterable<Uint8Array>,
  skipsManagedFields = false,
): AsyncGenerator<Iterable<WatchEvent<T>>> {
  for await (const batch of lineBatches(body)) {
    yield eventsOf<T>(batch, skipsManagedFields);
  }
}

function* eventsOf<T>(batch: readonly Buffer[], skipsManagedFields: boolean): Generator<WatchEvent<T>> {
  for (const line of batch) {
    if (line.byteLength === 0) {
      continue;
    }
    const event = parseObject(line, skipsManagedFields) as { type: WatchEvent<T>['type'] | 'ERROR'; object: T };
    if (event.type === 'ERROR') {
      throw new StatusError(event.object as unknown as Status);
    }
    yield { type: event.type, object: event.object };
  }
}
