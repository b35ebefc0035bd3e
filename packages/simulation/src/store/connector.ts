import { goSockets } from '@wherry/daemon';
import type { StoreConnector } from '@wherry/store/client';
import type { Network, NetworkHost } from '../network/network.ts';
import { openStream } from './stream.ts';

export const storeIp = (number: number): string => `10.0.0.${number}`;
export const clientUrl = (number: number): string => `https://${storeIp(number)}:2379`;

/** The value of an API server's `--etcd-servers`. */
export const storeEndpoints = ({ stores }: { readonly stores: number }): string[] =>
  Array.from({ length: stores }, (_, index) => clientUrl(index + 1));

/** The counterpart of `networkConnector`. */
export function simulatedConnector(
  host: NetworkHost & { readonly world: { readonly network: Network } },
): StoreConnector {
  const connect: StoreConnector = (endpoint, signal) =>
    new Promise((resolve, reject) => {
      const stream = openStream(host.world.network, host, new URL(endpoint).host, goSockets.storeClient);
      const abort = () => stream.destroy(signal.reason instanceof Error ? signal.reason : undefined);
      signal.addEventListener('abort', abort, { once: true });
      const fail = (problem: string, cause?: Error): void => {
        signal.removeEventListener('abort', abort);
        reject(new Error(`Cannot connect to ${endpoint}: ${problem}`, { cause }));
      };
      stream.on('error', (error) => fail(error.message, error));
      stream.on('close', () => fail('connection closed'));
      stream.on('secureConnect', () => {
        signal.removeEventListener('abort', abort);
        resolve({ protocol: 'frames', stream });
      });
    });
  connect.probeHost = async (endpoint) => host.world.network.acknowledges(host, new URL(endpoint).host);
  return connect;
}
