import type { ApiResponse } from '../request/exchange.ts';

export interface CountedResponse {
  readonly response: ApiResponse;
  /** Bytes sent so far. Upgraded connections count as 0. */
  sizeBytes(): number;
}

/** Wraps a response to count the bytes that the transport takes from it. */
export function counted(response: ApiResponse): CountedResponse {
  let size = 0;
  const count = (chunk: Uint8Array): void => {
    size += chunk.length;
  };
  const sizeBytes = () => size;
  switch (response.kind) {
    case 'bytes':
      return { response, sizeBytes: () => response.body.length };
    case 'upgrade':
      return { response, sizeBytes };
    case 'chunks':
      return { response: { ...response, chunks: countedChunks(response.chunks, count) }, sizeBytes };
    case 'stream': {
      const run: typeof response.run = (output, signal) =>
        response.run(
          {
            write: (chunk) => {
              count(chunk);
              return output.write(chunk);
            },
            end: () => output.end(),
            onDrain: (listener) => output.onDrain(listener),
          },
          signal,
        );
      return { response: { ...response, run }, sizeBytes };
    }
  }
}

async function* countedChunks(
  chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
  count: (chunk: Uint8Array) => void,
): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    count(chunk);
    yield chunk;
  }
}
