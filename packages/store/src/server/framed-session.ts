import type { Clock, Logger } from '@wherry/daemon';
import { ByteReader, MalformedBytes } from '@wherry/formats';
import type { CallMetrics } from '../diagnostics/call-metrics.ts';
import { grpcCodes } from '../etcd/server/status.ts';
import { isRefusal, type Refusal } from '../mvcc/refusal.ts';
import { checkKey } from '../mvcc/validate.ts';
import { NO_MEMBER } from '../raft/types.ts';
import type { Command, CommandResponse } from '../replica/command.ts';
import type { Replica } from '../replica/replica.ts';
import type { Answer } from '../replica/waiters/waiters.ts';
import type { Codec, HeaderFields } from '../schema/codec.ts';
import { type StoreErrorKind, storeErrors } from '../schema/errors.ts';
import { type OnFrame, requests, responses } from '../schema/frames.ts';
import {
  compactRequest,
  compactResponse,
  deleteRangeRequest,
  deleteRangeResponse,
  putRequest,
  putResponse,
  rangeRequest,
  rangeResponse,
  txnRequest,
  txnResponse,
} from '../schema/kv-codecs.ts';
import {
  leaderRequest,
  leaseGrantRequest,
  leaseGrantResponse,
  leaseIdRequest,
  leaseKeepAliveResponse,
  leaseRevokeResponse,
  leaseTimeToLiveRequest,
  leaseTimeToLiveResponse,
  statusResponse,
  watchBatch,
  watchRequest,
  wireError,
} from '../schema/lease-watch-codecs.ts';
import {
  CONNECTION_OUT_BYTES_MAX,
  CONNECTION_REQUESTS_MAX,
  CONNECTION_WATCHES_MAX,
  REQUEST_BYTES_MAX,
  REQUEST_FRAME_BYTES_MAX,
  WATCHES_MAX,
} from '../schema/limits.ts';
import type { CompactResponse, DeleteRangeResponse, PutResponse, TxnResponse } from '../schema/messages.ts';
import type { Requests } from '../service/requests.ts';
import { WatchStream } from '../service/watch-stream.ts';
import type { ByteStream } from '../transport/byte-stream.ts';
import { feedFrames } from '../transport/feed.ts';
import { methods } from '../transport/methods.ts';
import { OutBuffer } from '../transport/out-buffer.ts';
import type { ClientSession } from './client-gate.ts';

export interface SessionParts {
  readonly replica: Replica;
  readonly requests: Requests;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Called for each request, for metrics. */
  readonly onRequest: (kind: number) => void;
  readonly calls?: CallMetrics;
}

interface FramedCall {
  readonly id: number;
  /** The gRPC method that it counts as, if etcd has one. */
  readonly path: string | undefined;
}

const grpcPaths = new Map<number, string>(
  Object.values(methods).map(({ kind, path }) => [kind, `/etcdserverpb.${path}`]),
);

/**
 * Serves the framed protocol on one client connection. Responses are sent as they complete, in any order. Watches share
 * the connection and pause while its buffer is full.
 */
export class FramedSession implements ClientSession {
  readonly #parts: SessionParts;
  readonly #stream: ByteStream;
  readonly #out: OutBuffer;
  readonly #watches = new Map<number, WatchStream>();
  #inFlight = 0;
  #closed = false;

  constructor(stream: ByteStream, parts: SessionParts) {
    this.#parts = parts;
    this.#stream = stream;
    this.#out = new OutBuffer(stream);
    const onFrame: OnFrame = (kind, id, payload) => this.#frame(kind, id, payload);
    feedFrames(stream, REQUEST_FRAME_BYTES_MAX, parts.logger, onFrame, () => {
      // Backpressure for a client that sends but does not read.
      if (this.#out.waitingBytes > CONNECTION_OUT_BYTES_MAX) {
        stream.pause();
      }
    });
    stream.on('drain', () => this.#drained());
    stream.on('error', (error) => parts.logger.debug({ err: error }, 'client connection failed'));
    stream.on('close', () => this.#close());
  }

  /** Ends all watches with an error, so that the client reopens them on another member. */
  endWatches(refused: StoreErrorKind): void {
    for (const [id, watch] of this.#watches) {
      watch.close();
      this.#refuse(id, { refused });
    }
    this.#watches.clear();
  }

  goAway(): void {
    this.#out.frame(responses.goAway, 0, () => undefined);
  }

  #drained(): void {
    this.#stream.resume();
    for (const watch of this.#watches.values()) {
      watch.pump();
    }
  }

  #close(): void {
    this.#closed = true;
    for (const watch of this.#watches.values()) {
      watch.close();
    }
    this.#watches.clear();
  }

  #frame(kind: number, id: number, payload: Buffer): void {
    if (this.#closed) {
      return;
    }
    this.#parts.onRequest(kind);
    try {
      if (kind >= requests.watch && kind <= requests.watchTaken) {
        this.#watchFrame(kind, id, payload);
      } else if (payload.length > REQUEST_BYTES_MAX) {
        this.#refuse(id, { refused: 'requestTooLarge' });
      } else if (this.#inFlight >= CONNECTION_REQUESTS_MAX) {
        this.#refuse(id, { refused: 'tooManyRequests' });
      } else {
        this.#request(kind, id, payload);
      }
    } catch (error) {
      if (!(error instanceof MalformedBytes)) {
        throw error;
      }
      this.#refuse(id, { refused: 'invalidArgument', detail: error.message });
    }
  }

  #request(kind: number, id: number, payload: Buffer): void {
    const reader = new ByteReader(payload);
    const service = this.#parts.requests;
    const call = { id, path: grpcPaths.get(kind) };
    switch (kind) {
      case requests.range:
        service.range(rangeRequest.read(reader), this.#answerWith(call, rangeResponse));
        return;
      case requests.put:
        this.#command(call, { kind: 'put', request: putRequest.read(reader) }, payload, putResponse);
        return;
      case requests.deleteRange:
        this.#command(
          call,
          { kind: 'deleteRange', request: deleteRangeRequest.read(reader) },
          payload,
          deleteRangeResponse,
        );
        return;
      case requests.txn:
        this.#command(call, { kind: 'txn', request: txnRequest.read(reader) }, payload, txnResponse);
        return;
      case requests.compact:
        this.#command(call, { kind: 'compact', request: compactRequest.read(reader) }, payload, compactResponse);
        return;
      case requests.leaseGrant:
        service.leaseGrant(
          leaseGrantRequest.read(reader),
          this.#answerWith(call, leaseGrantResponse) as Answer<CommandResponse>,
        );
        return;
      case requests.leaseRevoke:
        this.#command(
          call,
          { kind: 'leaseRevoke', request: leaseIdRequest.read(reader) },
          payload,
          leaseRevokeResponse,
        );
        return;
      case requests.leaseKeepAlive:
        service.leaseKeepAlive(leaseIdRequest.read(reader).id, this.#answerWith(call, leaseKeepAliveResponse));
        return;
      case requests.leaseTimeToLive: {
        const request = leaseTimeToLiveRequest.read(reader);
        service.leaseTimeToLive(request.id, request.keys === true, this.#answerWith(call, leaseTimeToLiveResponse));
        return;
      }
      case requests.leader:
        service.leaderOtherThan(leaderRequest.read(reader).not, this.#answerWith(call, statusResponse));
        return;
      case requests.status:
        this.#answerWith(call, statusResponse)(service.status());
        return;
      default:
        this.#refuse(id, { refused: 'invalidArgument', detail: `unknown request ${kind}` });
    }
  }

  /** The caller must pass the response codec that matches the command's kind; the types cannot check this. */
  #command(
    call: FramedCall,
    command: Command,
    encoded: Buffer,
    codec: Codec<PutResponse> | Codec<DeleteRangeResponse> | Codec<TxnResponse> | Codec<CompactResponse>,
  ): void {
    this.#parts.requests.command(command, encoded, this.#answerWith(call, codec as Codec<CommandResponse>));
  }

  #answerWith<T extends object>({ id, path }: FramedCall, codec: Codec<T>): Answer<T> {
    const ended = path === undefined ? undefined : this.#parts.calls?.begin(path);
    this.#inFlight++;
    return (outcome) => {
      this.#inFlight--;
      ended?.(isRefusal(outcome) ? storeErrors[outcome.refused].grpcCode : grpcCodes.ok);
      if (this.#closed) {
        return;
      }
      if (isRefusal(outcome)) {
        this.#refuse(id, outcome);
      } else {
        this.#out.frame(responses.ok, id, (writer) => codec.write(writer, outcome, this.#headerFields()));
      }
    };
  }

  #refuse(id: number, refusal: Refusal): void {
    const { refused: kind, detail, compactRevision } = refusal;
    const error = {
      kind,
      ...(detail === undefined ? {} : { detail }),
      ...(compactRevision === undefined ? {} : { compactRevision }),
    };
    this.#out.frame(responses.error, id, (writer) => wireError.write(writer, error, this.#headerFields()));
  }

  #watchFrame(kind: number, id: number, payload: Buffer): void {
    const watch = this.#watches.get(id);
    switch (kind) {
      case requests.watch:
        this.#createWatch(id, payload);
        return;
      case requests.watchCancel:
        watch?.close();
        this.#watches.delete(id);
        return;
      case requests.watchProgress:
        watch?.askProgress();
        return;
      case requests.watchTaken:
        watch?.taken();
        return;
      default:
        this.#refuse(id, { refused: 'invalidArgument', detail: `unknown request ${kind}` });
    }
  }

  #createWatch(id: number, payload: Buffer): void {
    const request = watchRequest.read(new ByteReader(payload));
    const refusal = checkKey(request);
    const lacksLeader = request.requireLeader === true && this.#parts.replica.raft.leader === NO_MEMBER;
    if (refusal !== undefined) {
      this.#refuse(id, refusal);
    } else if (lacksLeader) {
      this.#refuse(id, { refused: 'noLeader' });
    } else if (this.#watches.has(id)) {
      this.#refuse(id, { refused: 'invalidArgument', detail: `watch ${id} exists` });
    } else if (this.#hasTooManyWatches()) {
      this.#refuse(id, { refused: 'tooManyRequests' });
    } else {
      const { replica, clock } = this.#parts;
      const watch = new WatchStream(replica, clock, request, {
        batch: (batch) =>
          this.#out.frame(responses.watchBatch, id, (writer) => watchBatch.write(writer, batch, this.#headerFields())),
        refused: (reason) => {
          this.#watches.delete(id);
          this.#refuse(id, reason);
        },
        mayBatch: () => this.#out.waitingBytes <= CONNECTION_OUT_BYTES_MAX,
      });
      this.#watches.set(id, watch);
      const created = { revision: watch.created, events: [], progress: false };
      this.#out.frame(responses.watchCreated, id, (writer) => watchBatch.write(writer, created, this.#headerFields()));
    }
  }

  #hasTooManyWatches(): boolean {
    return this.#watches.size >= CONNECTION_WATCHES_MAX || this.#parts.replica.mvcc.watches.size >= WATCHES_MAX;
  }

  #headerFields(): HeaderFields {
    const { options, raft } = this.#parts.replica;
    return { clusterId: options.clusterId, memberId: options.memberId, term: raft.term };
  }
}
