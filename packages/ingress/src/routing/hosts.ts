/** Values by lower-case host. The key of a wildcard is what follows the `*`, for example `.example.com`. */
export interface ByHost<T> {
  readonly exact: ReadonlyMap<string, T>;
  /** Wildcards that match exactly one label, as in an Ingress. */
  readonly wildcard: ReadonlyMap<string, T>;
  /** Wildcards that match any number of labels, as in the Gateway API. */
  readonly deepWildcard: ReadonlyMap<string, T>;
  /** The default for all other hosts. */
  readonly any: T;
}

/** The value of the most specific entry that matches the host. */
export function ofHost<T>({ exact, wildcard, deepWildcard, any }: ByHost<T>, host: string): T {
  const named = exact.get(host);
  if (named !== undefined) {
    return named;
  }
  let dot = host.indexOf('.');
  if (dot <= 0) {
    return any;
  }
  const near = wildcard.get(host.slice(dot));
  if (near !== undefined || deepWildcard.size === 0) {
    return near ?? any;
  }
  for (; dot > 0; dot = host.indexOf('.', dot + 1)) {
    const far = deepWildcard.get(host.slice(dot));
    if (far !== undefined) {
      return far;
    }
  }
  return any;
}

/** Whether `name` matches every host that `other` matches. `*.` matches any number of labels, and '' any host. */
export function coversHost(name: string, other: string): boolean {
  if (name === '' || name === other) {
    return true;
  }
  return name.startsWith('*.') && other.replace(/^\*/, '').endsWith(name.slice(1));
}

/** The more specific of two hostnames, if one covers the other. */
export function commonHost(left: string, right: string): string | undefined {
  if (coversHost(left, right)) {
    return right;
  }
  return coversHost(right, left) ? left : undefined;
}
