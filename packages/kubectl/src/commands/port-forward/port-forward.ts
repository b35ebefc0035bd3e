// Upstream: k8s.io/kubectl/pkg/cmd/portforward/portforward.go.
import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import type { Service } from '@wherry/api';
import { isForbidden, isPodTerminal, type Pod, resources } from '@wherry/api';
import { objectPath } from '@wherry/client';
import { pause } from '@wherry/daemon';
import type { Context } from '../../command-line/context.ts';
import { durationMs } from '../../command-line/durations.ts';
import { CommandError } from '../../errors/command-error.ts';
import { errorText, isServerError } from '../../errors/error-text.ts';
import { distinctKind } from '../../objects/kinds.ts';
import type { Target } from '../../objects/targets.ts';
import { fetchTarget } from '../../objects/targets.ts';
import { podsOf, podTarget } from '../../pods/choose-pods.ts';
import { forStreams } from '../../pods/pod-order.ts';
import { onSocketError, openSocket, sendInput, writeOutput } from '../../pods/websocket.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { PortForwardFlags } from './command.ts';
import { type ForwardedPort, parsePorts, podPort, servicePort } from './ports.ts';

const PROTOCOL = 'v4.channel.k8s.io';
const DATA = 0;
const ERROR = 1;
/** A channel's first message starts with the channel byte and a two-byte port number. */
const HEADER_BYTES = 3;
const POLL_MS = 250;
/** Matches the kubelet's message when the pod has reset one connection. The pod can still be reached. */
const RESET = /ECONNRESET|EPIPE/;

export function portForward(
  context: Context,
  target: string | undefined,
  args: readonly string[],
  flags: PortForwardFlags,
): Promise<void> {
  if (target === undefined || args.length === 0) {
    throw new CommandError(
      "TYPE/NAME and list of ports are required for port-forward\nSee 'wherry port-forward -h' for help and examples",
    );
  }
  return withSession(context, flags, async (session) => {
    const named = await podTarget(session, [target]);
    const pod = await runningPod(session, named, flags);
    const service = distinctKind(named.resource) === 'Service' ? await fetchTarget<Service>(session, named) : undefined;
    const ports = parsePorts(args, (text) =>
      service === undefined ? podPort(pod, text) : servicePort(service, pod, text),
    );
    const addresses = (flags.address ?? ['localhost']).flatMap((address) =>
      address === 'localhost' ? ['127.0.0.1', '::1'] : [address],
    );
    const lost = new AbortController();
    const ended = AbortSignal.any([session.signal, lost.signal]);
    const forwarding = { ...session, signal: ended, lose: () => lost.abort() };
    const servers: Server[] = [];
    try {
      for (const port of ports) {
        servers.push(...(await listenAll(forwarding, pod, port, addresses)));
      }
      await untilPodIsLost(forwarding, pod);
      if (!session.signal.aborted) {
        throw new CommandError('lost connection to pod');
      }
    } finally {
      lost.abort();
      for (const server of servers) {
        server.close();
      }
    }
  });
}

/** A session whose signal also aborts when the pod cannot be reached any more. That ends the command. */
interface Forwarding extends Session {
  readonly lose: () => void;
}

/**
 * Returns when the signal aborts, the pod has ended or is deleted, or the API server has gone away. kubectl learns of that
 * from its one connection to the pod. Here each forwarded connection has its own, so a watch does that job.
 */
async function untilPodIsLost({ client, clock, signal, terminal }: Forwarding, pod: Pod): Promise<void> {
  const { name, namespace = '', uid } = pod.metadata ?? {};
  const selection = { namespace, fieldSelector: `metadata.name=${name}`, signal };
  const isLost = (current: Pod | undefined): boolean =>
    current === undefined || current.metadata?.uid !== uid || isPodTerminal(current);
  do {
    try {
      const { items, metadata } = await client.list(resources.pods, selection);
      if (isLost(items[0])) {
        return;
      }
      const resourceVersion = metadata.resourceVersion ?? '';
      for await (const { type, object } of client.watch(resources.pods, { ...selection, resourceVersion })) {
        if (type === 'DELETED' || isLost(object)) {
          return;
        }
      }
    } catch (error) {
      if (signal.aborted) {
        return;
      }
      if (!isServerError(error)) {
        return terminal.err(errorText(error));
      }
      // A user who may not watch the pod learns of its end from the next connection.
      if (isForbidden(error)) {
        await once(signal, 'abort');
      }
    }
  } while (await pause(clock, POLL_MS, signal));
}

async function runningPod(session: Session, target: Target, flags: PortForwardFlags): Promise<Pod> {
  const untilMs = session.clock.monotonicMs() + durationMs('--pod-running-timeout', flags.podRunningTimeout);
  for (;;) {
    const [pod] = await podsOf(session, target, forStreams, flags);
    const phase = pod.status?.phase;
    if (phase === 'Running') {
      return pod;
    }
    if (isPodTerminal(pod) || session.clock.monotonicMs() >= untilMs) {
      throw new CommandError(`unable to forward port because pod is not running. Current status=${phase}`);
    }
    await session.clock.sleep(POLL_MS, session.signal);
  }
}

/** Listens on every address that works, and fails only if none does: a host may lack IPv4 or IPv6 loopback. */
async function listenAll(
  session: Forwarding,
  pod: Pod,
  port: ForwardedPort,
  addresses: readonly string[],
): Promise<readonly Server[]> {
  const servers: Server[] = [];
  const failures: Error[] = [];
  let { local } = port;
  for (const address of addresses) {
    try {
      const server = await listen(session, pod, { ...port, local }, address);
      servers.push(server);
      const bound = server.address();
      // If the port was chosen by the system, reuse it for the other addresses.
      if (typeof bound === 'object' && bound !== null) {
        local = bound.port;
      }
      const shown = address.includes(':') ? `[${address}]` : address;
      session.terminal.out(`Forwarding from ${shown}:${local} -> ${port.remote}`);
    } catch (error) {
      failures.push(error as Error);
    }
  }
  if (servers.length === 0) {
    const texts = failures.map(({ message }) => message).join(' ');
    throw new CommandError(`unable to listen on any of the requested ports: ${port.local}: ${texts}`, {
      cause: failures[0],
    });
  }
  return servers;
}

function listen(session: Forwarding, pod: Pod, port: ForwardedPort, address: string): Promise<Server> {
  const server = createServer({ allowHalfOpen: true, pauseOnConnect: true, noDelay: true }, (socket) => {
    session.terminal.out(`Handling connection for ${port.local}`);
    forward(session, pod, port, socket).catch((error: unknown) => {
      session.terminal.err(errorText(error));
      socket.destroy();
    });
  });
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port.local, address, () => resolve(server));
  });
}

/** Forwards one connection over its own WebSocket, so that a slow connection does not block others. */
async function forward(session: Forwarding, pod: Pod, port: ForwardedPort, local: Socket): Promise<void> {
  const { name = '', namespace } = pod.metadata ?? {};
  const path = `${objectPath(resources.pods, name, namespace, 'portforward')}?ports=${port.remote}`;
  const remote = openSocket(await session.authenticate(), path, [PROTOCOL]);
  const end = (): void => {
    local.destroy();
    remote.terminate();
  };
  const fail = (message: string): void => {
    // A client that has closed its connection causes errors that say nothing about the pod.
    if (local.destroyed) {
      return;
    }
    session.terminal.err(`error: an error occurred forwarding ${port.local} -> ${port.remote}: ${message}`);
    if (RESET.test(message)) {
      end();
    } else {
      session.lose();
    }
  };
  onSocketError(remote, (error) => fail(error.message));
  remote.on('open', () => local.resume());
  const startedChannels = new Set<number>();
  remote.on('message', (data: Buffer) => {
    const channel = data[0] ?? DATA;
    // Strip the header, which may arrive alone or together with the first data.
    const payload = startedChannels.has(channel) ? data.subarray(1) : data.subarray(HEADER_BYTES);
    startedChannels.add(channel);
    if (payload.length === 0) {
      return;
    }
    if (channel === ERROR) {
      return fail(payload.toString('utf8'));
    }
    writeOutput(remote, payload, local);
  });
  remote.on('close', () => local.end());
  sendInput(remote, DATA, local);
  // The protocol has no half-close, so the WebSocket stays open until the local socket is fully closed.
  local.on('close', () => remote.close());
  local.on('error', () => remote.terminate());
  if (session.signal.aborted) {
    return end();
  }
  session.signal.addEventListener('abort', end);
  local.on('close', () => session.signal.removeEventListener('abort', end));
}
