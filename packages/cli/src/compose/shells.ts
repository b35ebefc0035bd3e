// Starting a process in a container costs the engine far more than a command costs a shell that runs already. A run asks
// every container twice a second, so its shells are kept and used again.
import { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { Failure } from '@wherry/kubectl/failure';
import type Docker from 'dockerode';
import { demultiplex, startExec } from '../container/exec.ts';

const IDLE_SHELLS_MAX = 4;
const OUTPUT_BYTES_MAX = 80 << 20;
/** Follows a script's output, and is followed by its exit code. No text has this character. */
const END = '\0';
const KEEP_FILE = '/opt/wherry/keep.sh';

export interface ShellResult {
  readonly code: number;
  /** Standard output and standard error. */
  readonly output: string;
}

/** A container lacks deploy/keep.sh. */
export class EarlierRelease extends Failure {}

interface Shell {
  readonly socket: Duplex;
  readonly frames: ReturnType<typeof demultiplex>;
}

/** Runs scripts in containers, with the functions of deploy/keep.sh. */
export class Shells {
  readonly #docker: Docker;
  /** By the container's ID and the time of its start, since a shell ends with its container. */
  readonly #idle = new Map<string, Shell[]>();

  constructor(docker: Docker) {
    this.#docker = docker;
  }

  /** @throws Error if the container does not run, ends meanwhile, or the signal aborts */
  async run({ Id, State }: Docker.ContainerInspectInfo, script: string, signal: AbortSignal): Promise<ShellResult> {
    const key = `${Id} ${State.StartedAt}`;
    const idle = this.#idle.get(key) ?? [];
    this.#idle.set(key, idle);
    const shell = idle.pop() ?? (await this.#open(Id));
    const { socket } = shell;
    const interrupt = () => socket.destroy(signal.reason);
    signal.addEventListener('abort', interrupt);
    try {
      signal.throwIfAborted();
      if (socket instanceof Socket) {
        socket.ref();
      }
      socket.write(`(. ${KEEP_FILE}\n${script}\n) </dev/null 2>&1; printf '\\0%03d' $?\n`);
      const result = await readResult(shell);
      // An idle shell must not keep this process from ending.
      if (socket instanceof Socket && idle.length < IDLE_SHELLS_MAX) {
        socket.unref();
        idle.push(shell);
      } else {
        socket.destroy();
      }
      return result;
    } catch (error) {
      socket.destroy();
      throw error;
    } finally {
      signal.removeEventListener('abort', interrupt);
    }
  }

  async #open(id: string): Promise<Shell> {
    const { socket } = await startExec(this.#docker.getContainer(id), ['sh'], []);
    // The next script gets the error, when it reads.
    socket.on('error', () => undefined);
    return { socket, frames: demultiplex(socket) };
  }
}

async function readResult({ frames }: Shell): Promise<ShellResult> {
  const chunks: Buffer[] = [];
  let sizeBytes = 0;
  let last = '';
  while (last.at(-4) !== END) {
    const { done, value } = await frames.next();
    if (done || sizeBytes > OUTPUT_BYTES_MAX) {
      throw new Failure(done ? 'its container has stopped' : `it has printed more than ${OUTPUT_BYTES_MAX} bytes`);
    }
    chunks.push(value.bytes);
    sizeBytes += value.bytes.length;
    last = (last + value.bytes.subarray(-4).toString('latin1')).slice(-4);
  }
  const output = Buffer.concat(chunks).toString('utf8', 0, sizeBytes - 4);
  if (output.startsWith('sh: ') && output.includes(KEEP_FILE)) {
    throw new EarlierRelease(
      'The containers are of an earlier release: run "docker compose build && docker compose up -d --wait"',
    );
  }
  return { code: Number(last.slice(1)), output };
}
