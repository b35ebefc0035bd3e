import { mkdir } from 'node:fs/promises';
import { resolve } from 'node:path';
import { resources } from '@wherry/api';
import { createClient, EventRecorder, InformerFactory, readConnection } from '@wherry/client';
import { type FlagSpec, type FlagValues, Health, type Host, runDaemon, startOpsServer } from '@wherry/daemon';
import { Provisioner } from './provisioner.ts';

const flags = {
  kubeconfig: { kind: 'string', help: 'kubeconfig of the API server' },
  path: { kind: 'string', help: 'parent directory of the volumes; the nodes must have it at the same path' },
  nodes: { kind: 'list', default: [], help: 'nodes that have this directory; by default all' },
  provisioner: { kind: 'string', default: 'wherry.io/local-path', help: 'provisioner name, as in StorageClasses' },
  'healthz-bind-address': { kind: 'string', default: '127.0.0.1', help: 'address of /healthz, /readyz and /metrics' },
  'healthz-port': { kind: 'integer', default: 10262, min: 0, max: 65_535, help: 'port for health checks and metrics' },
} as const satisfies FlagSpec;

type Flags = FlagValues<typeof flags>;

runDaemon({ name: 'local-path', flags, start });

async function start(flags: Flags, host: Host): Promise<void> {
  const { clock, random, logger, metrics, scope } = host;
  const client = createClient({
    ...readConnection(flags.kubeconfig),
    faults: host.faults,
    userAgent: 'wherry-local-path',
  });
  scope.onClose(() => client.close());
  const folder = resolve(flags.path);
  await mkdir(folder, { recursive: true, mode: 0o755 });
  const factory = new InformerFactory({ client, clock, random, logger, scope });
  const informers = {
    claims: factory.informer(resources.persistentvolumeclaims),
    volumes: factory.informer(resources.persistentvolumes),
    classes: factory.informer(resources.storageclasses),
  };
  const events = new EventRecorder({ client, clock, logger, scope, component: flags.provisioner });
  const { provisioner: name, nodes } = flags;
  new Provisioner({ client, ...informers, events, clock, logger, scope, name, folder, nodes }).start();
  const health = new Health();
  const all = Object.values(informers);
  health.addReady('informer-sync', () =>
    all.every((informer) => informer.hasSynced) ? undefined : 'caches have not synced',
  );
  const { 'healthz-bind-address': address, 'healthz-port': port } = flags;
  const ops = await startOpsServer({ host: address, port, health, metrics });
  scope.onClose(() => ops.close());
  logger.info({ folder, nodes }, 'providing volumes');
}
