import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { systemClock } from '@wherry/daemon';

const HEAP_MEGABYTES_MAX = 512;
/** Far above what any request takes on a busy machine, and far below what an unlimited request takes. */
export const CAPPED_MS_MAX = 90_000;

export interface CappedRequest {
  readonly method: string;
  readonly target: string;
  readonly rawBody: string;
  readonly contentType: string;
}

export interface CappedAnswer {
  readonly status: number;
  /** The beginning of the body. */
  readonly text: string;
}

/** A test server in a process of its own, which is killed when a request takes too much memory or time. */
export class CappedServer {
  #child: ChildProcess | undefined;

  /**
   * Sends one request at a time. After a kill the next request gets a new, empty server.
   * @param body a string is sent unchanged
   */
  async request(
    method: string,
    target: string,
    body: unknown,
    contentType = 'application/json',
  ): Promise<CappedAnswer> {
    this.#child ??= fork(new URL('capped-process.ts', import.meta.url), {
      execArgv: [`--max-old-space-size=${HEAP_MEGABYTES_MAX}`],
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
      serialization: 'advanced',
    });
    const child = this.#child;
    const answered = new AbortController();
    const cap = systemClock.setTimer(CAPPED_MS_MAX, () => child.kill('SIGKILL'));
    const died = once(child, 'exit', answered).then(([code, signal]) => {
      this.#child = undefined;
      throw new Error(`The server ended with ${signal ?? code} (SIGKILL: out of time, SIGABRT: out of memory)`);
    });
    const rawBody = typeof body === 'string' ? body : JSON.stringify(body);
    child.send({ method, target, rawBody, contentType } satisfies CappedRequest);
    try {
      const [answer] = await Promise.race([once(child, 'message', answered), died]);
      return answer as CappedAnswer;
    } finally {
      cap.cancel();
      answered.abort();
    }
  }

  close(): void {
    this.#child?.kill('SIGKILL');
  }
}
