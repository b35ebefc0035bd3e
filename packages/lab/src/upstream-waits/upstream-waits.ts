import { apiserverWaits } from './apiserver.ts';
import { clientWaits } from './clients.ts';
import { clusterControllerWaits } from './cluster-controllers.ts';
import { kubeletWaits } from './kubelet.ts';
import { schedulerWaits } from './scheduler.ts';
import { storeWaits } from './store.ts';
import { tcpWaits } from './tcp.ts';
import type { UpstreamWait } from './upstream-wait.ts';
import { workloadControllerWaits } from './workload-controllers.ts';

/** The waits of Kubernetes, etcd and Linux's TCP, as their source has them. */
export const upstreamWaits: readonly UpstreamWait[] = [
  ...apiserverWaits,
  ...clientWaits,
  ...clusterControllerWaits,
  ...kubeletWaits,
  ...schedulerWaits,
  ...storeWaits,
  ...tcpWaits,
  ...workloadControllerWaits,
];
