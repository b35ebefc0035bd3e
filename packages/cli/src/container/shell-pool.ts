// Runs scripts on a machine or in a container, through shells that stay open.
//
// Problem: a run asks each machine something several times a second, and `docker exec` or a login by ssh takes far longer
// than the script itself.
// Idea: a shell reads script after script from its standard input, and prints a marker after the output of each.
// Invariant: a shell runs one script at a time, and is closed unless that has ended in order.
import { once } from 'node:events';
import { withTimeout } from '@wherry/client';
import { type Context, quoted } from '@wherry/clusters/home';
import { randomSuffix } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';

/** A `sh` of root on a machine. It does not keep this process alive, and ends with it. */
export interface Shell {
  write(text: string): void;
  /** The shell's standard output. The iterator throws if there is a known reason for the shell's end. */
  readonly output: AsyncIterator<Buffer>;
  close(): void;
}

interface ScriptResult {
  readonly code: number;
  readonly output: Buffer;
  /** The end of its standard error. */
  readonly messages: string;
}

const SCRIPT_MS_MAX = 30_000;
const MARKER_CHARACTERS = 16;
const IDLE_SHELLS_MAX = 4;
const OUTPUT_BYTES_MAX = 80 << 20;
const ERROR_CHARACTERS_MAX = 1000;

export class ShellPool {
  readonly #context: Pick<Context, 'clock' | 'random'>;
  readonly #machine: string;
  readonly #open: () => Promise<Shell>;
  readonly #idle: Shell[] = [];

  /** @param machine its name, for messages */
  constructor(context: Pick<Context, 'clock' | 'random'>, machine: string, open: () => Promise<Shell>) {
    this.#context = context;
    this.#machine = machine;
    this.#open = open;
  }

  /**
   * @param args the script's `$1` and so on
   * @returns its standard output
   * @throws Failure if the machine does not answer, or with the script's messages unless it exits with 0
   */
  async run(script: string, args: readonly string[] = [], msMax = SCRIPT_MS_MAX): Promise<Buffer> {
    const { code, output, messages } = await this.attempt(script, args, msMax);
    if (code !== 0) {
      throw new Failure(`A command failed on ${this.#machine} with ${code}: ${messages}`);
    }
    return output;
  }

  /** @throws Failure if the machine does not answer */
  async attempt(script: string, args: readonly string[], msMax: number): Promise<ScriptResult> {
    const marker = `end-${randomSuffix(this.#context.random, MARKER_CHARACTERS)}`;
    const command = ['sh', '-ec', script, 'sh', ...args].map(quoted).join(' ');
    // A login may print a greeting first, so the output begins with the marker too.
    const line = `printf ${marker}; { e=$(${command} 2>&1 >&3 </dev/null 3>&-); } 3>&1; printf '${marker} %s %s${marker}.' $? "$e"\n`;
    const output = await withTimeout(this.#context.clock, msMax, (signal) => this.#send(line, marker, signal)).catch(
      (cause: unknown) => {
        this.close();
        throw new Failure(`Cannot reach ${this.#machine}`, { cause });
      },
    );
    const start = output.indexOf(marker) + marker.length;
    const end = output.indexOf(marker, start);
    const [, code, ...words] = output.toString('utf8', end, output.lastIndexOf(marker)).split(' ');
    const messages = words.join(' ').trim().slice(-ERROR_CHARACTERS_MAX);
    return { code: Number(code), output: output.subarray(start, end), messages };
  }

  async text(script: string, args: readonly string[] = [], msMax = SCRIPT_MS_MAX): Promise<string> {
    return String(await this.run(script, args, msMax));
  }

  /** Closes the idle shells. The next script opens a new one. */
  close(): void {
    for (const shell of this.#idle.splice(0)) {
      shell.close();
    }
  }

  async #send(line: string, marker: string, signal: AbortSignal): Promise<Buffer> {
    const idle = this.#idle.pop();
    if (idle === undefined) {
      return this.#exchange(await this.#open(), line, marker, signal);
    }
    try {
      return await this.#exchange(idle, line, marker, signal);
    } catch {
      // An idle shell is gone if its machine has booted since. A new one tells whether the machine is out of reach.
      signal.throwIfAborted();
      this.close();
      return this.#send(line, marker, signal);
    }
  }

  async #exchange(shell: Shell, line: string, marker: string, signal: AbortSignal): Promise<Buffer> {
    try {
      signal.throwIfAborted();
      shell.write(line);
      const timedOut = once(signal, 'abort').then(() => Promise.reject(signal.reason));
      const output = await Promise.race([readUntil(shell, `${marker}.`), timedOut]);
      if (this.#idle.push(shell) > IDLE_SHELLS_MAX) {
        this.#idle.shift()?.close();
      }
      return output;
    } catch (error) {
      shell.close();
      throw error;
    }
  }
}

async function readUntil({ output }: Shell, ending: string): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let sizeBytes = 0;
  let tail = '';
  while (tail !== ending) {
    const { done, value } = await output.next();
    if (done) {
      throw new Error('its shell has ended');
    }
    chunks.push(value);
    sizeBytes += value.length;
    tail = (tail + value.toString('latin1')).slice(-ending.length);
    if (sizeBytes > OUTPUT_BYTES_MAX) {
      throw new Error(`a command has printed more than ${OUTPUT_BYTES_MAX} bytes`);
    }
  }
  return Buffer.concat(chunks);
}
