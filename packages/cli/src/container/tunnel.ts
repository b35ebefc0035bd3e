// Forwards ports of 127.0.0.1 into a cluster's container through the Docker API, for remote engines.

import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { type Context, identify, type ProcessIdentity, stateOf } from '@wherry/clusters/home';
import { describeError, Failure, hasCode } from '@wherry/kubectl/failure';
import { commandLineFile } from '../bundles/programs.ts';
import { waitWhileProgressing } from '../daemons/wait-for-progress.ts';
import { spawnDetached } from '../host/spawn-detached.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import type { ClusterContainer } from './cluster-container.ts';
import { dialIn } from './exec.ts';

/** The limit applies to each port. Each connection costs one process in the container. */
const CONNECTIONS_MAX = 100;
const START_IDLE_MS_MAX = 30_000;

/**
 * Forwards these ports to the same ports in the container.
 * @returns a function that closes the tunnel
 */
export async function openTunnel(
  container: ClusterContainer,
  ports: readonly number[],
  onProblem: (text: string) => void,
): Promise<() => void> {
  const clients = new Set<Socket>();
  const relay = async (client: Socket, port: number): Promise<void> => {
    // The pipeline reports errors; one before it starts only means that the client has left.
    client.on('error', () => undefined);
    clients.add(client);
    try {
      const inside = await dialIn(container.handle, port);
      await Promise.all([pipeline(client, inside), pipeline(inside, client)]).finally(() => inside.destroy());
    } catch (error) {
      // A connection that either side closes is not a tunnel error.
      if (!client.destroyed || error instanceof Failure) {
        onProblem(`port ${port}: ${describeError(error)}`);
      }
    } finally {
      clients.delete(client);
      client.destroy();
    }
  };
  const servers = ports.map((port) => {
    const server = createServer({ allowHalfOpen: true, noDelay: true }, (client) => {
      void relay(client, port);
    });
    server.maxConnections = CONNECTIONS_MAX;
    return server.listen(port, LOOPBACK);
  });
  const close = (): void => {
    for (const server of servers) {
      server.close();
    }
    for (const client of clients) {
      client.destroy();
    }
  };
  try {
    await Promise.all(servers.map((server) => once(server, 'listening')));
  } catch (cause) {
    close();
    throw new Failure(`Cannot forward ports ${ports.join(', ')}`, { cause });
  }
  return close;
}

/** Starts `wherry container tunnel` in a session of its own, and waits until it listens. */
export async function startTunnel(context: Context, { layout, record }: ClusterContainer): Promise<ProcessIdentity> {
  const path = join(layout.folder, 'tunnel.log');
  const command = [context.node, commandLineFile(context.root), 'container', 'tunnel', '--name', layout.name];
  const env = { ...context.environment, WHERRY_HOME: context.home };
  const child = await spawnDetached(command, { cwd: '/', env }, { path, flags: 'w' });
  const identity = identify(child.pid ?? 0);
  try {
    if (identity === undefined) {
      throw new Failure('the tunnel ended at once');
    }
    const watched = () => [{ name: 'the tunnel', process: identity, log: path }];
    await waitWhileProgressing(context, { what: 'the tunnel', watched, idleMsMax: START_IDLE_MS_MAX }, async () => {
      if (stateOf(identity) === 'gone') {
        throw new Failure('the tunnel ended');
      }
      return { done: await accepts(record.port), detail: '' };
    });
    return identity;
  } catch (error) {
    child.kill('SIGKILL');
    if (!(error instanceof Failure)) {
      throw error;
    }
    // The rollback of a new cluster removes the log.
    const lastLine = (await readFile(path, 'utf8')).trim().split('\n').at(-1) || 'it wrote nothing';
    throw new Failure(`Cannot forward the cluster's ports to this machine: ${error.message}; ${lastLine}`);
  }
}

/** Whether something listens on this port of 127.0.0.1. */
export function accepts(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, LOOPBACK, () => {
      socket.destroy();
      resolve(true);
    });
    // A balancer without a backend resets the connection, at times before it is reported as open.
    socket.on('error', (error) => resolve(hasCode(error, 'ECONNRESET')));
  });
}
