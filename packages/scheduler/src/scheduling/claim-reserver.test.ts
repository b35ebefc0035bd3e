import { conflict, StatusError } from '@wherry/api';
import { InformerCache } from '@wherry/client';
import { Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Devices } from '../cluster/devices.ts';
import { PodClaimsCache } from '../devices/pod-claims.ts';
import { newPodInfo } from '../framework/pod-info.ts';
import { node, pod } from '../testing/cluster-builder.ts';
import { ClaimReserver } from './claim-reserver.ts';

const limits = { nodeStepsMax: 1_000 };
const DEVICE = 'd/p/g';

/** One device and the claims `a` and `b`. The cache sees writes only at `catchUp`. */
async function setUp(afterWrite = (_claim) => undefined, beforeWrite = (_claim) => undefined) {
  const clock = new VirtualClock();
  const scope = new Scope('test', silentLogger);
  onTestFinished(() => scope.close());
  const caches = {};
  const informer = ({ resource }, { indexers = {} } = {}) => {
    caches[resource] = new InformerCache(indexers, (object) => object);
    return caches[resource];
  };
  const devices = new Devices({ informer });
  const events = [];
  devices.start(scope, ({ claimKey }) => events.push(claimKey ?? 'all'));
  const spec = { devices: { requests: [{ name: 'r', exactly: { deviceClassName: 'c' } }] } };
  const stored = new Map(
    ['a', 'b'].map((name) => [
      name,
      { metadata: { namespace: 'default', name, uid: name, resourceVersion: '1' }, spec },
    ]),
  );
  let version = 1;
  const catchUp = () => caches.resourceclaims.replace([...stored.values()], String(version));
  const pool = { name: 'p', generation: 1, resourceSliceCount: 1 };
  caches.resourceslices.replace(
    [{ metadata: { name: 's' }, spec: { driver: 'd', pool, nodeName: 'n', devices: [{ name: 'g' }] } }],
    '1',
  );
  caches.devicetaintrules.replace([], '1');
  caches.deviceclasses.replace([{ metadata: { name: 'c' }, spec: {} }], '1');
  catchUp();
  await vi.waitUntil(() => devices.isReady, 60_000);
  const client = {
    get: async (_, name) => stored.get(name),
    async update(_, claim) {
      const { name, resourceVersion } = claim.metadata;
      beforeWrite(claim);
      if (stored.get(name).metadata.resourceVersion !== resourceVersion) {
        throw conflict({ group: '', resource: '' }, name, '');
      }
      stored.set(name, { ...claim, metadata: { ...claim.metadata, resourceVersion: String(++version) } });
      afterWrite(claim);
      return stored.get(name);
    },
  };
  const cache = new PodClaimsCache(devices);
  const reserver = new ClaimReserver({ client, devices, cache, clock, logger: silentLogger, scope });
  const info = (name, claim) =>
    newPodInfo(pod(name, { spec: { resourceClaims: [{ name: 'e', resourceClaimName: claim }] } }));
  const bind = (name, claim) => {
    const reservation = reserver.reserve(info(name, claim), node('n'), limits);
    return reservation.preBind(scope.signal).finally(() => reservation.release());
  };
  const claimsOf = (claim) => cache.of(info('x', claim).pod, 1_000);
  return { clock, devices, events, stored, catchUp, bind, claimsOf };
}

it('keeps a device from other claims until the cache shows its allocation', async () => {
  const { bind, claimsOf, catchUp, stored, events } = await setUp();
  const refusal = () => claimsOf('b').fit(node('n')).message;
  const bound = bind('p', 'a');
  expect(refusal()).toBe('cannot allocate all claims');
  await bound;
  expect(refusal()).toBe('cannot allocate all claims');
  expect(claimsOf('a').problem).toBe('resource claim default/a is in the process of being allocated');
  events.length = 0;
  catchUp();
  expect([refusal(), claimsOf('a').problem, events.at(-1)]).toEqual([
    'cannot allocate all claims',
    undefined,
    'default/a',
  ]);
  expect(stored.get('a')).toMatchObject({
    metadata: { finalizers: ['resource.kubernetes.io/delete-protection'] },
    status: {
      reservedFor: [{ resource: 'pods', name: 'p', uid: 'uid-p' }],
      allocation: { devices: { results: [{ device: 'g' }] } },
    },
  });
});

it('keeps the device if the response to the write is lost', async () => {
  const { bind, clock, devices, stored } = await setUp(({ status }) => {
    if (status !== undefined) {
      throw new Error('connection reset');
    }
  });
  await Promise.all([bind('p', 'a'), clock.advance(5_000)]);
  expect([devices.isInUse(DEVICE), stored.get('a').status.reservedFor.length]).toEqual([true, 1]);
});

it('frees the device and queues the other pods if the write is rejected', async () => {
  const { bind, devices, events } = await setUp(undefined, () => {
    throw new StatusError({ code: 403, reason: 'Forbidden', message: 'no' });
  });
  events.length = 0;
  await expect(bind('p', 'a')).rejects.toThrow('add allocation and reservation to claim default/a: no');
  expect([devices.isInUse(DEVICE), events]).toEqual([false, ['all']]);
});

it('reserves a shared claim for many pods at once', async () => {
  const { bind, catchUp, stored } = await setUp();
  await bind('first', 'a');
  catchUp();
  await Promise.all(Array.from({ length: 20 }, (_, index) => bind(`p${index}`, 'a')));
  expect(stored.get('a').status.reservedFor).toHaveLength(21);
});

it('does not bind a pod whose claim lost its allocation meanwhile', async () => {
  const { bind, catchUp, stored } = await setUp();
  await bind('first', 'a');
  catchUp();
  stored.set('a', { ...stored.get('a'), status: {} });
  await expect(bind('second', 'a')).rejects.toThrow('claim default/a got allocated elsewhere in the meantime');
});
