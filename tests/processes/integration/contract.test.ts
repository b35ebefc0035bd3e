import { rmSync } from 'node:fs';
import { afterAll, beforeAll, test } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { clusterContract, realSubject } from '../../harness/cluster-contract.ts';

const cluster = new Cluster({ name: 'contract', nodes: 1, port: 17_549, flags: ['--runtime', 'hollow'] });
const subject = realSubject((words) => cluster.wherry(words));

beforeAll(() => cluster.up());
afterAll(async () => {
  await cluster.down();
  rmSync(cluster.home, { recursive: true });
});

test.each(clusterContract)('on processes, %s', (_, play) => play(subject));
