import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describeError, Failure, hasCode } from '@wherry/kubectl/failure';
import { isCheckout, SITE_FOLDER } from '../bundles/programs.ts';
import { ensureSite } from '../bundles/site.ts';
import type { Context } from '../context/context.ts';
import { openBrowser } from '../lab/open-browser.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import { siteServer } from './site-server.ts';

export interface PlaygroundFlags {
  readonly port?: number;
  readonly open?: true;
}

/** A browser stores the progress of the course for each port separately. */
const DEFAULT_PORT = 8470;

/** `wherry playground`: serves the site until interrupted. */
export async function runPlayground(context: Context, { port, open }: PlaygroundFlags): Promise<void> {
  const { root, terminal, signal } = context;
  const folder = isCheckout(root) ? await ensureSite(context, (line) => terminal.err(line)) : join(root, SITE_FOLDER);
  if (!existsSync(folder))
    throw new Failure('Images have no playground. Run this command from the npm package, or from a checkout');
  const listen = (port: number) => siteServer(folder).listen({ host: LOOPBACK, port, signal });
  const origin = await listen(port ?? DEFAULT_PORT).catch((cause: unknown) => {
    if (!hasCode(cause, 'EADDRINUSE', 'EACCES')) throw cause;
    if (port === undefined) return listen(0);
    throw new Failure(`Cannot serve the page on port ${port}; choose another with --port`, { cause });
  });
  terminal.out(`${origin}/`);
  terminal.err(`The playground. The manual is at ${origin}/docs/. Press Ctrl-C to stop.`);
  // Without a browser the link is still of use.
  if (open) await openBrowser(context, `${origin}/`).catch((error: unknown) => terminal.err(describeError(error)));
  if (!signal.aborted) await once(signal, 'abort');
}
