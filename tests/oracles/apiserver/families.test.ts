import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ControlPlane } from '../../harness/control-plane.ts';
import { officialApiServerProgram } from '../../harness/official-programs.ts';
import { readAccepted, verdictOn } from './accepted.ts';
import { ApiClient } from './api-client.ts';
import type { Material } from './cases.ts';
import { compareServers, prepareServers } from './compare-servers.ts';
import { verdictText } from './verdict-text.ts';

const program = await officialApiServerProgram();
/** With one family, both servers refuse the Service of this case. */
const ofDualStack = {
  reason: 'Upstream stores this policy for an ExternalName Service and removes it from answers, but not from events.',
  suite: 'families',
  cases: ['headless, RequireDualStack, then {"type":"ExternalName","externalName":"a.example"}'],
  differences: [{ at: 'events[0].spec.internalTrafficPolicy', official: 'Cluster', wherry: '<absent>' }],
};
const accepted = [...readAccepted(), ofDualStack];
const ipv4 = '10.96.0.0/16';
const ipv6 = 'fd00:10:96::/108';

describe.skipIf(program === undefined).each([
  [`${ipv4},${ipv6}`, '192.0.2.1'],
  [`${ipv6},${ipv4}`, '2001:db8::1'],
])('with Services in %s both servers say the same', (range, advertised) => {
  let plane: ControlPlane;
  let official: ControlPlane;
  let clients: { readonly official: ApiClient; readonly wherry: ApiClient };
  let material: Material;

  beforeAll(async () => {
    const flags = [`--service-cluster-ip-range=${range}`, `--advertise-address=${advertised}`];
    plane = await ControlPlane.start(flags);
    official = await ControlPlane.startOfficial(program, plane.store, ['--etcd-prefix=/official', ...flags]);
    const credentials = plane.credentials();
    clients = {
      official: new ApiClient(official.server, credentials),
      wherry: new ApiClient(plane.server, credentials),
    };
    material = await prepareServers(clients);
  });
  afterAll(async () => {
    for (const client of Object.values(clients ?? {})) {
      client.close();
    }
    await official?.close();
    await plane?.close();
  });

  // Runs every nth case. n divides no dimension of the suite's tables, so that every column is covered.
  test.each([
    ['families', 5],
    ['addresses', 4],
  ])('about %s', async (suite, share) => {
    const outcome = await compareServers(clients, material, suite, { share });
    expect(verdictText(suite, verdictOn(outcome, accepted))).toBe('');
  });
});
