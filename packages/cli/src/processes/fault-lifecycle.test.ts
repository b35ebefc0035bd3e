import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { endAllFaults } from '@wherry/clusters';
import { type ClusterLayout, type Context, clusterLayout, Locked } from '@wherry/clusters/home';
import { faultStepId, seededRandom, systemClock, writeTally } from '@wherry/daemon';
import { Progress } from '@wherry/kubectl';
import type { Cluster } from '@wherry/lab';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { keepFaults, withFaults } from '../faults/fault-lifecycle.ts';
import { down } from '../lifecycle/down.ts';
import {
  damagedFaults,
  faultsFolder,
  filesOfFault,
  readFaults,
  recordedFaults,
  removeFaultRecords,
  writeFault,
} from '../state/fault-records.ts';
import { processCluster } from './process-cluster.ts';

const owner = { name: 'a test', bound: false };
let home: string;
let layout: ClusterLayout;
let context: Context;
let cluster: Cluster;
let begun: number;
const kill = vi.fn<Cluster['kill']>();
const start = vi.fn<Cluster['start']>();

/** How many expiry processes were started. The fake expiry process only appends a line to a file. */
const expiryStarts = async () => (await readFile(join(home, 'expiryStarts'), 'utf8')).split('\n').length - 1;

beforeEach(async () => {
  home = await mkdtemp(join(tmpdir(), 'wherry-faults-'));
  layout = clusterLayout(home, 'broken');
  await mkdir(join(home, 'packages/cli/src'), { recursive: true });
  await writeFile(join(home, 'packages/cli/src/launch.ts'), 'echo kept >> "$WHERRY_HOME/expiryStarts"\n');
  const terminal = { interactive: false, out: () => undefined, err: () => undefined, status: () => undefined };
  const given: Partial<Context> = {
    root: home,
    home,
    environment: { DOCKER_HOST: `unix://${home}/no-engine` },
    terminal: terminal as unknown as Context['terminal'],
    clock: systemClock,
    random: seededRandom(1),
    signal: new AbortController().signal,
    pid: process.pid,
    node: '/bin/sh',
  };
  context = given as Context;
  begun = 0;
  for (const act of [kill, start]) {
    act.mockReset();
  }
  cluster = withFaults(context, () => ({
    ...layout,
    kill,
    start,
    daemons: async () => [],
    planFault: async ({ targets }) => ({ steps: targets.map((member) => ({ act: 'kill', member })) }),
  }));
});
afterEach(async () => {
  await vi.waitFor(async () => expect(await expiryStarts()).toBe(begun), 60_000);
  await rm(home, { recursive: true });
});

/** A fault that expires immediately. */
function begin(...targets: readonly string[]) {
  begun++;
  return cluster.faults.begin({ kind: 'kill', targets, forMs: 0 }, owner);
}
const started = () => start.mock.calls.flat();

test('a fault is not ended before all its steps are performed', async () => {
  let ended: Promise<void> | undefined;
  kill.mockImplementationOnce(async () => {
    ended = endAllFaults(cluster.faults, () => undefined);
    await systemClock.sleep(50);
    expect(started()).toEqual([]);
  });
  await begin('a', 'b');
  await ended;
  expect(started()).toEqual(['b', 'a']);
  expect(readFaults(cluster)).toEqual([]);
});

test('a fault with a failing step is undone, including that step', async () => {
  kill.mockResolvedValueOnce().mockRejectedValueOnce(new Error('half done'));
  await expect(begin('a', 'b', 'c')).rejects.toThrow('half done');
  expect(started()).toEqual(['b', 'a']);
  expect(readFaults(cluster)).toEqual([]);
});

test('when expiry processes and commands race, one ends the fault and none fails', async () => {
  const { id } = await begin('a');
  start.mockImplementation(() => systemClock.sleep(50));
  await Promise.all([1, 2, 3].flatMap(() => [keepFaults(context, cluster), cluster.faults.end(id)]));
  expect(started()).toEqual(['a']);
});

test('ending waits for a command that changes the cluster', async () => {
  const { id } = await begin('a');
  start.mockRejectedValueOnce(new Locked('wait'));
  await cluster.faults.end(id);
  expect(started()).toEqual(['a', 'a']);
});

test('ending starts nothing when the command that it waited for took the cluster down', async () => {
  const { id } = await begin('a');
  start.mockImplementationOnce(async () => {
    await removeFaultRecords(layout);
    throw new Locked('wait');
  });
  await cluster.faults.end(id);
  expect(started()).toEqual(['a']);
});

test('ending all faults continues past a failure, and retries one that depended on another', async () => {
  await begin('engine');
  await begin('kubelet');
  const { id } = await begin('hopeless');
  start.mockImplementation(async (member) => {
    if (member === 'hopeless' || !started().includes('engine')) {
      throw new Error('it does not start');
    }
  });
  await expect(endAllFaults(cluster.faults, () => undefined)).rejects.toThrow(
    `Cannot end fault ${id}: it does not start`,
  );
  expect(readFaults(cluster).map((fault) => fault.id)).toEqual([id]);
});

test('a stopped cluster has no faults, so its daemons are not restarted', async () => {
  await begin('a');
  await down(context, layout, false, new Progress(context.terminal, systemClock));
  expect(readFaults(layout)).toEqual([]);
});

/** A context after Ctrl-C, with an `nft` that only records its script. */
async function interruptedWithNft() {
  await writeFile(join(home, 'nft'), `#!/bin/sh\necho "$1" >> ${home}/scripts\n`, { mode: 0o755 });
  await writeFile(join(home, 'expiryStarts'), '');
  const loss = { fault: 'abc' };
  const request = { kind: 'partition', targets: ['a', 'b'], forMs: 1000 };
  const steps = [{ step: { act: 'lose', member: 'a', loss } }];
  await writeFault(layout, { id: 'abc', request, owner: 'a test', startedAt: 0, endsAt: 1000, steps });
  return { ...context, userId: 0, environment: { ...context.environment, PATH: home }, signal: AbortSignal.abort() };
}

test("a fault's nftables table is removed after Ctrl-C", async () => {
  const interrupted = await interruptedWithNft();
  await processCluster(interrupted, layout).faults.end('abc');
  expect(await readFile(join(home, 'scripts'), 'utf8')).toContain('delete table inet wherry-fault-abc');
});

test('stopping a cluster removes the nftables tables that a killed run left', async () => {
  const next = { ...(await interruptedWithNft()), signal: context.signal };
  await down(next, layout, false, new Progress(context.terminal, systemClock));
  expect(await readFile(join(home, 'scripts'), 'utf8')).toContain('delete table inet wherry-fault-abc');
});

test('a partition is injected into both ends at the same time, and removed from both at the same time', async () => {
  // It answers only when it has been called for both.
  let both = Promise.withResolvers();
  const seen = [];
  const refreshFaults = (member) => {
    seen.push([member, readFaults(cluster).map(({ isEnding }) => !isEnding)]);
    const { promise, resolve } = both;
    if (seen.length % 2 === 0) {
      both = Promise.withResolvers();
      resolve();
    }
    return promise;
  };
  const plan = async ({ targets }) => ({
    steps: targets.map((member) => ({ act: 'inject', member, fault: { kind: 'link' } })),
  });
  cluster = withFaults(context, () => ({ ...cluster, refreshFaults, planFault: plan }));
  const fault = await begin('a', 'b');
  writeTally(faultsFolder(cluster), faultStepId(fault.id, 1), { hits: 7, counted: 0 });
  await cluster.faults.end(fault.id);
  // Each daemon is told only after the record has changed.
  expect(seen).toEqual([
    ['a', [true]],
    ['b', [true]],
    ['b', [false]],
    ['a', [false]],
  ]);
  expect(recordedFaults(cluster)).toMatchObject([{ id: fault.id }]);
  expect(await cluster.faults.hitsOf(fault)).toBe(7);
});

test('of two faults that keep the same daemon down, the later end starts it', async () => {
  const request = { kind: 'kill', targets: ['a'], forMs: 600_000 };
  begun += 2;
  const first = await cluster.faults.begin(request, owner);
  const second = await cluster.faults.begin(request, owner);
  await cluster.faults.end(first.id);
  expect(started()).toEqual([]);
  await cluster.faults.end(second.id);
  expect(started()).toEqual(['a']);
});

const losses = {
  'its record is damaged': (id) => writeFile(join(faultsFolder(cluster), `${id}.json`), '{"id'),
  'its record is deleted': (id) => rm(join(faultsFolder(cluster), `${id}.json`)),
  'the folder of the records is deleted': () => rm(faultsFolder(cluster), { recursive: true }),
};

test.each(Object.keys(losses))('a fault is listed until its expiry process has undone it, if %s', async (loss) => {
  begun++;
  const { id } = await cluster.faults.begin({ kind: 'kill', targets: ['a'], forMs: 600_000 }, owner);
  await losses[loss](id);
  expect(readFaults(cluster)).toMatchObject([{ id }]);
  await keepFaults(context, cluster);
  expect(started()).toEqual(['a']);
  expect([...readFaults(cluster), ...damagedFaults(cluster)]).toEqual([]);
});

test('a fault that nothing tells how to undo stays listed', async () => {
  const { id } = await begin('a');
  for (const file of filesOfFault(cluster, id)) {
    await writeFile(file, '');
  }
  await expect(cluster.faults.end(id)).rejects.toThrow('its record and the copy of it are damaged');
  expect(damagedFaults(cluster)).toEqual([id]);
});
