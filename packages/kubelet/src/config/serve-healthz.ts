import { type FlagValues, type Health, type Host, startOpsServer } from '@wherry/daemon';
import type { healthzFlags } from './healthz.ts';

export async function serveHealthz(flags: FlagValues<typeof healthzFlags>, health: Health, { metrics, scope }: Host) {
  const { 'healthz-bind-address': host, 'healthz-port': port } = flags;
  if (port === 0) return;
  const ops = await startOpsServer({ host, port, health, metrics });
  scope.onClose(() => ops.close());
}
