// `describe` only reads, so both programs describe the same objects, and must print the same bytes.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { resources } from '@wherry/api';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { describers } from '../../../packages/kubectl/src/describers/index.ts';
import { Discovery } from '../../../packages/kubectl/src/session/discovery.ts';
import { Cluster } from '../../harness/cluster.ts';
import { longTimers } from '../../harness/long-timers.ts';
import { officialFolder } from '../../harness/official-programs.ts';
import { repository } from '../../harness/repository.ts';
import { run } from '../../harness/run.ts';
import { freePorts } from '../../harness/store-processes.ts';
import { readSamples } from '../apiserver/samples.ts';
import { createObjects, readObjects } from './objects.ts';
import { prepare } from './oracle.ts';

const programs = await officialFolder(['kubectl']);
const [port] = await freePorts(1);
const cluster = new Cluster({ name: 'describe-oracle', nodes: 0, port, flags: longTimers });

/** Some of the kinds without a describer of their own. */
const generic = ['widgets', 'leases', 'runtimeclasses', 'csidrivers', 'podtemplates', 'resourceslices', 'crds'];
const types = [...Object.keys(describers), ...generic];
/** These cannot be stored as they are, or would act on the other samples. */
const isLeftOut = ({ apiVersion, kind }) =>
  /^(admissionregistration|apiregistration|authentication|authorization|flowcontrol)\.|beta|alpha/.test(apiVersion) ||
  ['Binding', 'Box', 'Event'].includes(kind);
/** The ages of a node's pods may change between two commands. All other ages are years. */
const withoutAges = (text: string) => text.replace(/(%\) +)[\dms]+$/gm, '$1AGE');

async function compare(...args: readonly string[]): Promise<void> {
  const environment = { KUBECONFIG: cluster.kubeconfig, HOME: cluster.home, WHERRY_HOME: cluster.home, TZ: 'UTC' };
  const words = ['describe', '--namespace=work', ...args];
  const official = await run(join(programs, 'kubectl'), words, { environment });
  const own = await run('sh', [join(repository, 'wherry'), ...words], { environment });
  expect(official.stdout, official.stderr).toMatch(/^Name: /);
  expect(withoutAges(own.stdout), own.stderr).toBe(withoutAges(official.stdout));
  expect(own.code, own.stderr).toBe(official.code);
}

describe.runIf(programs)('wherry describes as kubectl does', () => {
  beforeAll(async () => {
    await cluster.up();
    await prepare(cluster);
    const samples = readSamples().filter((sample) => !isLeftOut(sample));
    // The samples have a LimitRange and a quota, which would change or refuse later pods.
    const pods = samples.filter(({ kind }) => kind === 'Pod');
    const others = samples.filter(({ kind }) => kind !== 'Pod');
    const objects = [...readObjects(['described', 'revisions', 'request']), ...pods, ...others];
    await cluster.withClient(async (client) => {
      await createObjects(client, new Discovery(client), objects);
      // The token controller would do this.
      const { metadata } = await client.get(resources.serviceaccounts, 'default', { namespace: 'work' });
      const annotations = { 'kubernetes.io/service-account.uid': metadata.uid };
      await client.patch(resources.secrets, 'sa-token', { metadata: { annotations } }, { namespace: 'work' });
    });
  });
  afterAll(async () => {
    await cluster.down();
    rmSync(cluster.home, { recursive: true, force: true });
  });

  it.each(types)('%s', (type) => compare(type));

  it.each([
    'quota,limits --namespace=other',
    'pod r',
    'pvc --show-events=false',
    'horizontalpodautoscalers.v1.autoscaling measured',
    'node/big svc/web ingress/paths deploy/web rs/web-1 --as=narrow',
  ])('%s', (line) => compare(...line.split(' ')));
});
