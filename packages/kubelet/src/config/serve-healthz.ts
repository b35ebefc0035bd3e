import { type FlagValues, type Health, type Host, startHealthSocket, startOpsServer } from '@wherry/daemon';
import type { healthzFlags } from './healthz.ts';

/** Requests here are not authenticated, so no metrics are served. Upstream: cmd/kubelet/app/server.go. */
export async function serveHealthz(
  flags: FlagValues<typeof healthzFlags>,
  health: Health,
  { scope }: Pick<Host, 'scope'>,
): Promise<void> {
  const { 'healthz-bind-address': host, 'healthz-port': port, 'healthz-socket': socket } = flags;
  if (socket !== undefined) {
    scope.onClose(await startHealthSocket(socket, health));
  }
  if (port === 0) {
    return;
  }
  const ops = await startOpsServer({ host, port, health, metrics: undefined });
  scope.onClose(() => ops.close());
}
