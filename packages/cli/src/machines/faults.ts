import { createRequest } from '@wherry/images';
import { Failure } from '@wherry/kubectl/failure';
import { type Cluster, type Member, planOnMachines } from '@wherry/lab';
import { folderCluster } from '../connection/folder-cluster.ts';
import { asUserError } from '../context/user-error.ts';
import { withFaults } from '../faults/fault-lifecycle.ts';
import { lossScripts } from '../faults/outside.ts';
import type { Machine, MachineState } from './machine.ts';
import { MachineCluster } from './machine-cluster.ts';
import { killMachine, startMachine } from './nodes.ts';
import { isUnit, type MachineStatus, processName } from './observe.ts';
import { machineStatus, observeCluster } from './status.ts';

/** Machines are killed, paused, or lose packets. Single programs are killed and paused. */
export function kubeadmCluster({ context: caller, layout, record }: MachineCluster): Cluster {
  return withFaults(caller, (context) => {
    const cluster = new MachineCluster(context, layout, record);
    const members = async () => (await observeCluster(cluster)).flatMap((machine) => machine.programs);
    return {
      ...folderCluster(context, layout),
      setup: async () => ({ profile: 'upstream', failures: 'upstream' }),
      daemons: members,
      members,
      status: () => machineStatus(cluster),
      kill: (member) => act(cluster, 'kill', member),
      async start(member) {
        await act(cluster, 'start', member);
        for (const script of lossScripts(context, layout.folder, member)) {
          await nft(cluster, containerOf(cluster, member), script);
        }
        return true;
      },
      pause: (member) => act(cluster, 'pause', member),
      resume: (member) => act(cluster, 'resume', member),
      killNode: (node) => killMachine(cluster, node),
      startNode: (node) => startMachine(cluster, node),
      nft: (node, script) => nft(cluster, containerOf(cluster, node), script),
      async planFault(request, id) {
        const observed = await observeCluster(cluster);
        const machines = await Promise.all(observed.map((status) => toMember(cluster, status)));
        const programs = observed.flatMap((machine) => machine.programs);
        machines.push(await balancerMember(cluster.balancer));
        return { steps: asUserError(() => planOnMachines(request, machines, programs, id)) };
      },
    };
  });
}

const containerOf = (cluster: MachineCluster, name: string): Machine =>
  name === cluster.balancer.name ? cluster.balancer : cluster.machine(name);

type Act = 'kill' | 'start' | 'pause' | 'resume';

/** `$1` is the program, and `$2` the name of its process. pkill exits with 1 if there is no such process. */
const signal = (name: string): string => `pkill -${name} --exact "$2" || [ $? = 1 ]`;
const move = (from: string, to: string): string => `if [ -e "${from}" ]; then mv "${from}" "${to}"; fi`;
const MANIFEST = '/etc/kubernetes/manifests/$1.yaml';
const SET_ASIDE = '/etc/kubernetes/killed-$1.yaml';

const unitScripts: Readonly<Record<Act, string>> = {
  kill: `${signal('KILL')}; systemctl stop "$1"`,
  start: 'systemctl start "$1"',
  pause: signal('STOP'),
  resume: signal('CONT'),
};

/** The kubelet would restart a killed static pod, so its manifest is set aside. boot.sh puts it back too. */
const podScripts: Readonly<Record<Act, string>> = {
  ...unitScripts,
  kill: `${move(MANIFEST, SET_ASIDE)}; ${signal('KILL')}`,
  start: move(SET_ASIDE, MANIFEST),
};

/** @param member a machine, or a program as `wherry status` names it */
async function act(cluster: MachineCluster, action: Act, member: string): Promise<void> {
  const machine = cluster.machines.find(({ name }) => member.endsWith(`-${name}`));
  if (machine === undefined) return containerOf(cluster, member)[action]();
  const program = member.slice(0, -`-${machine.name}`.length);
  const scripts = isUnit(program) ? unitScripts : podScripts;
  const state = await machine.state();
  if (state === 'running') {
    await machine.shell(scripts[action], [program, processName(program)]);
    return;
  }
  // A boot undoes all of these faults.
  if (state === 'paused') throw new Failure(`Cannot ${action} ${member} while ${machine.name} is paused`);
}

/** A cut also separates the pods of two machines, so their range counts among a machine's addresses. */
async function toMember(cluster: MachineCluster, { name, address, state }: MachineStatus): Promise<Member> {
  const machine = cluster.machine(name);
  const script = 'if [ -e "$1" ]; then cat "$1"; fi';
  const network = state === 'running' ? await machine.shell(script, ['/etc/cni/net.d/10-containerd-net.conflist']) : '';
  return {
    name,
    kind: cluster.controlPlanes.includes(machine) ? 'control-plane' : 'worker',
    node: name,
    addresses: [address, ...(network.match(/(?<="subnet": ")[\d.]+\/\d+(?=")/g) ?? [])],
    state: memberState(state),
    leader: false,
  };
}

async function balancerMember(balancer: Machine): Promise<Member> {
  const { name, address } = balancer;
  return {
    name,
    kind: 'balancer',
    node: name,
    addresses: [address],
    state: memberState(await balancer.state()),
    leader: false,
  };
}

export const memberState = (state: MachineState): Member['state'] =>
  state === 'running' || state === 'paused' ? state : 'gone';

async function nft({ docker, record, balancer }: MachineCluster, machine: Machine, script: string): Promise<void> {
  const state = await machine.state();
  if (memberState(state) === 'gone') return;
  if (state === 'running' && machine !== balancer) {
    await machine.run(['nft', script]);
    return;
  }
  // A paused machine starts no process and the balancer lacks NET_ADMIN, so another container enters the namespace.
  const options = { NetworkMode: `container:${machine.container.id}`, CapAdd: ['NET_ADMIN'] };
  const request = createRequest({ Image: record.image, Entrypoint: ['nft', script], Tty: true, HostConfig: options });
  const container = await docker.createContainer(request);
  try {
    await container.start();
    const { StatusCode: code } = await container.wait();
    if (code !== 0) throw new Failure(`nft failed for ${machine.name}: ${await container.logs({ stdout: true })}`);
  } finally {
    await container.remove({ force: true });
  }
}
