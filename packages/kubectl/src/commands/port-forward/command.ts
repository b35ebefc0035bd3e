import type { CommandDefinition } from '../../command-line/context.ts';
import { type ConnectionFlags, collect, withConnectionFlags, withPodTimeout } from '../../command-line/flags.ts';

export interface PortForwardFlags extends ConnectionFlags {
  readonly address: readonly string[];
  readonly podRunningTimeout: string;
}

export const portForwardCommand: CommandDefinition = (parent, context) => {
  withPodTimeout(withConnectionFlags(parent.command('port-forward')), '1m')
    .description('Forward local ports to a pod: wherry port-forward svc/web 8080:80')
    .argument('[target]', 'pod, or type/name of a workload or service')
    .argument('[ports...]', 'port, LOCAL:REMOTE, or :REMOTE for any free local port')
    .option('--address <addresses>', 'addresses to listen on (default: localhost)', collect)

    .action(async (target: string | undefined, ports: readonly string[], flags: PortForwardFlags) =>
      (await import('./port-forward.ts')).portForward(context, target, ports, flags),
    );
};
