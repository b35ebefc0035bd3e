// The plain HTTP port for /healthz and /metrics, of a kubelet and of hollow nodes.
import type { FlagSpec } from '@wherry/daemon';

export const healthzFlags = {
  'healthz-bind-address': {
    kind: 'string',
    default: '127.0.0.1',
    help: 'address of /healthz and /metrics over plain HTTP',
  },
  'healthz-port': { kind: 'integer', default: 10248, min: 0, max: 65_535, help: 'port of /healthz; 0 switches it off' },
} as const satisfies FlagSpec;
