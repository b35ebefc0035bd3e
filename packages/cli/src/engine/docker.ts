import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { Agent } from 'node:http';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { Duplex } from 'node:stream';
import { withTimeout } from '@wherry/client';
import { type Context, quoted, waitLimitMs } from '@wherry/clusters/home';
import { TlsClient } from '@wherry/daemon';
import { describeError, Failure, hasCode, isUnreachable } from '@wherry/kubectl/failure';
import Docker from 'dockerode';
import type { Endpoint } from './endpoint.ts';

const SOCKET = 'unix://';

export const isLocalSocket = (host: string): boolean => host.startsWith(SOCKET);

/** Explicit defaults, because dockerode fills in missing options from $DOCKER_HOST. */
const unset = { host: undefined, protocol: 'http', ca: undefined, cert: undefined, key: undefined } as const;

/**
 * A client for a local engine. No API version is pinned.
 * @throws Failure for a remote engine, because nodes need this machine's network namespaces
 */
export function dockerAt(host: string): Docker {
  if (!isLocalSocket(host)) {
    throw new Failure(`Cannot use the Docker engine at ${host}: nodes need one on this machine (unix://…)`);
  }
  return new Docker({ ...unset, socketPath: host.slice(SOCKET.length) });
}

/**
 * A client for a local or remote engine.
 * @throws Failure for an unsupported URL scheme
 */
export function connectEngine({ host, tls }: Endpoint): Docker {
  if (isLocalSocket(host)) {
    return dockerAt(host);
  }
  const url = URL.parse(host);
  const hostname = url?.hostname.replace(/^\[|\]$/g, '') ?? '';
  if (url?.protocol === 'ssh:') {
    return dockerThrough(async () => sshConnection(url, hostname));
  }
  if (url?.protocol !== 'tcp:') {
    throw new Failure(`Cannot use the Docker engine at ${host}: only unix://, tcp:// and ssh:// are supported`);
  }
  if (tls === undefined) {
    return dockerThrough(async () => createConnection(Number(url.port), hostname));
  }
  const readIfPresent = (name: string): string | undefined => {
    const path = join(tls.folder, name);
    return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
  };
  const client = new TlsClient({
    ca: readIfPresent('ca.pem'),
    cert: readIfPresent('cert.pem'),
    key: readIfPresent('key.pem'),
    insecureSkipTlsVerify: !tls.verify,
  });
  return dockerThrough(async () => client.connect({ host: hostname, port: Number(url.port) }));
}

/** A client that sends its requests over the connections that `open` returns. */
export function dockerThrough(open: () => Promise<Duplex>): Docker {
  const agent = new Agent();
  agent.createConnection = (_, done) => {
    open().then(
      (connection) => done?.(null, connection),
      (error: Error) => done?.(error, new Duplex()),
    );
    return undefined;
  };
  // The socket path is a dummy. With a host instead, dockerode would call url.parse(), which prints a warning.
  const options = { ...unset, socketPath: 'agent', agent };
  return new Docker(options);
}

/** How much of ssh's standard error appears in the error. */
const STDERR_CHARACTERS_MAX = 1000;

/** Connects as the `docker` command does: through the user's ssh, with their keys and configuration. */
function sshConnection({ username, port, pathname }: URL, hostname: string): Duplex {
  const socket = pathname.length > 1 ? ['--host', `${SOCKET}${pathname}`] : [];
  const login = [...(username ? ['-l', decodeURIComponent(username)] : []), ...(port ? ['-p', port] : [])];
  const command = ['docker', ...socket, 'system', 'dial-stdio'].map(quoted);
  const ssh = spawn('ssh', [...login, '-o', 'ConnectTimeout=30', '-T', '--', hostname, command.join(' ')]);
  let stderr = '';
  ssh.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr = (stderr + text).slice(-STDERR_CHARACTERS_MAX);
  });
  const ended = new Promise<number | Error | null>((resolve) => ssh.once('error', resolve).once('close', resolve));
  async function* output(): AsyncGenerator<Buffer> {
    yield* ssh.stdout;
    const end = await ended;
    if (end instanceof Error) {
      throw new Failure('Cannot start ssh', { cause: end });
    }
    if (end !== 0 && end !== null) {
      throw new Failure(`ssh ended with ${end}: ${stderr.trim()}`);
    }
  }
  // A write fails only when ssh has exited, and its exit code reports that.
  ssh.stdin.on('error', () => undefined);
  return joinStreams(output(), ssh.stdin, () => ssh.kill());
}

/** Joins two streams into a connection that supports half-close, like TCP. */
export function joinStreams(input: AsyncIterator<Buffer>, output: NodeJS.WritableStream, close: () => void): Duplex {
  return new Duplex({
    read() {
      input.next().then(
        ({ done, value }) => this.push(done ? null : value),
        (error: Error) => this.destroy(error),
      );
    },
    write: (bytes, _, done) => {
      output.write(bytes, () => done());
    },
    final(done) {
      output.end();
      done();
    },
    destroy(error, done) {
      close();
      done(error);
    },
  });
}

/** The fields of `docker info` that wherry uses. */
export interface EngineInfo {
  readonly ServerVersion: string;
  readonly Name: string;
  readonly OSType: string;
  readonly Architecture: string;
  readonly KernelVersion: string;
  readonly OperatingSystem: string;
  readonly DefaultRuntime?: string;
  readonly CgroupVersion?: string;
  readonly CgroupDriver?: string;
  readonly SecurityOptions?: readonly string[] | null;
  readonly DockerRootDir?: string;
  /** The total memory, in bytes. */
  readonly MemTotal?: number;
  /** The components that `docker version` lists. Only they tell Docker from Podman, which serves the same API. */
  readonly Components?: readonly { readonly Name: string }[] | undefined;
}

export type EngineState =
  | { readonly kind: 'answers'; readonly info: EngineInfo }
  /** The socket exists, but this user may not open it. */
  | { readonly kind: 'denied' }
  | { readonly kind: 'absent'; readonly why: string };

/** `info` runs several programs, and a remote engine needs an ssh login first. */
const INFO_MS_MAX = 35_000;

export async function probeEngine(endpoint: Endpoint, signal: AbortSignal): Promise<EngineState> {
  const abortSignal = AbortSignal.any([signal, AbortSignal.timeout(INFO_MS_MAX)]);
  const docker = connectEngine(endpoint);
  try {
    return { kind: 'answers', info: await readEngineInfo(docker, abortSignal) };
  } catch (error) {
    signal.throwIfAborted();
    return hasCode(error, 'EACCES') ? { kind: 'denied' } : { kind: 'absent', why: describeError(error) };
  }
}

export async function readEngineInfo(docker: Docker, signal = AbortSignal.timeout(INFO_MS_MAX)): Promise<EngineInfo> {
  const [info, version] = await Promise.all([
    getJson<EngineInfo>(docker, '/info', signal),
    unlessMissing(getJson<Docker.DockerVersion>(docker, '/version', signal)),
  ]);
  return { ...info, Components: version?.Components };
}

const VERSION_MS_MAX = 3000;
/** How long a command waits if it cannot go on without the engine. It may hold a cluster's lock meanwhile. */
const NEEDED_VERSION_MS_MAX = 20_000;

/** Works like `engineVersion`, but waits long enough for a busy machine. */
export async function waitForEngineVersion(context: Context, host: string): Promise<string | undefined> {
  const version = await withTimeout(context.clock, waitLimitMs(context, NEEDED_VERSION_MS_MAX), (signal) =>
    engineVersion(host, AbortSignal.any([signal, context.signal])),
  );
  context.signal.throwIfAborted();
  return version;
}

/** The version of a local engine; undefined if it does not respond, or is remote. */
export async function engineVersion(
  host: string,
  signal = AbortSignal.timeout(VERSION_MS_MAX),
): Promise<string | undefined> {
  if (!isLocalSocket(host)) {
    return undefined;
  }
  try {
    return (await getJson<Docker.DockerVersion>(dockerAt(host), '/version', signal)).Version;
  } catch (error) {
    if (isUnreachable(error) || hasCode(error, 'ENOENT', 'EACCES', 'ABORT_ERR')) {
      return undefined;
    }
    throw error;
  }
}

function getJson<T>({ modem }: Docker, path: string, abortSignal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const request = { path, method: 'GET', abortSignal, statusCodes: { 200: true } };
    modem.dial(request, (error, body) => (error ? reject(error) : resolve(body as T)));
  });
}

/** Whether the engine answered with this HTTP status. */
export function hasStatus(error: unknown, status: number): boolean {
  return error instanceof Error && 'statusCode' in error && error.statusCode === status;
}

/** @returns undefined when the engine has no such object */
export async function unlessMissing<T>(request: Promise<T>): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (hasStatus(error, 404)) {
      return undefined;
    }
    throw error;
  }
}
