// Upstream: plugin/pkg/auth/authenticator/token/bootstrap/bootstrap.go.
import { quote, resources, type Secret } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import { constantTimeEqual, parseRfc3339 } from '@wherry/formats';
import type { ObjectReader } from '../cache/object-reader.ts';
import { groups, type UserInfo } from './user.ts';

const NAMESPACE = 'kube-system';
const TOKEN_TYPE = 'bootstrap.kubernetes.io/token';
const tokenPattern = /^([a-z0-9]{6})\.([a-z0-9]{16})$/;
const USER_PREFIX = 'system:bootstrap:';
const GROUP = 'system:bootstrappers';
/** Extra groups must be below system:bootstrappers, so that a token cannot grant arbitrary groups. */
const extraGroupPattern = /^system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]$/;

/**
 * Authenticates bootstrap tokens, the Secrets `bootstrap-token-<id>` in kube-system. It reads only the watch cache, so
 * that guessing tokens puts no load on the store.
 */
export class BootstrapTokens {
  readonly #reader: ObjectReader;
  readonly #clock: Clock;

  constructor(reader: ObjectReader, clock: Clock) {
    this.#reader = reader;
    this.#clock = clock;
  }

  /** @returns the user, the reason why the token is invalid, or undefined if it is not shaped like a bootstrap token */
  authenticate(token: string): UserInfo | string | undefined {
    const [, id, secret] = tokenPattern.exec(token) ?? [];
    if (id === undefined || secret === undefined) {
      return undefined;
    }
    const tokenSecret = this.#reader.read(resources.secrets, NAMESPACE, `bootstrap-token-${id}`);
    if (tokenSecret === undefined) {
      return `no Secret of bootstrap token ${id}`;
    }
    return checkToken(tokenSecret, id, secret, this.#clock.now());
  }
}

function checkToken(tokenSecret: Secret, id: string, secret: string, nowMs: number): UserInfo | string {
  if (tokenSecret.metadata?.deletionTimestamp !== undefined) {
    return `bootstrap token ${id} is deleted and awaiting removal`;
  }
  if (tokenSecret.type !== TOKEN_TYPE) {
    return `bootstrap token ${id}: the Secret is not of type ${TOKEN_TYPE}`;
  }
  if (!constantTimeEqual(field(tokenSecret, 'token-secret'), secret)) {
    return `bootstrap token ${id} has another secret`;
  }
  if (field(tokenSecret, 'token-id') !== id) {
    return `bootstrap token ${id}: the Secret holds another token-id`;
  }
  const expiration = field(tokenSecret, 'expiration');
  // As upstream, an unparsable time counts as expired.
  if (expiration !== '' && (parseRfc3339(expiration) ?? nowMs) <= nowMs) {
    return `bootstrap token ${id} has expired`;
  }
  if (field(tokenSecret, 'usage-bootstrap-authentication') !== 'true') {
    return `bootstrap token ${id} is not marked usage-bootstrap-authentication=true`;
  }
  const list = field(tokenSecret, 'auth-extra-groups');
  const extra = list === '' ? [] : list.split(',');
  const invalidGroup = extra.find((group) => !extraGroupPattern.test(group));
  if (invalidGroup !== undefined) {
    return `bootstrap token ${id} has invalid auth-extra-groups: ${quote(invalidGroup)}`;
  }
  const names = [...new Set([GROUP, ...extra])].toSorted();
  return { name: `${USER_PREFIX}${id}`, uid: '', groups: [...names, groups.authenticated], extra: {} };
}

function field(secret: Secret, key: string): string {
  return Buffer.from(secret.data?.[key] ?? '', 'base64').toString('utf8');
}
