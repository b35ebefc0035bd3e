import { cp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { isStoreError } from '@wherry/store/client';
import { afterEach, describe, expect, it } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { StoreProcesses } from '../../harness/store-processes.ts';

let store: StoreProcesses | undefined;
afterEach(async () => {
  await store?.close();
  store = undefined;
});

const all = [0, 1, 2];

/** Three members that hold one key. */
async function three(): Promise<StoreProcesses> {
  const made = await StoreProcesses.make(3);
  store = made;
  made.startAll();
  const client = await made.client();
  await afterStart(() => client.put({ key: 'a', value: '1' }));
  // Two are enough for that: the third may not have received anything yet.
  await Promise.all(all.map((index) => hasApplied(made, index, 2)));
  // Each member has published its name and addresses once all members have them; a last write follows those entries.
  for (const { clientUrl } of made.members) {
    expect(clientUrl).toContain('https');
  }
  return made;
}

/** Waits until the member has applied this revision or a later one. */
function hasApplied({ members }: StoreProcesses, index: number, revision: number): Promise<void> {
  return eventually(`member ${index} has revision ${revision}`, async () => {
    const metrics = await (await fetch(`${members[index].metricsUrl}/metrics`)).text();
    expect(Number(/^etcd_debugging_mvcc_current_revision (\d+)$/m.exec(metrics)?.[1])).toBeGreaterThanOrEqual(revision);
  });
}

const stopAll = (processes: StoreProcesses) => Promise.all(all.map((index) => processes.stop(index, 'SIGKILL')));

/**
 * Retries a request once right after a start. A follower that forwards a request before it is connected to the leader
 * loses it, and the client gets an error after 7 s.
 */
async function afterStart<T>(ask: () => Promise<T>): Promise<T> {
  try {
    return await ask();
  } catch (error) {
    if (isStoreError(error, 'timeout')) {
      return ask();
    }
    throw error;
  }
}

async function value(processes: StoreProcesses, key: string): Promise<string | undefined> {
  const client = await processes.client();
  return (await afterStart(() => client.range({ key }))).kvs[0]?.value.toString();
}

describe('members with changed addresses', () => {
  it('restart with all data when all have moved', async () => {
    const processes = await three();
    await stopAll(processes);
    await processes.move(...all);
    processes.startAll();
    expect(await value(processes, 'a')).toBe('1');
    const client = await processes.client();
    await afterStart(() => client.put({ key: 'b', value: '2' }));
    for (const index of all) {
      await processes.stop(index, 'SIGTERM');
    }
    await processes.move(...all);
    processes.startAll();
    expect(await value(processes, 'b')).toBe('2');
  });

  it('are found by a running member that was not reconfigured', async () => {
    const processes = await three();
    const stays = 2;
    await Promise.all([0, 1].map((index) => processes.stop(index, 'SIGKILL')));
    await processes.move(0, 1);
    processes.output = '';
    for (const index of [0, 1]) {
      processes.start(index);
    }
    expect(await value(processes, 'a')).toBe('1');
    // With one of the two moved members down, the quorum needs the member that was not reconfigured.
    await processes.stop(0, 'SIGKILL');
    const client = await processes.client();
    // As in etcd, a write that is forwarded to a dead leader is lost.
    await eventually('the two have a leader', () => client.put({ key: 'c', value: '3' }));
    expect(processes.pid(stays)).toBeGreaterThan(0);
    expect(await value(processes, 'c')).toBe('3');
  });
});

describe('a member refuses to start', () => {
  it("on another member's directory, or another cluster's", async () => {
    const processes = await three();
    await stopAll(processes);
    processes.output = '';
    processes.start(0, `--data-dir=${join(processes.folder, 'store-2')}`);
    expect(await processes.ended(0)).toBe(1);
    expect(processes.output).toMatch(
      /it belongs to member \\"store-2\\" of cluster \w+, but --name says \\"store-1\\"/,
    );
    processes.output = '';
    processes.start(1, '--initial-cluster-token=other');
    expect(await processes.ended(1)).toBe(1);
    expect(processes.output).toMatch(/made with the token \\"etcd-cluster\\", but --initial-cluster-token says/);
  });

  it('as a copy of a running member', async () => {
    const processes = await three();
    const [original] = processes.members;
    await processes.stop(0, 'SIGTERM');
    const copy = join(processes.folder, 'copy');
    await cp(join(processes.folder, 'store-1'), copy, { recursive: true });
    processes.start(0);
    await processes.client().then((client) => client.put({ key: 'd', value: '4' }));
    // The others must have heard from the original before they hear from its copy.
    await hasApplied(processes, 0, 3);
    const other = await StoreProcesses.make(1);
    try {
      const peerUrl = other.members[0]?.peerUrl;
      const others = processes.members.slice(1).map((member) => `${member.name}=${member.peerUrl}`);
      const pki = join(processes.folder, 'pki', 'etcd');
      other.start(
        0,
        `--data-dir=${copy}`,
        `--initial-advertise-peer-urls=${peerUrl}`,
        `--initial-cluster=${original?.name}=${peerUrl},${others.join()}`,
        ...['cert-file', 'peer-cert-file'].map((flag) => `--${flag}=${join(pki, 'peer.crt')}`),
        ...['key-file', 'peer-key-file'].map((flag) => `--${flag}=${join(pki, 'peer.key')}`),
        ...['trusted-ca-file', 'peer-trusted-ca-file'].map((flag) => `--${flag}=${join(pki, 'ca.crt')}`),
      );
      expect(await other.ended(0)).toBe(1);
      expect(other.output).toContain('two processes cannot be one member');
    } finally {
      await other.close();
    }
    expect(await value(processes, 'd')).toBe('4');
  });

  it('after losing its data', async () => {
    const processes = await three();
    // Gives the member time to publish its name to the others.
    await sleep(500);
    await processes.stop(2, 'SIGKILL');
    await rm(join(processes.folder, 'store-3'), { recursive: true });
    processes.output = '';
    processes.start(2);
    expect(await processes.ended(2)).toBe(1);
    expect(processes.output).toContain('has already been bootstrapped, but its data directory is empty');
  });
});

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
