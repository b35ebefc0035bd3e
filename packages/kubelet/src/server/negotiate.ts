// Negotiates a streaming request's transport (WebSocket or SPDY/3.1) and its subprotocol.
import type { IncomingMessage } from 'node:http';
import { commandChannelProtocols } from './command-channels.ts';
import { commandSpdyProtocols } from './command-spdy.ts';
import { HttpError } from './http-error.ts';
import { portForwardChannelProtocols } from './port-forward.ts';
import { PORT_FORWARD_PROTOCOL, tunnelledPortForwardProtocol } from './port-forward-spdy.ts';

export type StreamKind = 'exec' | 'attach' | 'portForward';
export type UpgradeTo = 'websocket' | 'spdy';

/** Returns the protocols in order of preference. */
export function protocolsOf(kind: StreamKind, upgrade: UpgradeTo): readonly string[] {
  if (kind === 'portForward') {
    return upgrade === 'spdy'
      ? [PORT_FORWARD_PROTOCOL]
      : [tunnelledPortForwardProtocol, ...portForwardChannelProtocols];
  }
  return upgrade === 'spdy' ? commandSpdyProtocols : commandChannelProtocols;
}

function listOf(header: string | readonly string[] | undefined): readonly string[] {
  const text = typeof header === 'string' ? header : (header ?? []).join(',');
  return text
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '');
}

/** @throws HttpError when client and server share no protocol */
export function negotiate(
  { headers }: IncomingMessage,
  kind: StreamKind,
): { readonly upgrade: UpgradeTo; readonly protocol: string } {
  const requested = headers.upgrade?.toLowerCase();
  if (requested !== 'websocket' && requested !== 'spdy/3.1') {
    throw new HttpError(400, `unable to upgrade: unknown protocol "${headers.upgrade ?? ''}"`);
  }
  const upgrade = requested === 'websocket' ? requested : 'spdy';
  const offered = listOf(
    upgrade === 'websocket' ? headers['sec-websocket-protocol'] : headers['x-stream-protocol-version'],
  );
  const known = protocolsOf(kind, upgrade);
  const protocol = known.find((name) => (name === '' ? offered.length === 0 : offered.includes(name)));
  if (protocol === undefined) {
    const client = offered.join(' ');
    const server = known.filter((name) => name !== '').join(' ');
    throw new HttpError(
      upgrade === 'websocket' ? 400 : 403,
      `unable to negotiate protocol: client supports [${client}], server accepts [${server}]`,
    );
  }
  return { upgrade, protocol };
}
