// GET /logs/…: serves the host's log files and directories.
import { readdir } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { join, posix } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { send } from '@fastify/send';
import { HttpError } from './http-error.ts';

/** @param path below `folder`, as in the request: percent-encoded */
export async function serveHostLogs(
  request: IncomingMessage,
  path: string,
  folder: string,
  response: ServerResponse,
): Promise<void> {
  if (path.endsWith('/')) {
    const names = await namesIn(join(folder, posix.normalize(decodeURIComponent(path))));
    response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' });
    response.end(listing(names));
    return;
  }
  const { statusCode, headers, stream, type } = await send(request, path, {
    root: folder,
    dotfiles: 'allow',
    index: false,
    cacheControl: false,
  });
  if (type === 'error') {
    throw new HttpError(statusCode, statusCode === 404 ? '404 page not found' : 'cannot be read');
  }
  // Relative, because clients may reach this server through a proxy.
  if (type === 'directory') {
    headers.location = `${posix.basename(path)}/`;
  }
  response.writeHead(statusCode, headers);
  await pipeline(stream, response);
}

/**
 * Sorted; folders end with a slash.
 * @throws HttpError
 */
async function namesIn(folder: string): Promise<readonly string[]> {
  try {
    const entries = await readdir(folder, { withFileTypes: true });
    return entries.map((entry) => (entry.isDirectory() ? `${entry.name}/` : entry.name)).sort();
  } catch (cause) {
    throw new HttpError(404, '404 page not found', { cause });
  }
}

const escapes: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&#34;' };

/** The directory listing of Go's file server. */
function listing(names: readonly string[]): string {
  const links = names.map((name) => {
    const shown = name.replace(/[&<>"]/g, (character) => escapes[character] ?? character);
    return `<a href="${name.split('/').map(encodeURIComponent).join('/')}">${shown}</a>\n`;
  });
  return `<!doctype html>\n<meta name="viewport" content="width=device-width">\n<pre>\n${links.join('')}</pre>\n`;
}
