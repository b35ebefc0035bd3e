// Calls over gRPC to a plugin's Unix socket.
import { Client, credentials } from '@grpc/grpc-js';
import type { Clock } from '@wherry/daemon';
import type { MessageSet } from './message-set.ts';
import { rpcErrorMessage } from './rpc-error.ts';

/** A message and its service: `csi.v1.Node/NodeGetInfo` takes Nothing and returns NodeGetInfoResponse. */
export interface Method {
  readonly path: string;
  readonly request: string;
  readonly response: string;
}

export class PluginClient implements Disposable {
  readonly #client: Client;
  readonly #messages: MessageSet;
  readonly #clock: Clock;

  constructor(socketPath: string, messages: MessageSet, clock: Clock) {
    this.#messages = messages;
    this.#clock = clock;
    this.#client = new Client(`unix://${socketPath}`, credentials.createInsecure());
  }

  /** @throws Error with the plugin's own words */
  call<T>({ path, request, response }: Method, value: object, timeoutMs: number): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#client.makeUnaryRequest<object, T>(
        `/${path}`,
        (given) => this.#messages.encode(request, given),
        (bytes) => this.#messages.decode<T>(response, bytes),
        value,
        { deadline: this.#clock.now() + timeoutMs },
        (error, answer) => {
          if (error !== null) reject(new Error(rpcErrorMessage(error.code, error.details), { cause: error }));
          else if (answer === undefined) reject(new Error(`${path} was answered without a message`));
          else resolve(answer);
        },
      );
    });
  }

  /** Hands on every message of the answer. @returns when there will be no more, with the reason */
  follow<T>(
    { path, request, response }: Method,
    value: object,
    onMessage: (message: T) => void,
    signal: AbortSignal,
  ): Promise<string> {
    const stream = this.#client.makeServerStreamRequest<object, T>(
      `/${path}`,
      (given) => this.#messages.encode(request, given),
      (bytes) => this.#messages.decode<T>(response, bytes),
      value,
    );
    stream.on('data', onMessage);
    signal.addEventListener('abort', () => stream.cancel(), { once: true });
    return new Promise((resolve) => {
      stream.on('error', (error) => resolve(error.message));
      stream.on('end', () => resolve('it has ended'));
    });
  }

  [Symbol.dispose](): void {
    this.#client.close();
  }
}
