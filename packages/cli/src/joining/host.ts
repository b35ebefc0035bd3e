import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { isIP } from 'node:net';
import type { Context } from '@wherry/clusters/home';
import { commandRunner, removeIptablesChains, removeNftTables } from '@wherry/daemon';
import { NODE_CHAIN_PREFIX, NODE_TABLE, OVERLAY_DEVICES, ROUTE_PROTOCOL } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { runProgram } from '../host/run-program.ts';

/** The API server address given to `wherry join`. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** @throws Failure when the text is neither `host:port` nor `[address]:port` */
export function parseEndpoint(text: string): Endpoint {
  const [, bracketed, plain, portText = ''] = /^(?:\[([^\]]+)\]|([^:/]+)):(\d{1,5})$/.exec(text) ?? [];
  const host = bracketed ?? plain;
  const port = Number(portText);
  if (host === undefined || port < 1 || port > 65_535) {
    throw new Failure(`Cannot join "${text}": give the API server as HOST:PORT, for example 192.0.2.11:6443`);
  }
  return { host, port };
}

/** The source address that this host uses to reach the endpoint. A UDP connect finds it without sending a packet. */
export async function addressTowards({ host, port }: Endpoint): Promise<string> {
  const socket = createSocket(isIP(host) === 6 ? 'udp6' : 'udp4');
  try {
    socket.connect(port, host);
    await once(socket, 'connect');
    return socket.address().address;
  } catch (cause) {
    throw new Failure(`Cannot find a route to ${host}`, { cause });
  } finally {
    socket.close();
  }
}

/** @throws Failure for an invalid node name */
export function checkNodeName(name: string): string {
  if (!/^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/.test(name) || name.length > 253) {
    throw new Failure(
      `Cannot name a node "${name}": use lower case letters, digits, "-" and ".", with a letter or digit at both ends`,
    );
  }
  return name;
}

/** Removes the rules, routes and tunnels that the kubelet and the proxy created on this host, and no others. */
export async function removeNetworkTraces(context: Context, proxyProgram: string): Promise<void> {
  await runProgram(context.node, [proxyProgram, '--cleanup'], context);
  const run = commandRunner();
  await removeNftTables(run, [`ip ${NODE_TABLE}`, `ip6 ${NODE_TABLE}`]);
  await removeIptablesChains(run, NODE_CHAIN_PREFIX);
  for (const flag of ['-4', '-6']) {
    await runProgram('ip', [flag, 'route', 'flush', 'proto', String(ROUTE_PROTOCOL)], context);
  }
  for (const device of Object.values(OVERLAY_DEVICES)) {
    if ((await run(['ip', 'link', 'show', device])).code === 0) {
      await runProgram('ip', ['link', 'del', device], context);
    }
  }
}
