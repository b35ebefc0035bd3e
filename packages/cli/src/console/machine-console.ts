import { existsSync } from 'node:fs';
import type { ApiClient } from '@wherry/client';
import { type ConsoleCluster, type DaemonView, Refused } from '@wherry/console';
import { Failure } from '@wherry/kubectl/failure';
import { httpVisit, nodePortUrl } from '@wherry/lab';
import { commandFor, describeFailures } from '@wherry/presets';
import type { Context } from '../context/context.ts';
import { allExperiments } from '../lab/experiments.ts';
import { hostCpus } from '../lab/host-cpus.ts';
import { kubeadmCluster, memberState } from '../machines/faults.ts';
import { MachineCluster } from '../machines/machine-cluster.ts';
import { isUnit, type MachineStatus, nodePrograms, type ProgramStatus } from '../machines/observe.ts';
import { observeCluster } from '../machines/status.ts';
import { clusterLayout } from '../state/layout.ts';
import { askWhy, consoleFaults, LOG_LINES, refusing } from './console-cluster.ts';
import { runInChild } from './experiments.ts';
import { followEvents } from './machine-events.ts';
import { podTraffic } from './pod-traffic.ts';
import { type ConsoleFlags, serveConsole } from './run-console.ts';
import { etcdRaft } from './sample-daemons.ts';

/** A sample starts processes on every machine. */
const SAMPLE_EVERY_MS = 2500;

export async function runMachineConsole(context: Context, flags: ConsoleFlags): Promise<void> {
  const layout = clusterLayout(context.home, flags.name);
  const cluster = new MachineCluster(context, layout);
  if (!existsSync(layout.kubeconfig))
    throw new Failure(`This host has no kubeconfig yet: after "kubeadm init", ${cluster.quote('up')} fetches it`);
  await serveConsole(context, layout, flags, (client) => machineConsole(cluster, client));
}

function machineConsole(cluster: MachineCluster, client: ApiClient): ConsoleCluster {
  const { context, layout } = cluster;
  const { clock } = context;
  const site = kubeadmCluster(cluster);
  const lacks = ['virtual nodes'];
  const experiments = allExperiments(context).map(({ name, title, description }) => ({
    name,
    title,
    description,
    lacks,
  }));
  let sample: readonly MachineStatus[] = [];
  let balancer: readonly DaemonView[] = [];
  let onEventsRead: ((untilMs: number) => void) | undefined;
  let sampledAtMs = -Infinity;
  const requireProgram = (name: string): ProgramStatus => {
    const found = sample.flatMap(({ programs }) => programs).find((program) => program.name === name);
    if (found === undefined) throw new Refused(404, `There is no daemon "${name}".`);
    return found;
  };
  return {
    name: layout.name,
    upCommand: commandFor(layout, 'up'),
    failures: () => describeFailures({}),
    cpus: hostCpus(),
    async daemons() {
      // A watch has no backlog to read, and an outage of it has a row of its own.
      onEventsRead?.(clock.now());
      if (clock.monotonicMs() - sampledAtMs >= SAMPLE_EVERY_MS) {
        sample = await observeCluster(cluster);
        sampledAtMs = clock.monotonicMs();
        balancer = await balancerViews(cluster);
      }
      const programs = sample.flatMap((machine) => machine.programs.map((each) => daemonView(cluster, machine, each)));
      return [...programs, ...balancer];
    },
    ...consoleFaults(layout, site),
    revive: (daemon) =>
      refusing(async () => {
        if (daemon === cluster.balancer.name) return cluster.balancer.start();
        const { node, state, program } = requireProgram(daemon);
        const machine = cluster.machine(node);
        if ((await machine.state()) !== 'running') return machine.start();
        if (state === 'paused') return site.resume(daemon);
        if (isUnit(program)) return site.start(daemon);
        throw new Failure(
          `Only the kubelet starts ${program}: find out why it does not in ${cluster.quote(`node shell ${node}`)}`,
        );
      }),
    hasOnlyEvents: true,
    events(signal, onRead) {
      onEventsRead = onRead;
      return followEvents(client, clock, signal);
    },
    reach: async (service) => httpVisit(await nodePortUrl(client, service)),
    podTraffic: podTraffic(client, clock),
    daemonLog: (daemon) =>
      daemon === cluster.balancer.name ? cluster.balancer.console(LOG_LINES) : readLog(cluster, requireProgram(daemon)),
    why: async (resource, object, isServed) =>
      isServed ? askWhy(context, layout, resource, object) : 'The API does not serve this object now.',
    experiments: () => experiments,
    runExperiment: (experiment, _here, onLine, signal) => runInChild(context, [experiment], onLine, signal),
  };
}

function daemonView({ record }: MachineCluster, machine: MachineStatus, status: ProgramStatus): DaemonView {
  const { name, kind, program, state, healthy, leader } = status;
  const raft = program === 'etcd' ? etcdRaft(machine.etcdMetrics || undefined) : undefined;
  return {
    name,
    kind,
    machine: machine.name,
    ...(nodePrograms.includes(program) && { node: machine.name }),
    state,
    healthy,
    leader,
    official: record.official.some((official) => official === program),
    injectable: false,
    ...(raft && { raft }),
  };
}

/** With one control plane, the machines do not use the balancer. */
async function balancerViews({ balancer, controlPlanes }: MachineCluster): Promise<readonly DaemonView[]> {
  if (controlPlanes.length === 1) return [];
  const { name } = balancer;
  const state = memberState(await balancer.state());
  return [
    { name, kind: 'balancer', machine: name, state, healthy: state === 'running', leader: false, injectable: false },
  ];
}

/** The newest log file of a pod, without the runtime's three fields at the start of each line. */
const POD_LOG = `
file=$(ls -t /var/log/pods/kube-system_"$1"-*/"$1"/*.log 2>/dev/null | head -n 1)
if [ -n "$file" ]; then tail -n "$2" "$file" | cut -d ' ' -f 4-; else echo "$1 has no log in /var/log/pods"; fi`;

const UNIT_LOG = 'journalctl --unit "$1" --lines "$2" --output cat';

async function readLog(cluster: MachineCluster, { node, program }: ProgramStatus): Promise<string> {
  const machine = cluster.machine(node);
  const state = await machine.state();
  if (state !== 'running') throw new Refused(409, `The log is on ${node}, which is ${state}.`);
  return machine.shell(isUnit(program) ? UNIT_LOG : POD_LOG, [program, String(LOG_LINES)]);
}
