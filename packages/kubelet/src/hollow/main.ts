// Thousands of hollow nodes as one process.

import { daemonTransport, followConnection, undiciTransport } from '@wherry/client';
import { type FlagValues, type Host, runDaemon } from '@wherry/daemon';
import { followClientCa } from '../certificates/client-authority.ts';
import { serveHealthz } from '../config/serve-healthz.ts';
import { goArchitecture, systemInfo } from '../host/machine-info.ts';
import { KubeletServer } from '../server/kubelet-server.ts';
import { hollowFlags } from './flags.ts';
import { runHollowNodes } from './run.ts';
import { certificatesByAddress } from './serving-certificates.ts';

type Flags = FlagValues<typeof hollowFlags>;

/** Longer than the five minutes between the scrapes of 5,000 nodes. A resumed handshake takes 2 ms instead of 5. */
const SESSION_SECONDS = 3_600;

runDaemon({ name: 'hollow-nodes', flags: hollowFlags, cachesPods: true, faultKinds: ['nodes'], start });

async function start(flags: Flags, host: Host): Promise<void> {
  const { scope } = host;
  const connection = followConnection(flags.kubeconfig, host);
  const certificates = certificatesByAddress(flags['tls-cert-file'], flags['tls-private-key-file']);
  const [first] = certificates.values();
  if (first === undefined) {
    throw new Error('No certificate of --tls-cert-file names an address');
  }
  const clientCa = followClientCa(flags['client-ca-file'], host);
  const transport = daemonTransport(
    undiciTransport({ ...connection, faults: host.faults, userAgent: 'kubelet' }),
    host,
  );
  scope.onClose(() => transport.close());
  await runHollowNodes(flags, host, {
    transport,
    architecture: goArchitecture(),
    systemInfo: () => systemInfo('hollow://1'),
    async serve(serving, addresses) {
      const tls = { ...first, clientCa, sessionTimeout: SESSION_SECONDS };
      const server = new KubeletServer({ ...serving, address: flags.address, port: flags.port, tls, certificates });
      await server.listen(addresses);
      scope.onClose(() => server.close());
      await serveHealthz(flags, serving.health, host);
    },
  });
}
