import type { Clock } from '@wherry/daemon';
import { ByteReader, ByteWriter } from '@wherry/formats';
import { CallFailed, type Channel, type Codec, encode, type RunningMember } from '@wherry/store/member';
import type { Connection, Network, NetworkHost } from '../network/network.ts';
import type { StreamServer } from './stream.ts';

/** What listens at a member's client address. */
export interface ClientPort extends StreamServer {
  readonly methods: RunningMember['grpc']['methods'];
}

/** Calls the real methods of a member's gRPC API, without HTTP/2. */
export class SimulatedChannel implements Channel {
  readonly url: string;
  readonly #clock: Clock;
  readonly #connection: Connection<ClientPort>;
  readonly #connected = Promise.withResolvers<undefined>();
  readonly #failed = Promise.withResolvers<CallFailed>();
  #isConnected = false;

  constructor(network: Network, host: NetworkHost, url: string) {
    const address = URL.parse(url)?.host ?? url;
    this.url = url;
    this.#clock = host.life;
    this.#connection = network.connect(host, address);
    this.#connection.onClientReset = (code) => this.#fail(`connect ${code} ${address}`);
    this.#connection.toServer(({ methods }) =>
      this.#connection.toClient(() => {
        this.#isConnected = true;
        if (methods === undefined) {
          this.#fail('this is no client port of the store');
        } else {
          this.#connected.resolve(undefined);
        }
      }),
    );
  }

  async unary<Q, R>(
    path: string,
    request: Codec<Q>,
    value: Q,
    response: Pick<Codec<R>, 'read'>,
    signal?: AbortSignal,
  ): Promise<R> {
    const [answer = Buffer.alloc(0)] = await this.#call(path, encode(request, value), signal);
    return response.read(new ByteReader(answer));
  }

  async stream<Q>(
    path: string,
    request: Codec<Q>,
    value: Q,
    onMessage: (message: Buffer) => void | Promise<void>,
  ): Promise<void> {
    for (const message of await this.#call(path, encode(request, value))) {
      await onMessage(message);
    }
  }

  timeout(ms: number): AbortSignal {
    const deadline = new AbortController();
    this.#clock.setTimer(ms, () => deadline.abort(new Error(`No answer in ${ms} ms`)));
    return deadline.signal;
  }

  failUnlessConnected({ message }: Error): void {
    if (!this.#isConnected) {
      this.#fail(message);
    }
  }

  close(): void {
    this.#fail('connection closed');
  }

  #fail(problem: string): void {
    this.#connection.close('client');
    this.#failed.resolve(new CallFailed(0, `Cannot reach ${this.url}: ${problem}`));
  }

  /** Resolves to all messages of the response. */
  #call(path: string, request: Buffer, signal?: AbortSignal): Promise<readonly Buffer[]> {
    return new Promise((resolve, reject) => {
      signal?.addEventListener('abort', () => reject(signal.reason), { once: true });
      void this.#failed.promise.then(reject);
      const messages: Buffer[] = [];
      const call = {
        open: true,
        requiresLeader: false,
        waitingBytes: 0,
        send(write: (writer: ByteWriter) => void): void {
          const writer = new ByteWriter();
          write(writer);
          messages.push(writer.finish());
        },
        reply(write: (writer: ByteWriter) => void): void {
          call.send(write);
          call.finish({ code: 0, message: '' });
        },
        finish: ({ code, message }: { readonly code: number; readonly message: string }): void => {
          call.open = false;
          this.#connection.toClient(() => (code === 0 ? resolve(messages) : reject(new CallFailed(code, message))));
        },
      };
      void this.#connected.promise.then(() =>
        this.#connection.toServer(({ methods }) => methods.get(`/etcdserverpb.${path}`)?.(call).message(request)),
      );
    });
  }
}
