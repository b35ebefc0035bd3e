import { constants, type IncomingHttpHeaders, performServerHandshake, type ServerHttp2Stream } from 'node:http2';
import type { Duplex } from 'node:stream';
import { type Clock, closeOnReset, type Logger } from '@wherry/daemon';
import type { CallMetrics } from '../../diagnostics/call-metrics.ts';
import { GRPC_CALLS_MAX } from '../../schema/limits.ts';
import type { Page, Pages } from '../../service/page.ts';
import { type ConnectionState, GrpcCall } from './call.ts';
import type { GrpcMethod } from './method.ts';
import { PingPolicy } from './ping-policy.ts';
import type { ServiceParts } from './service-parts.ts';
import { grpcCodes, toGrpcStatus } from './status.ts';
import { lacksLeader } from './watch-service.ts';

export interface GrpcServerParts extends Pick<ServiceParts, 'replica'> {
  readonly methods: ReadonlyMap<string, GrpcMethod>;
  readonly messageBytesMax: number;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly onRequest: () => void;
  readonly calls?: CallMetrics | undefined;
  readonly pages: Pages;
}

/** Receive windows of a call and of the connection. */
const CALL_WINDOW_BYTES = 1 << 20;
const CONNECTION_WINDOW_BYTES = 8 << 20;
const HEADER_LIST_BYTES_MAX = 64 << 10;

const sessionOptions = {
  settings: {
    maxConcurrentStreams: GRPC_CALLS_MAX,
    initialWindowSize: CALL_WINDOW_BYTES,
    maxHeaderListSize: HEADER_LIST_BYTES_MAX,
  },
  // Megabytes of unsent responses at which new calls are refused. One large list exceeds Node's default.
  maxSessionMemory: 1024,
  // A client that cancels more calls at once, or in each second, is disconnected (the rapid reset attack).
  streamResetBurst: 1000,
  streamResetRate: 100,
};

/** Serves etcd's gRPC API on one connection. */
export function serveGrpc(socket: Duplex, parts: GrpcServerParts): { goAway(): void } {
  const onError = (error: Error) => parts.logger.debug({ err: error }, 'gRPC connection failed');
  const connection: ConnectionState = { pings: new PingPolicy(parts.clock), heldBytes: 0 };
  const streams = new Set<ServerHttp2Stream>();
  const session = performServerHandshake(socket, sessionOptions);
  closeOnReset(session);
  session.setLocalWindowSize(CONNECTION_WINDOW_BYTES);
  session.on('error', onError);
  session.on('stream', (stream, headers) => {
    streams.add(stream);
    stream.on('close', () => streams.delete(stream));
    stream.on('error', onError);
    serveStream(stream, headers, connection, parts);
  });
  session.on('ping', () => {
    // A large response leaves window by window, and the client pings after each.
    if ([...streams].some((stream) => stream.writableLength > 0)) {
      connection.pings.dataSent();
    }
    if (session.destroyed || connection.pings.allows(streams.size > 0)) {
      return;
    }
    // gRPC's clients ping less often after this text.
    session.goaway(constants.NGHTTP2_ENHANCE_YOUR_CALM, 0, Buffer.from('too_many_pings'));
    session.destroy(new Error('too_many_pings'), constants.NGHTTP2_ENHANCE_YOUR_CALM);
  });
  return { goAway: () => session.close() };
}

function serveStream(
  stream: ServerHttp2Stream,
  headers: IncomingHttpHeaders,
  connection: ConnectionState,
  parts: GrpcServerParts,
): void {
  parts.onRequest();
  const verb = headers[':method'];
  const path = headers[':path'] ?? '';
  if (verb !== 'POST' || !/^application\/grpc($|[+;])/.test(headers['content-type'] ?? '')) {
    if (verb === 'GET') {
      void sendPage(stream, parts.pages(path));
    } else {
      stream.respond({ ':status': verb === 'POST' ? 415 : 405 }, { endStream: true });
    }
    return;
  }
  const method = parts.methods.get(path);
  const call = new GrpcCall(stream, headers, connection, parts.logger, method && parts.calls?.begin(path));
  const encoding = headers['grpc-encoding'] ?? 'identity';
  if (encoding !== 'identity') {
    call.finish({ code: grpcCodes.unimplemented, message: `grpc: no decompressor for "${encoding}"` });
  } else if (method === undefined) {
    call.finish({ code: grpcCodes.unimplemented, message: unknownPath(path, parts) });
  } else if (lacksLeader(call, parts)) {
    call.finish(toGrpcStatus({ refused: 'noLeader' }));
  } else {
    call.serve(method(call), parts.clock, parts.messageBytesMax);
  }
}

async function sendPage(stream: ServerHttp2Stream, page: Promise<Page>): Promise<void> {
  const { status, type, headers, body } = await page;
  if (stream.closed || stream.destroyed) {
    return;
  }
  stream.respond({ ...headers, ':status': status, 'content-type': type });
  stream.end(body);
}

function unknownPath(path: string, { methods }: GrpcServerParts): string {
  const [, service = '', method = ''] = path.split('/');
  const known = [...methods.keys()].some((each) => each.startsWith(`/${service}/`));
  return known ? `unknown method ${method} for service ${service}` : `unknown service ${service}`;
}
