// Which proxy a URL is reached through.
// Upstream: golang.org/x/net/http/httpproxy; NewProxierWithNoProxyCIDR in k8s.io/apimachinery/pkg/util/net; parseProxyURL
// in k8s.io/client-go/tools/clientcmd.
import {
  canonicalIp,
  cidrContains,
  hostWithoutBrackets,
  parseCidr,
  parseHostPort,
  parseIp,
  unmapIp,
} from '@wherry/formats';

type Environment = Readonly<Record<string, string | undefined>>;

const defaultPorts: Readonly<Record<string, number>> = { 'https:': 443, 'socks5:': 1080, 'socks5h:': 1080 };

export interface Address {
  readonly host: string;
  readonly port: number;
}

export function addressOf({ protocol, hostname, port }: URL): Address {
  return { host: hostWithoutBrackets(hostname), port: port === '' ? (defaultPorts[protocol] ?? 80) : Number(port) };
}

/**
 * Reads $HTTPS_PROXY, $HTTP_PROXY and $NO_PROXY, or else their lower-case names. Loopback is never proxied.
 * @returns the proxy's URL, or undefined for a direct connection
 * @throws Error if the variable that applies is not a URL
 */
export function proxyFromEnvironment(server: string, environment: Environment): string | undefined {
  const url = URL.parse(server);
  if (url === null) {
    return undefined;
  }
  const read = (name: string): string => environment[name] || environment[name.toLowerCase()] || '';
  const variable = url.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY';
  const value = read(variable);
  const address = addressOf(url);
  if (value === '' || isLoopback(address.host)) {
    return undefined;
  }
  const exceptions = read('NO_PROXY').toLowerCase().split(',');
  if (exceptions.some((entry) => matches(entry.trim(), address))) {
    return undefined;
  }
  const proxy = URL.parse(value.includes('://') ? value : `http://${value}`);
  // The value may hold a password, so it is not quoted.
  if (!proxy?.host) {
    throw new Error(`invalid proxy address in $${variable}: write http://host:port`);
  }
  return proxy.href;
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || (parseIp(host) !== undefined && /^(127\.|::1$)/.test(canonicalIp(host)));
}

/** An entry is `*`, a CIDR, or an address or a domain with an optional port. */
function matches(entry: string, { host, port }: Address): boolean {
  if (entry === '*') {
    return true;
  }
  const ip = parseIp(host);
  const cidr = parseCidr(entry);
  if (cidr !== undefined) {
    return ip !== undefined && cidrContains(cidr, unmapIp(ip));
  }
  const withPort = parseHostPort(entry);
  if (withPort !== undefined && withPort.port !== port) {
    return false;
  }
  const name = withPort?.host ?? entry;
  if (ip !== undefined) {
    return canonicalIp(name) === canonicalIp(host);
  }
  // An entry with a leading dot stands only for the names below the domain.
  const suffix = name.replace(/^\*\./, '.');
  if (suffix.startsWith('.')) {
    return host.endsWith(suffix);
  }
  return name !== '' && (host === name || host.endsWith(`.${name}`));
}

/** What is wrong with a kubeconfig's `proxy-url`, if anything. */
export function proxyUrlProblem(text: string): string | undefined {
  const url = URL.parse(text);
  const scheme = url?.protocol.slice(0, -1) ?? '';
  if (url !== null && !['http', 'https', 'socks5'].includes(scheme)) {
    return `unsupported scheme "${scheme}", must be http, https, or socks5`;
  }
  return url?.host ? undefined : 'could not parse it as a URL';
}
