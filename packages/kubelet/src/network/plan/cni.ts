// Network configurations, plugin inputs and results of the Container Network Interface (CNI), specification 1.0.
import { type BoundPod, quantityValue } from '@wherry/api';
import type { PodRange } from './ipam.ts';
import type { HostPort } from './node-ruleset.ts';

interface Plugin {
  readonly type: string;
  readonly name?: string;
  readonly ipam?: { readonly type?: string };
  readonly capabilities?: Readonly<Record<string, boolean>>;
}

export interface CniNetwork {
  readonly name: string;
  readonly cniVersion?: string;
  readonly plugins: readonly Plugin[];
}

export interface CniResult {
  readonly interfaces?: readonly { readonly name: string }[];
  readonly ips?: readonly { readonly address: string; readonly interface?: number }[];
  /** Results before CNI version 0.3.0 have this form. */
  readonly ip4?: { readonly ip: string };
  readonly ip6?: { readonly ip: string };
}

export const CNI_INTERFACE = 'eth0';

/**
 * A `.conflist` holds a list of plugins, and a `.conf` or `.json` one plugin.
 * @throws Error that says what is wrong
 */
export function parseNetwork(fileName: string, text: string): CniNetwork {
  const parsed = JSON.parse(text) ?? {};
  const { name, cniVersion } = parsed;
  const plugins = fileName.endsWith('.conflist') ? parsed.plugins : [parsed];
  if (typeof name !== 'string' || !/^[a-z0-9][\w.-]*$/i.test(name)) {
    throw new Error('no valid name');
  }
  if (!Array.isArray(plugins) || plugins.length === 0) {
    throw new Error('no plugins in list');
  }
  if (!plugins.every((plugin) => typeof plugin?.type === 'string' && /^[^/]+$/.test(plugin.type))) {
    throw new Error("missing or invalid 'type' of a plugin");
  }
  return { name, cniVersion, plugins };
}

/**
 * Gives a host-local that allocates from the node's pod CIDRs a directory of this node, unless it names one. Virtual
 * nodes would share its default, and with it the last allocated address, so it would hand out a freed one at once.
 */
export function withDataDirectory(network: CniNetwork, dataDir: string): CniNetwork {
  const plugins = network.plugins.map((plugin) =>
    plugin.ipam?.type === 'host-local' && plugin.capabilities?.['ipRanges'] === true
      ? { ...plugin, ipam: { dataDir, ...plugin.ipam } }
      : plugin,
  );
  return { ...network, plugins };
}

/** The plugins of network add-ons that carry traffic between nodes themselves. */
const addOnPlugins: readonly string[] = ['flannel', 'weave-net', 'calico', 'cilium-cni', 'antrea', 'kube-ovn'];

/** Only the first plugin connects the pod. A later one may be an add-on that only enforces policies. */
export function routesBetweenNodes({ plugins }: CniNetwork): boolean {
  return addOnPlugins.includes(plugins[0]?.type ?? '');
}

export type HostPortRequest = Omit<HostPort, 'podIp'>;

export function requestedHostPorts(pod: BoundPod): readonly HostPortRequest[] {
  if (pod.spec?.hostNetwork === true) {
    return [];
  }
  return (pod.spec?.containers ?? []).flatMap((container) =>
    (container.ports ?? []).flatMap(({ hostPort, hostIP: hostIp = '', containerPort, protocol: name = 'TCP' }) => {
      const protocol = name.toLowerCase();
      if (hostPort === undefined || hostPort === 0) {
        return [];
      }
      if (protocol !== 'tcp' && protocol !== 'udp' && protocol !== 'sctp') {
        return [];
      }
      return [{ protocol, hostIp, hostPort, containerPort }];
    }),
  );
}

/** Bits a second. Upstream: pkg/util/bandwidth/utils.go. */
function rateOf(pod: BoundPod, direction: string): number | undefined {
  const text = pod.metadata.annotations?.[`kubernetes.io/${direction}-bandwidth`];
  if (text === undefined) {
    return undefined;
  }
  const rate = quantityValue(text);
  if (rate < 1e3) {
    throw new Error('resource is unreasonably small (< 1kbit)');
  }
  if (rate > 1e15) {
    throw new Error('resource is unreasonably large (> 1Pbit)');
  }
  return rate;
}

/** containerd's burst, in bits. */
const BURST = 2 ** 32 - 1;

/**
 * The values for the capabilities that plugins may declare.
 * @throws Error for an invalid bandwidth annotation
 */
export function capabilityValues(pod: BoundPod, ranges: readonly PodRange[]): Readonly<Record<string, unknown>> {
  const portMappings = requestedHostPorts(pod).map(({ hostIp, ...port }) => ({ ...port, hostIP: hostIp }));
  const ingressRate = rateOf(pod, 'ingress');
  const egressRate = rateOf(pod, 'egress');
  const bandwidth = {
    ...(ingressRate && { ingressRate, ingressBurst: BURST }),
    ...(egressRate && { egressRate, egressBurst: BURST }),
  };
  return {
    portMappings,
    ...((ingressRate ?? egressRate) && { bandwidth }),
    ipRanges: ranges.map(({ cidr }) => [{ subnet: cidr }]),
    'io.kubernetes.cri.pod-annotations': pod.metadata.annotations,
  };
}

/** What a plugin reads on its standard input. */
export function pluginInput(
  { name, cniVersion }: CniNetwork,
  { capabilities = {}, ...plugin }: Plugin,
  values: Readonly<Record<string, unknown>>,
  prevResult: CniResult | undefined,
): string {
  const wanted = Object.entries(values).filter(([capability]) => capabilities[capability] === true);
  const runtime = wanted.length > 0 && { runtimeConfig: Object.fromEntries(wanted) };
  return JSON.stringify({ ...plugin, name, cniVersion, ...runtime, prevResult });
}

/** The addresses of the pod's interface, without prefix lengths. */
export function resultAddresses({ interfaces = [], ips = [], ip4, ip6 }: CniResult): readonly string[] {
  const own = ips.filter((ip) => (interfaces[ip.interface ?? -1]?.name ?? CNI_INTERFACE) === CNI_INTERFACE);
  return [...own.map(({ address }) => address), ip4?.ip, ip6?.ip].flatMap((cidr) => cidr?.split('/', 1) ?? []);
}
