import type { CommandDefinition } from '../../command-line/context.ts';
import type { OverrideFlags } from '../../command-line/flags.ts';
import {
  collect,
  type WriteFlags,
  withOverrides,
  withRecord,
  withSaveConfig,
  withWrite,
} from '../../command-line/flags.ts';
import { type ObjectFlags, targetAction, targetCommand } from '../../command-line/object-command.ts';

export interface ExposeFlags extends ObjectFlags, WriteFlags, OverrideFlags {
  readonly loadBalancerIp?: string;
  readonly name?: string;
  readonly port?: string;
  readonly targetPort?: string;
  readonly protocol?: string;
  readonly type?: string;
  readonly selector?: string;
  readonly labels?: readonly string[];
  readonly clusterIp?: string;
  readonly externalIp?: string;
  readonly sessionAffinity?: string;
}

export const exposeCommand: CommandDefinition = (parent, context) => {
  withRecord(withOverrides(withSaveConfig(withWrite(targetCommand(parent, 'expose')))))
    .description('Create a service for a workload: wherry expose deployment web --port=80 --target-port=8080')
    .option('--name <name>', 'name of the service (default: the name of the object)')
    .option('--port <port>', 'port of the service (default: the ports of the containers)')
    .option('--target-port <port>', 'port of the containers, by number or name')
    .option('--protocol <protocol>', 'TCP, UDP or SCTP')
    .option('--type <type>', 'ClusterIP, NodePort, LoadBalancer or ExternalName')
    .option('--selector <labels>', 'selector of the service (default: the selector of the object)')
    .option('-l, --labels <labels>', 'labels of the service', collect)
    .option('--cluster-ip <address>', 'cluster IP, or None')
    .option('--external-ip <address>', 'external IP of the service')
    .option('--load-balancer-ip <address>', 'address to ask the load balancer for')
    .option('--session-affinity <kind>', 'None or ClientIP')
    .action(targetAction(context, async () => (await import('./expose.ts')).expose));
};
