import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { requireProgram } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../context/context.ts';

/**
 * Opens a file or a URL in the user's browser.
 * @throws Failure if none can be started
 */
export async function openBrowser({ environment, platform }: Context, page: string): Promise<void> {
  const browser = environment['BROWSER'] || (platform === 'darwin' ? 'open' : 'xdg-open');
  try {
    const child = spawn(requireProgram(browser), [page], { detached: true, stdio: 'ignore' });
    await once(child, 'spawn');
    child.unref();
  } catch (cause) {
    throw new Failure(`Cannot start "${browser}": open the page by hand, or name a browser in $BROWSER`, { cause });
  }
}
