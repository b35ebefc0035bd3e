// Upstream: k8s.io/client-go/tools/remotecommand/websocket.go.
import { Readable } from 'node:stream';
import type { Status } from '@wherry/api';
import { WebSocket } from 'ws';
import { CommandError } from '../errors/command-error.ts';
import type { Session } from '../session/session.ts';
import { parseDetachKeys, untilDetached } from './detach-keys.ts';
import { onSocketError, openSocket, sendInput, writeOutput } from './websocket.ts';

type Remote = Pick<Session, 'authenticate' | 'signal'>;

export interface RemoteOptions {
  readonly stdin: boolean;
  readonly tty: boolean;
  /** Typed in a terminal, they end the session. */
  readonly detachKeys?: string | undefined;
}

/** The local ends of a remote command's streams. Its standard error always goes to this process's. */
export interface RemoteStreams {
  readonly stdin: NodeJS.ReadableStream | undefined;
  readonly stdout: NodeJS.WritableStream;
  /** Ends the session with this exit code, although the command goes on. */
  readonly detached?: Promise<number>;
}

/** Channel numbers, the first byte of each message in the channel.k8s.io protocols. */
const STDIN = 0;
const STDOUT = 1;
const STDERR = 2;
const ERROR = 3;
const RESIZE = 4;
const CLOSE = 255;
/** Only v5 can signal the end of standard input. */
const V5 = 'v5.channel.k8s.io';

/**
 * Runs a command in a container, connected to this process's standard streams.
 * @returns its exit code
 */
export async function runRemote(session: Remote, path: string, options: RemoteOptions): Promise<number> {
  const isRaw = options.tty && options.stdin && process.stdin.isTTY === true;
  const detached = Promise.withResolvers<number>();
  let stdin: NodeJS.ReadableStream | undefined = options.stdin ? process.stdin : undefined;
  if (isRaw && options.detachKeys !== undefined) {
    const typed = process.stdin.iterator({ destroyOnReturn: false });
    stdin = Readable.from(untilDetached(typed, parseDetachKeys(options.detachKeys), () => detached.resolve(0)));
    stdin.on('error', detached.reject);
  }
  try {
    return await runWithStreams(
      session,
      path,
      { stdin, stdout: process.stdout, detached: detached.promise },
      (socket) => {
        if (isRaw) {
          process.stdin.setRawMode(true);
        }
        if (options.tty) {
          forwardTerminalSize(socket);
        }
      },
    );
  } finally {
    if (isRaw) {
      process.stdin.setRawMode(false);
    }
    process.stdin.destroy();
  }
}

/**
 * Runs a command with the given streams.
 * @returns its exit code
 */
export async function runWithStreams(
  session: Remote,
  path: string,
  streams: RemoteStreams,
  onOpen: (socket: WebSocket) => void = () => undefined,
): Promise<number> {
  const socket = openSocket(await session.authenticate(), path, [V5, 'v4.channel.k8s.io']);
  return new Promise<number>((resolve, reject) => {
    let code: number | undefined;
    session.signal.addEventListener('abort', () => socket.terminate());
    onSocketError(socket, reject);
    streams.detached?.then(resolve, reject);
    socket.on('open', () => {
      onOpen(socket);
      if (streams.stdin !== undefined) {
        pumpInput(socket, streams.stdin);
      }
    });
    socket.on('message', (data: Buffer) => {
      const payload = data.subarray(1);
      if (data[0] === STDOUT) {
        writeOutput(socket, payload, streams.stdout);
      } else if (data[0] === STDERR) {
        writeOutput(socket, payload, process.stderr);
      } else if (data[0] === ERROR) {
        code = exitCode(JSON.parse(payload.toString('utf8')) as Status, reject);
      }
    });
    socket.on('close', () =>
      code === undefined ? reject(new CommandError('the connection was lost before the command ended')) : resolve(code),
    );
  }).finally(() => socket.terminate());
}

function exitCode(status: Status, reject: (error: Error) => void): number | undefined {
  if (status.status === 'Success') {
    return 0;
  }
  const cause = status.details?.causes?.find(({ reason }) => reason === 'ExitCode');
  if (cause?.message !== undefined) {
    return Number(cause.message);
  }
  const reason = status.reason === undefined ? '' : ` (${status.reason})`;
  reject(new CommandError(`Error from server${reason}: ${status.message ?? 'the command failed'}`, { plain: true }));
  return undefined;
}

function pumpInput(socket: WebSocket, input: NodeJS.ReadableStream): void {
  sendInput(socket, STDIN, input);
  input.on('end', () => {
    if (socket.protocol === V5 && socket.readyState === WebSocket.OPEN) {
      socket.send(Buffer.of(CLOSE, STDIN));
    }
  });
}

function forwardTerminalSize(socket: WebSocket): void {
  const send = (): void => {
    const size = JSON.stringify({ Width: process.stdout.columns ?? 80, Height: process.stdout.rows ?? 24 });
    if (socket.readyState === WebSocket.OPEN) {
      socket.send(Buffer.concat([Buffer.of(RESIZE), Buffer.from(size)]));
    }
  };
  send();
  process.stdout.on('resize', send);
}
