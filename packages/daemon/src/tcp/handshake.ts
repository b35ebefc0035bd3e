// Linux: tcp_retransmit_timer in net/ipv4/tcp_timer.c, and reqsk_timer_handler in inet_connection_sock.c.

import { KernelTimer } from './kernel-timer.ts';
import type { TcpError, TcpPath, TcpSide } from './path.ts';
import { SYN_RETRIES } from './waits.ts';

/** The wait after each SYN: `tcp_syn_linear_timeouts` is 4 since Linux 6.5, and `tcp_syn_retries` is 6. */
const SYN_WAITS_MS = [1_000, 1_000, 1_000, 1_000, 1_000, 2_000, 4_000, 8_000, 16_000, 32_000, 64_000];
/** The wait after each SYN-ACK: `tcp_synack_retries` is 5. */
const SYN_ACK_WAITS_MS = [1_000, 2_000, 4_000, 8_000, 16_000, 32_000];

/** ARP gives up after three requests, a second apart. */
const UNREACHABLE_AFTER_SYNS = 3;

/** The timestamps of the SYN-ACK that has arrived. */
export interface SynAck {
  readonly sentMs: number;
  /** When the last SYN that the server got was sent. */
  readonly echoMs: number;
}

/** Sends SYNs until one is answered. */
export class Handshake {
  readonly #path: TcpPath;
  readonly #onEnd: (result: SynAck | TcpError) => void;
  readonly #clientTimer: KernelTimer;
  readonly #serverTimer: KernelTimer;
  readonly #beganMs: number;
  /** How often the server has repeated its answer by itself. */
  #synAckTimeouts = 0;
  #lastSynMs = 0;
  #unpluggedSyns = 0;
  #isOver = false;

  constructor(path: TcpPath, onEnd: (result: SynAck | TcpError) => void) {
    this.#path = path;
    this.#onEnd = onEnd;
    this.#clientTimer = new KernelTimer(path.clock);
    this.#serverTimer = new KernelTimer(path.clock);
    this.#beganMs = path.clock.monotonicMs();
    this.#sendSyn(0);
  }

  cancel(): void {
    this.#isOver = true;
    this.#clientTimer.cancel();
    this.#serverTimer.cancel();
  }

  #sendSyn(attempt: number): void {
    const waitMs = SYN_WAITS_MS[attempt];
    if (waitMs === undefined) {
      this.#end('ETIMEDOUT');
      return;
    }
    this.#unpluggedSyns = this.#path.isUnplugged?.('client') ? this.#unpluggedSyns + 1 : 0;
    if (this.#unpluggedSyns > UNREACHABLE_AFTER_SYNS) {
      this.#end('EHOSTUNREACH');
      return;
    }
    const sentMs = this.#path.clock.monotonicMs();
    this.#clientTimer.set(waitMs, () => this.#sendSyn(attempt + 1));
    this.#send('client', () => {
      this.#lastSynMs = sentMs;
      this.#sendSynAck();
    });
  }

  /** Each SYN starts the server's wait anew. After the last wait the server forgets the connection. */
  #sendSynAck(): void {
    const waitMs = SYN_ACK_WAITS_MS[this.#synAckTimeouts];
    if (waitMs === undefined) {
      this.#synAckTimeouts = 0;
      return;
    }
    this.#serverTimer.set(waitMs, () => {
      this.#synAckTimeouts++;
      this.#sendSynAck();
    });
    const synAck = { sentMs: this.#path.clock.monotonicMs(), echoMs: this.#lastSynMs };
    this.#send('server', () => this.#end(synAck));
  }

  #send(from: TcpSide, arrive: () => void): void {
    if (this.#path.loses(from)) {
      return;
    }
    this.#path.carry(from, () => {
      if (!this.#isOver) {
        arrive();
      }
    });
  }

  #end(result: SynAck | TcpError): void {
    this.cancel();
    const ms = this.#path.clock.monotonicMs() - this.#beganMs;
    this.#path.onWait({ ...SYN_RETRIES, ms });
    this.#onEnd(result);
  }
}
