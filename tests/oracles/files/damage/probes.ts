// The questions that several setups ask. Each request has a connection of its own.
import { request } from 'node:https';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { TLSSocket } from 'node:tls';
import { until } from '../daemons.ts';
import type { Mock } from '../mock.ts';
import type { Probe } from '../subject.ts';
import { issue, ofProxies, type Pair, trusted } from './file.ts';

const NO_REQUEST = 'no request';
const CLOSING_MS = 1_000;

export const admin = issue({ name: 'admin', group: 'system:masters' }, trusted);

/** The request of an authenticating proxy for an administrator. */
export const throughProxy: Question = {
  pair: issue({ name: 'front-proxy-client' }, ofProxies),
  headers: { 'x-remote-user': 'admin', 'x-remote-group': 'system:masters' },
};

export const proxyHeaderFlags = [
  '--requestheader-allowed-names=front-proxy-client',
  '--requestheader-username-headers=X-Remote-User',
  '--requestheader-group-headers=X-Remote-Group',
];

export interface Question {
  readonly pair?: Pair;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: object;
  /** By default GET, or POST with a body. */
  readonly method?: string;
}

export interface Reply {
  /** 0 if there was no response. */
  readonly code: number;
  readonly text: string;
  /** The common name of the server's certificate, without the time that a self-signed one has. */
  readonly server: string;
}

export function ask(port: number, path: string, { pair, headers, body, method }: Question = {}): Promise<Reply> {
  return new Promise((resolve) => {
    const options = {
      ...pair,
      host: '127.0.0.1',
      // The official kubelet presents a reloaded certificate only to a client that sends a name.
      servername: 'localhost',
      port,
      path,
      method: method ?? (body === undefined ? 'GET' : 'POST'),
      headers: { 'content-type': 'application/json', ...headers },
      agent: false,
      rejectUnauthorized: false,
    };
    const noResponse = (error: Error) => resolve({ code: 0, text: error.message, server: 'none' });
    const sent = request(options, (response) => {
      const name = String((response.socket as TLSSocket).getPeerCertificate().subject?.CN);
      const server = ['first', 'second'].includes(name) ? name : 'self-signed';
      text(response).then((whole) => resolve({ code: response.statusCode ?? 0, text: whole, server }), noResponse);
    });
    sent.on('error', noResponse);
    sent.end(body && JSON.stringify(body));
  });
}

/** Whether the daemon has called this path of the mock, or has left a connection without a request. */
export function hasTried(mock: Mock, path: string): boolean {
  return mock.wasLeft() || mock.calls.some((call) => call.path.startsWith(path));
}

export function credentialsSeen(mock: Mock, path: string): string {
  return mock.calls.findLast((call) => call.path.startsWith(path))?.credentials ?? NO_REQUEST;
}

/** The credentials of a daemon that calls the mock by itself, on its open connection and on a new one. */
export async function clientProbe(mock: Mock, path: string, signal: AbortSignal): Promise<Probe> {
  const next = async (): Promise<string> => {
    mock.forget();
    await until(() => signal.aborted || hasTried(mock, path));
    return credentialsSeen(mock, path);
  };
  const before = await next();
  mock.disconnect();
  let after = await next();
  // client-go closes all its connections when it finds a new certificate, also the one that is just opening.
  if (after === NO_REQUEST) {
    await sleep(CLOSING_MS);
  }
  if (after === NO_REQUEST) {
    after = await next();
  }
  return { 'the server sees': before, 'after a reconnect': after };
}

export function listens(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1', () => {
      socket.destroy();
      resolve(true);
    });
    socket.on('error', () => resolve(false));
  });
}
