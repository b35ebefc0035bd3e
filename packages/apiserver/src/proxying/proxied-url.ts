/** The proxy through which a page was fetched. */
export interface Proxied {
  /** Path of the proxy: `/api/v1/namespaces/default/pods/web/proxy`. */
  readonly prefix: string;
  /** The backend's host, with and without its port. Links to these are rewritten. */
  readonly hosts: readonly string[];
}

const urlPattern = /^(?:[a-z][a-z0-9+.-]*:)?(?:\/\/([^/?#]*))?(\/[^?#]*)?(.*)$/is;

/** Rewrites a link or redirect to go through the proxy. Relative paths and other hosts are left alone. */
export function proxiedUrl(url: string, { hosts, prefix }: Proxied): string {
  const [, host = '', path = '', rest = ''] = urlPattern.exec(url) ?? [];
  if ((host !== '' && !hosts.includes(host)) || path === '') {
    return url;
  }
  return path.startsWith(prefix) ? `${path}${rest}` : `${prefix}${path}${rest}`;
}
