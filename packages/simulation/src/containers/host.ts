import type { Clock } from '@wherry/daemon';
import type { Process } from '../sh/process.ts';

export interface PodResponse {
  readonly status: number;
  readonly body: string;
  /** The response is plain text if this is absent. */
  readonly contentType?: string;
  /** The others, with names in lower case. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** What a client can choose besides the URL. */
export interface RequestDetails {
  /** @default GET */
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** A request as its server gets it. */
export interface ServedRequest extends Required<RequestDetails> {
  readonly url: URL;
  readonly body: string;
  readonly clientIp: string;
}

/** The errors of this network have the `code` that Node.js gives, and a `note` if the cause lies in the simulation. */
export interface ClientNetwork {
  request(url: URL, details: RequestDetails, signal: AbortSignal): Promise<PodResponse>;
}

/** What a program sees of its container, besides files. */
export interface ContainerHost extends ClientNetwork {
  readonly clock: Clock;
  readonly hostname: string;
  readonly ip: string;
  /**
   * @returns a function that stops listening
   * @throws Error if the port is taken
   */
  listen(port: number, answer: (request: ServedRequest) => PodResponse | Promise<PodResponse>): () => void;
  /** Opens a TCP connection, and closes it. */
  connect(name: string, port: number, signal: AbortSignal): Promise<void>;
  lookUp(name: string): Promise<{ readonly name: string; readonly addresses: readonly string[] }>;
  /** The container is killed if it uses more than its memory limit. */
  use(usage: { readonly cpuMillis: number; readonly memoryBytes: number } | undefined): void;
}

export type ContainerProgram = (
  args: readonly string[],
  process: Process,
  host: ContainerHost,
) => number | Promise<number>;

/** Calls `work` with a signal that aborts with the process, or after a time with an error of the code ETIMEDOUT. */
export async function withTimeout<T>(
  { system, signal }: Pick<Process, 'system' | 'signal'>,
  timeoutMs: number,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const own = new AbortController();
  const abort = (): void => own.abort(signal.reason);
  const timeOut = (): void => own.abort(Object.assign(new Error('timed out'), { code: 'ETIMEDOUT' }));
  const timer = system.clock.setTimer(timeoutMs, timeOut);
  signal.addEventListener('abort', abort, { once: true });
  try {
    return await work(own.signal);
  } finally {
    timer.cancel();
    signal.removeEventListener('abort', abort);
  }
}
