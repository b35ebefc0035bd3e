import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Failure, hasCode } from '@wherry/kubectl/failure';
import type { Context } from '../context.ts';

export const usualDockerHost = 'unix:///var/run/docker.sock';

/** Where a Docker engine is, and what said so. */
export interface Endpoint {
  /** `unix://…`, `tcp://…` or `ssh://…`. */
  readonly host: string;
  /** The Docker context that names it; absent for $DOCKER_HOST and the usual socket. */
  readonly context?: string;
  /** The folder holds ca.pem, cert.pem and key.pem, as far as they are needed. */
  readonly tls?: { readonly folder: string; readonly verify: boolean };
}

/**
 * The engine that the `docker` command would use: $DOCKER_HOST, $DOCKER_CONTEXT, the current context of config.json,
 * or the usual socket, in this order.
 * @throws Failure when Docker's files name a context that does not exist, or cannot be read
 */
export function findEndpoint({ environment }: Pick<Context, 'environment'>): Endpoint {
  const folder = environment['DOCKER_CONFIG'] || join(environment['HOME'] ?? '/', '.docker');
  const host = environment['DOCKER_HOST'];
  if (host) {
    const verify = Boolean(environment['DOCKER_TLS_VERIFY']);
    const tls = { folder: environment['DOCKER_CERT_PATH'] || folder, verify };
    return { host: withDefaults(host), ...(verify || environment['DOCKER_TLS'] ? { tls } : {}) };
  }
  const context =
    environment['DOCKER_CONTEXT'] || readJson<{ currentContext?: string }>(join(folder, 'config.json'))?.currentContext;
  return !context || context === 'default' ? { host: usualDockerHost } : contextEndpoint(folder, context);
}

export const describeEndpoint = ({ host, context }: Endpoint): string =>
  context === undefined ? host : `${host} (Docker context "${context}")`;

interface ContextFile {
  readonly Endpoints?: { readonly docker?: { readonly Host?: string; readonly SkipTLSVerify?: boolean } };
}

function contextEndpoint(configFolder: string, context: string): Endpoint {
  const id = createHash('sha256').update(context).digest('hex');
  const found = readJson<ContextFile>(join(configFolder, 'contexts', 'meta', id, 'meta.json'))?.Endpoints?.docker;
  if (!found?.Host) throw new Failure(`There is no Docker context ${JSON.stringify(context)}: see "docker context ls"`);
  const tls = { folder: join(configFolder, 'contexts', 'tls', id, 'docker'), verify: found.SkipTLSVerify !== true };
  return { host: withDefaults(found.Host), context, ...(existsSync(tls.folder) || !tls.verify ? { tls } : {}) };
}

/** As the `docker` command completes an address. */
function withDefaults(text: string): string {
  if (text === 'unix://') return usualDockerHost;
  const host = text.includes('://') ? text : `tcp://${text}`;
  return /^tcp:\/\/(\[[^\]]*\]|[^:/]*)$/.test(host) ? `${host}:2375` : host;
}

/** @returns undefined when there is no such file, or it is another user's, as after `su` */
function readJson<T>(path: string): T | undefined {
  try {
    return JSON.parse(readFileSync(path, 'utf8').trim() || '{}');
  } catch (cause) {
    if (['ENOENT', 'ENOTDIR', 'EACCES'].some((code) => hasCode(cause, code))) return undefined;
    throw new Failure(`Cannot read Docker's ${path}`, { cause });
  }
}
