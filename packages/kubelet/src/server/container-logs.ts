// GET /containerLogs/{namespace}/{pod}/{container}
import type { PodDirectory } from '../pods/pod-directory.ts';
import type { Runtime } from '../runtime/runtime.ts';
import { HttpError } from './http-error.ts';
import { findContainer, loggedContainer } from './pod-lookup.ts';

function integerParameter(query: URLSearchParams, name: string, min: number): number | undefined {
  const text = query.get(name);
  if (text === null || text === '') {
    return undefined;
  }
  const value = Number(text);
  if (!Number.isInteger(value) || value < min) {
    throw new HttpError(400, `invalid ${name}: "${text}" must be a whole number of at least ${min}`);
  }
  return value;
}

function flag(query: URLSearchParams, name: string): boolean {
  const text = query.get(name);
  return text === 'true' || text === '1';
}

/** Yields the first `count` bytes, then closes the source. */
async function* firstBytes(source: AsyncIterable<Buffer>, count: number): AsyncGenerator<Buffer> {
  let left = count;
  for await (const chunk of source) {
    yield chunk.subarray(0, left);
    left -= chunk.length;
    if (left <= 0) {
      return;
    }
  }
}

export interface LogsRequest {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  readonly query: URLSearchParams;
  readonly nowMs: number;
}

/** @param signal aborts when the client has left */
export async function containerLogs(
  request: LogsRequest,
  directory: PodDirectory,
  runtime: Runtime,
  signal: AbortSignal,
): Promise<AsyncIterable<Buffer>> {
  const { query } = request;
  const tailLines = integerParameter(query, 'tailLines', 0);
  const limitBytes = integerParameter(query, 'limitBytes', 1);
  const sinceSeconds = integerParameter(query, 'sinceSeconds', 1);
  const sinceTime = query.get('sinceTime');
  const sinceMs =
    sinceSeconds !== undefined ? request.nowMs - sinceSeconds * 1000 : sinceTime ? Date.parse(sinceTime) : undefined;
  if (sinceMs !== undefined && Number.isNaN(sinceMs)) {
    throw new HttpError(400, `invalid sinceTime: "${sinceTime}"`);
  }
  const found = findContainer(directory, request.namespace, request.pod, request.container);
  const container = loggedContainer(found, flag(query, 'previous'));
  const follow = flag(query, 'follow') && container.phase === 'running';
  const options = { follow, timestamps: flag(query, 'timestamps'), tailLines, sinceMs };
  const logs = await runtime.logs(container.id, options, signal);
  return limitBytes === undefined ? logs : firstBytes(logs, limitBytes);
}
