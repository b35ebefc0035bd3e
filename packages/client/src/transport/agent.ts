import { validateHeaderName, validateHeaderValue } from 'node:http';
import type { Socket } from 'node:net';
import type { FaultInjector, TlsClient } from '@wherry/daemon';
import { HEADER_BYTES_MAX } from '@wherry/formats';
import { Agent, buildConnector, type Dispatcher } from 'undici';
import type { ProxyDialer } from './proxy.ts';
import type { Address } from './proxy-rules.ts';
import { connectionError } from './transport.ts';

interface AgentOptions {
  readonly tls: TlsClient;
  readonly proxy?: ProxyDialer | undefined;
  readonly faults: FaultInjector | undefined;
  /** Further requests wait for a free connection, in order. */
  readonly connectionsMax: number;
  readonly connectTimeoutMs: number;
  /** How long the server may take for a response's headers. */
  readonly responseTimeoutMs: number;
  /** How long an unused connection is kept. */
  readonly keepAliveMs: number;
}

/** undici's pool of HTTP/1.1 connections. */
export function createAgent(options: AgentOptions): Agent {
  return new CheckingAgent({
    connections: options.connectionsMax,
    allowH2: false,
    pipelining: 1,
    maxHeaderSize: HEADER_BYTES_MAX,
    headersTimeout: options.responseTimeoutMs,
    bodyTimeout: 0,
    keepAliveTimeout: options.keepAliveMs,
    connect: connectorOf(options),
  });
}

function connectorOf(options: AgentOptions): buildConnector.connector {
  const { tls, proxy, faults, connectTimeoutMs } = options;
  if (proxy !== undefined) {
    return proxyConnector(options, proxy);
  }
  if (faults !== undefined) {
    return faultInjectingConnector(options, faults);
  }
  return tls.connectorOf((own) =>
    buildConnector({
      ...own,
      allowH2: false,
      timeout: connectTimeoutMs,
      keepAlive: true,
      keepAliveInitialDelay: 15_000,
    }),
  );
}

/** undici 8.11 rejects an invalid request too, but its pool then never uses that connection again. */
class CheckingAgent extends Agent {
  override dispatch(request: Dispatcher.DispatchOptions, handler: Dispatcher.DispatchHandler): boolean {
    const { path, headers } = request;
    const refuse = (problem: string): never => {
      throw new Error(`Cannot request ${JSON.stringify(path)}: the path ${problem}`);
    };
    // A request to a proxy has the server's origin before its path.
    if (path[0] !== '/' && !path.startsWith(`${request.origin}/`)) {
      refuse('does not start with a slash');
    }
    if (/[^\x21-\xff]/.test(path)) {
      refuse('has a character that must be percent-encoded');
    }
    for (const [name, value] of Object.entries(headers ?? {})) {
      validateHeaderName(name);
      validateHeaderValue(name, String(value));
    }
    return super.dispatch(request, handler);
  }
}

/** Replaces undici's connector with one whose sockets are subject to injected link faults. */
function faultInjectingConnector(options: AgentOptions, faults: FaultInjector): buildConnector.connector {
  return ({ hostname, port }, done) => {
    const target = { host: hostname, port: Number(port || 443) };
    startTls(options, target, faults.connect(target), done);
  };
}

function proxyConnector(options: AgentOptions, proxy: ProxyDialer): buildConnector.connector {
  return ({ protocol, hostname, port }, done) => {
    const isTls = protocol === 'https:';
    const target = { host: hostname, port: Number(port || (isTls ? 443 : 80)) };
    const opened = !isTls && proxy.isHttp ? proxy.open() : proxy.tunnel(target);
    opened.then(
      (socket) => (isTls ? startTls(options, target, socket, done) : done(null, socket)),
      (error: Error) => done(error, null),
    );
  };
}

function startTls(
  { tls, connectTimeoutMs }: AgentOptions,
  target: Address,
  below: Socket,
  done: buildConnector.Callback,
): void {
  const socket = tls.connect({ ...target, socket: below, ALPNProtocols: ['http/1.1'] });
  socket.setTimeout(connectTimeoutMs, () =>
    socket.destroy(connectionError('ETIMEDOUT', `No connection in ${connectTimeoutMs} ms`)),
  );
  const failed = (error: Error) => done(error, null);
  socket.once('error', failed);
  socket.once('secureConnect', () => {
    socket.off('error', failed);
    socket.setTimeout(0);
    done(null, socket);
  });
}
