import type { OutgoingHttpHeaders } from 'node:http';
import type { Logger } from '@wherry/daemon';
import fastify, {
  type FastifyInstance,
  type FastifyReply,
  type FastifyRequest,
  type FastifyServerFactory,
} from 'fastify';
import type { Handle } from '../request/exchange.ts';
import { closeSignal, Http1Request, respond, serveHttp1 } from './http1.ts';
import type { ClientAuthorities } from './peer.ts';
import type { ResponseSender } from './streams.ts';

export interface AppOptions {
  readonly handle: Handle;
  readonly sender: ResponseSender;
  readonly logger: Logger;
  /** Both fields are absent in tests, which use `inject`. */
  readonly authorities?: ClientAuthorities;
  readonly serverFactory?: FastifyServerFactory;
}

/** The endpoints of probes, scrapers and token verifiers. None of them reads a body. */
const ROUTES = [
  ...['/healthz', '/livez', '/readyz'].flatMap((path) => [path, `${path}/*`]),
  '/version',
  '/metrics',
  '/metrics/slis',
  '/.well-known/openid-configuration',
  '/openid/v1/jwks',
];

function noSchemas(): never {
  throw new Error('The routes of the API server can have no schemas');
}

/**
 * The fastify app that receives all HTTP/1.1 requests. Its routes pass the same handler chain as any other request, so
 * they are authenticated, authorized, audited and counted alike.
 */
export function createApp({ handle, sender, logger, authorities, serverFactory }: AppOptions): FastifyInstance {
  // API requests leave fastify before it parses or rejects anything: their errors must be upstream's.
  const bypass = (request: FastifyRequest, reply: FastifyReply): void => {
    reply.hijack();
    serveHttp1(handle, new Http1Request(request.raw, authorities), reply.raw, sender, logger);
  };
  const app = fastify({
    ...(serverFactory && { serverFactory }),
    exposeHeadRoutes: false,
    // Without compilers of its own, fastify loads ajv and fast-json-stringify, which takes 25 ms.
    schemaController: { compilersFactory: { buildValidator: noSchemas, buildSerializer: noSchemas } },
    frameworkErrors: (_error, request, reply) => bypass(request, reply),
  });
  app.addHook('onRequest', (request, reply, next) => (request.is404 ? bypass(request, reply) : next()));

  const serve = async ({ raw }: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> => {
    const request = new Http1Request(raw, authorities);
    const closed = closeSignal(reply.raw, logger);
    const response = await handle(request, closed);
    if (response.kind === 'bytes' && response.body.length < reply.raw.writableHighWaterMark) {
      return reply
        .code(response.status)
        .headers(response.headers as OutgoingHttpHeaders)
        .send(response.body);
    }
    // A large body needs the sender's timeout for clients that stop reading.
    respond(reply.hijack().raw, request, response, closed, sender);
    return reply;
  };
  for (const url of ROUTES) {
    app.get(url, serve);
  }
  return app;
}
