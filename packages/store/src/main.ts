import { readFile } from 'node:fs/promises';
import { type Host, runDaemon, startOpsServer } from '@wherry/daemon';
import { hostWithoutBrackets } from '@wherry/formats';
import { checkTlsFlags, flags, type StoreFlags } from './server/flags.ts';
import { nodePlatform, platformWithoutTls } from './server/node-platform.ts';
import type { StorePlatform } from './server/platform.ts';
import { raisePriority } from './server/priority.ts';
import { runMember } from './server/run.ts';
import { standIn } from './server/stand-in.ts';
import { healthPage } from './service/pages.ts';
import { raftPage } from './service/raft-page.ts';
import type { TlsFiles } from './transport/listen.ts';

async function start(values: StoreFlags, host: Host): Promise<void> {
  try {
    await raisePriority();
  } catch (error) {
    host.logger.debug({ err: error }, 'not permitted to raise the process priority');
  }
  const server = await runMember(values, host, await platformOf(values, host));
  for (const url of values['listen-metrics-urls']) {
    const { hostname, port } = new URL(url);
    const ops = await startOpsServer({
      host: hostWithoutBrackets(hostname),
      port: Number(port),
      health: server.health,
      metrics: host.metrics,
      // etcd's /health endpoint, and /raft, which etcd does not have.
      extra: (request, response) => {
        if (request.url === '/raft') {
          response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(raftPage(server.replica)));
          return;
        }
        const { status, type, body } = healthPage(server.replica);
        const known = request.url === '/health';
        response.writeHead(known ? status : 404, { 'content-type': type });
        response.end(known ? body : '{}');
      },
    });
    host.scope.onClose(() => ops.close());
  }
}

async function platformOf(values: StoreFlags, { logger, faults }: Host): Promise<StorePlatform> {
  const onFatal = (error: unknown): never => {
    logger.error({ err: error }, 'cannot go on');
    process.exit(1);
  };
  const common = { pid: process.pid, logger, onFatal, skipsSync: values['unsafe-no-fsync'] };
  if (values['unsafe-no-tls']) return platformWithoutTls(common);
  const [clientTls, peerTls] = await Promise.all([
    readTls(values['trusted-ca-file'], values['cert-file'], values['key-file']),
    readTls(values['peer-trusted-ca-file'], values['peer-cert-file'], values['peer-key-file']),
  ]);
  return nodePlatform({ ...common, clientTls, peerTls, peerCommonName: values['peer-cert-allowed-cn'], faults });
}

function check(values: StoreFlags): readonly string[] {
  checkTlsFlags(values);
  return values['unsafe-no-tls'] ? ['--unsafe-no-tls: every user of this machine can read and change the data'] : [];
}

/** `checkTlsFlags` has made sure that the paths are given. */
async function readTls(ca = '', cert = '', key = ''): Promise<TlsFiles> {
  const [caText, certText, keyText] = await Promise.all([ca, cert, key].map((path) => readFile(path, 'utf8')));
  return { ca: caText ?? '', cert: certText ?? '', key: keyText ?? '' };
}

// The same bundle runs the operations of `wherry store`, so they need no second program.
if (process.argv[2] === 'operate') {
  const [{ operate }, { nodeMachine }] = await Promise.all([
    import('./operator/operate.ts'),
    import('./operator/node-machine.ts'),
  ]);
  const result = await operate(nodeMachine, JSON.parse(process.argv[3] ?? ''));
  process.stdout.write(`${JSON.stringify(result)}\n`);
} else {
  runDaemon({ name: 'store', standIn, readsFeatureGates: true, flags, faultKinds: ['disk'], check, start });
}
