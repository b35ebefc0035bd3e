import { connect, type Socket } from 'node:net';
import type { Clock } from '@wherry/daemon';
import type { HostPort } from '@wherry/formats';
import { setDeadline } from '../timing/deadline.ts';
import { socketOptions } from './relay.ts';

export interface DialOptions {
  readonly address: HostPort;
  readonly clock: Clock;
  /** Undefined leaves the timeout to the kernel. */
  readonly timeoutMs: number | undefined;
  readonly keepAliveMs: number;
}

export type Dialed =
  | { readonly kind: 'connected'; readonly socket: Socket }
  | { readonly kind: 'failed'; readonly code: string; readonly message: string };

/**
 * Connects to a backend. `onEnd` is called once, asynchronously, unless the attempt is cancelled.
 * @returns a function that cancels it
 */
export function dial(options: DialOptions, onEnd: (dialed: Dialed) => void): () => void {
  const { address, clock, timeoutMs, keepAliveMs } = options;
  const socket = connect({ host: address.host, port: address.port, ...socketOptions(keepAliveMs) });
  const release = () => {
    timer?.cancel();
    socket.off('connect', onConnect);
    socket.off('error', onError);
  };
  const fail = (code: string, message: string) => {
    abandon();
    onEnd({ kind: 'failed', code, message });
  };
  const abandon = () => {
    release();
    // An abandoned socket may still emit an error, which no longer matters.
    socket.on('error', () => {});
    socket.destroy();
  };
  const onConnect = () => {
    release();
    onEnd({ kind: 'connected', socket });
  };
  const onError = (error: Error & { readonly code?: string }) => fail(error.code ?? 'unknown', error.message);
  const timer =
    timeoutMs === undefined
      ? undefined
      : setDeadline(clock, timeoutMs, () => fail('ETIMEDOUT', `no connection within ${timeoutMs} ms`));
  socket.once('connect', onConnect);
  socket.once('error', onError);
  return abandon;
}
