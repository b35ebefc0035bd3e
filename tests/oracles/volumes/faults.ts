// One round of the matrix. All scenarios run side by side, each with its own driver, so that they share the restart.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Server } from '@grpc/grpc-js';
import { isPodTerminal, type Node, type Pod, resources, type VolumeAttachment } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Cluster } from '../../harness/cluster.ts';
import { type Failure, FaultyDriver } from '../../harness/csi/faulty-driver.ts';
import { eventually } from '../../harness/eventually.ts';
import { deleteLeaderLease } from '../../harness/long-timers.ts';
import { createClaim, createPod, growDisk, inDefault, patiently } from './objects.ts';

interface Scenario {
  readonly title: string;
  readonly call: string;
  readonly failure: Failure;
  /** Whether a pod wants the disk when the fault ends: the first during a set-up, and a successor during a tear-down. */
  readonly isWanted: boolean;
}

interface Run extends Scenario {
  /** Of its volume, claim and first pod. */
  readonly name: string;
  readonly driver: FaultyDriver;
}

interface Seen {
  readonly node: Node;
  readonly first: Pod | undefined;
  readonly second: Pod | undefined;
  readonly attachment: VolumeAttachment | undefined;
}

const NODE = 'node-1';
/** Time for a wrong step to happen. It is longer than the period of the node's status. */
const WATCH_MS = 15_000;
const setUpCalls = [
  'NodeGetInfo',
  'NodeGetCapabilities',
  'ControllerPublishVolume',
  'NodeStageVolume',
  'NodePublishVolume',
  'NodeExpandVolume',
];
const tearDownCalls = ['NodeUnpublishVolume', 'NodeUnstageVolume', 'ControllerUnpublishVolume'];

const scenarios: readonly Scenario[] = [...setUpCalls, ...tearDownCalls].flatMap((call) => {
  const tellsFinalErrors = call === 'NodeStageVolume' || call === 'NodePublishVolume';
  const failures: readonly Failure[] = tellsFinalErrors ? ['fails', 'aborts', 'hangs'] : ['fails', 'hangs'];
  // The official kubelet uses a driver during NodeGetInfo, so chance decides how far a pod gets before its deletion.
  const fates = call === 'NodeGetInfo' ? [true] : [true, false];
  return failures.flatMap((failure) =>
    fates.map((isWanted) => ({
      title: `${call} ${failure}, ${isWanted ? 'wanted' : 'unwanted'}`,
      call,
      failure,
      isWanted,
    })),
  );
});

const isTearDown = ({ call }: Scenario): boolean => tearDownCalls.includes(call);
const runs = (pod: Pod | undefined): boolean => pod?.status?.phase === 'Running';

/**
 * @returns each scenario's driver, by title
 * @throws if a pod does not get its disk, or a disk stays attached
 */
export async function playFaults(
  cluster: Cluster,
  client: ApiClient,
  restarts: boolean,
): Promise<ReadonlyMap<string, FaultyDriver>> {
  const all = scenarios.map((scenario, index): Run => {
    const name = `${restarts ? 'r' : 's'}${index}`;
    return {
      ...scenario,
      name,
      driver: new FaultyDriver(client, `${name}.wherry.test`, scenario.call, scenario.failure),
    };
  });
  await using running = new AsyncDisposableStack();
  running.defer(startAttacher(client, all));
  const servers = new Map<Run, Server>();
  const listen = async (run: Run) => {
    servers.get(run)?.forceShutdown();
    servers.set(run, await run.driver.listen(cluster.path('data', NODE), NODE));
  };
  running.defer(() => {
    for (const server of servers.values()) {
      server.forceShutdown();
    }
  });
  for (const run of all) {
    await listen(run);
  }
  const remove = (name: string) => client.delete(resources.pods, name, inDefault);
  const untilAll = (what: string, holds: (run: Run, seen: Seen) => boolean) =>
    eventually(what, () => check(client, all, holds), patiently);

  await Promise.all(all.map(({ name, driver }) => createClaim(client, name, driver.name)));
  for (const { name, call } of all) {
    if (call === 'NodeExpandVolume') {
      await growDisk(client, name);
    }
    await createPod(client, name, NODE, name);
  }
  await untilAll('the pods without a faulty set-up run', (run, { first }) => !isTearDown(run) || runs(first));
  for (const { name } of all.filter(isTearDown)) {
    await remove(name);
  }
  await untilAll('each fault has hit, and the API shows that', showsFault);

  const restarted = restarts ? [`kubelet-${NODE}`, 'controller-manager-1'] : [];
  for (const daemon of restarted) {
    await cluster.wherryOk(['daemon', 'kill', daemon]);
  }
  for (const run of all) {
    if (isTearDown(run) && run.isWanted) {
      await createPod(client, `${run.name}-next`, NODE, run.name);
    }
    if (!isTearDown(run) && !run.isWanted) {
      await remove(run.name);
    }
  }
  if (restarts) {
    await deleteLeaderLease(cluster, 'controller-manager');
  }
  for (const daemon of restarted) {
    await cluster.wherryOk(['daemon', 'start', daemon]);
  }
  await untilAll(
    'deleted pods end despite the faults',
    (run, { first }) => run.isWanted || first === undefined || isPodTerminal(first),
  );
  await sleep(WATCH_MS);

  for (const { driver } of all) {
    driver.heal();
  }
  // A registrar that was refused exits and is restarted. The official kubelet waits for its new socket.
  for (const run of all.filter(({ call }) => call === 'NodeGetInfo')) {
    await listen(run);
  }
  await untilAll(
    'each pod has its disk',
    (run, { first, second }) => !run.isWanted || (runs(second ?? first) && run.driver.targets.size === 1),
  );
  for (const run of all.filter(({ isWanted }) => isWanted)) {
    await remove(isTearDown(run) ? `${run.name}-next` : run.name);
  }
  await untilAll('each disk is released', ({ driver }, { node, first, second, attachment }) => {
    const { isInUse, isListed } = driver.statusOn(node);
    return !isInUse && !isListed && (first ?? second ?? attachment) === undefined;
  });
  return new Map(all.map(({ title, driver }) => [title, driver]));
}

function showsFault(run: Run, { node, first }: Seen): boolean {
  const { call, driver } = run;
  const { isInUse, isListed } = driver.statusOn(node);
  if (!driver.hasHit || isInUse !== (call !== 'ControllerUnpublishVolume') || isListed !== call.startsWith('Node')) {
    return false;
  }
  if (!isTearDown(run)) {
    return call === 'NodeGetInfo' || first?.status?.phase === 'Pending';
  }
  return call === 'NodeUnpublishVolume' ? first !== undefined : first === undefined;
}

async function check(client: ApiClient, all: readonly Run[], holds: (run: Run, seen: Seen) => boolean): Promise<void> {
  const node = await client.get(resources.nodes, NODE);
  const pods = new Map((await client.list(resources.pods, inDefault)).items.map((pod) => [pod.metadata.name, pod]));
  const attachments = (await client.list(resources.volumeattachments)).items;
  const failing = all.filter((run) => {
    const attachment = attachments.find(({ spec }) => spec.attacher === run.driver.name);
    return !holds(run, { node, first: pods.get(run.name), second: pods.get(`${run.name}-next`), attachment });
  });
  if (failing.length > 0) {
    throw new Error(failing.map(({ name, title }) => `${name} (${title})`).join('; '));
  }
}

/** @returns what stops it, and throws if it has failed */
function startAttacher(client: ApiClient, all: readonly Run[]): () => Promise<void> {
  let isStopped = false;
  const follow = async () => {
    while (!isStopped) {
      for (const attachment of (await client.list(resources.volumeattachments)).items) {
        await all.find(({ driver }) => driver.name === attachment.spec.attacher)?.driver.reconcile(attachment);
      }
      await sleep(1_000);
    }
  };
  const following = follow();
  return () => {
    isStopped = true;
    return following;
  };
}
