import { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import type { Context } from '@wherry/clusters/home';
import { describeError } from '@wherry/kubectl/failure';
import { loadSimulation } from '../bundles/simulation.ts';
import {
  CHANNEL_FD,
  type NumberedRequest,
  parseLine,
  REMOVAL_ID,
  type Reply,
  type StartRequest,
} from '../library/protocol.ts';
import type { SupervisedCluster } from './supervised-cluster.ts';

type Served = Pick<SupervisedCluster, 'serve' | 'remove'>;

/**
 * `wherry supervise`: serves the requests of one `startCluster()` until the library closes the socket or this process
 * gets SIGTERM. It then interrupts running requests and removes the cluster.
 */
export async function supervise(context: Context, name: string): Promise<void> {
  const channel = new Socket({ fd: CHANNEL_FD, allowHalfOpen: true });
  const ending = new AbortController();
  const end = (): void => ending.abort(new Error('The cluster was stopped'));
  const ended = new Promise((resolve) => ending.signal.addEventListener('abort', resolve));
  const own = { ...context, signal: ending.signal };
  let cluster: Served | undefined;
  // The first request starts the cluster.
  const serve = async (request: NumberedRequest): Promise<string> => {
    if (request.kind === 'start') {
      cluster = await clusterFor(own, name, request);
    }
    if (cluster === undefined) {
      throw new Error('The cluster was not started');
    }
    return cluster.serve(request);
  };
  const respond = async (id: number, work: () => Promise<string>): Promise<void> => {
    const reply: Reply = await work().then(
      (value) => ({ id, value }),
      (error: unknown) => ({
        id,
        error: describeError(ending.signal.aborted && id !== REMOVAL_ID ? ending.signal.reason : error),
      }),
    );
    // A write fails only when the library's process is gone, and then the reply has no reader.
    await new Promise((resolve) => channel.write(`${JSON.stringify(reply)}\n`, resolve));
  };
  const inFlight = new Set<Promise<void>>();
  const lines = createInterface({ input: channel }).on('line', (line) => {
    if (ending.signal.aborted) {
      return;
    }
    const request = parseLine<NumberedRequest>(line);
    if (request === undefined) {
      return end();
    }
    const served = respond(request.id, () => serve(request)).finally(() => inFlight.delete(served));
    inFlight.add(served);
  });
  // A killed process resets its sockets, and standard error is one of them.
  for (const source of [lines, channel, process.stderr]) {
    source.on('error', end);
  }
  lines.on('close', end);
  context.signal.addEventListener('abort', end);
  if (context.signal.aborted) {
    end();
  }
  await ended;
  await Promise.all(inFlight);
  await respond(REMOVAL_ID, async () => (await cluster?.remove()) ?? '');
  // Closed by this process's exit, so that stop() returns after it.
  channel.unref();
}

async function clusterFor(context: Context, name: string, { simulation, upArgs }: StartRequest): Promise<Served> {
  if (simulation === undefined) {
    const { SupervisedCluster } = await import('./supervised-cluster.ts');
    return new SupervisedCluster(context, name);
  }
  const { VirtualCluster } = await import('./virtual-cluster.ts');
  return new VirtualCluster(context, await loadSimulation(context.root), name, simulation, upArgs);
}
