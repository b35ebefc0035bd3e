// The same faulty CSI drivers on two clusters: one with the official kubelet and controller-manager, and one with Wherry's.
import { rmSync } from 'node:fs';
import { resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { officialFolder } from '../../../scripts/measure/programs.ts';
import { clientOf } from '../../harness/acknowledged-writer.ts';
import { Cluster } from '../../harness/cluster.ts';
import type { FaultyDriver } from '../../harness/csi/faulty-driver.ts';
import { eventually, holds } from '../../harness/eventually.ts';
import { leaveOut } from '../../harness/left-out.ts';
import { longTimers } from '../../harness/long-timers.ts';
import { playFaults } from './faults.ts';
import { createClaim, createPod, inDefault, patiently } from './objects.ts';

const folder = await officialFolder().catch((error: Error) => leaveOut(`no official programs: ${error.message}`));
const flags = ['--runtime=containerd', '--timeout=4m', ...longTimers];
const sides = {
  official: new Cluster({
    name: 'csi-a',
    nodes: 1,
    port: 17_871,
    flags: [...flags, '--official=kubelet,controller-manager'],
    environment: { WHERRY_OFFICIAL_DIR: folder },
  }),
  wherry: new Cluster({ name: 'csi-b', nodes: 1, port: 17_873, flags }),
};

/** The official kubelet finds volumes only in its pods' folders, so a restart makes it forget one that is only staged. */
const forgottenUpstream = [
  'NodeStageVolume aborts',
  'NodeStageVolume hangs',
  'NodePublishVolume fails',
  'NodeUnstageVolume fails',
  'NodeUnstageVolume hangs',
];

type Drivers = ReadonlyMap<string, FaultyDriver>;
const violationsOf = (drivers: Drivers) =>
  [...drivers].flatMap(([title, { violations }]) => [...violations].map((what) => `${title}: ${what}`));
const callsOf = (drivers: Drivers) => [...drivers].map(([title, { calls }]) => `${title}: ${[...calls].join(' ')}`);

async function playOnBoth(restarts: boolean): Promise<readonly Drivers[]> {
  const outcomes = await Promise.allSettled(
    Object.values(sides).map((cluster) => cluster.withClient((client) => playFaults(cluster, client, restarts))),
  );
  const [official, wherry] = outcomes.map((outcome) =>
    outcome.status === 'rejected' ? String(outcome.reason) : undefined,
  );
  expect({ official, wherry }).toEqual({});
  return outcomes.map(({ value }) => value);
}

describe.skipIf(folder === undefined)('CSI volumes', () => {
  beforeAll(async () => {
    for (const cluster of Object.values(sides)) {
      await cluster.up();
    }
  });
  afterAll(() =>
    Promise.all(
      Object.values(sides).map(async (cluster) => {
        await cluster.down();
        rmSync(cluster.home, { recursive: true, force: true });
      }),
    ),
  );

  it('get the same calls when each of them fails or hangs', async () => {
    const [official, wherry] = await playOnBoth(false);
    expect.soft(violationsOf(wherry)).toEqual([]);
    expect.soft(violationsOf(official)).toEqual([]);
    expect(callsOf(wherry)).toEqual(callsOf(official));
  });

  it('survive a restart of the kubelet and the manager during each fault', async () => {
    const [official, wherry] = await playOnBoth(true);
    expect.soft(violationsOf(wherry)).toEqual([]);
    const known = forgottenUpstream.map((fault) => `${fault}, unwanted: detached while staged`);
    expect.soft(violationsOf(official).filter((violation) => !known.includes(violation))).toEqual([]);
    expect(violationsOf(official)).toContain('NodeUnstageVolume fails, unwanted: detached while staged');
  });

  describe.each(Object.entries(sides))('on nodes without a kubelet, %s', (_, cluster) => {
    let client: ApiClient;
    beforeAll(async () => {
      client = clientOf(cluster.kubeconfig);
      const annotations = { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' };
      for (const name of ['a', 'b']) {
        await client.create(resources.nodes, { metadata: { name, annotations } });
      }
    });
    afterAll(() => client.close());

    const attachmentsOf = async (driver: string) =>
      (await client.list(resources.volumeattachments)).items.filter(({ spec }) => spec.attacher === driver);

    async function expectAttachments(driver: string, expected: readonly string[]): Promise<void> {
      const compare = async () => {
        // The official manager takes a new attachment for mounted until its Node changes.
        await client.patch(resources.nodes, 'a', { metadata: { annotations: { heartbeat: String(Date.now()) } } });
        const seen = (await attachmentsOf(driver)).map(
          ({ metadata, spec }) => `${metadata.deletionTimestamp ? 'detach' : 'attach'} ${spec.nodeName}`,
        );
        expect(seen.sort()).toEqual(expected);
      };
      await eventually(expected.join(), compare, patiently);
      await holds(compare, 3_000);
    }

    async function answer(driver: string, status: object): Promise<void> {
      const [{ metadata }] = await attachmentsOf(driver);
      await client.patch(resources.volumeattachments, metadata.name, {
        metadata: { finalizers: ['wherry.test/attacher'] },
      });
      await client.patch(resources.volumeattachments, metadata.name, { status }, { subresource: 'status' });
    }

    async function begin(name: string): Promise<void> {
      await createClaim(client, name, name);
      await createPod(client, name, 'a', name);
      await expectAttachments(name, ['attach a']);
      await answer(name, { attached: true });
    }

    it('a disk with two PersistentVolumes moves when its pod is deleted and its detachment has failed', async () => {
      await begin('twin');
      await createClaim(client, 'twin-2', 'twin');
      await createPod(client, 'twin-2', 'b', 'twin-2');
      await expectAttachments('twin', ['attach a']);
      await client.delete(resources.pods, 'twin', inDefault);
      await expectAttachments('twin', ['detach a']);
      await answer('twin', { detachError: { message: 'busy' } });
      await expectAttachments('twin', ['attach b', 'detach a']);
    });

    it('a disk whose PersistentVolume is deleted stays until its pod is gone', async () => {
      await begin('lost');
      await client.delete(resources.persistentvolumes, 'lost');
      await client.patch(resources.persistentvolumes, 'lost', { metadata: { finalizers: null } });
      await expectAttachments('lost', ['attach a']);
      await client.delete(resources.pods, 'lost', { ...inDefault, gracePeriodSeconds: 0 });
      await expectAttachments('lost', ['detach a']);
    });
  });
});
