// Upstream: k8s.io/kubectl/pkg/proxy/proxy_server.go.
import { once } from 'node:events';
import {
  type ClientRequest,
  createServer,
  request as httpRequest,
  type IncomingMessage,
  ServerResponse,
} from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import { posix } from 'node:path';
import { unescape as percentDecode } from 'node:querystring';
import { pipeline } from 'node:stream';
import { httpAgent } from '@wherry/client';
import { HEADER_BYTES_MAX, messageOf, responseHead, withLengthLast } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { CommandError } from '../../errors/command-error.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { ProxyFlags } from './command.ts';

export function proxy(context: Context, flags: ProxyFlags): Promise<void> {
  const accepts = requestFilter(flags);
  if (!/^\d+$/.test(flags.port) || Number(flags.port) > 65_535) {
    throw new CommandError(`invalid port "${flags.port}"`);
  }
  if (flags.disableFilter === true && flags.unixSocket === undefined) {
    context.terminal.err('Warning: without the filter, any web page that you open can use your credentials');
  }
  const prefix = posix.join('/', flags.apiPrefix, '/');
  return withSession(context, flags, async (session) => {
    const serve = (request: IncomingMessage, response: ServerResponse, head?: Buffer): void => {
      const { url = '' } = request;
      const path = prefix.startsWith('/api') ? url : url.slice(prefix.length - 1);
      const fail = (error: unknown): void => refuse(response, 502, messageOf(error));
      if (!url.startsWith(prefix)) {
        refuse(response, 404, '404 page not found');
      } else if (!accepts(request, path)) {
        refuse(response, 403, 'Forbidden');
      } else {
        forward(session, request, path, response, head).catch(fail);
      }
    };
    const sockets = new Set<Socket>();
    const server = createServer({ requestTimeout: 0, maxHeaderSize: HEADER_BYTES_MAX }, serve)
      .on('connection', (socket) => sockets.add(socket.once('close', () => sockets.delete(socket))))
      .on('upgrade', (request, _, head) => {
        const { socket } = request;
        const response = new ServerResponse(request).on('finish', () => socket.end());
        response.shouldKeepAlive = false;
        response.assignSocket(socket.on('error', () => socket.destroy()));
        serve(request, response, head);
      });
    // Whoever can connect has the user's credentials, so a Unix socket is the user's alone.
    const umask = process.umask(0o077);
    server.listen(
      flags.unixSocket === undefined ? { port: Number(flags.port), host: flags.address } : { path: flags.unixSocket },
    );
    process.umask(umask);
    await once(server, 'listening').catch((cause: unknown) => {
      throw new CommandError(messageOf(cause), { cause });
    });
    const { address, port, family } = server.address() as AddressInfo;
    context.terminal.out(
      `Starting to serve on ${flags.unixSocket ?? `${family === 'IPv6' ? `[${address}]` : address}:${port}`}`,
    );
    if (!context.signal.aborted) {
      await once(context.signal, 'abort');
    }
    server.close();
    for (const socket of sockets) {
      socket.destroy();
    }
  });
}

/** The Host header is checked against DNS rebinding. A path must pass both as it is and with `..` and `//` resolved. */
function requestFilter(flags: ProxyFlags): (request: IncomingMessage, path: string) => boolean {
  const matcher = (patterns: string) => {
    try {
      const all = patterns.split(',').map((pattern) => new RegExp(pattern, 's'));
      return (text: string) => all.some((pattern) => pattern.test(text));
    } catch (cause) {
      throw new CommandError(messageOf(cause), { cause });
    }
  };
  const acceptsHost = matcher(flags.acceptHosts);
  const acceptsPath = matcher(flags.acceptPaths);
  const rejectsPath = matcher(flags.rejectPaths);
  const rejectsMethod = matcher(flags.rejectMethods);
  return ({ headers, method = '' }, target) => {
    if (flags.disableFilter === true) {
      return true;
    }
    const path = percentDecode(target.split('?')[0] ?? '');
    const isAllowed = [path, posix.normalize(path)].every((form) => acceptsPath(form) && !rejectsPath(form));
    return isAllowed && !rejectsMethod(method) && acceptsHost((headers.host ?? '').replace(/:\d+$/, ''));
  };
}

function refuse(response: ServerResponse, status: number, text: string): void {
  if (response.headersSent) {
    response.destroy();
  } else {
    response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' }).end(`${text}\n`);
  }
}

/** @param head of an upgrade: the bytes after the request's headers */
async function forward(
  session: Session,
  request: IncomingMessage,
  path: string,
  response: ServerResponse,
  head?: Buffer,
): Promise<void> {
  const connection = await session.authenticate();
  const { server, token } = connection;
  const isTls = server.startsWith('https:');
  const { host: _, ...headers } = request.headersDistinct;
  const authorization = token === undefined ? {} : { authorization: `Bearer ${token}` };
  const upstream: ClientRequest = (isTls ? httpsRequest : httpRequest)(server, {
    method: request.method,
    agent: httpAgent(connection),
    path: new URL(server).pathname.replace(/\/$/, '') + path,
    headers: withLengthLast({ ...authorization, ...headers, ...session.headers }),
    maxHeaderSize: HEADER_BYTES_MAX,
  });
  upstream.on('error', (error) => refuse(response, 502, error.message));
  upstream.on('response', (answer) => {
    // `flushHeaders` would encode the bytes of the headers as UTF-8.
    response.writeHead(answer.statusCode ?? 502, withLengthLast(answer.headersDistinct)).write('', 'latin1');
    // On an error, pipeline destroys both streams, which tells the peer.
    pipeline(answer, response, () => {});
  });
  upstream.on('upgrade', (answer, socket, answerHead) => {
    request.socket.write(responseHead(`101 ${answer.statusMessage}`, answer.rawHeaders));
    socket.unshift(answerHead);
    if (head !== undefined) {
      socket.write(head);
    }
    pipeline(request.socket, socket, request.socket, () => {});
  });
  response.on('close', () => upstream.destroy());
  if (head === undefined) {
    request.pipe(upstream);
  } else {
    upstream.end();
  }
}
