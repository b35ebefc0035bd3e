import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { officialApiServerProgram } from '../harness/official-apiserver.ts';
import { compareServers } from './compare-servers.ts';
import { classesOf, reportText } from './report.ts';
import { type Servers, startServers, stopServers } from './servers.ts';

const program = await officialApiServerProgram();

/** One test for each suite of cases, with its selection. */
export function testComparisons(selections): void {
  describe.skipIf(program === undefined)('the official kube-apiserver responds as Wherry does', () => {
    let servers: Servers;
    beforeAll(async () => {
      servers = await startServers(program ?? '');
    });
    afterAll(async () => {
      for (const server of Object.values(servers ?? {})) server.close();
      await stopServers();
    });

    test.each(selections)('%s', async (suite, selection) => {
      const { findings } = await compareServers(servers, suite, selection);
      expect(findings.length, reportText(classesOf(findings))).toBe(0);
    });
  });
}
