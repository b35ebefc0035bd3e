import type { PersistentVolume, PersistentVolumeClaim, Stored } from '@wherry/api';
import { ApiClient, InformerCache } from '@wherry/client';
import { upstreamLengths, VirtualClock } from '@wherry/daemon';
import { beforeEach, expect, it } from 'vitest';
import { newPodInfo } from '../framework/pod-info.ts';
import { node, storageOf } from '../testing/cluster-builder.ts';
import { boundClaim, claim, podWith, storageClass, volume } from '../testing/storage-objects.ts';
import { Reservations, VolumeReserver } from './volume-reserver.ts';

let clock: VirtualClock;
let claims: InformerCache<Stored<PersistentVolumeClaim>>;
let volumes: InformerCache<Stored<PersistentVolume>>;
let told: string[];
let reserver: VolumeReserver;
let isPlaced: boolean;
let hasNode: boolean;

async function* text(body: unknown): AsyncGenerator<Uint8Array> {
  yield Buffer.from(JSON.stringify(body));
}

beforeEach(() => {
  clock = new VirtualClock();
  claims = new InformerCache<Stored<PersistentVolumeClaim>>({}, (object) => object);
  volumes = new InformerCache<Stored<PersistentVolume>>({}, (object) => object);
  told = [];
  isPlaced = true;
  hasNode = true;
  const client = new ApiClient({
    request: async ({ path, body }) => {
      told.push(`${path.split('/').at(-1)} ${String(body)}`);
      return { status: 200, headers: {}, body: text({}) };
    },
    close: async () => undefined,
  });
  const reservations = new Reservations();
  const storage = {
    ...storageOf({ classes: [storageClass('late')], reserved: reservations }),
    claim: (namespace: string, name: string) => claims.get(`${namespace}/${name}`),
    volume: (name: string) => volumes.get(name),
    volumesFor: () => volumes.list(),
  };
  reserver = new VolumeReserver({
    client,
    storage,
    reservations,
    node: (name) => (hasNode ? node(name) : undefined),
    isPlaced: () => isPlaced,
    lengthOf: upstreamLengths,
    clock,
  });
});

const { signal } = new AbortController();
const pod = newPodInfo(podWith('c'));
const limits = { bindTimeoutMs: 60_000 };

it('looks at the claims only once a second, and not at once', async () => {
  claims.upsert(claim('c'));
  let settled = false;
  const done = reserver
    .reserve(pod, 'n', limits)
    ?.preBind(signal)
    .then(() => {
      settled = true;
    });
  await clock.advance(1_200);
  volumes.upsert(volume('v', 'n'));
  claims.upsert(boundClaim('c', 'v'));
  await clock.advance(799);
  expect(settled).toBe(false);
  await clock.advance(1);
  await done;
});

it('has a volume provisioned on the node and waits for it', async () => {
  claims.upsert(claim('c'));
  const reservation = reserver.reserve(pod, 'n', limits);
  let settled = false;
  const done = reservation?.preBind(signal).then(() => {
    settled = true;
  });
  await clock.advance(5_000);
  expect(told[0]).toContain('"volume.kubernetes.io/selected-node":"n"');
  expect(settled).toBe(false);
  volumes.upsert(volume('v', 'n'));
  claims.upsert(boundClaim('c', 'v'));
  await clock.advance(1_000);
  expect(settled).toBe(true);
  await done;
});

it('withholds a reserved volume from the next pod until it is released', async () => {
  claims.upsert(claim('c'));
  claims.upsert(claim('d'));
  volumes.upsert(volume('v', 'n'));
  const next = newPodInfo(podWith('d'));
  const wanted = async () => {
    const reservation = reserver.reserve(next, 'n', limits);
    const stop = new AbortController();
    const settled = reservation?.preBind(stop.signal).catch(() => undefined);
    await clock.advance(0);
    stop.abort();
    await clock.advance(0);
    await settled;
    reservation?.release();
    return told.pop()?.split(' ')[0];
  };
  const first = reserver.reserve(pod, 'n', limits);
  expect(await wanted()).toBe('d');
  first?.release();
  expect(await wanted()).toBe('v');
});

it.each([
  ['its provisioner gives up', () => claims.upsert(claim('c')), 'binding volumes: provisioning failed for PVC "c"'],
  [
    'the claim goes',
    () => claims.remove('default/c'),
    'binding volumes: could not find the persistentvolumeclaim "default/c"',
  ],
  [
    'the pod goes',
    () => {
      isPlaced = false;
    },
    'binding volumes: pod does not exist any more',
  ],
  [
    'the node goes',
    () => {
      hasNode = false;
    },
    'binding volumes: failed to get node "n": node "n" not found',
  ],
  [
    'the claim selects another node',
    () => claims.upsert(claim('c', {}, { annotations: { 'volume.kubernetes.io/selected-node': 'm' } })),
    'binding volumes: provisioning failed for PVC "c"',
  ],
  ['no volume is provisioned', () => undefined, 'binding volumes: context deadline exceeded'],
])('gives up when %s', async (_, happen, message) => {
  claims.upsert(claim('c'));
  const reservation = reserver.reserve(pod, 'n', limits);
  const settled = expect(reservation?.preBind(signal)).rejects.toThrow(message);
  await clock.advance(100);
  claims.upsert(claim('c', {}, { annotations: { 'volume.kubernetes.io/selected-node': 'n' } }));
  await clock.advance(2_000);
  happen();
  await clock.advance(limits.bindTimeoutMs);
  await settled;
});

it('gives up when its volume loses the reference to the claim', async () => {
  claims.upsert(claim('c'));
  volumes.upsert(volume('v', 'n'));
  const settled = expect(reserver.reserve(pod, 'n', limits)?.preBind(signal)).rejects.toThrow(
    'binding volumes: ClaimRef got reset for pv "v"',
  );
  volumes.upsert(volume('v', 'n', { claimRef: { namespace: 'default', name: 'c', uid: 'uid-c' } }));
  await clock.advance(2_000);
  volumes.upsert(volume('v', 'n'));
  await clock.advance(limits.bindTimeoutMs);
  await settled;
});
