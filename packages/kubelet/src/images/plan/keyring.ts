// Matches the credentials of pull secrets against an image.
// Upstream: pkg/credentialprovider/keyring.go and config.go.

import type { Secret } from '@wherry/api';
import { isObject } from '@wherry/formats';
import { decodeBase64 } from '../../podspec/base64.ts';
import type { ImageReference } from './image-reference.ts';

export interface PullCredential {
  /** The entry's key as the secret has it: `https://*.example.com:5000/team`. */
  readonly server: string;
  readonly username: string;
  readonly password: string;
}

const decoded = (base64: string): string => new TextDecoder().decode(decodeBase64(base64));

/** The secret's Docker configuration, in base64. As upstream, its type decides the key, and other types have none. */
export function dockerConfigOf({ type, data }: Secret): string | undefined {
  if (type === 'kubernetes.io/dockerconfigjson') {
    return data?.['.dockerconfigjson'];
  }
  return type === 'kubernetes.io/dockercfg' ? data?.['.dockercfg'] : undefined;
}

/**
 * The entries of a `.dockerconfigjson` or `.dockercfg`. Throws nothing: a parser's message would quote the secret.
 * @param base64 as in a Secret's data
 */
export function credentialsIn(base64: string): {
  readonly credentials: readonly PullCredential[];
  readonly isMalformed: boolean;
} {
  const config: unknown = attempt(() => JSON.parse(decoded(base64)));
  const auths = isObject(config) ? (field(config, 'auths') ?? config) : undefined;
  if (!isObject(auths)) {
    return { credentials: [], isMalformed: true };
  }
  const entries = Object.entries(auths).flatMap(([server, entry]) =>
    isObject(entry) ? parseEntry(server, entry) : [],
  );
  const credentials = entries.filter((entry) => entry !== 'malformed');
  return { credentials, isMalformed: credentials.length < entries.length };
}

function attempt<T>(parse: () => T): T | undefined {
  try {
    return parse();
  } catch {
    return undefined;
  }
}

/** Go's JSON decoder ignores the case of field names. */
function field(object: Readonly<Record<string, unknown>>, name: string): unknown {
  return Object.entries(object).find(([key]) => key.toLowerCase() === name)?.[1];
}

/** `auth` wins over `username` and `password`. */
function parseEntry(
  server: string,
  entry: Readonly<Record<string, unknown>>,
): readonly (PullCredential | 'malformed')[] {
  const auth = field(entry, 'auth') ?? '';
  const username = field(entry, 'username') ?? '';
  const password = field(entry, 'password') ?? '';
  if (typeof auth !== 'string' || typeof username !== 'string' || typeof password !== 'string') {
    return ['malformed'];
  }
  if (auth === '') {
    return username === '' && password === '' ? [] : [{ server, username, password }];
  }
  const pair = attempt(() => decoded(auth)) ?? '';
  const colon = pair.indexOf(':');
  return [colon === -1 ? 'malformed' : { server, username: pair.slice(0, colon), password: pair.slice(colon + 1) }];
}

const HUB_HOST = 'index.docker.io';

/**
 * Returns the matching credentials, the most specific key first. Equal keys stay in the order given.
 * A key matches when the ports are equal, each label of its host matches (`*` stands for any part of one label), and its path
 * is a prefix of the image's.
 */
export function lookUp<T extends PullCredential>(credentials: readonly T[], image: ImageReference): readonly T[] {
  const keyed = credentials.map((credential) => ({ credential, ...parseKey(credential.server) }));
  const target = labelsAndPort(image.registry);
  const matching = keyed.filter(({ host, path }) => {
    const { labels, port } = labelsAndPort(host);
    const hostMatches =
      labels.length === target.labels.length && labels.every((glob, at) => matches(glob, target.labels[at] ?? ''));
    return hostMatches && port === target.port && `/${image.repository}`.startsWith(path);
  });
  const found =
    matching.length > 0 || image.registry !== 'docker.io' ? matching : keyed.filter(({ key }) => key === HUB_HOST);
  return found
    .toSorted((left, right) => Number(left.key < right.key) - Number(left.key > right.key))
    .map(({ credential }) => credential);
}

/** The server address for the engine. The containerd image store sends credentials only to the host that they name. */
export function serverAddress({ registry }: ImageReference): string {
  return registry === 'docker.io' ? `https://${HUB_HOST}/v1/` : registry;
}

/** Drops the scheme, and the `/v1/` or `/v2/` that Docker's clients add. */
function parseKey(server: string): { readonly host: string; readonly path: string; readonly key: string } {
  const [, host = '', written = ''] = /^(?:https?:\/\/)?(?:[^/?#]*@)?([^/?#]*)([^?#]*)/.exec(server) ?? [];
  const path = written.replace(/^\/v[12]\//, '/').replace(/^\/$/, '');
  return { host, path, key: host + path };
}

function labelsAndPort(host: string): { readonly labels: readonly string[]; readonly port: string } {
  const port = /:\d*$/.exec(host)?.[0] ?? '';
  return { labels: host.slice(0, host.length - port.length).split('.'), port };
}

/** Avoids a regular expression, which a key with many stars would make backtrack exponentially. */
function matches(glob: string, text: string): boolean {
  const [first = '', ...middle] = glob.split('*');
  const last = middle.pop();
  if (last === undefined) {
    return glob === text;
  }
  if (!text.startsWith(first)) {
    return false;
  }
  let at = first.length;
  for (const part of middle) {
    const found = text.indexOf(part, at);
    if (found === -1) {
      return false;
    }
    at = found + part.length;
  }
  return text.slice(at).endsWith(last);
}
