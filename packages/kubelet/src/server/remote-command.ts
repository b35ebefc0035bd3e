// Connects an exec or attach session of the runtime to a client. The client's protocol separates the streams: by a
// channel number in each message (command-channels.ts), or with one stream each (command-spdy.ts).
import type { Status } from '@wherry/api';
import { messageOf } from '@wherry/formats';
import { RuntimeError, type Session } from '../runtime/runtime.ts';

export interface RemoteStreams {
  readonly stdin: boolean;
  readonly stdout: boolean;
  readonly stderr: boolean;
  readonly tty: boolean;
}

export type OutputStream = 'stdout' | 'stderr';

/** What a client sends. */
export interface CommandInput {
  /** Returns false to pause input until `resume`. */
  stdin(chunk: Buffer): boolean;
  stdinEnd(): void;
  /** JSON with Width and Height. */
  resize(payload: Buffer): void;
  gone(): void;
}

export interface CommandClient {
  readonly open: boolean;
  listen(input: CommandInput): void;
  resume(): void;
  /** Resolves when the client may be sent more. */
  send(stream: OutputStream, payload: Uint8Array): Promise<void>;
  /** Sends the final status. Resolves when everything has been sent. */
  finish(status: Status): Promise<void>;
}

export function streamsOf(query: URLSearchParams): RemoteStreams {
  const on = (...names: readonly string[]) =>
    names.some((name) => query.get(name) === '1' || query.get(name) === 'true');
  const tty = on('tty');
  return {
    stdin: on('input', 'stdin'),
    stdout: on('output', 'stdout'),
    // With a terminal there is only one output.
    stderr: on('error', 'stderr') && !tty,
    tty,
  };
}

function exitStatus(exitCode: number): Status {
  if (exitCode === 0) {
    return { metadata: {}, status: 'Success' };
  }
  return {
    metadata: {},
    status: 'Failure',
    message: `command terminated with non-zero exit code: exit code ${exitCode}`,
    reason: 'NonZeroExitCode',
    details: { causes: [{ reason: 'ExitCode', message: String(exitCode) }] },
  };
}

/** The Status of upstream's NewInternalError. */
function internalError(message: string): Status {
  return {
    metadata: {},
    status: 'Failure',
    message: `Internal error occurred: ${message}`,
    reason: 'InternalError',
    details: { causes: [{ message }] },
    code: 500,
  };
}

function errorText(error: unknown): string {
  const message = messageOf(error);
  return error instanceof RuntimeError && error.failure === 'start'
    ? `failed to exec in container: ${message}`
    : message;
}

function onResize(session: Session, payload: Buffer, onProblem: (error: unknown) => void): void {
  let size: unknown;
  try {
    size = JSON.parse(payload.toString('utf8'));
  } catch (error) {
    onProblem(error);
    return;
  }
  if (typeof size !== 'object' || size === null || !('Width' in size) || !('Height' in size)) {
    return;
  }
  // A process that has ended meanwhile has no window to resize.
  session.resize(Number(size.Width), Number(size.Height)).catch(onProblem);
}

function receive(
  client: CommandClient,
  session: Session,
  streams: RemoteStreams,
  onProblem: (error: unknown) => void,
): void {
  session.stdin.on('drain', () => client.resume());
  session.stdin.on('error', onProblem);
  client.listen({
    stdin: (chunk) => !streams.stdin || session.stdin.write(chunk),
    stdinEnd: () => session.stdin.end(),
    resize: (payload) => {
      if (streams.tty) {
        onResize(session, payload, onProblem);
      }
    },
    gone: () => {
      session.stdin.end();
      session.close();
    },
  });
}

async function forward(
  client: CommandClient,
  stream: OutputStream,
  wanted: boolean,
  output: AsyncIterable<Buffer>,
): Promise<void> {
  for await (const chunk of output) {
    if (wanted) {
      await client.send(stream, chunk);
    }
  }
}

/**
 * Runs until the process exits or the client disconnects.
 * @param attached true for attach, which reports no exit code
 */
export async function serveSession(
  client: CommandClient,
  session: Session,
  streams: RemoteStreams,
  attached: boolean,
  onProblem: (error: unknown) => void,
): Promise<void> {
  receive(client, session, streams, onProblem);
  let status: Status;
  try {
    await Promise.all([
      forward(client, 'stdout', streams.stdout, session.stdout as AsyncIterable<Buffer>),
      forward(client, 'stderr', streams.stderr, session.stderr as AsyncIterable<Buffer>),
    ]);
    status = exitStatus(attached ? 0 : await session.exitCode());
  } catch (error) {
    if (!client.open) {
      return;
    }
    status = internalError(`error executing command in container: ${errorText(error)}`);
  }
  await client.finish(status);
}
