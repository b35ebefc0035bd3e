import { silentLogger, systemClock, systemRandom } from '@wherry/daemon';
import {
  createStoreClient,
  isStoreError,
  networkConnector,
  type RangeRequest,
  type RangeResponse,
  type TxnRequest,
  type TxnResponse,
} from '@wherry/store/client';
import { GrpcChannel } from '../../../packages/store/src/etcd/client/channel.ts';
import { CallFailed } from '../../../packages/store/src/etcd/client/errors.ts';
import { storeErrors } from '../../../packages/store/src/schema/errors.ts';
import { rangeRequest, rangeResponse, txnRequest, txnResponse } from '../../../packages/store/src/schema/kv-codecs.ts';
import type { StoreProcesses } from '../../harness/store-processes.ts';

const TIMEOUT_MS = 3_000;

/** One client's connection to one member. */
export interface MemberConnection {
  readonly name: string;
  txn(request: TxnRequest): Promise<TxnResponse>;
  range(request: RangeRequest): Promise<RangeResponse>;
  /** Whether this error guarantees that the request has no effect, now or later. */
  isRefusal(error: unknown): boolean;
  close(): void;
}

/** Two connections to each member: one with the framed protocol, one with etcd's gRPC. */
export async function connectToMembers(store: StoreProcesses): Promise<MemberConnection[]> {
  const tls = await store.tls();
  return store.members.flatMap(({ name, clientUrl }) => [
    framedConnection(`${name}/framed`, clientUrl, tls),
    new GrpcConnection(`${name}/gRPC`, clientUrl, tls),
  ]);
}

type Tls = Awaited<ReturnType<StoreProcesses['tls']>>;

function framedConnection(name: string, endpoint: string, tls: Tls): MemberConnection {
  const client = createStoreClient({
    balancing: 'leaderOnly',
    endpoints: [endpoint],
    connector: networkConnector(tls),
    clock: systemClock,
    random: systemRandom,
    logger: silentLogger,
    requestTimeoutMs: TIMEOUT_MS,
  });
  return {
    name,
    txn: (request) => client.txn(request),
    range: (request) => client.range(request),
    isRefusal: (error) => isStoreError(error) && error.outcome === 'none',
    close: () => void client.close(),
  };
}

class GrpcConnection implements MemberConnection {
  readonly name: string;
  readonly #open: () => GrpcChannel;
  #channel: GrpcChannel;

  constructor(name: string, url: string, tls: Tls) {
    this.name = name;
    this.#open = () => new GrpcChannel(url, { tls });
    this.#channel = this.#open();
  }

  txn(request: TxnRequest): Promise<TxnResponse> {
    return this.#call((channel, signal) => channel.unary('KV/Txn', txnRequest, request, txnResponse, signal));
  }

  range(request: RangeRequest): Promise<RangeResponse> {
    return this.#call((channel, signal) => channel.unary('KV/Range', rangeRequest, request, rangeResponse, signal));
  }

  isRefusal(error: unknown): boolean {
    if (!(error instanceof CallFailed)) {
      return false;
    }
    const outcome = Object.values(storeErrors).find(({ message }) => message === error.message)?.outcome;
    return !error.sent || outcome === 'none';
  }

  close(): void {
    this.#channel.close();
  }

  async #call<T>(ask: (channel: GrpcChannel, signal: AbortSignal) => Promise<T>): Promise<T> {
    if (this.#channel.closed) {
      this.#channel = this.#open();
    }
    return ask(this.#channel, AbortSignal.timeout(TIMEOUT_MS));
  }
}
