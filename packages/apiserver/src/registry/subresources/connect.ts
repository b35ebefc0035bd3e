import type { IncomingMessage } from 'node:http';
import { badRequest, internalError, type KubeletAddress, notFound, type Pod, resources } from '@wherry/api';
import type { Clock, Logger } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import type { Dialer } from '../../proxying/dialer.ts';
import { forwardedHeaders, passed } from '../../proxying/forwarding.ts';
import { HttpProxy } from '../../proxying/http-proxy.ts';
import type { KubeletClient } from '../../proxying/kubelet-client.ts';
import { execPath, logPath, portForwardPath } from '../../proxying/kubelet-paths.ts';
import { withProxiedLinks } from '../../proxying/rewrite-links.ts';
import { spdyTranslation } from '../../proxying/spdy-translation.ts';
import { upgradeTo } from '../../proxying/upgrade.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { notAllowed } from '../../request/router-errors.ts';
import type { ResourceRequest } from '../context.ts';
import { type ProxyTarget, proxyTarget, splitName } from './proxy-target.ts';

/** Up to `/proxy`, and what follows it. */
const proxyPath = /^(\/api\/v1(?:\/namespaces\/[^/]+)?\/[^/]+\/[^/]+\/proxy)(\/.*)?$/s;

/** Requests that end at a node: logs, exec, attach, port-forward and the HTTP proxies. */
export class NodeConnections {
  readonly #kubelets: KubeletClient | undefined;
  readonly #proxy: HttpProxy;
  readonly #dialer: Dialer;
  readonly #clock: Clock;
  readonly #logger: Logger;

  /** @param kubelets undefined: this server has no certificate for kubelets, and says so when asked */
  constructor(kubelets: KubeletClient | undefined, dialer: Dialer, clock: Clock, logger: Logger) {
    this.#dialer = dialer;
    this.#clock = clock;
    this.#kubelets = kubelets;
    this.#proxy = new HttpProxy(dialer, clock);
    this.#logger = logger;
  }

  connect(from: ResourceRequest): Promise<ApiResponse> {
    switch (from.info.subresource) {
      case 'log':
        return this.#log(from);
      case 'exec':
      case 'attach':
      case 'portforward':
        return this.#stream(from, from.info.subresource);
      default:
        return this.#proxied(from);
    }
  }

  async #log(from: ResourceRequest): Promise<ApiResponse> {
    if (from.info.verb !== 'get') {
      throw notAllowed();
    }
    const pod = await this.#pod(from);
    const path = logPath(pod, from.query);
    if ((pod.spec?.nodeName ?? '') === '') {
      return { kind: 'bytes', status: 200, headers: { 'content-type': 'text/plain' }, body: Buffer.alloc(0) };
    }
    const address = await this.#addressOf(from, pod.spec?.nodeName ?? '');
    const response = await this.#client().request(address, 'GET', path, {}, undefined, from.signal);
    if ((response.statusCode ?? 500) >= 400) {
      throw await refused(response, pod);
    }
    return passed(response, { 'content-type': 'text/plain' });
  }

  async #stream(from: ResourceRequest, kind: 'exec' | 'attach' | 'portforward'): Promise<ApiResponse> {
    const pod = await this.#pod(from);
    if (from.request.header('upgrade') === undefined) {
      throw badRequest('Upgrade request required');
    }
    const path = kind === 'portforward' ? portForwardPath(pod, from.query) : execPath(kind, pod, from.query);
    const nodeName = pod.spec?.nodeName ?? '';
    if (nodeName === '') {
      throw badRequest(`pod ${from.info.name} does not have a host assigned`);
    }
    const address = await this.#addressOf(from, nodeName);
    const target = {
      ...address,
      path,
      tls: this.#client().tls(),
      translation: spdyTranslation(from.request, kind, path),
    };
    return upgradeTo(from.request, target, this.#dialer, this.#clock, (error) => this.#failed(error, from));
  }

  async #proxied(from: ResourceRequest): Promise<ApiResponse> {
    const { info, request } = from;
    const query = request.query === '' ? '' : `?${request.query}`;
    const target = info.resource === 'nodes' ? await this.#nodeTarget(from) : await proxyTarget(from);
    // As the client wrote it: what is escaped in a path must stay so.
    const [, prefix = '', rest = ''] = proxyPath.exec(request.path) ?? [];
    const path = `${rest || '/'}${query}`;
    if (request.header('upgrade') !== undefined) {
      const tls = target.kubelet ? this.#client().tls() : target.secure ? { rejectUnauthorized: false } : undefined;
      const to = { ...target, path, tls };
      return upgradeTo(request, to, this.#dialer, this.#clock, (error) => this.#failed(error, from));
    }
    if (rest === '' && (request.method === 'GET' || request.method === 'HEAD')) {
      // Relative links of the page would lead beside the proxy, not through it.
      return { kind: 'bytes', status: 301, headers: { location: `${request.path}/${query}` }, body: Buffer.alloc(0) };
    }
    const headers = { ...forwardedHeaders(request), 'x-forwarded-uri': [request.path] };
    const response = target.kubelet
      ? await this.#client().request(target, request.method, path, headers, request.bodyStream(), from.signal)
      : await this.#proxy.request(target, request, path, headers, from.signal);
    const hosts = [formatHostPort(target.host, target.port), target.host];
    return withProxiedLinks(passed(response, {}), { prefix, hosts }, request.method);
  }

  /** `nodes/<scheme:name:port>/proxy`: the kubelet, unless another port is named. */
  async #nodeTarget(from: ResourceRequest): Promise<ProxyTarget> {
    const { name, port, scheme } = splitName(from.info.name);
    const kubelet = await this.#addressOf(from, name);
    if (port === '' || port === String(kubelet.port)) {
      return { ...kubelet, secure: true, kubelet: true };
    }
    if (!/^\d+$/.test(port)) {
      throw badRequest(`invalid node request ${JSON.stringify(from.info.name)}`);
    }
    return { host: kubelet.host, port: Number(port), secure: scheme === 'https' };
  }

  #client(): KubeletClient {
    if (this.#kubelets === undefined) {
      throw internalError('this API server has no client certificate for kubelets (--kubelet-client-certificate)');
    }
    return this.#kubelets;
  }

  #failed(error: unknown, from: ResourceRequest): void {
    this.#logger.warn({ err: error, path: from.info.path }, 'connection to a node or pod failed');
  }

  async #pod(from: ResourceRequest): Promise<Pod> {
    const { info, registry } = from;
    const pod = await registry.reader.readFresh(resources.pods, info.namespace, info.name);
    if (pod === undefined) {
      throw notFound(resources.pods, info.name);
    }
    return pod;
  }

  async #addressOf(from: ResourceRequest, nodeName: string): Promise<KubeletAddress> {
    const node = await from.registry.reader.readFresh(resources.nodes, '', nodeName);
    if (node === undefined) {
      throw notFound(resources.nodes, nodeName);
    }
    return this.#client().addressOf(node);
  }
}

/** A kubelet's refusal is plain text; clients expect a Status. */
async function refused(response: IncomingMessage, pod: Pod): Promise<Error> {
  let text = '';
  for await (const chunk of response) {
    text += String(chunk);
    if (text.length > 4_096) {
      break;
    }
  }
  const message = text.trim() || `the kubelet of pod ${pod.metadata?.name ?? ''} answered ${response.statusCode ?? 0}`;
  return response.statusCode === 404 ? notFound(resources.pods, pod.metadata?.name ?? '') : badRequest(message);
}
