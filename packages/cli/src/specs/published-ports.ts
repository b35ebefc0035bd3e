import type { ClusterLayout } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { type ClusterConfig, nodeAddresses, nodeNames, nodeNetwork, type PublishedPort } from '../state/config.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { kubeconfigFile, LOOPBACK, localAddresses } from './addresses.ts';
import { PROXY_HEALTH_PORT } from './node-specs.ts';

/** Each published port needs its own balancer process. */
const PUBLISHED_MAX = 16;
/** The balancer's limit. */
const BACKENDS_MAX = 64;
const nodePorts = { from: 30_000, to: 32_767 };

export const publisherName = (port: number): string => `publish-${port}`;

/**
 * Applies `up --publish` values to the recorded ports: `[PORT:]TARGET` adds one, `PORT-` removes one.
 * @throws Failure for a malformed value
 */
export function changePublished<T extends PublishedPort>(
  recorded: readonly T[],
  changes: readonly string[],
): readonly (T | PublishedPort)[] {
  const ports = new Map<number, T | PublishedPort>(recorded.map((entry) => [entry.port, entry]));
  for (const change of changes) {
    const [, first, second = first, removed] = /^(\d{1,5})(?::(\d{1,5})|(-))?$/.exec(change) ?? [];
    const port = Number(first);
    const target = Number(second);
    if (![port, target].every((entry) => entry >= 1 && entry <= 65_535)) {
      throw new Failure(
        `Cannot use --publish ${JSON.stringify(change)}: write a TCP port as 30080 or 8080:30080, or 8080- to remove one`,
      );
    }
    if (removed === undefined) {
      ports.set(port, { ...ports.get(port), port, target });
    } else {
      ports.delete(port);
    }
  }
  if (ports.size > PUBLISHED_MAX) {
    throw new Failure(`Cannot publish ${ports.size} ports: at most ${PUBLISHED_MAX}`);
  }
  return [...ports.values()];
}

/**
 * Returns one balancer per published port. For a NodePort it is in front of all nodes, otherwise in front of the
 * ingress controller. If Wherry's ingress controller is disabled, the backend is a Service of type LoadBalancer with
 * this port, as on k3d, or else a `hostPort`, as on kind.
 */
export function publisherSpecs(config: ClusterConfig, layout: ClusterLayout): readonly DaemonSpec[] {
  const gateway = nodeNetwork(config)?.gateway;
  if (gateway === undefined) {
    return [];
  }
  const nodes = nodeNames(config).flatMap((_, index) => nodeAddresses(config, index).slice(0, 1));
  const { ingress } = config.ports;
  return (config.ports.published ?? []).map(({ port, target, health }, index) => {
    const isNodePort = target >= nodePorts.from && target <= nodePorts.to;
    const isForUsersIngress = !isNodePort && config.disabled?.includes('ingress') === true;
    const backends = isNodePort || isForUsersIngress ? nodes.slice(0, BACKENDS_MAX) : [gateway];
    // Our controller has other ports if a server of this host has taken these.
    const ownIngressPort = { 80: ingress.http, 443: ingress.https }[target];
    const backendPort = isForUsersIngress ? target : (ownIngressPort ?? target);
    // The proxy's identity may watch Services, and little else.
    const files = isForUsersIngress ? [kubeconfigFile(layout, 'proxy')] : [];
    const addresses = localAddresses(config).map((address) => `${address}:${port}`);
    return {
      name: publisherName(port),
      kind: 'balancer',
      order: 80 + index / PUBLISHED_MAX,
      flags: [
        `--listen=${addresses.join()}`,
        ...backends.map((address) => `--backend=${address}:${backendPort}`),
        ...files.map((kubeconfig) => `--kubeconfig=${kubeconfig}`),
        // Check the proxy's health port, as a cloud load balancer does; checking the NodePort would reach the pods.
        `--health-check-tcp-port=${isNodePort ? PROXY_HEALTH_PORT : backendPort}`,
        // The kernel answers these checks however busy a daemon is, and a failed one ends no connection. So they can
        // be short, and new clients avoid a dead node within a second. The user's pods see each check, and get fewer.
        `--health-check-interval=${isForUsersIngress ? '2s' : '250ms'}`,
        '--health-check-timeout=650ms',
        '--connect-timeout=2s',
        '--unhealthy-threshold=1',
        '--healthy-threshold=1',
        '--end-streams-when-down=false',
        `--healthz-bind-address=${LOOPBACK}:${health}`,
      ],
      files,
      addresses,
      probe: { scheme: 'http', host: LOOPBACK, port: health },
    };
  });
}
