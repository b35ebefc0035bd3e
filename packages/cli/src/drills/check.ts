// Judges a cluster by what it does, and never by how it was repaired.
import { resources } from '@wherry/api';
import { type ApiClient, withTimeout } from '@wherry/client';
import { randomSuffix } from '@wherry/daemon';
import { describeError, Failure } from '@wherry/kubectl/failure';
import type { Drill } from '@wherry/lab';
import { problemsOf } from '../kubeadm/observe.ts';
import { notReadyReason, withAdminClient } from '../lifecycle/wait.ts';
import type { MachineCluster } from '../machines/machine-cluster.ts';
import { observeMachine } from '../machines/observe.ts';
import { ATTEMPT_MS_MAX, lastingProblem, MachinesFailure, runScript, verifyEach } from './scripts.ts';
import { type Fingerprints, readFingerprints, requestJob, SHOP, SHOP_REPLICAS } from './shop.ts';

export interface Remaining {
  readonly symptom: string;
  /** The machines on which the symptom was found, if several were asked. */
  readonly machines: readonly string[];
  /** The detail may reveal the cause of the symptom. */
  readonly detail: string;
}

interface Condition {
  readonly symptom: string;
  /** A script that runs on one machine may only ask the API there, so that machine is not named. */
  readonly hidesMachine?: boolean;
  /** Throws unless the condition holds. */
  readonly verify: () => Promise<unknown>;
}

/** Uses a new connection, since the balancer may have led the last one to a server that is broken. */
export function withApi<T>(
  { context, layout }: MachineCluster,
  work: (client: ApiClient, signal: AbortSignal) => Promise<T>,
): Promise<T> {
  return withTimeout(context.clock, ATTEMPT_MS_MAX, (timeout) =>
    withAdminClient(layout, (client) => work(client, AbortSignal.any([timeout, context.signal]))),
  );
}

/**
 * Checks the drill's own conditions, the shop's data, and then the whole cluster.
 * @param waitMs how long each condition may take to become true
 */
export async function checkRepair(
  cluster: MachineCluster,
  drill: Drill,
  objects: Fingerprints,
  waitMs: number,
): Promise<Remaining | undefined> {
  const conditions: readonly Condition[] = [
    ...drill.check.map((check) => ({
      symptom: check.symptom,
      hidesMachine: check.at.length === 1,
      verify: () => runScript(cluster, check),
    })),
    {
      symptom: 'The API does not answer the kubeconfig that you got at the start.',
      verify: () => withApi(cluster, readFingerprints),
    },
    {
      symptom: "The shop's ConfigMaps or Secrets are lost or changed. New ones with the same names do not count.",
      verify: () => verifyObjects(cluster, objects),
    },
  ];
  return (await firstRemaining(cluster, conditions, waitMs)) ?? checkHealth(cluster, waitMs);
}

/** What holds before every fault, and after every repair. */
export async function checkHealth(cluster: MachineCluster, waitMs: number): Promise<Remaining | undefined> {
  const jobs = new Map<string, string>();
  const conditions: readonly Condition[] = [
    { symptom: 'A part of the cluster does not run, or is not healthy.', verify: () => verifyPrograms(cluster) },
    { symptom: "etcd's voting members are not exactly the control planes.", verify: () => verifyMembers(cluster) },
    { symptom: 'A node is missing, not Ready or cordoned.', verify: () => verifyNodes(cluster) },
    { symptom: 'Not every node starts a new pod that reaches the shop.', verify: () => verifyRequests(cluster, jobs) },
    { symptom: 'The shop lacks some of its pods.', verify: () => verifyShop(cluster) },
  ];
  const remaining = await firstRemaining(cluster, conditions, waitMs);
  for (const name of jobs.values()) {
    await withApi(cluster, (client, signal) =>
      client.delete(resources.jobs, name, { namespace: SHOP, propagationPolicy: 'Background', signal }),
    ).catch((error: unknown) =>
      cluster.context.terminal.err(`Warning: cannot delete the Job ${name}: ${describeError(error)}`),
    );
  }
  return remaining;
}

async function firstRemaining(
  { context }: MachineCluster,
  conditions: readonly Condition[],
  waitMs: number,
): Promise<Remaining | undefined> {
  for (const { symptom, hidesMachine, verify } of conditions) {
    let machines: readonly string[] = [];
    const detail = await lastingProblem(context, waitMs, () =>
      verify().catch((error: unknown) => {
        machines = error instanceof MachinesFailure && !hidesMachine ? error.machines : [];
        throw error;
      }),
    );
    if (detail !== undefined) {
      return { symptom, machines, detail };
    }
  }
  return undefined;
}

async function verifyObjects(cluster: MachineCluster, before: Fingerprints): Promise<void> {
  const now = await withApi(cluster, readFingerprints);
  const lost = Object.keys(before).filter((name) => now[name] !== before[name]);
  if (lost.length > 0) {
    throw new Failure(`Not as before the fault: ${lost.join(', ')}`);
  }
}

const machineNames = ({ machines }: MachineCluster): readonly string[] => machines.map(({ name }) => name);

export function verifyPrograms(cluster: MachineCluster): Promise<void> {
  return verifyEach(machineNames(cluster), async (name) => {
    const problems = problemsOf(await observeMachine(cluster, cluster.machine(name)));
    return problems.length === 0 ? undefined : problems.join('; ');
  });
}

/** Each member is asked, since three clusters of one member each look healthy too. */
function verifyMembers(cluster: MachineCluster): Promise<void> {
  const at = cluster.controlPlanes.map(({ name }) => name);
  const run = `etcdctl member list -w json | jq -e '.members | length == ${at.length} and all(.name and (.isLearner | not))'`;
  return runScript(cluster, { run, at });
}

function verifyNodes(cluster: MachineCluster): Promise<void> {
  return withApi(cluster, (client, signal) =>
    verifyEach(machineNames(cluster), async (name) => {
      const node = await client.get(resources.nodes, name, { signal });
      const reason = node.spec?.unschedulable ? 'it is cordoned' : notReadyReason(node);
      return reason === undefined ? undefined : `${name}: ${reason}`;
    }),
  );
}

/** @param jobs the name of each node's Job, to which this adds those that it creates */
function verifyRequests(cluster: MachineCluster, jobs: Map<string, string>): Promise<void> {
  return withApi(cluster, async (client, signal) => {
    const scope = { namespace: SHOP, signal };
    for (const { name: node } of cluster.machines.filter(({ name }) => !jobs.has(name))) {
      const name = `check-${randomSuffix(cluster.context.random)}`;
      await client.create(resources.jobs, requestJob(name, node), scope);
      jobs.set(node, name);
    }
    await verifyEach([...jobs.keys()], async (node) => {
      const { items } = await client.list(resources.pods, { ...scope, labelSelector: `job-name=${jobs.get(node)}` });
      const phases = items.map(({ status }) => status?.phase);
      if (phases.includes('Succeeded')) {
        return undefined;
      }
      return `The pod that asks the Service web from ${node} is still ${phases[0] ?? 'not created'}`;
    });
  });
}

function verifyShop(cluster: MachineCluster): Promise<void> {
  return withApi(cluster, async (client, signal) => {
    const { spec, status } = await client.get(resources.deployments, 'web', { namespace: SHOP, signal });
    const wanted = Math.max(SHOP_REPLICAS, spec?.replicas ?? 0);
    const ready = status?.readyReplicas ?? 0;
    if (ready < wanted) {
      throw new Failure(`The Deployment web has ${ready} of ${wanted} ready pods`);
    }
  });
}
