import { collect, collectArray } from '../../command-line/flags.ts';
import type { DefineSubcommands } from './command.ts';
import { defineGenerator } from './kind-commands.ts';

export const createServices: DefineSubcommands = (create, context) => {
  const builders = () => import('./services.ts');
  const service = create
    .command('service')
    .alias('svc')
    .description('A service: clusterip, nodeport, loadbalancer or externalname');
  const TCP = '--tcp <port:target>';
  const TCP_HELP = 'port, or port:targetPort; may be repeated';
  defineGenerator(
    service,
    context,
    'clusterip <name>',
    undefined,
    'A ClusterIP service',
    async () => (await builders()).clusterIp,
  )
    .option(TCP, TCP_HELP, collect)
    .option('--clusterip <address>', 'cluster IP, or None for a headless service');
  defineGenerator(
    service,
    context,
    'nodeport <name>',
    undefined,
    'A NodePort service',
    async () => (await builders()).nodePort,
  )
    .option(TCP, TCP_HELP, collect)
    .option('--node-port <port>', 'node port (default: allocated by the server)');
  defineGenerator(
    service,
    context,
    'loadbalancer <name>',
    undefined,
    'A LoadBalancer service',
    async () => (await builders()).loadBalancer,
  ).option(TCP, TCP_HELP, collect);
  defineGenerator(
    service,
    context,
    'externalname <name>',
    undefined,
    'An ExternalName service',
    async () => (await builders()).externalName,
  )
    .requiredOption('--external-name <host>', 'DNS name that the service is an alias for')
    .option(TCP, TCP_HELP, collect);
  defineGenerator(create, context, 'ingress <name>', 'ing', 'An ingress', async () => (await builders()).ingress)
    .option('--class <name>', 'ingress class')
    .option('--default-backend <service:port>', 'backend for requests that match no rule')
    .option('--annotation <key=value>', 'annotation; may be repeated', collectArray)
    .requiredOption('--rule <rule>', 'host/path=service:port[,tls[=secret]]; may be repeated', collectArray);
};
