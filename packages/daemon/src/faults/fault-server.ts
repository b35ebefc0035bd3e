import { chmod, rm } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { Logger } from '../logging/logger.ts';
import { FAULT_MS_MAX, type FaultKind, parseFault } from './fault.ts';
import type { FaultRegistry } from './fault-registry.ts';

const BODY_BYTES_MAX = 64 << 10;

export interface FaultServerOptions {
  /** Path of a Unix socket. Only its owner can open it: that is who may break this daemon. */
  readonly socket: string;
  readonly registry: FaultRegistry;
  /** What this daemon has ports for; other faults are refused. */
  readonly kinds: ReadonlySet<FaultKind>;
  readonly daemon: string;
  readonly logger: Logger;
}

/**
 * Where faults are made and taken back, as JSON over HTTP:
 * `GET /faults`, `POST /faults {fault, owner, forMs}`, `PUT /faults/ID {forMs}`, `DELETE /faults/ID`, `DELETE /faults`.
 * @returns how to close it
 */
export async function startFaultServer(options: FaultServerOptions): Promise<() => Promise<void>> {
  const server = createServer((request, response) => {
    handle(options, request).then(
      ({ status, body }) => reply(response, status, body),
      (error: unknown) => reply(response, 400, { message: error instanceof Error ? error.message : String(error) }),
    );
  });
  // One that a killed process left behind.
  await rm(options.socket, { force: true });
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(options.socket, resolve);
  });
  await chmod(options.socket, 0o600);
  return async () => {
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  };
}

interface Answer {
  readonly status: number;
  readonly body?: unknown;
}

async function handle(options: FaultServerOptions, request: IncomingMessage): Promise<Answer> {
  const { registry, logger } = options;
  const [, collection, id] = (request.url ?? '').split('/');
  if (collection !== 'faults') return { status: 404, body: { message: 'There is only /faults here' } };
  switch (`${request.method} ${id === undefined ? 'all' : 'one'}`) {
    case 'GET all':
      return { status: 200, body: registry.list() };
    case 'POST all': {
      const { fault: given, owner, forMs } = await bodyOf(request);
      const fault = parseFault(given);
      if (!options.kinds.has(fault.kind)) {
        throw new Error(`${options.daemon} has no ${fault.kind} to break: it has ${[...options.kinds].join(', ')}`);
      }
      const made = registry.add(fault, String(owner ?? 'somebody'), durationOf(forMs));
      logger.warn({ event: { kind: 'fault', id: made, fault } }, 'fault begins');
      return { status: 201, body: { id: made } };
    }
    case 'PUT one':
      return { status: registry.renew(id ?? '', durationOf((await bodyOf(request))['forMs'])) ? 200 : 404 };
    case 'DELETE one':
      return { status: registry.clear(id ?? '') ? 200 : 404 };
    case 'DELETE all':
      registry.clearAll();
      return { status: 200 };
    default:
      return { status: 405, body: { message: `${request.method} is not allowed here` } };
  }
}

function durationOf(value: unknown): number {
  if (typeof value === 'number' && value > 0 && value <= FAULT_MS_MAX) return value;
  throw new Error(`"forMs" must be a number up to ${FAULT_MS_MAX}: every fault has an end`);
}

async function bodyOf(request: IncomingMessage): Promise<Readonly<Record<string, unknown>>> {
  const chunks: Buffer[] = [];
  let sizeBytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    sizeBytes += chunk.length;
    if (sizeBytes > BODY_BYTES_MAX) throw new Error(`A request may have ${BODY_BYTES_MAX} bytes`);
    chunks.push(chunk);
  }
  const value: unknown = JSON.parse(Buffer.concat(chunks).toString('utf8'));
  if (typeof value !== 'object' || value === null) throw new Error('The body must be an object');
  return value as Readonly<Record<string, unknown>>;
}

function reply(response: ServerResponse, status: number, body: unknown): void {
  response.writeHead(status, { 'content-type': 'application/json' });
  response.end(body === undefined ? '{}' : JSON.stringify(body));
}
