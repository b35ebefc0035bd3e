import type { Duplex } from 'node:stream';
import type { Clock, Logger } from '@wherry/daemon';
import type { Page, Pages } from '../../service/pages.ts';
import { Connection } from '../http2/connection.ts';
import { encodeHeaders } from '../http2/hpack.ts';
import type { Stream } from '../http2/stream.ts';
import { GrpcCall } from './call.ts';
import type { GrpcMethod } from './method.ts';
import { PingPolicy } from './ping-policy.ts';
import type { ServiceParts } from './service-parts.ts';
import { grpcCodes, toGrpcStatus } from './status.ts';
import { lacksLeader } from './watch-service.ts';

export interface GrpcServerParts extends Pick<ServiceParts, 'replica'> {
  readonly methods: ReadonlyMap<string, GrpcMethod>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly onRequest: () => void;
  readonly pages: Pages;
}

const NOT_GRPC = encodeHeaders([[':status', '415']]);
const NO_TRAILERS = encodeHeaders([]);
const NOT_POST = encodeHeaders([[':status', '405']]);

/** Serves etcd's gRPC API on one connection. */
export function serveGrpc(socket: Duplex, parts: GrpcServerParts): void {
  const { logger, clock } = parts;
  const pings = new PingPolicy(clock);
  const onSent = () => pings.dataSent();
  new Connection(socket, {
    onStream: (stream) => serveCall(stream, parts, onSent),
    onPing: (busy) => pings.allows(busy),
    onError: (error) => logger.debug({ err: error }, 'gRPC connection failed'),
    nowMs: () => clock.monotonicMs(),
  });
}

function serveCall(stream: Stream, parts: GrpcServerParts, onSent: () => void): void {
  parts.onRequest();
  const { headers } = stream;
  const verb = headers.get(':method');
  const path = headers.get(':path') ?? '';
  if (verb !== 'POST' || !/^application\/grpc($|[+;])/.test(headers.get('content-type') ?? '')) {
    if (verb === 'GET') void sendPage(stream, parts.pages(path));
    else stream.sendHeaders(verb === 'POST' ? NOT_GRPC : NOT_POST, true);
    return;
  }
  const call = new GrpcCall(stream, parts.logger, onSent);
  const encoding = headers.get('grpc-encoding') ?? 'identity';
  const method = parts.methods.get(path);
  if (encoding !== 'identity') {
    call.finish({ code: grpcCodes.unimplemented, message: `grpc: no decompressor for "${encoding}"` });
  } else if (method === undefined) call.finish({ code: grpcCodes.unimplemented, message: unknownPath(path, parts) });
  else if (lacksLeader(call, parts)) call.finish(toGrpcStatus({ refused: 'noLeader' }));
  else call.serve(method(call), parts.clock);
}

async function sendPage(stream: Stream, page: Promise<Page>): Promise<void> {
  const { status, type, body } = await page;
  stream.sendHeaders(
    encodeHeaders([
      [':status', String(status)],
      ['content-type', type],
    ]),
    false,
  );
  stream.sendData(Buffer.from(body));
  stream.sendTrailers(NO_TRAILERS);
}

function unknownPath(path: string, { methods }: GrpcServerParts): string {
  const [, service = '', method = ''] = path.split('/');
  const known = [...methods.keys()].some((each) => each.startsWith(`/${service}/`));
  return known ? `unknown method ${method} for service ${service}` : `unknown service ${service}`;
}
