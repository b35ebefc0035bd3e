// A pod's /etc/resolv.conf, /etc/hosts and host name.
// Upstream: pkg/kubelet/network/dns/dns.go.
import type { BoundPod, HostAlias } from '@wherry/api';

export interface ResolverConfig {
  readonly nameservers: readonly string[];
  readonly searches: readonly string[];
  readonly options: readonly string[];
}

export interface ClusterDns {
  readonly nameservers: readonly string[];
  readonly domain: string;
}

/** Limits of resolvers, with upstream's values. */
const SEARCHES_MAX = 32;
const SEARCH_CHARS_MAX = 2048;
const DOMAIN_CHARS_MAX = 253;
const NAMESERVERS_MAX = 3;

/** Loopback resolvers belong to another network namespace (Docker's 127.0.0.11, systemd's 127.0.0.53), as do link-local ones. */
function isReachable(nameserver: string): boolean {
  return !nameserver.startsWith('127.') && nameserver !== '::1' && !nameserver.includes('%');
}

export function parseResolvConf(text: string): ResolverConfig {
  const nameservers: string[] = [];
  let searches: readonly string[] = [];
  let options: readonly string[] = [];
  for (const line of text.split('\n')) {
    const [keyword, ...values] = line
      .replace(/[#;].*$/, '')
      .trim()
      .split(/\s+/);
    if (keyword === 'nameserver' && values[0] !== undefined) {
      nameservers.push(values[0]);
    }
    if (keyword === 'search') {
      searches = values;
    }
    if (keyword === 'options') {
      options = [...options, ...values];
    }
  }
  const domains = searches.map((name) => name.replace(/\.$/, '')).filter((name) => name !== '');
  return { nameservers: nameservers.filter(isReachable), searches: domains, options };
}

function unique(list: readonly string[]): readonly string[] {
  return [...new Set(list)];
}

export interface TruncatedResolver {
  readonly resolver: ResolverConfig;
  /** Upstream's warning for each list that was truncated. */
  readonly problems: readonly { readonly limit: string; readonly message: string }[];
}

/** Truncates the configuration to the limits of resolvers. */
export function truncateResolver({ nameservers: given, searches: all, options }: ResolverConfig): TruncatedResolver {
  const nameservers = given.slice(0, NAMESERVERS_MAX);
  const searches = all.slice(0, SEARCHES_MAX).filter((name) => name.length <= DOMAIN_CHARS_MAX);
  while (searches.join(' ').length > SEARCH_CHARS_MAX) {
    searches.pop();
  }
  const problem = (limit: string, omitted: string, line: string, applied: readonly string[]) => ({
    limit,
    message: `${limit} limits were exceeded, some ${omitted} have been omitted, the applied ${line} line is: ${applied.join(' ')}`,
  });
  const problems = [
    ...(nameservers.length < given.length ? [problem('Nameserver', 'nameservers', 'nameserver', nameservers)] : []),
    ...(searches.length < all.length ? [problem('Search Line', 'search paths', 'search', searches)] : []),
  ];
  return { resolver: { nameservers, searches, options }, problems };
}

export function wantsClusterDns({ spec }: BoundPod): boolean {
  const policy = spec?.dnsPolicy ?? 'ClusterFirst';
  return policy === 'ClusterFirstWithHostNet' || (policy === 'ClusterFirst' && spec?.hostNetwork !== true);
}

/** The pod's resolver configuration from its dnsPolicy and dnsConfig, before truncation. */
export function podResolver(pod: BoundPod, cluster: ClusterDns, host: ResolverConfig): ResolverConfig {
  const spec = pod.spec;
  let base: ResolverConfig;
  if (spec?.dnsPolicy === 'None') {
    base = { nameservers: [], searches: [], options: [] };
  } else if (!wantsClusterDns(pod) || cluster.nameservers.length === 0) {
    // The cluster's DNS runs beside the host's loopback resolver, and forwards to it.
    base = host.nameservers.length > 0 ? host : { ...host, nameservers: cluster.nameservers };
  } else {
    const { namespace } = pod.metadata;
    const own =
      cluster.domain === '' ? [] : [`${namespace}.svc.${cluster.domain}`, `svc.${cluster.domain}`, cluster.domain];
    base = { nameservers: cluster.nameservers, searches: [...own, ...host.searches], options: ['ndots:5'] };
  }
  const extra = spec?.dnsConfig;
  const given = (extra?.options ?? []).map(({ name = '', value }) => (value ? `${name}:${value}` : name));
  const byName = new Map([...base.options, ...given].map((option) => [option.split(':')[0], option]));
  return {
    nameservers: unique([...base.nameservers, ...(extra?.nameservers ?? [])]),
    searches: unique([...base.searches, ...(extra?.searches ?? [])]),
    options: [...byName.values()],
  };
}

export function formatResolvConf(config: ResolverConfig): string {
  const lines = config.nameservers.map((nameserver) => `nameserver ${nameserver}`);
  if (config.searches.length > 0) {
    lines.unshift(`search ${config.searches.join(' ')}`);
  }
  if (config.options.length > 0) {
    lines.push(`options ${config.options.join(' ')}`);
  }
  return `${lines.join('\n')}\n`;
}

/** The longest name that both the kernel and a DNS label allow. */
const HOSTNAME_CHARS_MAX = 63;

function cutHostname(name: string): string {
  return name.slice(0, HOSTNAME_CHARS_MAX).replace(/[-.]+$/, '');
}

/** The pod's host name, and its domain if it has a subdomain. */
export function podHostname(
  pod: BoundPod,
  clusterDomain: string,
): { readonly hostname: string; readonly domain: string } {
  const spec = pod.spec;
  // The override replaces hostname, subdomain and pod name (KEP-4762).
  if (spec?.hostnameOverride !== undefined) {
    return { hostname: cutHostname(spec.hostnameOverride), domain: '' };
  }
  const { name, namespace } = pod.metadata;
  const hostname = spec?.hostname || cutHostname(name);
  const subdomain = spec?.subdomain;
  return { hostname, domain: subdomain ? `${subdomain}.${namespace}.svc.${clusterDomain}` : '' };
}

function aliasLines(aliases: readonly HostAlias[] | undefined): string {
  if (aliases === undefined || aliases.length === 0) {
    return '';
  }
  const lines = aliases.map((alias) => `${alias.ip}\t${(alias.hostnames ?? []).join('\t')}\n`);
  return `\n# Entries added by HostAliases.\n${lines.join('')}`;
}

const loopback = [
  '127.0.0.1\tlocalhost',
  '::1\tlocalhost ip6-localhost ip6-loopback',
  'fe00::0\tip6-localnet',
  'fe00::0\tip6-mcastprefix',
  'fe00::1\tip6-allnodes',
  'fe00::2\tip6-allrouters',
].join('\n');

/** /etc/hosts of a pod with addresses of its own. */
export function podHostsFile(pod: BoundPod, podIps: readonly string[], clusterDomain: string): string {
  const { hostname, domain } = podHostname(pod, clusterDomain);
  const own = domain === '' ? hostname : `${hostname}.${domain}\t${hostname}`;
  const header = '# Kubernetes-managed hosts file.\n';
  const lines = podIps.map((ip) => `${ip}\t${own}\n`).join('');
  return `${header}${loopback}\n${lines}${aliasLines(pod.spec?.hostAliases)}`;
}

/** /etc/hosts of a pod on the node's network: the node's own file with the pod's aliases. */
export function nodeHostsFile(pod: BoundPod, nodeFile: string): string {
  return `# Kubernetes-managed hosts file (host network).\n${nodeFile}${aliasLines(pod.spec?.hostAliases)}`;
}
