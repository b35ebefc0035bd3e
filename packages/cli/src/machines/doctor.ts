import { existsSync } from 'node:fs';
import type { ApiClient } from '@wherry/client';
import { waitLimitMs } from '@wherry/clusters/home';
import { describeError } from '@wherry/kubectl/failure';
import { type Check, fail, ok, skip, warn } from '../checks/check.ts';
import { checkKernel, checkLoopback, checkMachinesInotify } from '../checks/machine-checks.ts';
import { checkRanges } from '../checks/range-clashes.ts';
import { hostPorts } from '../container/record.ts';
import { probeEngine } from '../engine/docker.ts';
import { describeEndpoint } from '../engine/endpoint.ts';
import { acceptsAnyClient } from '../engine/loopback-ports.ts';
import { productOf } from '../engine/products.ts';
import { type MachineStatus, problemsOf } from '../kubeadm/observe.ts';
import { withAdminClient } from '../lifecycle/wait.ts';
import { readOuterRanges } from '../nodes/taken-ranges.ts';
import {
  type Cures,
  checkNodes,
  checkService,
  isUnanswered,
  NO_API,
  notChecked,
  summarize,
} from '../operations/cluster-checks.ts';
import { checkFaults, checkPorts } from '../operations/doctor.ts';
import { checkAddons, checkPolicies, readWorkloads } from './addons.ts';
import { PROGRAMS } from './installer/paths.ts';
import type { Machine } from './machine.ts';
import type { MachineCluster } from './machine-cluster.ts';
import { observeMachine } from './observe.ts';

const REQUEST_MS_MAX = 10_000;

/** The checks of `wherry doctor` for machines. Their cures name the tools that one has on any cluster of kubeadm. */
export async function checkMachines(cluster: MachineCluster): Promise<readonly Check[]> {
  const { context, layout, record } = cluster;
  const engine = await probeEngine(record.engine, context.signal);
  const place = describeEndpoint(record.engine);
  if (engine.kind === 'denied') {
    return [fail('engine', `you may not use ${place}`, 'join the group docker')];
  }
  if (engine.kind === 'absent') {
    return [fail('engine', `${place} does not answer: ${engine.why}`, 'start it')];
  }

  const { info } = engine;
  const machines = await Promise.all(cluster.machines.map((machine) => observeMachine(cluster, machine)));
  const isUp = machines.some(({ state }) => state === 'running' || state === 'paused');
  const running = machines.find(({ state, problem }) => state === 'running' && problem === undefined);
  const clash = checkRanges(layout, [{ cidr: record.subnet.cidr, whose: "nodes'" }], await readOuterRanges(context));
  const ports = await checkPorts(layout, hostPorts(record), isUp);
  const host = [
    ok('engine', `${productOf(info)} ${info.ServerVersion} at ${place}`),
    checkKernel(info.KernelVersion),
    ok('cgroups', `v${info.CgroupVersion}`),
    ...(running === undefined ? [] : [await checkInotifyOn(cluster.machine(running.name))]),
    checkLoopback(ports, info, isUp && (await acceptsAnyClient(cluster.balancer.container)), layout),
    ...(clash === undefined ? [] : [clash]),
  ];
  if (!isUp) {
    return [...host, warn('cluster', `"${layout.name}" is down`, `${cluster.quote('up')} resumes it`)];
  }
  const faults = await checkFaults(context, layout);
  const own = [checkStates(cluster, machines), checkPrograms(cluster, machines)];
  return [...host, ...own, ...(await checkThroughApi(cluster)), ...faults];
}

const limitedSignal = ({ context }: MachineCluster, defaultMs: number): AbortSignal =>
  AbortSignal.any([context.signal, AbortSignal.timeout(waitLimitMs(context, defaultMs))]);

const INOTIFY_PROBE = `
cat /proc/sys/fs/inotify/max_user_instances
${PROGRAMS}/node --eval "fs.watch('/').close()"`;

/** The limit is that of the engine's kernel, and counts for each user, so it is tried on a machine. */
export async function checkInotifyOn(machine: Machine): Promise<Check> {
  const { stdout, stderr } = await machine.exec(['sh', '-c', INOTIFY_PROBE]);
  if (stdout === '') {
    return skip('inotify', `${machine.name} cannot be asked`);
  }
  const problem = (['EMFILE', 'ENOSPC'] as const).find((code) => stderr.includes(code));
  return checkMachinesInotify(problem, Number(stdout));
}

function checkStates(cluster: MachineCluster, machines: readonly MachineStatus[]): Check {
  const absent = machines.filter(({ state }) => state !== 'running');
  if (absent.length > 0) {
    return fail('machines', summarize(absent.flatMap(problemsOf)), `run ${cluster.quote('node start NODE')}`);
  }
  const bare = machines.filter((machine) => machine.bare).map(({ name }) => name);
  if (bare.length === 0) {
    return ok('machines', machines.length === 1 ? 'the only one runs' : `all ${machines.length} run`);
  }
  const cure = cluster.record.bare ? 'run "kubeadm init" or "kubeadm join" there' : `run ${cluster.quote('up')}`;
  return warn('machines', `kubeadm has not run on ${bare.join(', ')}`, cure);
}

function checkPrograms(cluster: MachineCluster, machines: readonly MachineStatus[]): Check {
  const running = machines.filter(({ state }) => state === 'running');
  const broken = running.find((machine) => problemsOf(machine).length > 0);
  if (broken === undefined) {
    return ok('daemons', `all ${running.flatMap(({ programs }) => programs).length} are healthy`);
  }
  const cure = `in ${cluster.quote(`node shell ${broken.name}`)}, read "journalctl -u kubelet" and /var/log/pods`;
  return fail('daemons', summarize(running.flatMap(problemsOf)), cure);
}

async function checkThroughApi(cluster: MachineCluster): Promise<readonly Check[]> {
  const { context, layout } = cluster;
  if (!existsSync(layout.kubeconfig)) {
    return [skip('nodes', `this host has no kubeconfig: after "kubeadm init", ${cluster.quote('up')} fetches it`)];
  }
  const cures: Cures = {
    cluster: layout,
    api: `read the logs of kube-apiserver and etcd in /var/log/pods. After a change of the CA, ${cluster.quote('up')} fetches the kubeconfig again`,
    node: `in ${cluster.quote('node shell NODE')}, read "journalctl -u kubelet"`,
    service: () => 'read the logs of the pods of kube-proxy and CoreDNS in the namespace kube-system',
  };
  return withAdminClient(layout, async (client) => {
    const nodes = await checkNodes(context, client, cures);
    if (isUnanswered(nodes)) {
      return [nodes, notChecked('service', NO_API)];
    }
    return [nodes, await checkService(context, client, cures), ...(await checkWorkloads(cluster, client))];
  });
}

async function checkWorkloads(cluster: MachineCluster, client: ApiClient): Promise<readonly Check[]> {
  const { context } = cluster;
  try {
    const workloads = await readWorkloads(client, limitedSignal(cluster, REQUEST_MS_MAX));
    return [checkPolicies(cluster, workloads), checkAddons(cluster, workloads)];
  } catch (error) {
    context.signal.throwIfAborted();
    return [skip('add-ons', `the API request failed: ${describeError(error)}`)];
  }
}
