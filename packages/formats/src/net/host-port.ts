/** A network address from a flag. `host` is a name or an IP address without brackets. */
export interface HostPort {
  readonly host: string;
  readonly port: number;
  /** `host:port`, with an IPv6 address in brackets. */
  readonly text: string;
}

/** @returns undefined when the text is not `host:port` (`[host]:port` for IPv6), or the port is out of range */
export function parseHostPort(text: string, portMin = 1): HostPort | undefined {
  const match = /^(?:\[([0-9A-Fa-f:.%\w]+)\]|([^:[\]\s/]+)):(\d{1,5})$/.exec(text);
  const host = match?.[1] ?? match?.[2];
  const port = Number(match?.[3]);
  if (host === undefined || port < portMin || port > 65_535) {
    return undefined;
  }
  return { host, port, text: formatHostPort(host, port) };
}

/** Go's net.JoinHostPort: an IPv6 address gets brackets. */
export function formatHostPort(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** The host to connect to for a URL's `hostname`, which has brackets around an IPv6 address. */
export function hostWithoutBrackets(hostname: string): string {
  return hostname.replace(/^\[(.*)\]$/, '$1');
}
