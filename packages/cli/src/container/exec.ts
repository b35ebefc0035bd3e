import { addAbortSignal, type Duplex } from 'node:stream';
import type { Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import type Docker from 'dockerode';
import { joinStreams } from '../engine/docker.ts';

export const ENTRYPOINT = '/opt/wherry/entrypoint.sh';

export interface ExecOptions {
  readonly environment?: readonly string[];
  /** Standard input. If absent, it stays open until `signal` aborts. */
  readonly input?: AsyncIterable<Uint8Array>;
  readonly signal?: AbortSignal;
  /** Ends the wait with an AbortError. The command keeps running. */
  readonly detachSignal?: AbortSignal;
  readonly onOutput: (bytes: Buffer) => Promise<void> | void;
  /** Called for each line of standard error. */
  readonly onError: (line: string) => void;
}

const EXIT_POLL_MS = 20;
const EXIT_MS_MAX = 60_000;
/** A longer line of standard error is split. */
const LINE_CHARACTERS_MAX = 1 << 16;

/**
 * Runs a command in a container and waits for it.
 * @returns its exit code
 */
export async function execIn(
  context: Pick<Context, 'clock'>,
  container: Docker.Container,
  command: readonly string[],
  { environment = [], input, signal, detachSignal, onOutput, onError }: ExecOptions,
): Promise<number> {
  signal?.throwIfAborted();
  detachSignal?.throwIfAborted();
  const { exec, socket } = await startExec(container, command, environment);
  if (detachSignal !== undefined) {
    addAbortSignal(detachSignal, socket);
  }
  const endInput = (): void => {
    socket.end();
  };
  if (signal?.aborted) {
    endInput();
  }
  signal?.addEventListener('abort', endInput, { once: true });
  const receive = async (): Promise<void> => {
    const decoder = new TextDecoder();
    let rest = '';
    for await (const { isError, bytes } of demultiplex(socket)) {
      if (!isError) {
        await onOutput(bytes);
      } else {
        const lines = (rest + decoder.decode(bytes, { stream: true })).split('\n');
        rest = (lines.at(-1)?.length ?? 0) > LINE_CHARACTERS_MAX ? '' : (lines.pop() ?? '');
        for (const line of lines) {
          onError(line);
        }
      }
    }
    if (rest !== '') {
      onError(rest);
    }
  };
  const send = async (chunks: AsyncIterable<Uint8Array>): Promise<void> => {
    // Write errors are ignored: if the command stops reading, its exit code says why.
    for await (const bytes of chunks) {
      await new Promise((resolve) => socket.write(bytes, resolve));
    }
    endInput();
  };
  try {
    await Promise.all([receive(), input && send(input)]);
  } finally {
    signal?.removeEventListener('abort', endInput);
    socket.destroy();
  }
  return exitCodeOf(context, exec, command);
}

/** The engine closes a command's stream shortly before it records the exit code. */
export async function exitCodeOf(
  { clock }: Pick<Context, 'clock'>,
  exec: Docker.Exec,
  command: readonly string[],
): Promise<number> {
  for (const deadlineMs = clock.monotonicMs() + EXIT_MS_MAX; clock.monotonicMs() < deadlineMs;) {
    const { Running: isRunning, ExitCode: code } = await exec.inspect();
    if (!isRunning && code !== null) {
      return code;
    }
    await clock.sleep(EXIT_POLL_MS);
  }
  throw new Failure(`Lost the connection to "${command.join(' ')}" in the cluster's container`);
}

/**
 * Connects to a loopback TCP port or a Unix socket inside the container.
 * @param command joins its standard input and output to the target
 */
export async function dialIn(
  container: Docker.Container,
  target: number | string,
  command: readonly string[] = [ENTRYPOINT, 'dial', String(target)],
): Promise<Duplex> {
  const { socket } = await startExec(container, command, []);
  async function* output(): AsyncGenerator<Buffer> {
    for await (const { isError, bytes } of demultiplex(socket)) {
      if (isError) {
        throw new Failure(`Cannot reach ${target} in the cluster's container: ${bytes.toString().trim()}`);
      }
      yield bytes;
    }
  }
  return joinStreams(output(), socket, () => socket.destroy());
}

export async function startExec(
  container: Docker.Container,
  command: readonly string[],
  environment: readonly string[],
): Promise<{ readonly exec: Docker.Exec; readonly socket: Duplex }> {
  const streams = { AttachStdin: true, AttachStdout: true, AttachStderr: true };
  const exec = await container.exec({ Cmd: [...command], Env: [...environment], ...streams });
  return { exec, socket: await exec.start({ hijack: true, stdin: true }) };
}

const HEADER_BYTES = 8;
const STANDARD_OUTPUT = 1;

/** Demultiplexes Docker's stdout/stderr stream. dockerode's own demuxer has no back pressure. */
export async function* demultiplex(
  stream: AsyncIterable<Buffer>,
): AsyncGenerator<{ readonly isError: boolean; readonly bytes: Buffer }> {
  let pending: Buffer = Buffer.alloc(0);
  for await (const chunk of stream) {
    pending = pending.length === 0 ? chunk : Buffer.concat([pending, chunk]);
    while (pending.length >= HEADER_BYTES) {
      const end = HEADER_BYTES + pending.readUInt32BE(4);
      if (pending.length < end) {
        break;
      }
      if (end > HEADER_BYTES) {
        yield { isError: pending[0] !== STANDARD_OUTPUT, bytes: pending.subarray(HEADER_BYTES, end) };
      }
      pending = pending.subarray(end);
    }
  }
}
