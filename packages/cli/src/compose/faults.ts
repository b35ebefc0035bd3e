// Plans the faults of a Compose project, and makes those that need more than a signal: limits, and faults on pods.

import { quoted } from '@wherry/clusters/home';
import { faultStepId, writeTally } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import {
  type Cluster,
  type FaultRecord,
  type FaultRequest,
  isLimitStep,
  type LimitStep,
  type Member,
  planInCompose,
  rejectSecondLimit,
  stepsOf,
  targetedPod,
} from '@wherry/lab';
import { asUserError } from '../context/user-error.ts';
import { type PodCgroups, type PodRequest, planOnPod } from '../faults/pod-faults.ts';
import { withLeadersFor } from '../faults/roles.ts';
import { faultsFolder, readFaults } from '../state/fault-records.ts';
import { hasHooks, ipAddressesOf, type Project, type Service } from './project.ts';

const MICROS_PER_PERCENT = 1_000;
const PERIOD_MICROS = 100_000;
const UNLIMITED = -1;

interface ClusterPart {
  readonly folder: string;
  readonly kubeconfig: string;
  members(): Promise<readonly Member[]>;
  leads(member: string): Promise<boolean>;
}

type Faults = Required<Pick<Cluster, 'planFault' | 'limit' | 'endLimit' | 'breakPod' | 'restorePod'>>;

export function composeFaults(project: Project, cluster: ClusterPart): Faults {
  const engineBytes = async (): Promise<number> => (await project.docker.info()).MemTotal;
  const askWorker = (worker: Service, request: PodRequest) =>
    project.succeed(worker, `wherry fault on-pod ${quoted(JSON.stringify(request))}`);
  /** A worker that does not have the pod does nothing. */
  async function askWorkers(request: PodRequest): Promise<void> {
    const workers = (await project.services()).filter(({ role, state }) => role === 'worker' && state === 'running');
    await Promise.all(workers.map((worker) => askWorker(worker, request)));
  }
  async function inspectPod(uid: string, percent: number, node: string): Promise<PodCgroups> {
    const worker = await project.serviceOf(node);
    if (worker?.state !== 'running') {
      return { isRunning: false, quotas: [] };
    }
    return JSON.parse(await askWorker(worker, { kind: 'inspect', uid, percent }));
  }
  /** Docker limits whole containers, and the end of the fault would lift a limit of the user's. */
  async function requireLimitable({ member, resource }: LimitStep): Promise<void> {
    const service = await project.serviceOf(member);
    if (service === undefined || service.role === 'worker') {
      throw new Failure(`Cannot limit ${member}: it shares its container with the engine and the pods of its node`);
    }
    const { Memory = 0, NanoCpus = 0, CpuQuota = 0 } = service.info.HostConfig;
    if (resource === 'cpu' ? NanoCpus > 0 || CpuQuota > 0 : Memory > 0 && Memory < (await engineBytes())) {
      throw new Failure(`Cannot limit ${member}: its container has a limit of that kind already`);
    }
  }

  return {
    async planFault(given, id) {
      const services = await project.services();
      if (services.length === 0) {
        throw new Failure(
          `Compose project "${project.name}" has no containers of wherry: name yours with --compose=PROJECT`,
        );
      }
      const pod = targetedPod(given);
      if (pod !== undefined) {
        return { steps: [await planOnPod(cluster, given, pod, id, inspectPod)], members: [] };
      }
      const request = withWorkers(given, services);
      const members = (await withLeadersFor(request.targets, await cluster.members(), cluster.leads)).map((member) => {
        const service = services.find(({ name }) => name === (member.node ?? member.name));
        return {
          ...member,
          unbreakablePeers: unbreakablePeers(member),
          ipAddresses: service ? ipAddressesOf(service) : [],
        };
      });
      const steps = asUserError(() => planInCompose(request, members, id, services.some(hasHooks)));
      asUserError(() => rejectSecondLimit(steps, stepsOf(readFaults(cluster))));
      for (const step of steps.filter(isLimitStep)) {
        await requireLimitable(step);
      }
      return { steps, members };
    },
    async limit({ member, resource, amount }) {
      const service = await project.serviceOf(member);
      if (service === undefined) {
        return;
      }
      const container = project.containerOf(service);
      if (resource === 'cpu') {
        await container.update({ CpuPeriod: PERIOD_MICROS, CpuQuota: Math.round(amount * MICROS_PER_PERCENT) });
        return;
      }
      const [daemon] = await project.daemonsIn(service);
      if ((daemon?.memoryBytes ?? 0) > amount) {
        // With cgroup v1 the kernel refuses a limit below what is in use, where version 2 kills the process.
        const gone = `while [ "$pid" != 0 ] && [ -e /proc/$pid ]; do sleep 0.02; done`;
        await project.succeed(service, `: >"$state/${member}.oom"\nsignal ${member} KILL\n${gone}`);
      }
      await container.update({ Memory: Math.round(amount), MemorySwap: Math.round(amount) });
    },
    async endLimit({ member, resource }) {
      const service = await project.serviceOf(member);
      // The engine cannot remove a memory limit, only raise it. It does not pass on -1 for swap, which must rise too.
      const allBytes = await engineBytes();
      const none = resource === 'cpu' ? { CpuQuota: UNLIMITED } : { Memory: allBytes, MemorySwap: 2 * allBytes };
      await (service && project.containerOf(service).update(none));
    },
    breakPod: (step, forMs) => askWorkers({ kind: 'break', step, forMs }),
    restorePod: (step) => askWorkers({ kind: 'restore', step }),
  };
}

/** The target `worker` stands for all nodes. */
function withWorkers(request: FaultRequest, services: readonly Service[]): FaultRequest {
  const workers = services.filter(({ role }) => role === 'worker').map(({ name }) => name);
  const expand = (name: string) => (name === 'worker' && workers.length > 0 ? workers : name);
  return { ...request, targets: request.targets.map((target) => target.split(',').flatMap(expand).join()) };
}

/** Daemons apply link faults only as clients of the store, the API or Docker. */
function unbreakablePeers({ kind }: Member): readonly string[] {
  if (kind === 'balancer') {
    return ['apiserver'];
  }
  return kind === 'kubelet' ? [] : ['kubelet', 'hollow-nodes', 'metrics-server'];
}

/** Copies what the daemons have counted of a fault to the cluster's record. A stopped container has lost its counts. */
export async function fetchHits(project: Project, cluster: Pick<Cluster, 'folder'>, fault: FaultRecord): Promise<void> {
  const services = await project.services();
  for (const [index, { step }] of fault.steps.entries()) {
    const service = services.find(
      ({ daemons }) => step.act === 'inject' && daemons.some(({ name }) => name === step.member),
    );
    if (service?.state !== 'running') {
      continue;
    }
    const id = faultStepId(fault.id, index);
    const { output } = await project.run(service, `cat "$state/faults/hits/${id}"`);
    const [, hits, counted] = /^(\d+) (\d+)/.exec(output) ?? [];
    if (hits !== undefined) {
      writeTally(faultsFolder(cluster), id, { hits: Number(hits), counted: Number(counted) });
    }
  }
}
