// The store's certificates. Its log and snapshots are compared with etcd's in tests/processes.
import { connect } from 'node:tls';
import { authorityFile, pairFiles, twoPairs } from '../file.ts';
import { admin, ask } from '../probes.ts';
import type { Setup } from '../setup.ts';

function isHealthy(port: number): Promise<boolean> {
  return fetch(`http://127.0.0.1:${port}/health`).then(
    ({ ok }) => ok,
    () => false,
  );
}

/** With TLS 1.3 the client's part of the handshake ends before the server has judged the client. */
function completesHandshake(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false, ...admin }, () => {
      resolve(true);
      socket.destroy();
    });
    socket.on('error', () => resolve(false));
  });
}

export const store: Setup = {
  name: 'store',
  daemon: 'store',
  files: [
    ...pairFiles('cert-file', 'key-file', twoPairs('RSA')),
    authorityFile('trusted-ca-file'),
    ...pairFiles('peer-cert-file', 'peer-key-file', twoPairs('ECDSA')),
    authorityFile('peer-trusted-ca-file'),
  ],
  open: ({ folder, ports: [clients, peers, metrics] }) => ({
    flags: [
      `--data-dir=${folder}/data`,
      `--listen-client-urls=https://127.0.0.1:${clients}`,
      `--advertise-client-urls=https://127.0.0.1:${clients}`,
      `--listen-peer-urls=https://127.0.0.1:${peers}`,
      `--initial-advertise-peer-urls=https://127.0.0.1:${peers}`,
      `--initial-cluster=default=https://127.0.0.1:${peers}`,
      `--listen-metrics-urls=http://127.0.0.1:${metrics}`,
      '--client-cert-auth',
      '--peer-client-cert-auth',
    ],
    // etcd is healthy for a moment before it finds that it cannot serve clients.
    hasStarted: async () => (await isHealthy(metrics)) && (await completesHandshake(clients)),
    async probe() {
      const { code, server } = await ask(clients, '/health', { pair: admin });
      return { 'a client gets': code, 'its certificate': server };
    },
  }),
};
