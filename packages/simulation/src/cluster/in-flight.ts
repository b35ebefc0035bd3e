import type { ApiObject } from '@wherry/api';
import { lines, type Transport, type WatchEvent } from '@wherry/client';
import type { Message } from '@wherry/store/member';
import { ChunkQueue } from '../network/chunk-queue.ts';
import type { NetworkHost } from '../network/network.ts';
import { messageFields, summarizeMessage } from '../store/describe-message.ts';
import type { Life } from '../time/life.ts';
import type { SimulatedCluster } from './cluster.ts';

/** The time for which each message can be seen and dropped. It is added to the network's latency. */
const FLIGHT_MS = 2;
const NEWLINE = Buffer.from('\n');

/** A Raft message or a watch event on its way. */
export interface InFlightMessage {
  readonly kind: 'raft' | 'watch';
  /** The names of daemons. */
  readonly from: string;
  readonly to: string;
  readonly summary: string;
  /** The kind of a Raft message, such as `requestVote`. */
  readonly raftKind?: Message['kind'];
  /** Whether it changes nothing: a heartbeat, a part of a read, or a bookmark. */
  readonly isRoutine: boolean;
  readonly fields: object;
}

interface Carried {
  readonly sentMs: number;
  /** Most messages are never looked at, so they are decoded only on demand. */
  readonly open: () => InFlightMessage;
}

/** Delays each Raft message and each watch event of a daemon a little, so that it can be looked at and dropped. */
export class InFlight {
  /** The keys are the IDs of the messages, oldest first. Equal runs give equal IDs. */
  readonly messages = new Map<number, Carried>();
  onSend: (message: Carried) => void = () => undefined;
  readonly #cluster: SimulatedCluster;
  #sent = 0;

  /** @param cluster one that has not been started */
  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    cluster.store.messages.onArrival = (message, life, deliver) =>
      this.#carry(life, () => this.#openRaft(message), deliver);
    cluster.world.wrapTransport = (transport, host) => this.#carryWatches(transport, host);
  }

  /** How much of its way a message has behind it, from 0 to 1. */
  progress({ sentMs }: Carried): number {
    return (this.#cluster.world.timeline.nowMs - sentMs) / FLIGHT_MS;
  }

  /**
   * Drops a message. Neither side learns of the loss.
   * @returns false if the message is not on its way
   */
  drop(id: number): boolean {
    return this.messages.delete(id);
  }

  #carry(receiver: Life, open: Carried['open'], deliver: () => void): void {
    const { timeline } = this.#cluster.world;
    this.#sent++;
    const id = this.#sent;
    const message = { sentMs: timeline.nowMs, open };
    this.messages.set(id, message);
    timeline.after(FLIGHT_MS, () => {
      const wasDropped = !this.messages.has(id);
      if (wasDropped) {
        return;
      }
      this.messages.delete(id);
      receiver.happen(deliver);
    });
    this.onSend(message);
  }

  #carryWatches(transport: Transport, host: NetworkHost): Transport {
    return {
      close: () => transport.close(),
      request: async (request) => {
        if (!/[?&]watch=true/.test(request.path)) {
          return transport.request(request);
        }
        const stop = new AbortController();
        const abort = (): void => stop.abort(request.signal?.reason);
        request.signal?.throwIfAborted();
        request.signal?.addEventListener('abort', abort);
        const finish = (): void => {
          request.signal?.removeEventListener('abort', abort);
          stop.abort();
        };
        const response = await transport.request({ ...request, signal: stop.signal }).catch((error: unknown) => {
          finish();
          throw error;
        });
        const body = new ChunkQueue(finish);
        void this.#pass(response.body, body, host, response.status === 200);
        return { ...response, body };
      },
    };
  }

  async #pass(from: AsyncIterable<Uint8Array>, to: ChunkQueue, host: NetworkHost, isWatch: boolean): Promise<void> {
    const end = (error?: unknown): void => {
      this.#cluster.world.timeline.after(FLIGHT_MS, () => host.life.happen(() => to.end(error)));
    };
    try {
      if (isWatch) {
        for await (const line of lines(from)) {
          const deliver = (): void => {
            to.write(Buffer.concat([line, NEWLINE]));
          };
          this.#carry(host.life, () => this.#openEvent(line, host), deliver);
        }
      } else {
        for await (const chunk of from) {
          to.write(chunk);
        }
      }
      end();
    } catch (error) {
      end(error);
    }
  }

  #openRaft(message: Message): InFlightMessage {
    const nameOf = (id: Message['from']): string =>
      this.#cluster.store.slots.find(({ machine }) => machine.id === id)?.name ?? `member ${id}`;
    const from = nameOf(message.from);
    const to = nameOf(message.to);
    const isRoutine = message.kind.startsWith('heartbeat') || message.kind.startsWith('readIndex');
    const fields = { ...messageFields(message), from, to };
    return { kind: 'raft', raftKind: message.kind, from, to, summary: summarizeMessage(message), isRoutine, fields };
  }

  #openEvent(line: Buffer, host: NetworkHost): InFlightMessage {
    const daemons = [...this.#cluster.processes.values()];
    const named = (kind: string): string | undefined => daemons.find(({ spec }) => spec.kind === kind)?.name;
    const event: WatchEvent<ApiObject> = JSON.parse(String(line));
    const { kind, metadata: { namespace, name, resourceVersion } = {} } = event.object;
    const subject = [kind, [namespace, name].filter(Boolean).join('/')].filter(Boolean).join(' ');
    return {
      kind: 'watch',
      from: named('balancer') ?? named('apiserver') ?? '',
      to: daemons.find((daemon) => daemon.host?.life === host.life)?.name ?? host.machine,
      summary: `${event.type} ${subject}${resourceVersion === undefined ? '' : `, revision ${resourceVersion}`}`,
      isRoutine: event.type === 'BOOKMARK',
      fields: event,
    };
  }
}
