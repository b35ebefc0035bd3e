import type { ConfigMap } from '@wherry/api';
import { parseHostPort } from '@wherry/formats';
import { parseAddress } from '../zone/names.ts';
import type { Upstream } from './upstreams.ts';

/** Who is asked for names outside the cluster, as the ConfigMap `kube-system/kube-dns` says it. */
export interface DnsConfig {
  /** By domain, in lower case. */
  readonly stubDomains: ReadonlyMap<string, readonly Upstream[]>;
  /** In place of the host's resolvers; undefined: those. */
  readonly upstreamNameservers: readonly Upstream[] | undefined;
  /** What makes no sense, in words. */
  readonly problems: readonly string[];
}

const DNS_PORT = 53;

/** Reads the two settings that kube-dns had, in its format: JSON texts in `stubDomains` and `upstreamNameservers`. */
export function readDnsConfig(map: ConfigMap | undefined): DnsConfig {
  const problems: string[] = [];
  const servers = (value: unknown, where: string): readonly Upstream[] => {
    const texts = Array.isArray(value) ? value : [value];
    return texts.flatMap((text: unknown) => {
      const upstream = typeof text === 'string' ? parseServer(text) : undefined;
      if (upstream === undefined) problems.push(`${where}: ${JSON.stringify(text)} is no address of a name server`);
      return upstream === undefined ? [] : [upstream];
    });
  };
  const parse = (key: string): unknown => {
    const text = map?.data?.[key]?.trim() ?? '';
    try {
      return text === '' ? undefined : JSON.parse(text);
    } catch (error) {
      problems.push(`${key}: ${error instanceof Error ? error.message : String(error)}`);
      return undefined;
    }
  };
  const stubs = parse('stubDomains');
  const stubDomains = new Map<string, readonly Upstream[]>();
  for (const [domain, value] of Object.entries(typeof stubs === 'object' && stubs !== null ? stubs : {})) {
    const found = servers(value, `stubDomains ${domain}`);
    if (found.length > 0) stubDomains.set(domain.toLowerCase().replace(/\.$/, ''), found);
  }
  const given = parse('upstreamNameservers');
  const upstreamNameservers = given === undefined ? [] : servers(given, 'upstreamNameservers');
  return {
    stubDomains,
    upstreamNameservers: upstreamNameservers.length === 0 ? undefined : upstreamNameservers,
    problems,
  };
}

/** Who is asked for a name: the most specific stub domain's servers, the configured ones, or the host's resolvers. */
export function serversFor(name: string, config: DnsConfig, resolvers: readonly Upstream[]): readonly Upstream[] {
  for (let domain = name.toLowerCase().replace(/\.$/, ''); domain !== ''; ) {
    const servers = config.stubDomains.get(domain);
    if (servers !== undefined) return servers;
    const dot = domain.indexOf('.');
    domain = dot === -1 ? '' : domain.slice(dot + 1);
  }
  return config.upstreamNameservers ?? resolvers;
}

/** `address` or `address:port`. */
function parseServer(text: string): Upstream | undefined {
  const whole = parseAddress(text);
  if (whole !== undefined) return { address: whole.text, port: DNS_PORT };
  const place = parseHostPort(text);
  const address = parseAddress(place?.host ?? '');
  return place === undefined || address === undefined ? undefined : { address: address.text, port: place.port };
}
