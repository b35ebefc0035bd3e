import { randomBytes } from 'node:crypto';
import type { guardedServer } from '@wherry/console';
import { Failure, hasCode } from '@wherry/kubectl/failure';
import type { Context } from '../context/context.ts';

/**
 * Serves a page on loopback, under a new token, until the signal aborts.
 * @param port 0 for a free one
 * @returns the page's link
 */
export async function servePage(
  { signal }: Context,
  port: number,
  create: (token: string) => ReturnType<typeof guardedServer>,
): Promise<string> {
  const token = randomBytes(16).toString('hex');
  const origin = await create(token)
    .listen({ host: '127.0.0.1', port, signal })
    .catch((cause: unknown) => {
      if (!hasCode(cause, 'EADDRINUSE', 'EACCES')) {
        throw cause;
      }
      throw new Failure(`Cannot serve the page on port ${port}; choose another with --port`, { cause });
    });
  return `${origin}/${token}/`;
}
