// The flags that decide who may use the kubelet's ports.
import { type FlagSpec, tlsPolicyFlags } from '@wherry/daemon';

/** Cache lifetimes of review results: upstream's defaults. */
export const accessAges = { tokenMs: 120_000, allowedMs: 300_000, deniedMs: 30_000 };

export const accessFlags = {
  ...tlsPolicyFlags,
  'enable-server': { kind: 'boolean', default: true, help: 'serve on --port' },
  'read-only-port': {
    kind: 'integer',
    default: 0,
    min: 0,
    max: 65_535,
    help: 'port on which anyone can read pods, statistics and metrics, without TLS; 0 for none',
  },
  'anonymous-auth': { kind: 'boolean', default: false, help: 'take requests without credentials as system:anonymous' },
  'authorization-mode': {
    kind: 'string',
    default: 'Webhook',
    choices: ['Webhook', 'AlwaysAllow'],
    help: 'Webhook asks the API server; AlwaysAllow lets every caller run commands in every container',
  },
  'enable-debugging-handlers': { kind: 'boolean', default: true, help: 'serve logs, exec, attach and port-forward' },
  'enable-system-log-handler': { kind: 'boolean', default: true, help: "serve the node's log files at /logs" },
  'authentication-token-webhook': { kind: 'boolean', default: true, help: 'accept bearer tokens, by TokenReview' },
  'authentication-token-webhook-cache-ttl': {
    kind: 'duration',
    default: accessAges.tokenMs,
    help: 'how long the review of a token is cached',
  },
  'authorization-webhook-cache-authorized-ttl': {
    kind: 'duration',
    default: accessAges.allowedMs,
    help: 'how long a permission is cached',
  },
  'authorization-webhook-cache-unauthorized-ttl': {
    kind: 'duration',
    default: accessAges.deniedMs,
    help: 'how long a denial is cached',
  },
} as const satisfies FlagSpec;
