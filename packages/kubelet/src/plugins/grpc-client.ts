// The kubelet's gRPC client: for a CRI runtime, for plugins, and for probes.
import { type ChannelOptions, Client, connectivityState, Metadata, type ServiceError, status } from '@grpc/grpc-js';
import { type Clock, inGoWording, shortSocketPath } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import type { MessageSet } from './message-set.ts';
import { DialError, RpcError } from './rpc-error.ts';
import { TrackedSockets } from './tracked-sockets.ts';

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

/** The path of a Unix socket, or an IP address and port. */
export type GrpcServer = string | { readonly host: string; readonly port: number };

const defaultOptions: ChannelOptions = {
  // With the shared pool, a new server at the same address would get the connection to the old one.
  'grpc.use_local_subchannel_pool': 1,
  'grpc.enable_http_proxy': 0,
  'grpc.enable_channelz': 0,
};

/** The server learns a later deadline than ours, since it may end the call at that time without a status. */
const SERVER_SLACK_SECONDS = 1;

export class GrpcClient implements Disposable {
  readonly #client: Client;
  readonly #sockets = new TrackedSockets();
  readonly #opened = new DisposableStack();
  readonly #messages: MessageSet;
  readonly #clock: Clock;

  constructor(server: GrpcServer, messages: MessageSet, clock: Clock, options?: ChannelOptions) {
    this.#messages = messages;
    this.#clock = clock;
    const target =
      typeof server === 'string'
        ? `unix:${this.#opened.use(shortSocketPath(server)).path}`
        : `${server.host.includes(':') ? 'ipv6' : 'ipv4'}:${formatHostPort(server.host, server.port)}`;
    this.#client = new Client(target, this.#sockets, { ...defaultOptions, ...options });
  }

  /** Also starts to connect, if there is no connection. */
  isConnected(): boolean {
    return this.#client.getChannel().getConnectivityState(true) === connectivityState.READY;
  }

  /** @throws RpcError, also if the signal aborts the call */
  call<T>({ path, request, response }: Method, value: object, timeoutMs: number, signal?: AbortSignal): Promise<T> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      // The library's own deadline is a time of day, which it would compare with another clock than the kubelet's.
      const metadata = new Metadata();
      metadata.set('grpc-timeout', `${Math.ceil(timeoutMs / 1000) + SERVER_SLACK_SECONDS}S`);
      const call = this.#client.makeUnaryRequest<object, T>(
        `/${path}`,
        (given) => this.#messages.encode(request, given),
        (bytes) => this.#messages.decode<T>(response, bytes),
        value,
        metadata,
        (error, answer) => {
          timer.cancel();
          signal?.removeEventListener('abort', cancel);
          if (error !== null) {
            reject(rpcErrorOf(error));
          } else if (answer === undefined) {
            reject(new RpcError(status.INTERNAL, `${path} was answered without a message`));
          } else {
            resolve(answer);
          }
        },
      );
      const cancel = () => call.cancel();
      const timer = this.#clock.setTimer(timeoutMs, () => {
        reject(new RpcError(status.DEADLINE_EXCEEDED, 'context deadline exceeded'));
        cancel();
      });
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

  /** Closes the connection at once, whatever the server does. */
  destroy(): void {
    this[Symbol.dispose]();
    this.#sockets.destroy();
  }

  /** Calls that are under way go on. */
  [Symbol.dispose](): void {
    this.#client.close();
    this.#opened.dispose();
  }
}

/** What the library says of a broken connection is put in the words of Go's client. */
function rpcErrorOf({ code, details }: ServiceError): RpcError {
  if (code !== status.UNAVAILABLE) {
    return new RpcError(code, details);
  }
  if (details === 'Connection dropped') {
    return new RpcError(code, 'error reading from server: EOF');
  }
  const problem = /^No connection established\. Last error: (?:Error: )?(.*?)\. Resolution note/.exec(details)?.[1];
  if (problem === undefined) {
    return new RpcError(code, details);
  }
  return new DialError(code, `connection error: desc = "transport: Error while dialing: ${inGoWording(problem)}"`);
}
