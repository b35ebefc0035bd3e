// A gRPC client for a plugin's Unix socket.
import { type ChannelOptions, Client, connectivityState, credentials } from '@grpc/grpc-js';
import { type Clock, shortSocketPath } from '@wherry/daemon';
import type { MessageSet } from './message-set.ts';
import { rpcErrorMessage } from './rpc-error.ts';

/** A gRPC method such as `csi.v1.Node/NodeGetInfo`, with the names of its request and response messages. */
export interface Method {
  readonly path: string;
  readonly request: string;
  readonly response: string;
}

/** Describes methods of one service. `Nothing` is the empty message. */
export function methodsOf(service: string): (name: string, request: string, response?: string) => Method {
  return (name, request, response = 'Nothing') => ({ path: `${service}/${name}`, request, response });
}

export class PluginClient implements Disposable {
  readonly #client: Client;
  readonly #socket: Disposable;
  readonly #messages: MessageSet;
  readonly #clock: Clock;

  constructor(socketPath: string, messages: MessageSet, clock: Clock, options?: ChannelOptions) {
    this.#messages = messages;
    this.#clock = clock;
    const socket = shortSocketPath(socketPath);
    this.#socket = socket;
    this.#client = new Client(`unix://${socket.path}`, credentials.createInsecure(), options);
  }

  /** Also starts to connect, if there is no connection. */
  isConnected(): boolean {
    return this.#client.getChannel().getConnectivityState(true) === connectivityState.READY;
  }

  /** @throws Error with the plugin's message */
  call<T>({ path, request, response }: Method, value: object, timeoutMs: number, signal?: AbortSignal): Promise<T> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const cancel = () => call.cancel();
      const call = this.#client.makeUnaryRequest<object, T>(
        `/${path}`,
        (given) => this.#messages.encode(request, given),
        (bytes) => this.#messages.decode<T>(response, bytes),
        value,
        { deadline: this.#clock.now() + timeoutMs },
        (error, answer) => {
          signal?.removeEventListener('abort', cancel);
          if (error !== null) reject(new Error(rpcErrorMessage(error.code, error.details), { cause: error }));
          else if (answer === undefined) reject(new Error(`${path} was answered without a message`));
          else resolve(answer);
        },
      );
      signal?.addEventListener('abort', cancel);
    });
  }

  /** Calls a server-streaming method. Resolves with the reason when the stream ends. */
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
      stream.on('end', () => resolve('the stream ended'));
    });
  }

  [Symbol.dispose](): void {
    this.#client.close();
    this.#socket[Symbol.dispose]();
  }
}
