import { Readable } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import type { Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import type Docker from 'dockerode';
import { execIn } from '../container/exec.ts';
import { openShell } from '../container/open-shell.ts';
import { ShellPool } from '../container/shell-pool.ts';
import { hasStatus, unlessMissing } from '../engine/docker.ts';
import type { MachineState } from '../kubeadm/installation.ts';

export interface RunOptions {
  readonly input?: AsyncIterable<Uint8Array>;
  /** Receives standard output as it comes. */
  readonly onOutput?: (text: string) => void;
  /** Ends the wait, but not the command. */
  readonly signal?: AbortSignal;
}

export interface Outcome {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** If a command prints more than this, only the end of its output is kept. */
const OUTPUT_CHARACTERS_MAX = 4 << 20;
const ERROR_LINES_MAX = 12;
const NOT_MODIFIED = 304;

/** A node that is a container with systemd. */
export class Machine {
  /** The machine's host name, which is also the name of its Node. */
  readonly name: string;
  readonly address: string;
  readonly container: Docker.Container;
  /** These shells serve short scripts that run often. */
  readonly shells: ShellPool;
  readonly #context: Context;

  constructor(context: Context, name: string, address: string, container: Docker.Container) {
    this.#context = context;
    this.name = name;
    this.address = address;
    this.container = container;
    this.shells = new ShellPool(context, name, () => openShell(container));
  }

  async state(): Promise<MachineState> {
    const found = await unlessMissing(this.container.inspect());
    if (found === undefined) {
      return 'missing';
    }
    const { Status: status } = found.State;
    return status === 'running' || status === 'paused' ? status : 'stopped';
  }

  /** Starts or resumes it, without waiting for its boot. */
  async start(): Promise<void> {
    await this.resume();
    await this.container.start().catch((cause: unknown) => {
      if (!hasStatus(cause, NOT_MODIFIED)) {
        throw new Failure(`Cannot start ${this.name}`, { cause });
      }
    });
  }

  /**
   * Stops the machine as a power failure would. The engine does not restart a container that was stopped or killed
   * through its API.
   */
  async kill(): Promise<void> {
    if (!['running', 'paused'].includes(await this.state())) {
      return;
    }
    await this.container.kill();
    await this.container.wait();
  }

  async pause(): Promise<void> {
    if ((await this.state()) === 'running') {
      await this.container.pause();
    }
  }

  async resume(): Promise<void> {
    if ((await this.state()) === 'paused') {
      await this.container.unpause();
    }
  }

  /** The last lines that its first process has printed. */
  async console(lines: number): Promise<string> {
    const output = await this.container.logs({ stdout: true, stderr: true, tail: lines });
    return stripVTControlCharacters(String(output)).replaceAll('\r', '').trim();
  }

  /** Runs a command as root, whatever its exit code. */
  async exec(command: readonly string[], { input, onOutput, signal }: RunOptions = {}): Promise<Outcome> {
    const decoder = new TextDecoder();
    let stdout = '';
    let stderr = '';
    const code = await execIn(this.#context, this.container, command, {
      input: input ?? Readable.from([]),
      detachSignal: signal === undefined ? this.#context.signal : AbortSignal.any([signal, this.#context.signal]),
      onOutput: (bytes) => {
        const text = decoder.decode(bytes, { stream: true });
        stdout = (stdout + text).slice(-OUTPUT_CHARACTERS_MAX);
        onOutput?.(text);
      },
      onError: (line) => {
        stderr = `${stderr}${line}\n`.slice(-OUTPUT_CHARACTERS_MAX);
      },
    });
    return { code, stdout, stderr };
  }

  /**
   * @returns the command's standard output
   * @throws Failure with the end of its messages, unless it exits with 0
   */
  async run(command: readonly string[], options?: RunOptions): Promise<string> {
    const { code, stdout, stderr } = await this.exec(command, options);
    if (code === 0) {
      return stdout;
    }
    const messages = (stderr || stdout).trim().split('\n').slice(-ERROR_LINES_MAX).join('\n');
    // Later words may hold a token.
    throw new Failure(`"${command.slice(0, 2).join(' ')}" failed on ${this.name} with ${code}: ${messages}`);
  }

  /** Works like `run`, but runs a script, which gets `args` as `$1` and so on. */
  shell(script: string, args: readonly string[] = [], options?: RunOptions): Promise<string> {
    return this.run(['sh', '-ec', script, 'sh', ...args], options);
  }
}
