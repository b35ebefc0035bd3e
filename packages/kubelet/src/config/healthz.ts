// The plain HTTP port for /healthz and /metrics, of a kubelet and of hollow nodes.
import { type FlagSpec, type FlagValues, type Health, type Host, startOpsServer } from '@wherry/daemon';

export const healthzFlags = {
  'healthz-bind-address': {
    kind: 'string',
    default: '127.0.0.1',
    help: 'address of /healthz and /metrics over plain HTTP',
  },
  'healthz-port': { kind: 'integer', default: 10248, min: 0, max: 65_535, help: 'port of /healthz; 0 switches it off' },
} as const satisfies FlagSpec;

export async function serveHealthz(flags: FlagValues<typeof healthzFlags>, health: Health, { metrics, scope }: Host) {
  const { 'healthz-bind-address': host, 'healthz-port': port } = flags;
  if (port === 0) return;
  const ops = await startOpsServer({ host, port, health, metrics });
  scope.onClose(() => ops.close());
}
