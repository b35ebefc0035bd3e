// Needs wherry, vitest and @kubernetes/client-node. docs/use/test-your-controller.md explains it.
//
//   npx vitest run                           all three tests pass
//   FAULTS=on npx vitest run                 all three fail
//   FAULTS=on REPAIRED=on npx vitest run     all three pass again
import { randomUUID } from 'node:crypto';
import { on } from 'node:events';
import { KubeConfig } from '@kubernetes/client-node';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { type Cluster, type FaultKind, type FaultOptions, startCluster } from 'wherry';
import { startController } from './controller.mjs';

const { FAULTS, REPAIRED, CLOCK } = process.env;
const { reconcile } = await import(REPAIRED ? './reconcile-repaired.mjs' : './reconcile.mjs');
vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

let cluster: Cluster;
let controller: Awaited<ReturnType<typeof startController>>;
const config = new KubeConfig();

beforeAll(async () => {
  const manifests = new URL('accounts.yaml', import.meta.url);
  cluster = await startCluster({ manifests, clock: CLOCK === 'virtual' ? 'virtual' : 'real' });
  const admin = new KubeConfig();
  admin.loadFromFile(cluster.kubeconfig);
  const token = (await cluster.wherry('create', 'token', 'accounts')).trim();
  config.loadFromClusterAndUser(admin.clusters[0], { name: 'accounts', token });
});
beforeEach(async () => {
  controller = await startController(config, reconcile);
});
afterEach(async () => {
  await controller.stop();
  await cluster.clearFaults();
});
afterAll(() => cluster?.stop());

/** Only the controller sees this fault, and not the test, which is the administrator. */
async function fault(kind: FaultKind, options: FaultOptions) {
  if (FAULTS) {
    await cluster.fault(kind, 'serviceaccount/default/accounts', options);
  }
}

/** Makes a change, and waits until the controller has tried to reconcile an Account that shows it. */
async function reconciled(change: () => Promise<unknown>, shows: (metadata) => unknown) {
  const attempts = on(controller, 'reconciled');
  await change();
  for await (const [account] of attempts) {
    if (shows(account.metadata)) {
      return;
    }
  }
}

function create(name: string) {
  const account = { apiVersion: 'example.com/v1', kind: 'Account', metadata: { name }, spec: { locked: false } };
  return reconciled(
    () => cluster.apply(account),
    (metadata) => metadata.name === name && metadata.finalizers,
  );
}

/** Makes the controller look at the Account once more. */
function touch(name: string) {
  const mark = randomUUID();
  return reconciled(
    () => cluster.wherry('annotate', 'account', name, `touched=${mark}`, '--overwrite'),
    ({ annotations }) => annotations?.touched === mark,
  );
}

const lock = (name: string, locked: boolean) =>
  cluster.wherry('patch', 'account', name, '--type=merge', '-p', JSON.stringify({ spec: { locked } }));

async function passwords(name: string): Promise<string[]> {
  const { items } = JSON.parse(await cluster.wherry('get', 'secrets', '-l', `account=${name}`, '-o', 'json'));
  return items.map(({ data }) => data.password);
}

test('an Account has one password', async () => {
  await fault('lag-watch', { resource: 'secrets', delay: '1m' });
  await create('alice');
  await touch('alice');
  expect(await passwords('alice'), 'a stale cache').toHaveLength(1);
});

test('the password of a deleted Account is revoked', async () => {
  await create('bob');
  await fault('cut-off', { after: 1 });
  await reconciled(
    () => cluster.wherry('delete', 'account', 'bob', '--wait=false'),
    ({ deletionTimestamp }) => deletionTimestamp,
  );
  // To the cluster, a controller that is cut off and then restarted is one that has crashed.
  await controller.stop();
  await cluster.clearFaults();
  controller = await startController(config, reconcile);
  await expect.poll(() => cluster.wherry('get', 'accounts', '-o', 'name'), { timeout: 30_000 }).not.toContain('bob');
  expect(await passwords('bob'), 'a crash between two writes').toEqual([]);
});

test('a password is not valid again after its Account was locked', async () => {
  await create('carol');
  const [old] = await passwords('carol');
  await fault('stall-watch', { resource: 'accounts', expire: true });
  await lock('carol', true);
  if (!FAULTS) {
    await touch('carol');
  }
  await lock('carol', false);
  await cluster.clearFaults();
  await touch('carol');
  expect(await passwords('carol'), 'a missed state').not.toContain(old);
});
