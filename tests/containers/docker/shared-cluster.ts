import { mkdirSync } from 'node:fs';
import { Cluster } from '../../harness/cluster.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { testRuntime } from '../../harness/test-runtime.ts';

/** All nodes have it as /shared. */
export const sharedFolder = testFolder('docker-suite-shared');
mkdirSync(sharedFolder, { recursive: true });

/** Real containers on three virtual nodes with IPv4 and IPv6; node death is noticed in seconds (upstream's own times are in the docs). */
export const cluster = new Cluster({
  name: 'docker-suite',
  nodes: 3,
  port: 17_543,
  flags: [
    '--profile',
    'fast',
    '--runtime',
    testRuntime,
    `--mount=${sharedFolder}:/shared`,
    '--ip-family',
    'dual',
    '--kube-controller-manager-arg=namespace-deletion-delay=250ms',
  ],
});
