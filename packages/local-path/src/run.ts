// The local-path daemon, apart from its files and sockets.
import { resources } from '@wherry/api';
import { EventRecorder, InformerFactory, type Platform } from '@wherry/client';
import { type FlagSpec, type FlagValues, Health, type Host } from '@wherry/daemon';
import { type Directories, Provisioner } from './provisioner.ts';

export const flags = {
  kubeconfig: {
    kind: 'string',
    default: '',
    help: "kubeconfig of the API server; by default the pod's ServiceAccount",
  },
  path: { kind: 'string', help: 'parent directory of the volumes; the nodes must have it at the same path' },
  nodes: { kind: 'list', default: [], help: 'nodes that have this directory; by default all' },
  provisioner: { kind: 'string', default: 'wherry.io/local-path', help: 'provisioner name, as in StorageClasses' },
  'healthz-bind-address': { kind: 'string', default: '127.0.0.1', help: 'address of /healthz, /readyz and /metrics' },
  'healthz-port': { kind: 'integer', default: 10262, min: 0, max: 65_535, help: 'port for health checks and metrics' },
} as const satisfies FlagSpec;

type Flags = FlagValues<typeof flags>;

/** @param flags with an absolute `path` */
export async function runLocalPath(
  flags: Flags,
  host: Host,
  platform: Platform,
  directories: Directories,
): Promise<void> {
  const { clock, logger, metrics, scope } = host;
  const client = platform.connect(flags.kubeconfig, { userAgent: 'wherry-local-path' });
  const factory = new InformerFactory({ ...host, client });
  const informers = {
    claims: factory.informer(resources.persistentvolumeclaims),
    volumes: factory.informer(resources.persistentvolumes),
    classes: factory.informer(resources.storageclasses),
  };
  const events = new EventRecorder({ client, clock, logger, scope, component: flags.provisioner });
  const { provisioner: name, path: folder, nodes } = flags;
  new Provisioner({ client, ...informers, events, clock, logger, scope, name, folder, nodes, directories }).start();
  const health = new Health();
  const all = Object.values(informers);
  health.addReady('informer-sync', () =>
    all.every((informer) => informer.hasSynced) ? undefined : 'caches have not synced',
  );
  const { 'healthz-bind-address': address, 'healthz-port': port } = flags;
  await platform.serveOps({ host: address, port, health, metrics });
  logger.info({ folder, nodes }, 'providing volumes');
}
