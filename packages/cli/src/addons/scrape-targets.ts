// Lets a Prometheus in the cluster discover the daemons of this host, by Endpoints or by EndpointSlices.
import { type Endpoints, resources } from '@wherry/api';
import { type ApiClient, ownSlice, unlessNotFound } from '@wherry/client';
import { listeningOn } from '../daemons/listening.ts';
import { type DaemonSpec, flagValue } from '../state/daemon-spec.ts';
import { type AddonContext, ensureAddon } from './manifests.ts';

const NAMESPACE = 'kube-system';
const MANAGER = 'wherry-up';
const METRICS_PORT = { name: 'metrics', port: 9153, protocol: 'TCP' } as const;

interface EndpointPort {
  readonly name: string;
  readonly port: number;
  readonly protocol: 'TCP' | 'UDP';
}

/** @param gateway this host's address on the nodes' network */
export async function publishScrapeTargets(
  context: AddonContext,
  client: ApiClient,
  specs: readonly DaemonSpec[],
  gateway: string,
): Promise<void> {
  const { signal } = context;
  const options = { namespace: NAMESPACE, fieldManager: MANAGER, force: true, signal };
  const portsOf = (kind: string) =>
    specs
      .filter((spec) => spec.kind === kind && listensOn(spec, gateway))
      .map((spec) => Number(flagValue(spec, 'secure-port')));
  const leaders = ['scheduler', 'controller-manager'].map((kind) => ({
    name: `kube-${kind}`,
    namedPorts: leaderPorts,
    ports: portsOf(kind),
  }));
  const services = [
    ...leaders,
    { name: 'kube-etcd', namedPorts: storePorts, ports: storeMetricsPorts(specs, gateway) },
  ];
  const slices = services.flatMap(({ name, namedPorts, ports }) =>
    ports.map((port, index) =>
      ownSlice({
        name: `${name}-${index + 1}`,
        service: { namespace: NAMESPACE, name },
        manager: MANAGER,
        address: gateway,
        ports: namedPorts(port),
      }),
    ),
  );
  await Promise.all([
    ensureAddon(context, client, 'monitoring'),
    ...services.map(({ name, namedPorts, ports }) =>
      client.apply(resources.endpoints, endpoints(name, gateway, ports.map(namedPorts)), options),
    ),
    ...slices.map((slice) => client.apply(resources.endpointslices, slice, options)),
    publishDns(client, specs, gateway, options),
  ]);
  if (context.isNewCluster) {
    return;
  }
  const labelSelector = `endpointslice.kubernetes.io/managed-by=${MANAGER}`;
  const published = await client.list(resources.endpointslices, { namespace: NAMESPACE, labelSelector, signal });
  for (const { metadata } of published.items) {
    if (slices.some((slice) => slice.metadata?.name === metadata.name)) {
      continue;
    }
    await unlessNotFound(client.delete(resources.endpointslices, metadata.name, { namespace: NAMESPACE, signal }));
  }
}

function storeMetricsPorts(specs: readonly DaemonSpec[], gateway: string): readonly number[] {
  const prefixes = [gateway, '0.0.0.0'].map((host) => `http://${host}:`);
  return specs
    .filter(({ kind }) => kind === 'store')
    .flatMap((spec) => flagValue(spec, 'listen-metrics-urls').split(','))
    .filter((url) => prefixes.some((prefix) => url.startsWith(prefix)))
    .map((url) => Number(new URL(url).port));
}

/** An official program, or one with the user's own `--bind-address`, may listen on loopback only. */
const listensOn = (spec: DaemonSpec, address: string): boolean =>
  listeningOn(spec).some((socket) => [address, '0.0.0.0', '[::]'].some((host) => socket.startsWith(`${host}:`)));

/** The DNS servers publish their EndpointSlices themselves. The Service gets the port for metrics if it lacks it. */
async function publishDns(
  client: ApiClient,
  specs: readonly DaemonSpec[],
  gateway: string,
  options: Parameters<ApiClient['apply']>[2] & { readonly signal: AbortSignal },
): Promise<void> {
  const ports = specs.filter(({ kind }) => kind === 'dns').map(dnsPorts);
  if (ports.length === 0) {
    return;
  }
  const { spec } = await client.get(resources.services, 'kube-dns', options);
  // With a selector it is the user's, and the controllers write its endpoints.
  if (spec?.selector !== undefined) {
    return;
  }
  const known = spec?.ports ?? [];
  // The port is patched in and not applied, because `removeAddon` takes an applied object for the user's.
  if (!known.some(({ name, port }) => name === METRICS_PORT.name || port === METRICS_PORT.port)) {
    const patch = { spec: { ports: [...known, METRICS_PORT] } };
    await client.patch(resources.services, 'kube-dns', patch, { namespace: NAMESPACE, signal: options.signal });
  }
  await client.apply(resources.endpoints, endpoints('kube-dns', gateway, ports), options);
}

export function dnsPorts(spec: DaemonSpec): readonly EndpointPort[] {
  const port = Number(flagValue(spec, 'port'));
  return [
    { name: 'dns', port, protocol: 'UDP' },
    { name: 'dns-tcp', port, protocol: 'TCP' },
    { ...METRICS_PORT, port: Number(flagValue(spec, 'metrics-port')) },
  ];
}

const leaderPorts = (port: number): EndpointPort[] => [{ name: 'https-metrics', port, protocol: 'TCP' }];
const storePorts = (port: number): EndpointPort[] => [{ name: 'http-metrics', port, protocol: 'TCP' }];

/**
 * These Endpoints are not mirrored, because mirroring would merge the subsets of one address into an EndpointSlice with
 * several ports of one name.
 */
function endpoints(name: string, ip: string, portsOfDaemons: readonly (readonly EndpointPort[])[]): Endpoints {
  return {
    metadata: { name, labels: { 'endpointslice.kubernetes.io/skip-mirror': 'true' } },
    subsets: portsOfDaemons.map((ports) => ({ addresses: [{ ip }], ports })),
  };
}
