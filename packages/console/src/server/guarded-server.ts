import { createHash, timingSafeEqual } from 'node:crypto';
import { messageOf } from '@wherry/formats';
import fastify, { type FastifyInstance, type FastifyReply, type FastifyRequest } from 'fastify';

const BODY_BYTES_MAX = 16 << 10;
/**
 * Any port matches, so a forwarded one works. Another host name means that a foreign site points its DNS at loopback.
 */
const LOOPBACK_HOST = /^(127\.0\.0\.1|localhost|\[::1\])(:\d+)?$/;
const BASE_POLICY = "default-src 'none'; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

const headers = {
  'content-security-policy': `${BASE_POLICY}; script-src 'self'; style-src 'self'; connect-src 'self'`,
  'cache-control': 'no-store',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
  'cross-origin-resource-policy': 'same-origin',
};

const sha256 = (text: string): Buffer => createHash('sha256').update(text).digest();

/**
 * A server for a page with an administrator's rights. Its routes are below `/<token>/`, so the page's relative URLs
 * carry the token. A cookie would also be sent to every other port of this host.
 * @param withoutToken the status for a request that lacks the token
 */
export function guardedServer(
  token: string,
  routes: (app: FastifyInstance) => void,
  withoutToken: 403 | 404 = 403,
): FastifyInstance {
  const app = fastify({ bodyLimit: BODY_BYTES_MAX, forceCloseConnections: true });
  // A form of another site can send text, but not JSON.
  app.removeContentTypeParser('text/plain');
  app.addHook('onRequest', async (request, reply) => {
    reply.headers(headers);
    const message = foreignSite(request);
    if (message !== undefined) {
      return reply.code(403).send({ message });
    }
    if (!timingSafeEqual(sha256(request.url.split(/[/?]/)[1] ?? ''), sha256(token))) {
      return reply.code(withoutToken).send({ message: 'Open the whole link that wherry printed: it has a token.' });
    }
    return request.url === `/${token}` ? reply.redirect(`/${token}/`) : undefined;
  });
  app.setErrorHandler((error: { readonly statusCode?: number }, _, reply) =>
    reply.code(error.statusCode ?? 500).send({ message: messageOf(error) }),
  );
  app.register(async (scope) => routes(scope), { prefix: `/${token}` });
  return app;
}

/** Why a request must be refused, if it comes from another site's page. */
export function foreignSite({ headers: { host = '', origin } }: FastifyRequest): string | undefined {
  if (!LOOPBACK_HOST.test(host)) {
    return 'This page is served only as 127.0.0.1 or localhost.';
  }
  return origin === undefined || origin === `http://${host}` ? undefined : 'Requests from other sites are refused.';
}

/**
 * Sends a page of the lab, whose scripts and style are inline. Only those scripts may run.
 * @param directive one more for the policy
 */
export function sendLabPage(reply: FastifyReply, html: string, directive: string): FastifyReply {
  const scripts = [...html.matchAll(/<script>(.*?)<\/script>/gs)];
  const hashes = scripts.map(([, script = '']) => `'sha256-${sha256(script).toString('base64')}'`).join(' ');
  const policy = `${BASE_POLICY}; script-src ${hashes}; style-src 'unsafe-inline'; ${directive}`;
  return reply.header('content-security-policy', policy).type('text/html; charset=utf-8').send(html);
}
