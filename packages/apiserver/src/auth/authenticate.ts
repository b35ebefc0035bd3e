import { unauthorized } from '@wherry/api';
import { bearerToken, certificateUser, type FrontProxy, proxiedUser } from '@wherry/client';
import type { ClientCertificate, Clock } from '@wherry/daemon';
import type { ApiRequest } from '../request/exchange.ts';
import type { BearerTokens } from './bearer-tokens.ts';
import { anonymous, type UserInfo } from './user.ts';
import { webSocketToken } from './websocket-token.ts';

const INVALID_TOKEN = 'invalid bearer token';
/** A reason may quote the unverified claims of a token. */
const REASON_CHARACTERS_MAX = 1_000;

/** The paths that reveal nothing about the cluster. By default all others answer 401 without credentials. */
const anonymousPaths = /^\/(healthz|livez|readyz|version)(\/|$)/;

/**
 * Joining nodes read this before they have credentials or a CA; RBAC decides whether they may. Equivalent to listing
 * the path in the conditions of upstream's anonymous authenticator.
 */
export const CLUSTER_INFO_PATH = '/api/v1/namespaces/kube-public/configmaps/cluster-info';

/** Where requests without credentials are anonymous: everywhere, or at exactly these paths. */
export type AnonymousPaths = 'all' | readonly string[];

interface Settings {
  /** Replaces both the default paths and `openPaths`. */
  readonly anonymous?: AnonymousPaths | undefined;
  readonly frontProxy?: FrontProxy | undefined;
}

/** Authenticates a request by a proxy's headers, then by client certificate, then by bearer token, then as anonymous. */
export class Authenticator {
  readonly #clock: Clock;
  readonly #tokens: BearerTokens;
  readonly #openPaths: readonly string[];
  readonly #onFailure: (reason: string | undefined, elapsedMs: number) => void;
  readonly #configured: AnonymousPaths | undefined;
  readonly #frontProxy: FrontProxy | undefined;

  /**
   * @param openPaths further paths that the anonymous user may request, subject to authorization
   * @param onFailure gets no reason for a request without credentials
   */
  constructor(
    clock: Clock,
    tokens: BearerTokens,
    openPaths: readonly string[],
    onFailure: (reason: string | undefined, elapsedMs: number) => void,
    settings: Settings = {},
  ) {
    this.#configured = settings.anonymous;
    this.#frontProxy = settings.frontProxy;
    this.#clock = clock;
    this.#tokens = tokens;
    this.#openPaths = openPaths;
    this.#onFailure = onFailure;
  }

  /** @throws StatusError Unauthorized; the reason is logged but not sent to the client */
  async authenticate(request: ApiRequest): Promise<UserInfo> {
    const { certificate, proxyCertificate } = request.peer;
    const proxied =
      this.#frontProxy &&
      proxyCertificate &&
      proxiedUser(request, this.#checkExpiry(proxyCertificate), this.#frontProxy);
    const userOrProblem = proxied ?? certificateUser(this.#checkExpiry(certificate));
    if (typeof userOrProblem === 'object') {
      return userOrProblem;
    }
    // An invalid certificate is reported only if there is no token either.
    const token = bearerToken(request);
    const sent = token === undefined ? webSocketToken(request) : { token };
    if (sent !== undefined) {
      if ('problem' in sent) {
        throw this.#unauthorized(sent.problem);
      }
      return this.#fromToken(sent.token);
    }
    if (userOrProblem !== undefined) {
      throw this.#unauthorized(userOrProblem);
    }
    if (this.#isOpen(request.path)) {
      return anonymous;
    }
    throw this.#unauthorized(undefined);
  }

  #isOpen(path: string): boolean {
    if (this.#configured === undefined) {
      return anonymousPaths.test(path) || this.#openPaths.includes(path);
    }
    return this.#configured === 'all' || this.#configured.includes(path);
  }

  /** Expiry is judged by this server's clock, which a fault may have set apart from the machine's. */
  #checkExpiry(certificate: ClientCertificate): ClientCertificate {
    if (certificate.kind !== 'trusted' || this.#clock.now() <= certificate.expiresAtMs) {
      return certificate;
    }
    return {
      kind: 'untrusted',
      reason: `x509: certificate has expired or is not yet valid: it expired on ${new Date(certificate.expiresAtMs).toISOString()}`,
    };
  }

  async #fromToken(token: string): Promise<UserInfo> {
    const startedMs = this.#clock.monotonicMs();
    const result = await this.#tokens.authenticate(token, this.#tokens.audiences);
    if (result.kind === 'user') {
      return result.user;
    }
    const reason = result.kind === 'invalid' ? `[${INVALID_TOKEN}, ${result.reason}]` : INVALID_TOKEN;
    throw this.#unauthorized(reason, this.#clock.monotonicMs() - startedMs);
  }

  /** @param elapsedMs only the check of a token can wait for anything */
  #unauthorized(reason: string | undefined, elapsedMs = 0): Error {
    this.#onFailure(reason?.slice(0, REASON_CHARACTERS_MAX), elapsedMs);
    return unauthorized();
  }
}
