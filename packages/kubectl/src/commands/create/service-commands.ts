import { collect, collectArray } from '../../command-line/flags.ts';
import type { DefineSubcommands } from './flags.ts';
import { generatorsOf } from './kind-commands.ts';

export const createServices: DefineSubcommands = (create, context) => {
  const load = () => import('./services.ts');
  const service = create
    .command('service')
    .alias('svc')
    .description('A service: clusterip, nodeport, loadbalancer or externalname');
  const define = generatorsOf(service, context, load);
  const TCP = '--tcp <port:target>';
  const TCP_HELP = 'port, or port:targetPort; may be repeated';
  define('clusterip <name>', 'A ClusterIP service', (module) => module.clusterIp)
    .option(TCP, TCP_HELP, collect)
    .option('--clusterip <address>', 'cluster IP, or None for a headless service');
  define('nodeport <name>', 'A NodePort service', (module) => module.nodePort)
    .option(TCP, TCP_HELP, collect)
    .option('--node-port <port>', 'node port (default: allocated by the server)');
  define('loadbalancer <name>', 'A LoadBalancer service', (module) => module.loadBalancer).option(
    TCP,
    TCP_HELP,
    collect,
  );
  define('externalname <name>', 'An ExternalName service', (module) => module.externalName)
    .requiredOption('--external-name <host>', 'DNS name that the service is an alias for')
    .option(TCP, TCP_HELP, collect);
  const defineKind = generatorsOf(create, context, load);
  defineKind('ingress <name>', 'An ingress', (module) => module.ingress)
    .alias('ing')
    .option('--class <name>', 'ingress class')
    .option('--default-backend <service:port>', 'backend for requests that match no rule')
    .option('--annotation <key=value>', 'annotation; may be repeated', collectArray)
    .option('--rule <rule>', 'host/path=service:port[,tls[=secret]]; may be repeated', collectArray);
};
