import { dirname } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { officialApiServerProgram } from '../../harness/official-programs.ts';
import type { Recording } from '../recording.ts';
import { readAccepted, verdictOn } from './accepted.ts';
import type { Material } from './cases.ts';
import { compareServers, prepareServers } from './compare-servers.ts';
import { clientsOf, type Servers, startServers, stopServers } from './servers.ts';
import { verdictText } from './verdict-text.ts';

const accepted = readAccepted();

/** One test for each suite of cases, with its selection. */
export async function testComparisons(
  selections,
  { recording, ...options }: { timeout?: number; recording?: Recording } = {},
): Promise<void> {
  const isLive = recording?.isLive !== false;
  const program = isLive ? await officialApiServerProgram() : undefined;
  describe.skipIf(isLive && program === undefined)('the official kube-apiserver responds as Wherry does', () => {
    let servers: Servers;
    let material: Material;
    beforeAll(async () => {
      servers = await startServers(program, recording);
      material = await prepareServers(servers);
    });
    afterAll(async () => {
      for (const server of clientsOf(servers)) {
        server.close();
      }
      await stopServers();
      await recording?.save(dirname(program ?? ''), ['kube-apiserver']);
    });

    test.each(selections)('%s', options, async (suite, selection) => {
      const outcome = await compareServers(servers, material, suite, selection);
      expect(verdictText(suite, verdictOn(outcome, accepted))).toBe('');
    });
  });
}
