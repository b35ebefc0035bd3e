import type { ServerConnection, Transport } from '@wherry/client';
import type { Simulated } from '../command-line/context.ts';
import type { ConnectionFlags } from '../command-line/flags.ts';
import { CommandError } from '../errors/command-error.ts';
import type { ResolvedKubeconfig } from './kubeconfig.ts';

/** What a kubeconfig would say. @throws CommandError if a flag names another cluster or user */
export function simulatedConfig({ server }: Simulated, flags: ConnectionFlags): ResolvedKubeconfig {
  const other = (['kubeconfig', 'context', 'server', 'token'] as const).find((name) => flags[name] !== undefined);
  if (other !== undefined) throw new CommandError(`--${other} cannot be used inside a simulated cluster`);
  return { connection: { server }, context: 'simulated', namespace: 'default', impersonates: {} };
}

/** Adds the connection's headers, such as those of `--as`, to each request. */
export function withHeaders(inner: Transport, { headers }: ServerConnection): Transport {
  return {
    request: (request) =>
      inner.request({ ...request, headers: { 'user-agent': 'wherry', ...headers, ...request.headers } }),
    close: () => inner.close(),
  };
}
