// Proxies requests to the extension API server of their group version.
// Upstream: k8s.io/kube-aggregator/pkg/apiserver/handler_proxy.go.

import { type FrontProxy, isIdentityHeader } from '@wherry/client';
import { inGoWording, type Logger } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { UserInfo } from '../auth/user.ts';
import { textResponse } from '../codecs/respond.ts';
import { forwardedHeaders, proxiedResponse } from '../proxying/forwarding.ts';
import type { ApiRequest, ApiResponse } from '../request/exchange.ts';
import { REQUEST_TIMEOUT } from '../request/timeouts.ts';
import { callerHeaders, type ExtensionClient } from './extension-client.ts';
import type { ExtensionServer, ExtensionServers } from './extension-servers.ts';

/** A shorter timeout for `/apis/group/version`, because kubectl waits for all of discovery. */
const DISCOVERY_MS_MAX = 5_000;

export interface ExtensionProxyOptions {
  readonly servers: ExtensionServers;
  readonly client: ExtensionClient;
  readonly frontProxy: FrontProxy | undefined;
  readonly logger: Logger;
}

export class ExtensionProxy {
  readonly #options: ExtensionProxyOptions;

  constructor(options: ExtensionProxyOptions) {
    this.#options = options;
  }

  /** Undefined for paths that this server handles itself. */
  serverOf(path: string): ExtensionServer | undefined {
    return this.#options.servers.at(path);
  }

  /** @param onUnavailable called if the request is refused because the APIService is unavailable */
  async serve(
    server: ExtensionServer,
    request: ApiRequest,
    user: UserInfo,
    signal: AbortSignal,
    onUnavailable: () => void,
  ): Promise<ApiResponse> {
    const { servers, client, frontProxy, logger } = this.#options;
    const address = server.isAvailable ? client.pick(servers.addresses(server)) : undefined;
    if (address === undefined) {
      onUnavailable();
      return textResponse(503, 'service unavailable\n');
    }
    const path = `${request.path}${request.query === '' ? '' : `?${request.query}`}`;
    // The server trusts these headers from us, so the client's own are sent with no values, which omits them.
    const claimed = [...request.headerNames()].filter((name) => frontProxy && isIdentityHeader(name, frontProxy));
    const isDiscovery = request.path.split('/').filter((part) => part !== '').length === 3;
    try {
      const omitted = Object.fromEntries(claimed.map((name) => [name, []]));
      const caller = { ...omitted, ...callerHeaders(user) };
      if (request.header('upgrade') !== undefined) {
        const onFailure = (error: unknown): void => {
          logger.warn({ err: error, apiService: server.name }, 'upgraded connection to an extension API server failed');
        };
        return client.connectionsTo(server).upgrade(request, { ...address, path, headers: caller }, onFailure);
      }
      const headers = { ...forwardedHeaders(request), ...caller };
      const response = await client.request(server, {
        ...address,
        method: request.method,
        path,
        headers,
        body: request.bodyStream(),
        signal,
        responseTimeoutMs: isDiscovery ? DISCOVERY_MS_MAX : REQUEST_TIMEOUT.ms,
      });
      // A client would follow it with its credentials (CVE-2022-3172). The connection is closed with the request.
      const isRedirect = Math.floor((response.statusCode ?? 0) / 100) === 3 && response.headers.location;
      if (isRedirect) {
        return textResponse(502, 'the backend attempted to redirect this request, which is not permitted');
      }
      return proxiedResponse(response, {});
    } catch (error) {
      logger.warn({ err: error, apiService: server.name }, 'request to an extension API server failed');
      return textResponse(503, `error trying to reach service: ${inGoWording(messageOf(error))}\n`);
    }
  }
}
