import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { requireProgram, writeAtomically } from '@wherry/daemon';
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

/**
 * Opens a link that has a token. Every user can read a process's arguments, so the browser gets a private file that
 * redirects to the link. The file is removed when this process ends.
 * @throws Failure if no browser can be started
 */
export async function openSecretLink(context: Context, link: string): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-link-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  const page = join(folder, 'open.html');
  const html = `<!doctype html>\n<meta http-equiv="refresh" content="0; url=${link}">\n<a href="${link}">Open the page</a>\n`;
  await writeAtomically(page, html, 0o600);
  await openBrowser(context, page);
}
