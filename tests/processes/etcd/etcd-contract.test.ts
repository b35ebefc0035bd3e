import { afterEach } from 'vitest';
import { storeContract } from '../../../packages/store/src/testing/contract.ts';
import { realEtcd } from '../../harness/real-etcd.ts';
import type { StoreProcesses } from '../../harness/store-processes.ts';

const running: StoreProcesses[] = [];
afterEach(async () => {
  for (const etcd of running.splice(0)) {
    await etcd.close();
  }
});

storeContract({
  name: "of Debian's etcd",
  make: async () => {
    const etcd = await realEtcd(1);
    running.push(etcd);
    return etcd.client();
  },
  tellsCompactRevision: false,
});
