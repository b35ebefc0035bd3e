// The machines of `wherry up --kubeadm` as a `Cluster`. The engine runs their commands, and is their power switch.

import { uninterrupted } from '@wherry/clusters/home';
import type { Cluster } from '@wherry/lab';
import { folderCluster } from '../connection/folder-cluster.ts';
import { hostPorts } from '../container/record.ts';
import type { Description, Host, LogSource, Seen } from '../kubeadm/installation.ts';
import { kubeadmCluster } from '../kubeadm/kubeadm-cluster.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import type { Machine } from './machine.ts';
import { MachineCluster } from './machine-cluster.ts';
import { startMachine } from './nodes.ts';
import { hostOf } from './observe.ts';

const BALANCER_LINES_MAX = 10_000;

export function machinesCluster(given: MachineCluster): Cluster {
  const { context, layout, record } = given;
  // A fault is undone after Ctrl-C too.
  const cluster = new MachineCluster(uninterrupted(context), layout, record);
  const { balancer, controlPlanes } = cluster;
  const switched = (machine: Machine): Host => ({
    ...hostOf(cluster, machine),
    power: { off: () => machine.kill(), on: () => startMachine(cluster, machine.name) },
  });
  const { profile = 'upstream', failures = 'upstream', mitigations } = record.tuning ?? {};
  return kubeadmCluster(context, {
    hosts: cluster.machines.map(switched),
    balancer: {
      address: balancer.address,
      log: balancerLog(balancer),
      state: () => balancer.state(),
      kill: () => balancer.kill(),
      start: () => balancer.start(),
      pause: () => balancer.pause(),
      resume: () => balancer.resume(),
    },
    endpoint: controlPlanes.length > 1 ? balancer.address : undefined,
    hollowNodes: record.tuning?.hollowNodes,
    api: (inner) => folderCluster(inner, layout),
    setup: { profile, failures, mitigations },
    describe: (seen) => describeMachines(cluster, seen),
  });
}

async function describeMachines(cluster: MachineCluster, seen: Seen): Promise<Description> {
  const { record, balancer } = cluster;
  const machines = [
    ...seen.machines,
    { name: balancer.name, address: balancer.address, state: await balancer.state(), bare: false },
  ].map((machine) => ({ ...machine, container: `${record.prefix}-${machine.name}` }));
  const official = record.official.filter((program) => !record.upgradable || seen.official.includes(program));
  const status = {
    isIntact: machines.every(({ state, bare }) => state === 'running' && (record.bare || !bare)),
    fields: { machines, official },
  };
  if (machines.every(({ state }) => state === 'stopped' || state === 'missing')) {
    return { ...status, resumeWith: cluster.quote('up') };
  }
  const rows = machines.map((each) => [each.name, each.bare ? 'bare' : each.state, each.address, each.container]);
  const published = hostPorts(record).map((port) => `${LOOPBACK}:${port}`);
  return {
    ...status,
    hosts: { header: ['MACHINE', 'STATE', 'ADDRESS', 'CONTAINER'], rows, expendable: ['ADDRESS'] },
    notes: [`These are processes and addresses on the machines. Published: ${published.join(', ')}`],
  };
}

function balancerLog({ container }: Machine): LogSource {
  let lastTime = '';
  return async () => {
    const output = await container.logs({ stdout: true, stderr: true, timestamps: true, tail: BALANCER_LINES_MAX });
    // The engine's times have a fixed width.
    const records = [...String(output).matchAll(/(\d{4}-\d\d-\d\dT\S+) ([^\r\n]*)/g)];
    const added = records.filter(([, time = '']) => time > lastTime);
    lastTime = added.at(-1)?.[1] ?? lastTime;
    return { lines: added.map(([, time = '', text = '']) => balancerLine(time, text)), isCut: false };
  };
}

/** A change of a server's health gets the words of Wherry's own balancer, so that one experiment waits for both. */
export function balancerLine(time: string, text: string): string {
  const [, backend, change] = /^Server api\/(\S+) is (DOWN|UP)/.exec(text) ?? [];
  const down = text.includes('Layer7 wrong status') ? 'backend is unready' : 'backend is down';
  const words =
    change === undefined ? { msg: text } : { backend, haproxy: text, msg: change === 'UP' ? 'backend is ready' : down };
  const level = change === 'DOWN' ? 40 : 30;
  return JSON.stringify({ level, time: new Date(time).toISOString(), component: 'balancer', ...words });
}
