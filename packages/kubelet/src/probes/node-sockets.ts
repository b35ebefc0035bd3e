import { once } from 'node:events';
import { connect } from 'node:net';
import { httpGet } from './http-probe.ts';
import type { CheckHealth, ProbeSockets } from './prober.ts';

export const nodeSockets: ProbeSockets = { httpGet, dial, loadHealthCheck };

/** Most nodes never need the gRPC library. */
async function loadHealthCheck(): Promise<CheckHealth> {
  return (await import('./grpc-probe.ts')).checkHealth;
}

async function dial(host: string, port: number, signal: AbortSignal): Promise<void> {
  const socket = connect({ host, port, signal });
  await once(socket, 'connect');
  socket.destroy();
}
