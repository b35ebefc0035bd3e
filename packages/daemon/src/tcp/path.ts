import type { Clock } from '../clock/clock.ts';
import type { Wait, WaitName } from '../logging/wait.ts';

export type TcpSide = 'client' | 'server';

export type TcpError = 'ETIMEDOUT' | 'ECONNRESET' | 'EHOSTUNREACH';

/** What a connection needs of the network between its ends, and what it tells its owner. */
export interface TcpPath {
  /** The kernels' clock, which no pause of a process affects. */
  readonly clock: Clock;
  /** Whether no packet can be lost at present. */
  isClear(): boolean;
  /** Decides the fate of one packet. */
  loses(from: TcpSide): boolean;
  /** Whether that side's own cable is out. Its kernel then knows that nothing leaves, since no neighbour answers ARP. */
  isUnplugged?(side: TcpSide): boolean;
  /** Calls `arrive` later, and in the order of the calls for that side. */
  carry(from: TcpSide, arrive: () => void): void;
  /** Called when the kernel of `side` has ended the connection. */
  onError(side: TcpSide, code: TcpError): void;
  /** A wait has just ended. */
  onWait(wait: Wait): void;
}

/** TCP_KEEPIDLE, TCP_KEEPINTVL and TCP_KEEPCNT. */
export interface Keepalive {
  readonly idleMs: number;
  readonly intervalMs: number;
  readonly probes: number;
}

/** What a program has set on its socket. */
export interface SocketOptions {
  readonly keepalive?: Keepalive;
  /** TCP_USER_TIMEOUT: how long data may stay unacknowledged. */
  readonly userTimeoutMs?: number;
  /** The names of its waits in the log, if they are not the usual ones. */
  readonly waits?: { readonly retransmission?: WaitName; readonly userTimeout?: WaitName };
}

export type TcpOptions = Readonly<Record<TcpSide, SocketOptions>>;
