import { declareWait, type FlagSpec, type Host, standInOption } from '@wherry/daemon';
import type { AbacPolicy } from '../auth/abac.ts';
import type { AnonymousPaths } from '../auth/authenticate.ts';
import type { Authorizer } from '../auth/authorizer.ts';
import type { ExternalTokens } from '../auth/bearer-tokens.ts';

/** What the flags add to the built-in authentication and authorization. */
export interface Login {
  readonly anonymous?: AnonymousPaths | undefined;
  readonly externalTokens?: ExternalTokens;
  readonly authorizationModes: readonly string[];
  readonly abacPolicies?: readonly AbacPolicy[];
  /** Builds the chain, if it has webhooks or comes from a file. */
  readonly authorizers?: (builtIn: (mode: string) => Authorizer) => Authorizer;
}

export type LoginHost = Pick<Host, 'clock' | 'logger' | 'metrics' | 'scope' | 'mitigations'>;

const TOKEN_ANSWERS = declareWait({
  id: 'token-webhook-cache',
  ms: 120_000,
  upstream: {
    source: 'pkg/kubeapiserver/options/authentication.go, WithWebHook',
    length: '2 min (--authentication-token-webhook-cache-ttl)',
  },
  standing: { kind: 'unchecked', why: 'A simulated API server has no such webhooks.' },
});

const ALLOWING_ANSWERS = declareWait({
  id: 'authorization-webhook-cache',
  ms: 300_000,
  upstream: {
    source: 'pkg/kubeapiserver/options/authorization.go, NewBuiltInAuthorizationOptions',
    length: '5 min if allowed and 30 s if not (--authorization-webhook-cache-authorized-ttl)',
  },
  standing: { kind: 'unchecked', why: 'A simulated API server has no such webhooks.' },
});

const optional = (help: string) => ({ kind: 'string', optional: true, help }) as const;
const duration = (ms: number, help: string) => ({ kind: 'duration', default: ms, help }) as const;
const count = (value: number, help: string) => ({ kind: 'integer', default: value, min: 1, help }) as const;
const version = (kind: string) =>
  ({
    kind: 'string',
    default: 'v1beta1',
    choices: ['v1', 'v1beta1'],
    help: `version of the ${kind} that is sent`,
  }) as const;

/** The flags for external issuers, and for the webhooks of authentication, authorization and audit. */
export const loginFlags = {
  'anonymous-by-default': standInOption('act as with --anonymous-auth unless that flag or a file says otherwise'),
  'anonymous-auth': {
    kind: 'boolean',
    optional: true,
    help: 'whether requests without credentials are system:anonymous; if unset, only for health checks and /version',
  },
  'authentication-config': optional(
    'AuthenticationConfiguration (YAML): JWT issuers and anonymous paths; reloaded on change',
  ),
  'oidc-issuer-url': optional('https URL of an OpenID Connect issuer whose ID tokens are accepted'),
  'oidc-client-id': optional('audience that ID tokens must have'),
  'oidc-ca-file': optional("CA of the issuer (PEM); by default the machine's CAs"),
  'oidc-username-claim': { kind: 'string', default: 'sub', help: 'claim with the user name' },
  'oidc-username-prefix': optional(
    'prefix of user names, - for none; by default the issuer and #, unless the claim is email',
  ),
  'oidc-groups-claim': optional('claim with the groups: a string or a list of strings'),
  'oidc-groups-prefix': optional('prefix of group names'),
  'oidc-required-claim': { kind: 'list', optional: true, help: 'claim=value that ID tokens must have' },
  'oidc-signing-algs': { kind: 'list', keepsEmptyItems: true, default: ['RS256'], help: 'accepted signing algorithms' },
  'authentication-token-webhook-config-file': optional('kubeconfig of a webhook that reviews bearer tokens'),
  'authentication-token-webhook-version': version('TokenReview'),
  'authentication-token-webhook-cache-ttl': duration(
    TOKEN_ANSWERS.ms,
    "how long the token webhook's answers are cached",
  ),
  'authorization-mode': {
    kind: 'list',
    keepsEmptyItems: true,
    default: ['Node', 'RBAC'],
    help: 'authorizers in order: Node, RBAC, ABAC, Webhook, AlwaysAllow, AlwaysDeny',
  },
  'authorization-config': optional(
    'AuthorizationConfiguration (YAML), in place of --authorization-mode; reloaded on change',
  ),
  'authorization-policy-file': optional('policies of --authorization-mode=ABAC, one JSON object a line; read at start'),
  'authorization-webhook-config-file': optional('kubeconfig of the webhook of --authorization-mode=Webhook'),
  'authorization-webhook-version': version('SubjectAccessReview'),
  'authorization-webhook-cache-authorized-ttl': duration(ALLOWING_ANSWERS.ms, 'how long answers that allow are cached'),
  'authorization-webhook-cache-unauthorized-ttl': duration(30_000, 'how long other answers are cached'),
  'audit-webhook-config-file': optional('kubeconfig of a webhook that receives audit events'),
  'audit-webhook-mode': {
    kind: 'string',
    default: 'batch',
    choices: ['batch', 'blocking', 'blocking-strict'],
    help: 'batch buffers events; with blocking, requests wait for the webhook; with blocking-strict they also fail with it',
  },
  'audit-webhook-version': {
    kind: 'string',
    default: 'audit.k8s.io/v1',
    choices: ['audit.k8s.io/v1'],
    help: 'version of the events',
  },
  'audit-webhook-initial-backoff': duration(10_000, 'pause before a failed call is first repeated'),
  'audit-webhook-batch-buffer-size': count(10_000, 'events that may wait; further ones are dropped'),
  'audit-webhook-batch-max-size': count(400, 'events in one batch'),
  'audit-webhook-batch-max-wait': duration(30_000, 'how long a batch that is not full waits'),
  'audit-webhook-batch-throttle-enable': { kind: 'boolean', default: true, help: 'limit the rate of batches' },
  'audit-webhook-batch-throttle-qps': { kind: 'string', default: '10', help: 'batches a second, on average' },
  'audit-webhook-batch-throttle-burst': count(15, 'batches that may be sent without a pause'),
  'audit-webhook-truncate-enabled': { kind: 'boolean', default: false, help: 'limit the size of events and batches' },
  'audit-webhook-truncate-max-event-size': count(
    102_400,
    'bytes above which an event loses its objects, or is dropped',
  ),
  'audit-webhook-truncate-max-batch-size': count(10_485_760, 'bytes above which a batch is split'),
} as const satisfies FlagSpec;
