// exec and attach sessions over a hijacked Docker connection.
import { readFile } from 'node:fs/promises';
import { type Duplex, PassThrough, type Readable, Writable } from 'node:stream';
import type { Clock } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import type Docker from 'dockerode';
import { type ExecOptions, type ExecResult, RuntimeError, type Session } from '../runtime.ts';
import { type Frame, frames } from './frames.ts';

/** Resolves when the stream takes more, or has closed. */
export async function write(to: Writable, payload: Buffer): Promise<void> {
  if (to.destroyed || to.write(payload)) {
    return;
  }
  await new Promise<void>((resolve) => {
    const done = () => {
      to.off('drain', done);
      to.off('close', done);
      resolve();
    };
    to.on('drain', done);
    to.on('close', done);
  });
}

async function* terminalFrames(connection: AsyncIterable<Buffer>): AsyncGenerator<Frame> {
  for await (const payload of connection) {
    yield { stream: 'stdout', payload };
  }
}

/** The start of the error that the engine writes to the command's own output when it cannot start it. */
const START_ERROR_PREFIX = 'OCI runtime exec failed: ';

/**
 * Holds back a first frame that looks like the engine's start error, until the end of the stream shows whether it is
 * one.
 * @throws RuntimeError `start`
 */
async function* detectStartError(
  output: AsyncIterable<Frame>,
  hasBegun: () => Promise<boolean>,
): AsyncGenerator<Frame> {
  let isFirst = true;
  let held: Frame | undefined;
  for await (const frame of output) {
    if (held !== undefined) {
      yield held;
    }
    const isStartError =
      isFirst && frame.payload.toString('latin1', 0, START_ERROR_PREFIX.length) === START_ERROR_PREFIX;
    held = isStartError ? frame : undefined;
    isFirst = false;
    if (held === undefined) {
      yield frame;
    }
  }
  if (held === undefined) {
    return;
  }
  if (!(await hasBegun())) {
    throw new RuntimeError('start', held.payload.toString('utf8').trim());
  }
  yield held;
}

/** Splits the frames into stdout and stderr. A stalled reader applies backpressure to the process. */
function split(output: AsyncIterable<Frame>): { readonly stdout: PassThrough; readonly stderr: PassThrough } {
  const stdout = new PassThrough();
  const stderr = new PassThrough();
  const pump = async () => {
    for await (const frame of output) {
      await write(frame.stream === 'stdout' ? stdout : stderr, frame.payload);
    }
  };
  pump().then(
    () => {
      stdout.end();
      stderr.end();
    },
    (error: Error) => {
      stdout.destroy(error);
      stderr.destroy(error);
    },
  );
  return { stdout, stderr };
}

function framesOf(connection: Duplex, tty: boolean): AsyncIterable<Frame> {
  const chunks = connection as AsyncIterable<Buffer>;
  return tty ? terminalFrames(chunks) : frames(chunks);
}

function stdinOf(connection: Duplex): Writable {
  return new Writable({
    write: (chunk: Buffer, _encoding, done) => {
      connection.write(chunk, done);
    },
    // Half-closes: the process sees end of file, its output still comes.
    final: (done) => {
      connection.end(done);
    },
  });
}

export async function openExec(docker: Docker, containerId: string, options: ExecOptions): Promise<Session> {
  return (await beginExec(docker, containerId, options)).session;
}

interface BegunExec {
  readonly session: Session;
  readonly exec: Docker.Exec;
}

async function beginExec(docker: Docker, containerId: string, options: ExecOptions): Promise<BegunExec> {
  const exec = await docker.getContainer(containerId).exec({
    Cmd: [...options.command],
    Tty: options.tty,
    AttachStdin: options.stdin,
    AttachStdout: true,
    AttachStderr: true,
  });
  const connection = await exec.start({ hijack: true, stdin: options.stdin, Tty: options.tty });
  const hasBegun = async () => (await exec.inspect()).Pid > 0;
  const session: Session = {
    stdin: stdinOf(connection),
    ...split(detectStartError(framesOf(connection, options.tty), hasBegun)),
    resize: async (columns, rows) => {
      await exec.resize({ w: columns, h: rows });
    },
    exitCode: async () => {
      const info = await exec.inspect();
      // Docker reports no exit code when the command could not be started.
      return info.ExitCode ?? 126;
    },
    close: () => connection.destroy(),
  };
  return { session, exec };
}

export async function openAttach(
  docker: Docker,
  containerId: string,
  options: { readonly tty: boolean; readonly stdin: boolean },
): Promise<Session> {
  const container = docker.getContainer(containerId);
  const connection = (await container.attach({
    stream: true,
    hijack: true,
    stdin: options.stdin,
    stdout: true,
    stderr: true,
  })) as Duplex;
  return {
    stdin: stdinOf(connection),
    ...split(framesOf(connection, options.tty)),
    resize: async (columns, rows) => {
      await container.resize({ w: columns, h: rows });
    },
    exitCode: async () => (await container.inspect()).State.ExitCode,
    close: () => connection.destroy(),
  };
}

/** Output limit of a probe or hook. */
const OUTPUT_BYTES_MAX = 10 * 1024;

async function collect(readable: Readable, into: Buffer[], budget: { left: number }): Promise<void> {
  for await (const chunk of readable as AsyncIterable<Buffer>) {
    if (budget.left <= 0) {
      continue;
    }
    into.push(chunk.subarray(0, budget.left));
    budget.left -= chunk.length;
  }
}

const timedOut = (): RuntimeError => new RuntimeError('timeout', 'command timed out');

const START_POLL_MS = 25;
const START_POLLS_MAX = 200;

/** The engine answers the start of an exec before it creates the process. Resolves to 0 if it creates none in 5 s. */
async function pidOf(exec: Docker.Exec, clock: Clock): Promise<number> {
  for (let poll = 0; poll < START_POLLS_MAX; poll++) {
    const { Pid, ExitCode } = await exec.inspect();
    if (Pid > 0 || ExitCode !== null) {
      return Pid;
    }
    await clock.sleep(START_POLL_MS);
  }
  return 0;
}

async function endExec({ session, exec }: BegunExec, containerId: string, clock: Clock): Promise<void> {
  // The streams may have no reader to receive their error.
  for (const output of [session.stdout, session.stderr]) {
    output.on('error', () => undefined);
  }
  try {
    await killProcess(await pidOf(exec, clock), containerId);
  } finally {
    session.close();
  }
}

/**
 * Runs a command to its end, or until `expired` resolves: then its process is killed.
 * @throws RuntimeError `timeout`
 */
export async function execToEnd(
  { docker, clock }: { readonly docker: Docker; readonly clock: Clock },
  containerId: string,
  command: readonly string[],
  expired: Promise<'timeout'>,
): Promise<ExecResult> {
  const begins = beginExec(docker, containerId, { command, tty: false, stdin: false });
  const begun = await Promise.race([begins, expired]);
  if (begun === 'timeout') {
    // The engine may never answer, for example when the container exits meanwhile. An exec that starts late is killed
    // at once.
    begins.then((late) => endExec(late, containerId, clock)).catch(() => undefined);
    throw timedOut();
  }
  const { session } = begun;
  const chunks: Buffer[] = [];
  const budget = { left: OUTPUT_BYTES_MAX };
  const ended = Promise.all([collect(session.stdout, chunks, budget), collect(session.stderr, chunks, budget)]);
  const outcome = await Promise.race([ended, expired]);
  if (outcome === 'timeout') {
    ended.catch(() => undefined);
    await endExec(begun, containerId, clock);
    throw timedOut();
  }
  return { exitCode: await session.exitCode(), output: Buffer.concat(chunks).toString('utf8') };
}

/**
 * Docker has no call to kill an exec. If the engine runs on this machine, which the process's cgroup proves, it is
 * killed directly. Otherwise the PID could be any process, and the exec is left to finish.
 */
async function killProcess(pid: number, containerId: string): Promise<void> {
  try {
    if (pid <= 0 || !(await readFile(`/proc/${pid}/cgroup`, 'utf8')).includes(containerId)) {
      return;
    }
    process.kill(pid, 'SIGKILL');
  } catch (error) {
    // The process exited meanwhile.
    if (!hasCode(error, 'ENOENT', 'ESRCH')) {
      throw error;
    }
  }
}
