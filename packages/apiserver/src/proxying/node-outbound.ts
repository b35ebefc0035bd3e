import dns from 'node:dns';
import { type Clock, TlsClient } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import { connectInTime, Dialer } from './dialer.ts';
import { DialingAgent } from './dialing-agent.ts';
import type { Connections, Outbound } from './outbound.ts';
import { PodTunnels, type TunnelOptions } from './pod-tunnel.ts';
import { rewritePage } from './rewrite-page.ts';
import { sendRequest } from './send-request.ts';
import { spdyTranslation } from './spdy-translation.ts';
import { upgradeTo } from './upgrade.ts';

/** @param tunnels undefined when this server can reach pod IPs directly */
export function nodeOutbound(clock: Clock, tunnels?: TunnelOptions): Outbound {
  const dialer = new Dialer(tunnels && new PodTunnels(tunnels));
  const upgradeWith =
    (tls: TlsClient | undefined): Connections['upgrade'] =>
    (request, target, onFailure) => {
      const translation = target.stream && spdyTranslation(request, target.stream, target.path);
      return upgradeTo(request, { ...target, tls, translation }, dialer, clock, onFailure);
    };
  return {
    pooled(settings, limits) {
      const tls = new TlsClient(settings);
      const agent = new DialingAgent(dialer, tls, limits);
      return {
        send: (request) => sendRequest('https', request, { agent }),
        upgrade: upgradeWith(tls),
        close: () => agent.destroy(),
      };
    },
    unpooled(isSecure) {
      const tls = isSecure ? new TlsClient({ insecureSkipTlsVerify: true }) : undefined;
      return {
        send(request) {
          const headers = { ...request.headers, host: formatHostPort(request.host, request.port) };
          const createConnection = () => connectInTime(request, tls, dialer, clock);
          return sendRequest(isSecure ? 'https' : 'http', { ...request, headers }, { createConnection });
        },
        upgrade: upgradeWith(tls),
        close: () => undefined,
      };
    },
    lookUp,
    rewritePage,
  };
}

/** Uses `dns.lookup`, as sockets do. The daemon replaces that with one that shares slow queries. */
function lookUp(hostname: string): Promise<readonly string[]> {
  return new Promise((resolve, reject) => {
    dns.lookup(hostname, { all: true }, (error, found) => {
      if (error) {
        reject(error);
      } else {
        resolve(found.map(({ address }) => address));
      }
    });
  });
}
