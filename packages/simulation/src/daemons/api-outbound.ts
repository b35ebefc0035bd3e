import { badRequest } from '@wherry/api';
import type { Connections, Outbound } from '@wherry/apiserver';
import { type ApiRequest, BODY_BYTES_MAX } from '@wherry/client';
import { readAtMost } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import { HttpTransport, type Identity } from '../network/http.ts';
import type { SimulatedHost } from '../process/process.ts';
import { isAdmissionReview, pretendedWebhookAddress } from './pretended-webhook.ts';

/** The API server's connections to kubelets, pods, extension API servers and webhooks: to their `HttpService`s. */
export function simulatedOutbound(host: SimulatedHost): Outbound {
  return {
    // A simulated client certificate is its subject as JSON.
    pooled: ({ cert }) => connections(host, cert === undefined ? undefined : JSON.parse(cert)),
    unpooled: () => connections(host, undefined),
    lookUp: (hostname) => Promise.reject(new Error(`lookup ${hostname}: no such host`)),
    rewritePage: async (page) => page,
  };
}

function connections(host: SimulatedHost, identity: Identity | undefined): Connections {
  return {
    async send({ host: ip, port, method, path, headers, body, signal }) {
      const lowered = Object.entries(headers).map(([name, values]) => [name.toLowerCase(), values]);
      const request = {
        method: method as ApiRequest['method'],
        path,
        headers: Object.fromEntries(lowered.filter(([, values = '']) => String(values) !== '')),
        body: typeof body === 'object' ? await readAtMost(body, BODY_BYTES_MAX, 'the body is too long') : (body ?? ''),
        signal,
      };
      const { network } = host.world;
      const asked = formatHostPort(ip, port);
      const pretended = pretendedWebhookAddress(ip);
      const isPretended = !network.listens(asked) && network.listens(pretended) && isAdmissionReview(request.body);
      const transport = new HttpTransport(network, host, isPretended ? pretended : asked, identity);
      const response = await transport.request(request).catch((error) => {
        // As in Node.js, the error of a refused connection has the address, which a webhook's message shows.
        throw error?.code === 'ECONNREFUSED' ? Object.assign(error, { address: ip, port }) : error;
      });
      const pairs = Object.entries(response.headers).flatMap(([name, values = []]) =>
        [values].flat().map((value) => [name, value]),
      );
      return {
        statusCode: response.status,
        headers: Object.fromEntries(pairs),
        rawHeaders: pairs.flat(),
        [Symbol.asyncIterator]: () => response.body[Symbol.asyncIterator](),
      };
    },
    upgrade() {
      throw badRequest('exec, attach and port-forward need real processes: a simulated connection cannot be upgraded');
    },
    close: () => undefined,
  };
}
