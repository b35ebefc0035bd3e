import { once } from 'node:events';
import { connect } from 'node:net';
import { checkHealth } from './grpc-probe.ts';
import { httpGet } from './http-probe.ts';
import type { ProbeSockets } from './prober.ts';

export const nodeSockets: ProbeSockets = { httpGet, dial, checkHealth };

async function dial(host: string, port: number, signal: AbortSignal): Promise<void> {
  const socket = connect({ host, port, signal });
  await once(socket, 'connect');
  socket.destroy();
}
