// Upstream: cmd/kubeadm/app/apis/bootstraptoken/v1/utils.go.
import type { Secret } from '@wherry/api';
import type { Random } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import { CommandError } from '@wherry/kubectl';

export const TOKEN_NAMESPACE = 'kube-system';
export const TOKEN_TYPE = 'bootstrap.kubernetes.io/token';

const PREFIX = 'bootstrap-token-';
const ALPHABET = '0123456789abcdefghijklmnopqrstuvwxyz';
const ID_CHARACTERS = 6;
const SECRET_CHARACTERS = 16;
const form = /^([a-z0-9]{6})\.([a-z0-9]{16})$/;
const idForm = /^[a-z0-9]{6}$/;
const groupForm = /^system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]$/;
const usages: readonly string[] = ['signing', 'authentication'];
const USAGE_PREFIX = 'usage-bootstrap-';

export interface TokenText {
  /** The public part. */
  readonly id: string;
  readonly secret: string;
}

/** A bootstrap token with the fields of its Secret. */
export interface BootstrapToken extends TokenText {
  /** Milliseconds since the epoch; undefined if the token never expires. */
  readonly expiresAtMs: number | undefined;
  readonly usages: readonly string[];
  readonly groups: readonly string[];
  readonly description: string;
}

/** @throws CommandError with kubeadm's message */
export function parseToken(text: string): TokenText {
  const [, id, secret] = form.exec(text) ?? [];
  if (id === undefined || secret === undefined) {
    throw new CommandError(
      `the bootstrap token "${text}" was not of the form "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"`,
    );
  }
  return { id, secret };
}

/** Accepts a token ID or a whole token, and returns the ID. */
export function tokenId(text: string): string {
  if (idForm.test(text)) {
    return text;
  }
  const id = form.exec(text)?.[1];
  if (id === undefined) {
    throw new CommandError(`given token "${text}" didn't match pattern "\\\\A[a-z0-9]{6}\\\\z" or "${form.source}"`);
  }
  return id;
}

export function newToken(random: Random): TokenText {
  const characters = (count: number): string =>
    Array.from({ length: count }, () => ALPHABET[uniform(random)] ?? '').join('');
  return { id: characters(ID_CHARACTERS), secret: characters(SECRET_CHARACTERS) };
}

/** A uniform random index into the alphabet, by rejection sampling. */
function uniform(random: Random): number {
  const limit = 256 - (256 % ALPHABET.length);
  for (;;) {
    const byte = random.bytes(1)[0] ?? limit;
    if (byte < limit) {
      return byte % ALPHABET.length;
    }
  }
}

export const tokenText = ({ id, secret }: TokenText): string => `${id}.${secret}`;
export const secretName = (id: string): string => `${PREFIX}${id}`;

/** @throws CommandError for an invalid usage or group */
export function checkToken(token: BootstrapToken): void {
  const unknown = token.usages.find((usage) => !usages.includes(usage));
  if (unknown !== undefined || token.usages.length === 0) {
    throw new CommandError(
      `invalid bootstrap token usage string: ${unknown ?? ''}, valid usage options: ${usages.join(', ')}`,
    );
  }
  const invalid = token.groups.find((group) => !groupForm.test(group));
  if (invalid !== undefined) {
    throw new CommandError(`bootstrap group "${invalid}" is invalid (must match ${groupForm.source})`);
  }
}

export function tokenToSecret(token: BootstrapToken): Secret {
  const { id, secret, expiresAtMs, description, groups } = token;
  const data: Record<string, string> = { 'token-id': id, 'token-secret': secret };
  if (description !== '') {
    data['description'] = description;
  }
  if (expiresAtMs !== undefined) {
    data['expiration'] = rfc3339(expiresAtMs);
  }
  for (const usage of token.usages) {
    data[`${USAGE_PREFIX}${usage}`] = 'true';
  }
  if (groups.length > 0) {
    data['auth-extra-groups'] = groups.join(',');
  }
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: secretName(id), namespace: TOKEN_NAMESPACE },
    type: TOKEN_TYPE,
    data: Object.fromEntries(Object.entries(data).map(([key, value]) => [key, Buffer.from(value).toString('base64')])),
  };
}

/** @throws CommandError if the Secret is not a valid bootstrap token */
export function tokenFromSecret(secret: Secret): BootstrapToken {
  const field = (key: string): string => Buffer.from(secret.data?.[key] ?? '', 'base64').toString('utf8');
  const { name = '' } = secret.metadata ?? {};
  const id = field('token-id');
  if (name !== secretName(id)) {
    throw new CommandError(`bootstrap token name is not of the form "${PREFIX}${id}": "${name}"`);
  }
  const expiration = field('expiration');
  return {
    ...parseToken(`${id}.${field('token-secret')}`),
    expiresAtMs: expiration === '' ? undefined : Date.parse(expiration),
    // Sorted, as kubeadm lists them.
    usages: usages.filter((usage) => field(`${USAGE_PREFIX}${usage}`) === 'true').toSorted(),
    groups: field('auth-extra-groups')
      .split(',')
      .filter((group) => group !== ''),
    description: field('description'),
  };
}
