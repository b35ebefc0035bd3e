// The plain HTTP port for /healthz, of a kubelet and of hollow nodes.
import type { FlagSpec } from '@wherry/daemon';

export const healthzFlags = {
  'healthz-bind-address': {
    kind: 'string',
    default: '127.0.0.1',
    help: 'address of /healthz over plain HTTP',
  },
  'healthz-port': { kind: 'integer', default: 10248, min: 0, max: 65_535, help: 'port of /healthz; 0 switches it off' },
  'healthz-socket': {
    kind: 'string',
    optional: true,
    help: 'Unix socket that also serves /healthz, to its owner only',
  },
} as const satisfies FlagSpec;
