// What the simulated web servers have in common.
import { ownValue } from '@wherry/formats';
import { type Files, resolvePath } from '../sh/files.ts';
import { type Process, unlessKilled } from '../sh/process.ts';
import type { ContainerHost, PodResponse, ServedRequest } from './host.ts';

export interface Server {
  readonly ports: readonly number[];
  readonly answer: (request: ServedRequest, port: number) => PodResponse;
  /** This is called once the server listens. */
  readonly onStart?: () => void;
  /** The exit code after each signal that it handles. */
  readonly exitCodes: Readonly<Record<string, number>>;
  /** What it prints before it exits with 1, if a port is taken. */
  readonly portTaken: (port: number) => string;
}

/** Serves until a signal ends it. */
export async function serve(server: Server, process: Process, host: ContainerHost): Promise<number> {
  const closers: (() => void)[] = [];
  try {
    for (const port of server.ports) {
      try {
        closers.push(host.listen(port, (request) => server.answer(request, port)));
      } catch {
        process.stderr(`${server.portTaken(port)}\n`);
        return 1;
      }
    }
    server.onStart?.();
    return await untilSignal(server.exitCodes, process);
  } finally {
    for (const close of closers) {
      close();
    }
  }
}

/** @returns the exit code for the first of these signals */
export function untilSignal(exitCodes: Server['exitCodes'], { handlers, signal }: Process): Promise<number> {
  const handled = new Promise<number>((resolve) => {
    for (const [name, code] of Object.entries(exitCodes)) {
      handlers?.set(name, () => resolve(code));
    }
  });
  return unlessKilled(handled, signal);
}

const contentTypes = {
  html: 'text/html',
  htm: 'text/html',
  txt: 'text/plain',
  css: 'text/css',
  json: 'application/json',
};

export type StaticResult =
  | { readonly status: 200; readonly body: string; readonly contentType: string }
  /** A directory without its slash, one without an index, and no file. */
  | { readonly status: 301 | 403 | 404; readonly path: string };

export function staticFile(files: Files, root: string, pathname: string, indexes: readonly string[]): StaticResult {
  const asked = resolvePath(root, `.${resolvePath('/', pathname)}`);
  const kind = files.status(asked)?.kind;
  if (kind === undefined) {
    return { status: 404, path: asked };
  }
  if (kind === 'directory' && !pathname.endsWith('/')) {
    return { status: 301, path: asked };
  }
  const candidates = kind === 'file' ? [asked] : indexes.map((index) => resolvePath(asked, index));
  const path = candidates.find((each) => files.status(each)?.kind === 'file');
  if (path === undefined) {
    return { status: 403, path: asked };
  }
  const contentType = ownValue<string>(contentTypes, path.replace(/.*\./, '')) ?? 'application/octet-stream';
  return { status: 200, body: files.read(path), contentType };
}
