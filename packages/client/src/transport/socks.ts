// The client's side of SOCKS5 (RFC 1928), with the login of RFC 1929.
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { parseIp } from '@wherry/formats';
import type { Address } from './proxy-rules.ts';
import { connectionError } from './transport.ts';

const VERSION = 5;
const LOGIN_VERSION = 1;
const NO_LOGIN = 0;
const PASSWORD = 2;
const CONNECT = 1;
const IPV4 = 1;
const NAME = 3;
const IPV6 = 4;
const PORT_BYTES = 2;
const TEXT_BYTES_MAX = 255;
/** By the code of the reply. */
const replies = [
  'succeeded',
  'general SOCKS server failure',
  'connection not allowed by ruleset',
  'network unreachable',
  'host unreachable',
  'connection refused',
  'TTL expired',
  'command not supported',
  'address type not supported',
];

export interface Credentials {
  readonly user: string;
  readonly password: string;
}

/** Resolves once the socket leads to the target. */
export async function socksConnect(socket: Socket, { host, port }: Address, credentials?: Credentials): Promise<void> {
  const methods = credentials === undefined ? [NO_LOGIN] : [NO_LOGIN, PASSWORD];
  socket.write(Buffer.of(VERSION, methods.length, ...methods));
  const [version, method] = await read(socket, 2);
  if (version !== VERSION) throw new Error(`unexpected protocol version ${version}`);
  if (method === PASSWORD && credentials !== undefined) {
    socket.write(Buffer.of(LOGIN_VERSION, ...withLength(credentials.user), ...withLength(credentials.password)));
    const [, status] = await read(socket, 2);
    if (status !== 0) throw new Error('username/password authentication failed');
  } else if (method !== NO_LOGIN) throw new Error('no acceptable authentication methods');

  const ip = parseIp(host);
  const address = ip === undefined ? [NAME, ...withLength(host)] : [ip.length === 4 ? IPV4 : IPV6, ...ip];
  socket.write(Buffer.of(VERSION, CONNECT, 0, ...address, port >> 8, port & 0xff));
  const [, reply = 0, , type] = await read(socket, 4);
  if (reply !== 0) throw new Error(replies[reply] ?? `unknown code: ${reply}`);
  // The reply ends with the proxy's own address, which is of no use here.
  const ipBytes = type === IPV4 ? 4 : 16;
  const addressBytes = type === NAME ? (await read(socket, 1)).readUInt8() : ipBytes;
  await read(socket, addressBytes + PORT_BYTES);
}

function withLength(text: string): readonly number[] {
  const bytes = Buffer.from(text);
  if (bytes.length > TEXT_BYTES_MAX) throw new Error(`a name or password has more than ${TEXT_BYTES_MAX} bytes`);
  return [bytes.length, ...bytes];
}

/** Byte by byte, so that a reply in pieces is awaited and nothing after it is consumed. */
async function read(socket: Socket, sizeBytes: number): Promise<Buffer> {
  const bytes: number[] = [];
  while (bytes.length < sizeBytes) {
    const next = socket.read(1) as Buffer | null;
    if (next !== null) bytes.push(...next);
    else if (socket.readable) await nextEvent(socket);
    else throw connectionError('ECONNRESET', 'the proxy closed the connection');
  }
  return Buffer.from(bytes);
}

async function nextEvent(socket: Socket): Promise<void> {
  const done = new AbortController();
  try {
    await Promise.race(['readable', 'close'].map((event) => once(socket, event, { signal: done.signal })));
  } finally {
    done.abort();
  }
}
