import { runDaemon } from '@wherry/daemon';
import { flags } from './boot/flags.ts';
import { startApiserver } from './boot/start.ts';
import { storeClient } from './boot/store-client.ts';
import { ClientStorage } from './storage/client-storage.ts';
import { MeteredStorage } from './storage/metered-storage.ts';

const platforms: Readonly<Record<string, string>> = { x64: 'amd64', arm64: 'arm64' };

runDaemon({
  name: 'kube-apiserver',
  flags,
  featureGates: ['APIResponseCompression', 'WatchList'],
  faultKinds: ['cache', 'watch', 'field'],
  cachesPods: 'serving',
  start: async (values, host) => {
    const client = await storeClient(values, host);
    await startApiserver({
      flags: values,
      host,
      storage: new MeteredStorage(
        new ClientStorage(client, host.clock, values['etcd-prefix']),
        host.clock,
        host.metrics,
      ),
      defer: (fn) => void setImmediate(fn),
      platform: `${process.platform}/${platforms[process.arch] ?? process.arch}`,
      nodeVersion: process.version,
    });
  },
});
