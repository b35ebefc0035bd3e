import { connect } from 'node:net';
import type { Answer, Asker } from './https-checker.ts';

/** For backends that are no API servers: one that accepts a connection at this port is ready. */
export function tcpAsker(host: string, port: number): Asker {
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
