import { spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { CHANNEL_FD, parseLine, REMOVAL_ID, type Reply, type Request } from './protocol.ts';

/** How much of the supervisor's standard error is kept for the error message when it exits. */
const ERROR_CHARACTERS_MAX = 4000;

/**
 * The connection to `wherry supervise`, which owns one cluster and removes it when this side closes. The kernel closes
 * it however this process ends. It keeps this process alive only while a reply is awaited.
 */
export class SupervisorClient {
  readonly #channel: Socket;
  readonly #errors: Socket;
  readonly #waiting = new Map<number, (reply: Reply) => void>();
  readonly #ended: Promise<void>;
  #lastId = REMOVAL_ID;
  #removal: Reply | undefined;
  #errorText = '';
  #state: 'open' | 'closing' | 'ended' = 'open';

  constructor(launcher: string, name: string, environment: NodeJS.ProcessEnv) {
    // Double fork into a new session, so that killing this process group or process tree does not kill the supervisor.
    const child = spawn('/bin/sh', ['-c', '/bin/sh "$0" supervise --name "$1" &', launcher, name], {
      cwd: '/',
      env: environment,
      detached: true,
      stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
    });
    this.#channel = child.stdio[CHANNEL_FD] as Socket;
    this.#errors = child.stderr as Socket;
    this.#errors.setEncoding('utf8').on('data', (text: string) => {
      this.#errorText = (this.#errorText + text).slice(-ERROR_CHARACTERS_MAX);
    });
    const lines = createInterface({ input: this.#channel }).on('line', (line) => this.#receive(line));
    let failure = '';
    for (const source of [child, lines, this.#channel]) {
      source.on('error', (error: Error) => {
        failure = error.message;
      });
    }
    this.#ended = new Promise<void>((resolve) => child.on('close', () => resolve())).then(() => {
      this.#state = 'ended';
      // Prefer the supervisor's own error output to the socket reset that follows it.
      this.#errorText ||= failure;
      for (const [id, settle] of this.#waiting) {
        settle({ id, error: this.#endMessage() });
      }
    });
  }

  /** @throws Error with the supervisor's message */
  async ask(request: Request): Promise<string> {
    if (this.#state !== 'open') {
      throw new Error(this.#endMessage());
    }
    const id = ++this.#lastId;
    const line = `${JSON.stringify({ ...request, id })}\n`;
    const reply = await new Promise<Reply>((resolve) => {
      this.#waiting.set(id, resolve);
      this.#holdProcess();
      this.#channel.write(line);
    });
    this.#waiting.delete(id);
    this.#holdProcess();
    if ('error' in reply) {
      throw new Error(reply.error);
    }
    return reply.value;
  }

  /**
   * Asks the supervisor to remove the cluster, and waits until it exits.
   * @returns false if the supervisor died before it could remove the cluster
   * @throws Error if the removal failed
   */
  async close(): Promise<boolean> {
    if (this.#state === 'open') {
      this.#state = 'closing';
      this.#holdProcess();
      this.#channel.end();
    }
    await this.#ended;
    if (this.#removal !== undefined && 'error' in this.#removal) {
      throw new Error(this.#removal.error);
    }
    return this.#removal !== undefined;
  }

  #receive(line: string): void {
    // A supervisor killed mid-write leaves a partial line; its exit is reported when the socket closes.
    const reply = parseLine<Reply>(line);
    if (reply?.id === REMOVAL_ID) {
      this.#removal = reply;
    } else if (reply !== undefined) {
      this.#waiting.get(reply.id)?.(reply);
    }
  }

  #holdProcess(): void {
    const isAwaited = this.#waiting.size > 0 || this.#state === 'closing';
    for (const socket of [this.#channel, this.#errors]) {
      if (isAwaited) {
        socket.ref();
      } else {
        socket.unref();
      }
    }
  }

  #endMessage(): string {
    if (this.#state === 'closing' || this.#removal !== undefined) {
      return 'The cluster was stopped';
    }
    return `The cluster's supervisor process ended: ${this.#errorText.trim() || 'it was killed'}`;
  }
}
