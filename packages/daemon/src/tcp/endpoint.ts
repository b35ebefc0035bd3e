import type { WaitName } from '../logging/wait.ts';
import type { SynAck } from './handshake.ts';
import { KernelTimer } from './kernel-timer.ts';
import type { Keepalive, SocketOptions, TcpError, TcpPath, TcpSide } from './path.ts';
import { type Acknowledgement, type Range, Receiver } from './receiver.ts';
import { RTO_MS_MIN } from './retransmission-timeout.ts';
import { Sender } from './sender.ts';
import {
  KEEPALIVE,
  RETRANSMISSION,
  RETRANSMISSION_UNDER_LOSS,
  RETRIES,
  USER_TIMEOUT,
  WITHOUT_NEIGHBOUR,
} from './waits.ts';

/** An RTO below this has forgotten the last loss. */
const SETTLED_RTO_MS_MAX = 1.25 * RTO_MS_MIN;
/** TCP_DELACK_MIN. */
const ACK_DELAY_MS = 40;

interface Packet extends Range {
  readonly kind: 'data' | 'acknowledgement' | 'keepalive';
  readonly sentMs: number;
  readonly acknowledgement: Acknowledgement;
}

export interface Message {
  readonly writtenMs: number;
  readonly deliver: () => void;
}

/** One kernel's socket of an established connection. */
export class Endpoint {
  peer: Endpoint = this;
  readonly #path: TcpPath;
  readonly #side: TcpSide;
  readonly #retransmission: WaitName;
  readonly #sender: Sender;
  readonly #receiver: Receiver;
  readonly #keepaliveTimer: KernelTimer;
  readonly #acknowledgementTimer: KernelTimer;
  /** What the peer has not yet read, the oldest first. Packets carry only their numbers. */
  readonly #messages: Message[] = [];
  #heardMs: number;
  /** When the last message was read. */
  #readMs = Number.NEGATIVE_INFINITY;
  /** This side answers what it reads, so an acknowledgement waits to go with the answer (Linux's ping-pong mode). */
  #isInteractive = false;
  /** Set in a server until the client's first packet. */
  #synAckMs: number | undefined;
  #unansweredProbes = 0;
  #state: 'open' | 'gone' | 'stopped' = 'open';

  /** @param idleMs how long the connection has carried nothing */
  constructor(path: TcpPath, side: TcpSide, { keepalive, userTimeoutMs, waits }: SocketOptions, idleMs: number) {
    const { clock } = path;
    this.#path = path;
    this.#side = side;
    this.#retransmission = waits?.retransmission ?? RETRANSMISSION;
    const givingUp = userTimeoutMs === undefined ? RETRIES : (waits?.userTimeout ?? USER_TIMEOUT);
    this.#receiver = new Receiver(clock.monotonicMs());
    this.#sender = new Sender({
      clock,
      userTimeoutMs,
      isUnplugged: () => path.isUnplugged?.(side) === true,
      transmit: (range) => this.#send('data', range),
      giveUp: (afterMs) => this.#timeOut(givingUp, afterMs),
    });
    this.#keepaliveTimer = new KernelTimer(clock);
    this.#acknowledgementTimer = new KernelTimer(clock);
    // Keepalives have been answered until now.
    this.#heardMs = clock.monotonicMs() - (idleMs % (keepalive?.idleMs ?? Number.POSITIVE_INFINITY));
    if (keepalive !== undefined) {
      this.#keepAlive(keepalive);
    }
  }

  /** Whether it would behave like one that has never lost a packet. */
  get isSettled(): boolean {
    const isQuiet = this.#sender.isIdle && this.#unansweredProbes === 0;
    return this.#state === 'open' && isQuiet && this.#sender.timeout.ms < SETTLED_RTO_MS_MAX;
  }

  /** The client ends the handshake. A packet of it that was lost makes either side's first timeout long. */
  establish({ sentMs, echoMs }: SynAck): void {
    this.#sender.timeout.begin(this.#nowMs - echoMs);
    this.peer.#synAckMs = sentMs;
    this.#send('acknowledgement');
  }

  write(messages: readonly Message[]): void {
    if (this.#state !== 'open') {
      return;
    }
    for (const message of messages) {
      this.#messages.push(message);
    }
    this.#isInteractive ||= this.#nowMs - this.#readMs < ACK_DELAY_MS;
    this.#sender.write(messages.length);
  }

  /** Forgets the connection, and sends one RST. Each packet that still comes gets another. */
  abort(): void {
    if (this.#state === 'open') {
      this.#close('gone');
      this.#sendReset();
    }
  }

  /** Sends nothing any more. */
  stop(): void {
    this.#close('stopped');
  }

  get #nowMs(): number {
    return this.#path.clock.monotonicMs();
  }

  #send(kind: Packet['kind'], range: Range = { start: this.#sender.sent, end: this.#sender.sent }): void {
    this.#acknowledgementTimer.cancel();
    if (!this.#path.loses(this.#side)) {
      const packet = { kind, ...range, sentMs: this.#nowMs, acknowledgement: this.#receiver.acknowledgement };
      this.#path.carry(this.#side, () => this.peer.#receive(packet));
    }
  }

  #sendReset(): void {
    if (!this.#path.loses(this.#side)) {
      this.#path.carry(this.#side, () => this.peer.#fail('ECONNRESET'));
    }
  }

  #receive(packet: Packet): void {
    if (this.#state === 'gone') {
      this.#sendReset();
    }
    if (this.#state !== 'open') {
      return;
    }
    this.#heardMs = this.#nowMs;
    this.#unansweredProbes = 0;
    if (this.#synAckMs !== undefined) {
      this.#sender.timeout.begin(this.#nowMs - this.#synAckMs);
      this.#synAckMs = undefined;
    }
    const { next, selected } = this.#receiver.acknowledgement;
    const readable = this.peer.#messages.splice(0, this.#receiver.receive(packet, packet.sentMs));
    this.#sender.acknowledge(packet.acknowledgement);
    const isExpected = packet.kind === 'data' && packet.start === next && selected.length === 0;
    if (isExpected && this.#isInteractive) {
      this.#delayAcknowledgement();
    } else if (packet.kind !== 'acknowledgement') {
      this.#send('acknowledgement');
    }
    if (readable[0] !== undefined) {
      this.#read(readable, readable[0].writtenMs);
    }
  }

  #delayAcknowledgement(): void {
    if (this.#acknowledgementTimer.isSet) {
      return;
    }
    this.#acknowledgementTimer.set(ACK_DELAY_MS, () => {
      this.#isInteractive = false;
      this.#send('acknowledgement');
    });
  }

  #read(readable: readonly Message[], writtenMs: number): void {
    this.#readMs = this.#nowMs;
    if (this.#nowMs - writtenMs >= RTO_MS_MIN) {
      this.#path.onWait({ ...this.#stallSince(writtenMs), ms: this.#nowMs - writtenMs });
    }
    for (const { deliver } of readable) {
      deliver();
    }
  }

  /** What has held up a message that was written then, and has just been read. */
  #stallSince(writtenMs: number): WaitName {
    if (this.#sender.lastUnpluggedMs >= writtenMs) {
      return WITHOUT_NEIGHBOUR;
    }
    return this.#path.isClear() ? this.#retransmission : RETRANSMISSION_UNDER_LOSS;
  }

  /** Linux: tcp_keepalive_timer. While data is unacknowledged, its retransmissions take the place of the probes. */
  #keepAlive(keepalive: Keepalive): void {
    const again = (ms: number) => this.#keepaliveTimer.set(ms, () => this.#keepAlive(keepalive));
    const silentMs = this.#nowMs - this.#heardMs;
    if (!this.#sender.isIdle) {
      again(keepalive.idleMs);
    } else if (silentMs < keepalive.idleMs) {
      again(keepalive.idleMs - silentMs);
    } else if (this.#unansweredProbes < keepalive.probes) {
      this.#unansweredProbes++;
      this.#send('keepalive');
      again(keepalive.intervalMs);
    } else {
      this.#sendReset();
      this.#timeOut(KEEPALIVE, silentMs);
    }
  }

  #timeOut(wait: WaitName, ms: number): void {
    // A server's timeout holds nobody up.
    if (this.#side === 'client') {
      this.#path.onWait({ ...wait, ms });
    }
    this.#fail('ETIMEDOUT');
  }

  #fail(code: TcpError): void {
    if (this.#state === 'open') {
      this.#close('gone');
      this.#path.onError(this.#side, code);
    }
  }

  #close(state: 'gone' | 'stopped'): void {
    this.#state = state;
    this.#sender.stop();
    this.#keepaliveTimer.cancel();
    this.#acknowledgementTimer.cancel();
  }
}
