import { ByteReader, ByteWriter } from '@wherry/formats';
import { GrpcChannel, type OpenCall } from '../../../packages/store/src/etcd/client/channel.ts';
import { watchCall, watchRequest, watchResponse } from '../../../packages/store/src/etcd/protocol/codecs.ts';
import { NO_HEADER_FIELDS } from '../../../packages/store/src/schema/codec.ts';
import type { StoreProcesses } from '../../harness/store-processes.ts';
import { type Batch, noted } from './watching.ts';

/** One gRPC watch on one member. It never reconnects, so every response is checked. */
export class GrpcWatch {
  readonly name: string;
  readonly from: number;
  readonly batches: Batch[] = [];
  readonly #channel: GrpcChannel;
  readonly #call: OpenCall;

  static async open(store: StoreProcesses, member: number, startRevision: number): Promise<GrpcWatch> {
    const { name, clientUrl } = store.members[member] ?? { name: '', clientUrl: '' };
    const channel = new GrpcChannel(clientUrl, { tls: await store.tls() });
    return new GrpcWatch(`gRPC watch at ${name}`, startRevision, channel);
  }

  private constructor(name: string, from: number, channel: GrpcChannel) {
    this.name = name;
    this.from = from;
    this.#channel = channel;
    this.#call = channel.open('Watch/Watch', { message: (bytes) => this.#hear(bytes), ended: () => undefined });
    const writer = new ByteWriter(64);
    watchRequest.write(writer, { key: '\0', rangeEnd: '\0', startRevision: from }, NO_HEADER_FIELDS);
    this.#call.send(watchCall, { create: writer.finish() });
  }

  get revision(): number {
    return this.batches.at(-1)?.revision ?? 0;
  }

  askProgress(): void {
    this.#call.send(watchCall, { progress: {} });
  }

  /** Stops reading the stream until `read`. */
  pause(): void {
    this.#call.pause();
  }

  read(): void {
    this.#call.resume();
  }

  close(): void {
    this.#channel.close();
  }

  #hear(message: Buffer): void {
    const answer = watchResponse.read(new ByteReader(message));
    if (answer.created || answer.canceled) {
      return;
    }
    // With events, the header has the store's current revision. Only a response without events reports progress.
    const last = answer.events.at(-1)?.kv.modRevision;
    this.batches.push(noted({ events: answer.events, revision: last ?? answer.revision }));
  }
}
