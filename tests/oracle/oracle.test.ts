import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { officialApiServerProgram } from '../harness/official-apiserver.ts';
import { compareServers } from './compare-servers.ts';
import { classesOf, reportText } from './report.ts';
import { type Servers, startServers, stopServers } from './servers.ts';

const program = await officialApiServerProgram();

describe.skipIf(program === undefined)('the official kube-apiserver responds as Wherry does', () => {
  let servers: Servers;
  beforeAll(async () => {
    servers = await startServers(program ?? '');
  });
  afterAll(async () => {
    for (const server of Object.values(servers ?? {})) server.close();
    await stopServers();
  });

  // A sample that takes about a minute; `npm run oracle` runs every case.
  test.each([
    ['requests', {}],
    ['stories', {}],
    ['extremes', {}],
    ['subresources', {}],
    ['lifecycle', { kinds: ['Deployment'] }],
    ['invalid-objects', { share: 120 }],
    ['invalid-updates', { kinds: ['ConfigMap', 'Deployment', 'Service'], share: 10 }],
  ])('%s', async (suite, selection) => {
    const { findings } = await compareServers(servers, suite, selection);
    expect(findings.length, reportText(classesOf(findings))).toBe(0);
  });
});
