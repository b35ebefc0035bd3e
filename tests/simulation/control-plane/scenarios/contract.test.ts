import { runCommand } from '@wherry/simulation/lab';
import { beforeAll, it } from 'vitest';
import { type ContractSubject, clusterContract } from '../../../harness/cluster-contract.ts';
import { scenario } from './scenario.ts';

const SECONDS_MAX = 120;
let subject: ContractSubject;

beforeAll(async () => {
  const { cluster } = await scenario({ nodes: 1 });
  subject = {
    wherry: (words) => cluster.run(runCommand(cluster, words, new AbortController().signal)),
    async until(_what, check) {
      for (let second = 1; second < SECONDS_MAX; second++) {
        const holds = await check().then(
          () => true,
          () => false,
        );
        if (holds) {
          return;
        }
        await cluster.advance(1_000);
      }
      await check();
    },
    switchesNodes: true,
  };
});

it.each(clusterContract)('in the simulation, %s', (_, play) => play(subject));
