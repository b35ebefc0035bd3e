import {
  ApiClient,
  type ApiRequest,
  type ApiResponse,
  countedTransport,
  daemonTransport,
  type Platform,
  type Transport,
} from '@wherry/client';
import type { Metrics } from '@wherry/daemon';
import { HttpTransport, type Identity } from '../network/http.ts';
import type { SimulatedHost } from './process.ts';

/**
 * What a client of the API gets in place of Node.js. Its kubeconfig is not read.
 * @param server the address of the API server or its balancer
 */
export function simulatedPlatform(host: SimulatedHost, server: string, identity: Identity): Platform {
  return {
    hostname: host.machine,
    readFile: (path) => Buffer.from(readFile(host, path)),
    connect(_kubeconfig, { userAgent, metrics, isAnonymous }) {
      return new ApiClient(simulatedTransport(host, server, isAnonymous ? undefined : identity, userAgent, metrics));
    },
    async serveOps({ health }) {
      host.health = health;
    },
  };
}

/**
 * A daemon's connection to the API, which is closed with its scope.
 * @param metrics the registry that counts each attempt
 */
export function simulatedTransport(
  host: SimulatedHost,
  server: string,
  identity: Identity | undefined,
  userAgent: string,
  metrics?: Metrics,
): Transport {
  const { world } = host;
  const plain = new HttpTransport(world.network, host, server, identity);
  const transport = world.wrapTransport(
    {
      request: (request) =>
        observed(host, { ...request, headers: { 'user-agent': userAgent, ...request.headers } }, plain),
      close: () => plain.close(),
    },
    host,
  );
  host.scope.onClose(() => transport.close());
  const counted =
    metrics === undefined ? transport : countedTransport(transport, `https://${server}`, metrics, host.clock);
  return { ...daemonTransport(counted, host), closeIdleConnections: () => plain.closeIdleConnections() };
}

/** The observers are told beside the daemon and not before it, so that they do not change the order of its work. */
function observed(host: SimulatedHost, request: ApiRequest, transport: Transport): Promise<ApiResponse> {
  const response = transport.request(request);
  for (const observer of host.world.observers ?? []) {
    const onResponse = observer.onRequest(host, request);
    response.then(onResponse, () => onResponse()).catch((error: unknown) => host.world.timeline.fail(error));
  }
  return response;
}

/** @throws Error if the simulation has no such file */
export function readFile({ world }: SimulatedHost, path: string): string {
  const text = world.files.get(path);
  if (text === undefined) {
    throw new Error(`Cannot read ${path}: a simulated daemon has no access to real files`);
  }
  return text;
}

/** Waits for an `import()`. Time stands still meanwhile, so the process goes on at the same event in every run. */
export async function loaded<T>({ world, life }: SimulatedHost, module: Promise<T>): Promise<T> {
  const release = world.timeline.hold();
  module.then(release, release);
  await new Promise<void>((resolve) => life.setTimer(0, resolve));
  return module;
}
