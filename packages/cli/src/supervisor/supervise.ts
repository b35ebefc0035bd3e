import { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { describeError } from '@wherry/kubectl/failure';
import type { Context } from '../context/context.ts';
import { CHANNEL_FD, type NumberedRequest, parseLine, REMOVAL_ID, type Reply } from '../library/protocol.ts';
import { SupervisedCluster } from './supervised-cluster.ts';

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
  let cluster: Pick<SupervisedCluster, 'serve' | 'remove'> = new SupervisedCluster(own, name);
  const serve = async (request: NumberedRequest): Promise<string> => {
    if (request.kind === 'start' && request.simulation !== undefined)
      cluster = new (await import('./virtual-cluster.ts')).VirtualCluster(
        own,
        name,
        request.simulation,
        request.upArgs,
      );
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
    if (ending.signal.aborted) return;
    const request = parseLine<NumberedRequest>(line);
    if (request === undefined) return end();
    const served = respond(request.id, () => serve(request)).finally(() => inFlight.delete(served));
    inFlight.add(served);
  });
  // A killed process resets its sockets, and standard error is one of them.
  for (const source of [lines, channel, process.stderr]) source.on('error', end);
  lines.on('close', end);
  context.signal.addEventListener('abort', end);
  if (context.signal.aborted) end();
  await ended;
  await Promise.all(inFlight);
  await respond(REMOVAL_ID, () => cluster.remove().then(() => ''));
  // Closed by this process's exit, so that stop() returns after it.
  channel.unref();
}
