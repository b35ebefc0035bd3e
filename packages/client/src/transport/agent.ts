import { connect } from 'node:tls';
import type { FaultInjector } from '@wherry/daemon';
import { Agent, type buildConnector } from 'undici';
import type { TlsOptions } from './shared-connections.ts';
import { connectionError } from './transport.ts';

interface AgentOptions {
  readonly tls: TlsOptions;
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
  const { tls, faults, connectTimeoutMs } = options;
  return new Agent({
    connections: options.connectionsMax,
    allowH2: false,
    pipelining: 1,
    headersTimeout: options.responseTimeoutMs,
    bodyTimeout: 0,
    keepAliveTimeout: options.keepAliveMs,
    connect:
      faults === undefined
        ? { ...tls, timeout: connectTimeoutMs, keepAlive: true, keepAliveInitialDelay: 15_000 }
        : faultInjectingConnector(options, faults),
  });
}

/** Replaces undici's connector with one whose sockets are subject to injected link faults. */
function faultInjectingConnector(
  { tls, connectTimeoutMs }: AgentOptions,
  faults: FaultInjector,
): buildConnector.connector {
  return ({ hostname, port }, done) => {
    const target = { host: hostname, port: Number(port || 443) };
    const socket = connect({ ...tls, ...target, socket: faults.connect(target), ALPNProtocols: ['http/1.1'] });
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
  };
}
