import { connect } from 'node:net';
import type { Answer, Checker } from './https-checker.ts';

/** Checks backends that are not API servers: a backend is ready when it accepts a connection on this port. */
export function tcpChecker(host: string, port: number): Checker {
  return {
    ask: (_path, signal) =>
      new Promise<Answer>((resolve) => {
        const socket = connect({ host, port, signal }, () => {
          socket.end();
          resolve({ kind: 'answered', status: 200, body: '' });
        });
        socket.on('error', ({ code = '', message }: NodeJS.ErrnoException) =>
          resolve({ kind: 'failed', code, message }),
        );
      }),
    close: () => undefined,
  };
}
