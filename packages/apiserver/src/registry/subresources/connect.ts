// Upstream: pkg/registry/core/pod/rest/subresources.go.

import { badRequest, internalError, type KubeletAddress, type Pod, quote, resources, type Stored } from '@wherry/api';
import { type Clock, inGoWording, type Logger } from '@wherry/daemon';
import { formatHostPort, messageOf } from '@wherry/formats';
import { bytesResponse } from '../../codecs/respond.ts';
import { forwardedHeaders, proxiedResponse } from '../../proxying/forwarding.ts';
import { execPath, logPath, portForwardPath } from '../../proxying/kubelet-paths.ts';
import { type KubeletOptions, kubeletAddress, kubeletTls } from '../../proxying/kubelets.ts';
import { logError } from '../../proxying/log-error.ts';
import {
  type BackendResponse,
  type Connections,
  type Outbound,
  sendInTime,
  unreachable,
} from '../../proxying/outbound.ts';
import { isHollowKubelet, proxyableHost } from '../../proxying/proxyable.ts';
import { withProxiedLinks } from '../../proxying/rewrite-links.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { genericError } from '../../request/generic-error.ts';
import { notAllowed } from '../../request/router-errors.ts';
import type { RequestContext } from '../context.ts';
import { type ProxyTarget, proxyTarget, splitName } from './proxy-target.ts';

/** Captures the path up to `/proxy`, and the rest. */
const proxyPath = /^(\/api\/v1(?:\/namespaces\/[^/]+)?\/[^/]+\/[^/]+\/proxy)(\/.*)?$/s;

type Kubelets = KubeletOptions & { readonly connections: Connections };

/** Serves the connect subresources: log, exec, attach, portforward and proxy. */
export class ConnectHandler {
  readonly #kubelets: Kubelets | undefined;
  readonly #outbound: Outbound;
  readonly #clock: Clock;
  readonly #logger: Logger;

  /** @param kubelets undefined without --kubelet-client-certificate; requests that need a kubelet then fail */
  constructor(kubelets: KubeletOptions | undefined, outbound: Outbound, clock: Clock, logger: Logger) {
    this.#kubelets = kubelets && { ...kubelets, connections: outbound.pooled(kubeletTls(kubelets)) };
    this.#outbound = outbound;
    this.#clock = clock;
    this.#logger = logger;
  }

  connect(context: RequestContext): Promise<ApiResponse> {
    switch (context.info.subresource) {
      case 'log':
        return this.#log(context);
      case 'exec':
      case 'attach':
      case 'portforward':
        return this.#stream(context, context.info.subresource);
      default:
        return this.#proxied(context);
    }
  }

  async #log(context: RequestContext): Promise<ApiResponse> {
    if (context.info.verb !== 'get') {
      throw notAllowed();
    }
    const pod = await this.#pod(context);
    const path = logPath(pod, context.query);
    if ((pod.spec?.nodeName ?? '') === '') {
      return bytesResponse(200, { 'content-type': 'text/plain' });
    }
    const address = await this.#addressOf(context, pod.spec?.nodeName ?? '');
    const request = { ...address, method: 'GET', path, headers: {}, signal: context.signal };
    const response = await sendInTime(this.#client().connections, request, this.#clock).catch((error: Error) => {
      const url = `https://${formatHostPort(address.host, address.port)}${path}`;
      throw genericError(`Get "${url}": ${inGoWording(messageOf(error.cause ?? error))}`);
    });
    if ((response.statusCode ?? 500) >= 400) {
      throw await kubeletError(response, pod);
    }
    return proxiedResponse(response, { 'content-type': 'text/plain' });
  }

  async #stream(context: RequestContext, kind: 'exec' | 'attach' | 'portforward'): Promise<ApiResponse> {
    const pod = await this.#pod(context);
    if (context.request.header('upgrade') === undefined) {
      throw badRequest('Upgrade request required');
    }
    const path = kind === 'portforward' ? portForwardPath(pod, context.query) : execPath(kind, pod, context.query);
    const nodeName = pod.spec?.nodeName ?? '';
    if (nodeName === '') {
      throw badRequest(`pod ${context.info.name} does not have a host assigned`);
    }
    const address = await this.#addressOf(context, nodeName);
    const target = { ...address, path, stream: kind };
    return this.#client().connections.upgrade(context.request, target, (error) => this.#failed(error, context));
  }

  async #proxied(context: RequestContext): Promise<ApiResponse> {
    const { info, request } = context;
    const query = request.query === '' ? '' : `?${request.query}`;
    const target = info.resource === 'nodes' ? await this.#nodeTarget(context) : await proxyTarget(context);
    // Taken from the raw path, to preserve its percent-encoding.
    const [, prefix = '', rest = ''] = proxyPath.exec(request.path) ?? [];
    const path = `${rest || '/'}${query}`;
    const { kubelet, secure, ...address } = target;
    const connections = kubelet ? this.#client().connections : this.#outbound.unpooled(secure);
    if (request.header('upgrade') !== undefined) {
      return connections.upgrade(request, { ...address, path }, (error) => this.#failed(error, context));
    }
    if (rest === '' && (request.method === 'GET' || request.method === 'HEAD')) {
      // Without the trailing slash, the page's relative links would resolve outside the proxy.
      return bytesResponse(301, { location: `${request.path}/${query}` });
    }
    const headers = { ...forwardedHeaders(request), 'x-forwarded-uri': [request.path] };
    const { method } = request;
    const outgoing = { ...address, method, path, headers, body: request.bodyStream(), signal: context.signal };
    // As upstream, the response may take any time.
    const response = kubelet
      ? await sendInTime(connections, { ...outgoing, isLongRunning: true }, this.#clock)
      : await connections.send(outgoing).catch((error) => Promise.reject(unreachable(address, error)));
    const hosts = [formatHostPort(target.host, target.port), target.host];
    return withProxiedLinks(proxiedResponse(response, {}), { prefix, hosts }, method, this.#outbound);
  }

  /** `nodes/<scheme:name:port>/proxy`: the kubelet, unless another port is named. */
  async #nodeTarget(context: RequestContext): Promise<ProxyTarget> {
    const { name, port, scheme } = splitName(context.info);
    const kubelet = await this.#addressOf(context, name);
    const isKubeletPort = port === '' || port === String(kubelet.port);
    const isExempt = isKubeletPort && isHollowKubelet(kubelet, this.#client());
    const host = isExempt ? kubelet.host : await proxyableHost(kubelet.host, this.#outbound);
    if (isKubeletPort) {
      return { host, port: kubelet.port, secure: true, kubelet: true };
    }
    if (!/^\d+$/.test(port)) {
      throw badRequest(`invalid node request ${quote(context.info.name)}`);
    }
    return { host, port: Number(port), secure: scheme === 'https' };
  }

  #client(): Kubelets {
    if (this.#kubelets === undefined) {
      throw internalError('this API server has no client certificate for kubelets (--kubelet-client-certificate)');
    }
    return this.#kubelets;
  }

  #failed(error: unknown, context: RequestContext): void {
    this.#logger.warn({ err: error, path: context.info.path }, 'connection to a node or pod failed');
  }

  #pod({ info, registry }: RequestContext): Promise<Stored<Pod>> {
    return registry.reader.readExisting(resources.pods, info.namespace, info.name);
  }

  async #addressOf(context: RequestContext, nodeName: string): Promise<KubeletAddress> {
    const node = await context.registry.reader.readExisting(resources.nodes, '', nodeName);
    return kubeletAddress(node, this.#client());
  }
}

/** Turns a kubelet's plain-text error into a Status. */
async function kubeletError(response: BackendResponse, pod: Stored<Pod>): Promise<Error> {
  let text = '';
  for await (const chunk of response) {
    text += String(Buffer.from(chunk));
    if (text.length > 4_096) {
      break;
    }
  }
  return logError(response.statusCode ?? 500, text.trim(), pod.metadata.name);
}
