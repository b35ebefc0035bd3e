import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { messageOf } from '@wherry/formats';
import type { Logger } from '../logging/logger.ts';
import { listenOnPrivateSocket } from '../ops/private-socket.ts';
import { readAtMost } from '../streams/read-at-most.ts';
import { FAULT_MS_MAX, type FaultKind, parseFault } from './fault.ts';
import type { FaultRegistry } from './fault-registry.ts';

const BODY_BYTES_MAX = 64 << 10;

export interface FaultServerOptions {
  /** Path of the Unix socket. Its mode is 0600, so only the daemon's user can inject faults. */
  readonly socket: string;
  readonly registry: FaultRegistry;
  /** The fault kinds that this daemon supports; others are rejected. */
  readonly kinds: ReadonlySet<FaultKind>;
  readonly daemon: string;
  readonly logger: Logger;
}

/**
 * Serves the fault injection API, JSON over HTTP: `GET /faults`, `POST /faults {fault, owner, forMs}`, `PUT /faults/ID
 * {forMs}`, `DELETE /faults/ID`, `DELETE /faults`. `POST /refresh` makes the daemon read its cluster's record again.
 * @returns a function that closes the server
 */
export async function startFaultServer(options: FaultServerOptions): Promise<() => Promise<void>> {
  const server = createServer((request, response) => {
    handle(options, request).then(
      ({ status, body }) => reply(response, status, body),
      (error: unknown) => reply(response, 400, { message: messageOf(error) }),
    );
  });
  return await listenOnPrivateSocket(server, options.socket);
}

interface Reply {
  readonly status: number;
  readonly body?: unknown;
}

async function handle(options: FaultServerOptions, request: IncomingMessage): Promise<Reply> {
  const { registry, logger } = options;
  const [, collection, id] = (request.url ?? '').split('/');
  if (collection === 'refresh' && request.method === 'POST') {
    registry.refresh();
    return { status: 200 };
  }
  if (collection !== 'faults') {
    return { status: 404, body: { message: 'There is only /faults here' } };
  }
  switch (`${request.method} ${id === undefined ? 'all' : 'one'}`) {
    case 'GET all':
      return { status: 200, body: registry.list() };
    case 'POST all': {
      const { fault: spec, owner, forMs } = await readBody(request);
      const fault = parseFault(spec);
      if (!options.kinds.has(fault.kind)) {
        throw new Error(`${options.daemon} has no ${fault.kind} to break: it has ${[...options.kinds].join(', ')}`);
      }
      const faultId = registry.add(fault, String(owner ?? 'unknown'), parseForMs(forMs));
      logger.warn({ event: { kind: 'fault', id: faultId, fault } }, 'fault begins');
      return { status: 201, body: { id: faultId } };
    }
    case 'PUT one':
      return { status: registry.renew(id ?? '', parseForMs((await readBody(request))['forMs'])) ? 200 : 404 };
    case 'DELETE one':
      return { status: registry.clear(id ?? '') ? 200 : 404 };
    case 'DELETE all':
      registry.clearAll();
      return { status: 200 };
    default:
      return { status: 405, body: { message: `${request.method} is not allowed here` } };
  }
}

function parseForMs(value: unknown): number {
  if (typeof value === 'number' && value > 0 && value <= FAULT_MS_MAX) {
    return value;
  }
  throw new Error(`"forMs" must be a number up to ${FAULT_MS_MAX}: every fault has an end`);
}

async function readBody(request: IncomingMessage): Promise<Readonly<Record<string, unknown>>> {
  const body = await readAtMost(request, BODY_BYTES_MAX, `A request may have ${BODY_BYTES_MAX} bytes`);
  const value: unknown = JSON.parse(body.toString('utf8'));
  if (typeof value !== 'object' || value === null) {
    throw new Error('The body must be an object');
  }
  return value as Readonly<Record<string, unknown>>;
}

function reply(response: ServerResponse, status: number, body: unknown): void {
  response.writeHead(status, { 'content-type': 'application/json' });
  response.end(body === undefined ? '{}' : JSON.stringify(body));
}
