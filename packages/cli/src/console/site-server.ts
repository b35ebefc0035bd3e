import { send } from '@fastify/send';
import { foreignSite } from '@wherry/console';
import fastify, { type FastifyInstance } from 'fastify';

/** Serves the files of a folder to this machine's browsers. They hold no secret, so there is no token. */
export function siteServer(root: string): FastifyInstance {
  return fastify({ forceCloseConnections: true }).get('/*', async (request, reply) => {
    const refusal = foreignSite(request);
    if (refusal !== undefined) return reply.code(403).send(refusal);
    // npm gives every file the same time, so a validator could not tell two versions apart.
    const options = { root, etag: false, lastModified: false, cacheControl: false };
    const { statusCode, headers, stream } = await send(request.raw, request.url.replace(/\?.*/, ''), options);
    return reply
      .code(statusCode)
      .headers({ ...headers, 'cache-control': 'no-cache', 'x-content-type-options': 'nosniff' })
      .send(stream);
  });
}
