import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import { pipeline } from 'node:stream/promises';
import { type ApiRequest, readBody } from '@wherry/client';
import type { Context } from '@wherry/clusters/home';
import { clientCertificate, closerOf, listenOn, readAtMost, serverOptions } from '@wherry/daemon';
import { loopbackCertificates, renderMergeableKubeconfig } from '@wherry/pki';
import type { SimulatedCluster } from '@wherry/simulation';
import { LOOPBACK } from '../specs/addresses.ts';

/** Well above the API server's own limit, so that its error is the one that clients see. */
const BODY_BYTES_MAX = 16 << 20;
/** Virtual time that passes after each response or command, in which its events reach the watchers. */
export const SETTLE_MS = 10;

export interface Gateway {
  /** The administrator's kubeconfig. */
  readonly kubeconfig: string;
  close(): Promise<void>;
}

/** Serves a simulated cluster's API to real clients, by HTTPS on loopback. Virtual time passes while a request waits. */
export async function openGateway({ clock }: Context, cluster: SimulatedCluster, name: string): Promise<Gateway> {
  const { ca, server: own, admin } = loopbackCertificates(clock.now());
  const server = createServer(serverOptions(own, [ca]), (request, response) => {
    // The client sees what it would see of a real API server that has died: a closed connection.
    forward(cluster, ca, request, response).catch(() => response.destroy());
  });
  const close = closerOf(server);
  const { port } = await listenOn(server, { host: LOOPBACK, port: 0 });
  const url = `https://${LOOPBACK}:${port}`;
  return {
    kubeconfig: renderMergeableKubeconfig({
      cluster: name,
      user: 'kubernetes-admin',
      server: url,
      authority: ca,
      identity: admin,
    }),
    close,
  };
}

async function forward(
  cluster: SimulatedCluster,
  ca: string,
  incoming: IncomingMessage,
  out: ServerResponse,
): Promise<void> {
  const certificate = clientCertificate(incoming.socket, ca);
  const caller =
    certificate.kind === 'trusted' ? { name: certificate.commonName, groups: certificate.organizations } : 'anonymous';
  const transport = cluster.transport(undefined, caller);
  out.on('close', () => {
    void transport.close();
  });
  const path = incoming.url ?? '/';
  const request = {
    method: incoming.method,
    path,
    // Compression would only cost time.
    headers: { ...incoming.headersDistinct, 'accept-encoding': 'identity' },
    body: await readAtMost(incoming, BODY_BYTES_MAX, 'The request is too large'),
  } as ApiRequest;
  const exchange = async () => {
    const response = await transport.request(request);
    const isEndless = /[?&](watch|follow)=(?!false|0)|^\/apis?(\/[^/]+){1,2}\/watch\//.test(path);
    const body = isEndless ? response.body : [await readBody(response)];
    await cluster.world.clock.sleep(SETTLE_MS);
    return { ...response, body };
  };
  const { status, headers, body } = await cluster.run(exchange());
  out.writeHead(status, headers as Record<string, string | string[]>).flushHeaders();
  await pipeline(body, out);
}
