import { type ApiRequest, WholeBody } from '@wherry/client';
import { messageOf } from '@wherry/formats';
import { answer, authorize, PLAIN_TEXT, type Serving, servedNode, statusOf, urlOf } from '@wherry/kubelet';
import type { HttpService, Identity } from '../network/http.ts';
import type { SimulatedHost } from '../process/process.ts';

/** The counterpart of `KubeletServer`, without exec, attach and port-forward. */
export function serveKubeletPort(host: SimulatedHost, serving: Serving, ips: readonly string[], port: number): void {
  host.health = serving.health;
  for (const ip of ips) {
    host.world.network.listen(host, `${ip}:${port}`, serviceAt(ip, serving));
  }
}

function serviceAt(ip: string, serving: Serving): HttpService {
  const respond = async ({ method, path, signal }: ApiRequest, caller: Identity | undefined) => {
    const served = servedNode(serving, ip);
    await authorize({ method, url: path }, caller, served.nodeName, serving.access, serving.disabled);
    return answer(urlOf({ url: path }), served, serving, signal ?? new AbortController().signal);
  };
  return async (request, caller) => {
    const { status, contentType, body } = await respond(request, caller).catch((error: unknown) => ({
      status: statusOf(error),
      contentType: PLAIN_TEXT,
      body: messageOf(error),
    }));
    const headers = { 'content-type': contentType };
    return { status, headers, body: typeof body === 'string' ? new WholeBody(Buffer.from(body)) : body };
  };
}
