import type { ConfigMap } from '@wherry/api';
import { messageOf, parseHostPort } from '@wherry/formats';
import { parseAddress } from '../zone/names.ts';
import type { Upstream } from './upstreams.ts';

/** The resolvers for names outside the cluster, from the ConfigMap `kube-system/kube-dns`. */
export interface DnsConfig {
  /** The keys are the domains, in lower case. */
  readonly stubDomains: ReadonlyMap<string, readonly Upstream[]>;
  /** Replace the host's resolvers; undefined when not configured. */
  readonly upstreamNameservers: readonly Upstream[] | undefined;
  /** A message for each invalid entry. */
  readonly problems: readonly string[];
}

const DNS_PORT = 53;

/** Parses the JSON values `stubDomains` and `upstreamNameservers`, in kube-dns's format. */
export function readDnsConfig(map: ConfigMap | undefined): DnsConfig {
  const problems: string[] = [];
  const servers = (value: unknown, where: string): readonly Upstream[] => {
    const texts = Array.isArray(value) ? value : [value];
    return texts.flatMap((text: unknown) => {
      const upstream = typeof text === 'string' ? parseServer(text) : undefined;
      if (upstream === undefined) {
        problems.push(`${where}: ${JSON.stringify(text)} is not the address of a name server`);
      }
      return upstream === undefined ? [] : [upstream];
    });
  };
  const parse = (key: string): unknown => {
    const text = map?.data?.[key]?.trim() ?? '';
    try {
      return text === '' ? undefined : JSON.parse(text);
    } catch (error) {
      problems.push(`${key}: ${messageOf(error)}`);
      return undefined;
    }
  };
  const stubs = parse('stubDomains');
  const stubDomains = new Map<string, readonly Upstream[]>();
  for (const [domain, value] of Object.entries(typeof stubs === 'object' && stubs !== null ? stubs : {})) {
    const found = servers(value, `stubDomains ${domain}`);
    if (found.length > 0) {
      stubDomains.set(domain.toLowerCase().replace(/\.$/, ''), found);
    }
  }
  const given = parse('upstreamNameservers');
  const upstreamNameservers = given === undefined ? [] : servers(given, 'upstreamNameservers');
  return {
    stubDomains,
    upstreamNameservers: upstreamNameservers.length === 0 ? undefined : upstreamNameservers,
    problems,
  };
}

/** The resolvers for a name: those of the longest matching stub domain, else the configured ones, else the host's. */
export function serversFor(name: string, config: DnsConfig, resolvers: readonly Upstream[]): readonly Upstream[] {
  for (let domain = name.toLowerCase().replace(/\.$/, ''); domain !== '';) {
    const servers = config.stubDomains.get(domain);
    if (servers !== undefined) {
      return servers;
    }
    const dot = domain.indexOf('.');
    domain = dot === -1 ? '' : domain.slice(dot + 1);
  }
  return config.upstreamNameservers ?? resolvers;
}

/** Parses `address` or `address:port`. */
function parseServer(text: string): Upstream | undefined {
  const whole = parseAddress(text);
  if (whole !== undefined) {
    return { address: whole.text, port: DNS_PORT };
  }
  const hostPort = parseHostPort(text);
  const address = parseAddress(hostPort?.host ?? '');
  return hostPort === undefined || address === undefined ? undefined : { address: address.text, port: hostPort.port };
}
