import { send } from '@fastify/send';
import { foreignSite } from '@wherry/console';
import { messageOf } from '@wherry/formats';
import fastify, { type FastifyInstance } from 'fastify';

const HEADERS = { 'cache-control': 'no-cache', 'x-content-type-options': 'nosniff' };

/**
 * Serves the files of a folder to this machine's browsers. They hold no secret, so there is no token.
 * @param page gives the HTML in the place of the folder's index.html. If it fails, the browser shows the reason.
 */
export function siteServer(root: string, page?: () => Promise<string>): FastifyInstance {
  return fastify({ forceCloseConnections: true }).get('/*', async (request, reply) => {
    const refusal = foreignSite(request);
    if (refusal !== undefined) {
      return reply.code(403).send(refusal);
    }
    const path = request.url.replace(/\?.*/, '');
    if (page !== undefined && ['/', '/index.html'].includes(path)) {
      reply.headers(HEADERS);
      return page().then(
        (html) => reply.type('text/html; charset=utf-8').send(html),
        (error: unknown) => reply.code(500).type('text/plain; charset=utf-8').send(messageOf(error)),
      );
    }
    // npm gives every file the same time, so a validator could not tell two versions apart.
    const options = { root, etag: false, lastModified: false, cacheControl: false };
    const { statusCode, headers, stream } = await send(request.raw, path, options);
    return reply
      .code(statusCode)
      .headers({ ...headers, ...HEADERS })
      .send(stream);
  });
}
