import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { officialApiServerProgram } from '../../harness/official-apiserver.ts';
import { readAccepted, verdictOn } from './accepted.ts';
import type { Material } from './cases.ts';
import { compareServers, prepareServers } from './compare-servers.ts';
import { type Servers, startServers, stopServers } from './servers.ts';
import { verdictText } from './verdict-text.ts';

const program = await officialApiServerProgram();
const accepted = readAccepted();

/** One test for each suite of cases, with its selection. */
export function testComparisons(selections, options: { timeout?: number } = {}): void {
  describe.skipIf(program === undefined)('the official kube-apiserver responds as Wherry does', () => {
    let servers: Servers;
    let material: Material;
    beforeAll(async () => {
      servers = await startServers(program ?? '');
      material = await prepareServers(servers);
    });
    afterAll(async () => {
      for (const server of Object.values(servers ?? {})) server.close();
      await stopServers();
    });

    test.each(selections)('%s', options, async (suite, selection) => {
      const outcome = await compareServers(servers, material, suite, selection);
      expect(verdictText(suite, verdictOn(outcome, accepted))).toBe('');
    });
  });
}
