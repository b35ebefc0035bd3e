import { once } from 'node:events';
import type { Context } from '@wherry/clusters/home';
import { openBrowser } from '@wherry/clusters/lab';
import { describeError, Failure, hasCode } from '@wherry/kubectl/failure';
import { LOOPBACK } from '../specs/addresses.ts';
import { readCourse } from './read-course.ts';
import { coursePage, siteFolder } from './site-folder.ts';
import { siteServer } from './site-server.ts';

export interface PlaygroundFlags {
  readonly port?: number;
  readonly open?: true;
}

/** A browser stores the progress of the course for each port separately. */
const DEFAULT_PORT = 8470;

/**
 * `wherry playground`: serves the site until interrupted.
 * @param folder a teacher's course, which is read again for each request of the page
 */
export async function runPlayground(
  context: Context,
  folder: string | undefined,
  { port, open }: PlaygroundFlags,
): Promise<void> {
  const { terminal, signal } = context;
  if (folder !== undefined) {
    await readCourse(context, folder);
  }
  const site = await siteFolder(context);
  const readPage = async (course: string): Promise<string> => {
    try {
      return await coursePage(context, site, await readCourse(context, course), course);
    } catch (error) {
      terminal.err(describeError(error));
      throw error;
    }
  };
  const page = folder === undefined ? undefined : () => readPage(folder);
  const listen = (port: number) => siteServer(site, page).listen({ host: LOOPBACK, port, signal });
  const origin = await listen(port ?? DEFAULT_PORT).catch((cause: unknown) => {
    if (!hasCode(cause, 'EADDRINUSE', 'EACCES')) {
      throw cause;
    }
    if (port === undefined) {
      return listen(0);
    }
    throw new Failure(`Cannot serve the page on port ${port}; choose another with --port`, { cause });
  });
  terminal.out(`${origin}/`);
  terminal.err(`The playground. The manual is at ${origin}/docs/. Press Ctrl-C to stop.`);
  // A failure to open the browser is only reported, since the link is still of use.
  if (open) {
    await openBrowser(context, `${origin}/`).catch((error: unknown) => terminal.err(describeError(error)));
  }
  if (!signal.aborted) {
    await once(signal, 'abort');
  }
}
