// Upstream: k8s.io/controller-manager/pkg/clientbuilder, and the calls of NewClient in cmd/kube-controller-manager/app.
import type { ApiClient, ClientThrottle, RequestLimit } from '@wherry/client';

export const USER_AGENT = 'kube-controller-manager';

/** Upstream gives discovery this limit whatever the flags say. */
const DISCOVERY_LIMIT: RequestLimit = { qps: 20, burst: 200 };

export interface ControllerClientsOptions {
  /** The manager's own connections and identity. */
  readonly client: ApiClient;
  readonly throttle: ClientThrottle;
  /** The limit of each client; undefined for none. */
  readonly limit: RequestLimit | undefined;
}

/** Gives each controller a client with its own user agent and limit, so that a busy one delays no other. */
export class ControllerClients {
  readonly #options: ControllerClientsOptions;

  constructor(options: ControllerClientsOptions) {
    this.#options = options;
  }

  /** The client of the informers, which all controllers share. */
  informers(): ApiClient {
    return this.#named('shared-informers', this.#options.limit);
  }

  discovery(): ApiClient {
    return this.#named('controller-discovery', this.#options.limit && DISCOVERY_LIMIT);
  }

  /** @param controller its name in `--controllers` */
  of(controller: string): ApiClient {
    const { limit } = this.#options;
    return this.#named(controller, limit && limitOf(controller, limit));
  }

  #named(name: string, limit: RequestLimit | undefined): ApiClient {
    const { client, throttle } = this.#options;
    const headers = { 'user-agent': `${USER_AGENT}/${name}` };
    const named = client.intercepted((request, send) =>
      send({ ...request, headers: { ...request.headers, ...headers } }),
    );
    return throttle.limited(named, limit);
  }
}

/**
 * Emptying a namespace takes a request for every kind. Upstream also doubles the rate of its garbage collector, which
 * reads each object before it deletes it. This one does not read, so it deletes as many with the plain rate.
 */
function limitOf(controller: string, { qps, burst }: RequestLimit): RequestLimit {
  return controller === 'namespace-controller' ? { qps: qps * 20, burst: burst * 100 } : { qps, burst };
}
