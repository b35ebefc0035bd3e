import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { findSystemProgram } from '@wherry/daemon';
import { Failure, hasCode } from '@wherry/kubectl/failure';

export const DEFAULT_DOCKER_HOST = 'unix:///var/run/docker.sock';

/** The address of a Docker engine, and where the address came from. */
export interface Endpoint {
  /** The engine's URL: `unix://…`, `tcp://…` or `ssh://…`. */
  readonly host: string;
  /** The Docker context that names it; absent for $DOCKER_HOST and the default socket. */
  readonly context?: string;
  /** `folder` holds ca.pem, cert.pem and key.pem, where needed. */
  readonly tls?: { readonly folder: string; readonly verify: boolean };
}

/**
 * The engine that the `docker` command would use: $DOCKER_HOST, $DOCKER_CONTEXT, the current context in config.json, or
 * the default socket, in that order. On a machine without Docker, a socket of Podman takes the default's place.
 * @throws Failure if Docker's configuration is unreadable or names an unknown context
 */
export function findEndpoint({ environment }: Pick<Context, 'environment'>): Endpoint {
  const folder = dockerFolder(environment);
  const host = environment['DOCKER_HOST'];
  if (host) {
    const verify = Boolean(environment['DOCKER_TLS_VERIFY']);
    const tls = { folder: environment['DOCKER_CERT_PATH'] || folder, verify };
    return { host: withDefaults(host), ...(verify || environment['DOCKER_TLS'] ? { tls } : {}) };
  }
  const context =
    environment['DOCKER_CONTEXT'] || readJson<{ currentContext?: string }>(join(folder, 'config.json'))?.currentContext;
  if (context && context !== 'default') {
    return contextEndpoint(folder, context);
  }
  return { host: podmanHost(environment) ?? DEFAULT_DOCKER_HOST };
}

const DOCKER_SOCKET = DEFAULT_DOCKER_HOST.slice('unix://'.length);

/** The socket of this user's Podman, of root's, or of Podman's machine on macOS, unless Docker is there. */
function podmanHost(environment: Context['environment']): string | undefined {
  const sockets = [environment['XDG_RUNTIME_DIR'], '/run'].flatMap((folder) =>
    folder ? [join(folder, 'podman', 'podman.sock')] : [],
  );
  const ofMachine = join(environment['TMPDIR'] ?? '', 'podman', 'podman-machine-default-api.sock');
  const socket = [...sockets, ...(environment['TMPDIR'] ? [ofMachine] : [])].find((path) => existsSync(path));
  if (socket === undefined || existsSync(DOCKER_SOCKET) || findSystemProgram('dockerd', environment) !== undefined) {
    return undefined;
  }
  return `unix://${socket}`;
}

export const dockerFolder = (environment: Context['environment']): string =>
  environment['DOCKER_CONFIG'] || join(environment['HOME'] ?? '/', '.docker');

/** Inside a container, such a URL would lead to the container itself. */
export const isOnLoopback = (url: string): boolean =>
  /(^|\/\/|@)(localhost|127\.[\d.]+|\[::1\])(:\d+)?(\/|$)/.test(url);

type Proxies = Readonly<Record<string, Readonly<Record<string, string>>>>;

/**
 * The proxy variables for a build or a container, in upper and lower case: this process's, or else those of
 * Docker's config.json, which only the `docker` command applies. A proxy on loopback is left out.
 */
export function containerProxies({ environment }: Pick<Context, 'environment'>, host: string): Record<string, string> {
  const proxies = readJson<{ proxies?: Proxies }>(join(dockerFolder(environment), 'config.json'))?.proxies;
  const configured = proxies?.[host] ?? proxies?.['default'];
  const variables: Record<string, string> = {};
  for (const kind of ['http', 'https', 'no']) {
    const lower = `${kind}_proxy`;
    const upper = lower.toUpperCase();
    const candidates = [environment[upper], environment[lower], configured?.[`${kind}Proxy`]];
    const value = candidates.find((each) => each && (kind === 'no' || !isOnLoopback(each)));
    if (value === undefined) {
      continue;
    }
    variables[lower] = value;
    variables[upper] = value;
  }
  return variables;
}

export const describeEndpoint = ({ host, context }: Endpoint): string =>
  context === undefined ? host : `${host} (Docker context "${context}")`;

interface ContextFile {
  readonly Endpoints?: { readonly docker?: { readonly Host?: string; readonly SkipTLSVerify?: boolean } };
}

function contextEndpoint(configFolder: string, context: string): Endpoint {
  const id = createHash('sha256').update(context).digest('hex');
  const found = readJson<ContextFile>(join(configFolder, 'contexts', 'meta', id, 'meta.json'))?.Endpoints?.docker;
  if (!found?.Host) {
    throw new Failure(`There is no Docker context ${JSON.stringify(context)}: see "docker context ls"`);
  }
  const tls = { folder: join(configFolder, 'contexts', 'tls', id, 'docker'), verify: found.SkipTLSVerify !== true };
  return { host: withDefaults(found.Host), context, ...(existsSync(tls.folder) || !tls.verify ? { tls } : {}) };
}

/** Adds the default scheme and port, as the `docker` command does. */
function withDefaults(text: string): string {
  if (text === 'unix://') {
    return DEFAULT_DOCKER_HOST;
  }
  const host = text.includes('://') ? text : `tcp://${text}`;
  return /^tcp:\/\/(\[[^\]]*\]|[^:/]*)$/.test(host) ? `${host}:2375` : host;
}

/** @returns undefined if the file is missing or belongs to another user, as after `su` */
function readJson<T>(path: string): T | undefined {
  try {
    return JSON.parse(readFileSync(path, 'utf8').trim() || '{}');
  } catch (cause) {
    if (hasCode(cause, 'ENOENT', 'ENOTDIR', 'EACCES')) {
      return undefined;
    }
    throw new Failure(`Cannot read Docker's ${path}`, { cause });
  }
}
