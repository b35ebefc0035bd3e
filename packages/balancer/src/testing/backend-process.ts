// A fake API server in its own process, so that tests can kill and pause it. Its parent controls it over IPC.
// It imports no package, because each test starts two.
import { createServer } from 'node:https';
import { type AddressInfo, Socket } from 'node:net';
import { scheduler } from 'node:timers/promises';
import { TLSSocket } from 'node:tls';

/** The interval between the chunks of an endless response. */
const CHUNK_MS = 20;

export interface BackendSettings {
  readonly name: string;
  readonly port: number;
  readonly cert: string;
  readonly key: string;
  readonly ca: string;
}

export type BackendOrder = { readonly kind: 'start'; readonly settings: BackendSettings } | BackendBehaviour;

/** How /readyz responds. `hang` never does, like a server that waits for its store. */
export interface BackendBehaviour {
  readonly kind: 'behave';
  readonly readyz: 'ok' | 'fail' | 'hang';
}

let readyz: BackendBehaviour['readyz'] = 'ok';

process.on('message', (order: BackendOrder) => {
  if (order.kind === 'start') {
    start(order.settings);
  } else {
    readyz = order.readyz;
    process.send?.({ kind: 'done' });
  }
});
process.on('disconnect', () => process.exit(0));

function start({ name, port, cert, key, ca }: BackendSettings): void {
  const server = createServer({ cert, key, ca, requestCert: true, rejectUnauthorized: false }, (request, response) => {
    switch (request.url) {
      case '/livez':
        response.end('ok');
        return;
      case '/readyz':
        if (readyz === 'ok') {
          response.end('ok');
        } else if (readyz === 'fail') {
          response.writeHead(500).end('[+]ping ok\n[-]etcd failed: no leader\nreadyz failed\n');
        }
        return;
      case '/whoami': {
        const subject = request.socket instanceof TLSSocket ? request.socket.getPeerCertificate().subject : undefined;
        response.end(`${name} ${subject?.CN ?? 'nobody'}`);
        return;
      }
      default: {
        const sendChunk = () => {
          if (response.destroyed) {
            return;
          }
          response.write(`${name} `);
          void scheduler.wait(CHUNK_MS).then(sendChunk);
        };
        sendChunk();
      }
    }
  });
  // A closed connection would start a check at a time that the test did not choose.
  server.keepAliveTimeout = 0;
  server.on('clientError', (_error, socket) => {
    if (socket instanceof Socket) {
      socket.destroy();
    }
  });
  server.listen(port, '127.0.0.1', () => {
    process.send?.({ kind: 'listening', port: (server.address() as AddressInfo).port });
  });
}
