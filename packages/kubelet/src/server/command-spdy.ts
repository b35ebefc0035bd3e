// exec and attach over SPDY/3.1: a stream each for error, stdin, stdout, stderr and resize, as kubectl before 1.31 and
// many other clients do it.
import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import type { Clock, Timer } from '@wherry/daemon';
import type { CommandClient, CommandInput, RemoteStreams } from './remote-command.ts';
import { SpdyConnection, SpdyError, type SpdyStream } from './spdy/connection.ts';

/** The protocols in order of preference. All current clients offer v4; earlier versions cannot carry exit codes. */
export const commandSpdyProtocols: readonly string[] = ['v4.channel.k8s.io'];

/** Time for the client to open all the streams that it requested. */
const STREAMS_MS_MAX = 30_000;
/** Time for the client to disconnect after the command. Clients discard unread data if the server closes first. */
const DISCONNECT_MS_MAX = 10_000;

type StreamName = 'error' | 'stdin' | 'stdout' | 'stderr' | 'resize';
type Streams = ReadonlyMap<StreamName, SpdyStream>;

function expected({ stdin, stdout, stderr, tty }: RemoteStreams): readonly StreamName[] {
  const names: StreamName[] = ['error'];
  if (stdin) {
    names.push('stdin');
  }
  if (stdout) {
    names.push('stdout');
  }
  if (stderr) {
    names.push('stderr');
  }
  if (tty) {
    names.push('resize');
  }
  return names;
}

/** Serves the connection; `serve` begins once the client has opened its streams. */
export async function serveCommandSpdy(
  transport: Duplex,
  wanted: RemoteStreams,
  clock: Clock,
  serve: (client: CommandClient) => Promise<void>,
): Promise<void> {
  const names = expected(wanted);
  const streams = new Map<StreamName, SpdyStream>();
  const all = Promise.withResolvers<void>();
  const connection = new SpdyConnection(transport, (stream) => {
    const name = names.find((candidate) => candidate === stream.headers.get('streamtype'));
    if (name === undefined || streams.has(name)) {
      throw new SpdyError(`invalid stream type "${stream.headers.get('streamtype') ?? ''}"`);
    }
    streams.set(name, stream);
    if (streams.size === names.length) {
      all.resolve();
    }
  });
  const timeout = clock.setTimer(STREAMS_MS_MAX, () =>
    all.reject(new SpdyError('timed out waiting for client to create streams')),
  );
  const ended = connection.run().finally(() => all.reject(new SpdyError('the client left')));
  let disconnectTimer: Timer | undefined;
  const served = all.promise
    .then(() => serve(spdyClient(streams, transport)))
    .then(
      () => {
        disconnectTimer = clock.setTimer(DISCONNECT_MS_MAX, () => connection.close());
      },
      (error: unknown) => {
        connection.close();
        throw error;
      },
    )
    .finally(() => timeout.cancel());
  await Promise.all([served, ended]).finally(() => disconnectTimer?.cancel());
}

function spdyClient(streams: Streams, transport: Duplex): CommandClient {
  return {
    get open() {
      return transport.writable;
    },
    listen: (input) => listen(streams, transport, input),
    resume: () => streams.get('stdin')?.resume(),
    send: (name, payload) => write(streams.get(name), payload),
    finish: async (status) => {
      await write(streams.get('error'), Buffer.from(JSON.stringify(status)));
      const ending = (['stdout', 'stderr', 'error'] as const).map(
        (name) => new Promise<void>((resolve) => streams.get(name)?.end(() => resolve()) ?? resolve()),
      );
      await Promise.all(ending);
    },
  };
}

async function write(stream: SpdyStream | undefined, payload: Uint8Array): Promise<void> {
  if (stream === undefined || stream.destroyed || stream.write(payload)) {
    return;
  }
  await Promise.race([once(stream, 'drain'), once(stream, 'close')]);
}

function listen(streams: Streams, transport: Duplex, input: CommandInput): void {
  const stdin = streams.get('stdin');
  stdin?.on('data', (chunk: Buffer) => {
    if (!input.stdin(chunk)) {
      stdin.pause();
    }
  });
  stdin?.on('end', () => input.stdinEnd());
  streams.get('resize')?.on('data', (chunk: Buffer) => {
    // While a terminal is being resized, a chunk may hold several sizes, one on each line.
    for (const line of chunk.toString('utf8').split('\n')) {
      if (line !== '') {
        input.resize(Buffer.from(line));
      }
    }
  });
  for (const name of ['stdout', 'stderr', 'error'] as const) {
    streams.get(name)?.resume();
  }
  transport.once('close', () => input.gone());
}
