import { Failure } from '@wherry/kubectl/failure';
import type { FaultFlags } from '@wherry/lab';
import type { Command } from 'commander';
import { commandPath } from '../container/forward-hook.ts';
import type { Context } from '../context/context.ts';
import { withWaitLimit } from '../context/wait-limit.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { adviceFor } from './advice.ts';
import { requireEngine } from './engine.ts';
import { MachineCluster } from './machine-cluster.ts';

/**
 * Runs a command for a cluster of machines.
 * @throws Failure that says what to do instead, for a command that machines do not have
 */
export async function runOnMachines(context: Context, layout: ClusterLayout, action: Command): Promise<void> {
  const path = commandPath(action);
  const { name, timeout, ...flags } = action.opts();
  const [node = ''] = action.args;
  if (path === 'up') return (await import('./up.ts')).runMachinesUp(withWaitLimit(context, timeout), layout, flags);
  if (path === 'down')
    return (await import('./down.ts')).runMachinesDown(context, layout, name, flags['delete'] === true);

  const cluster = new MachineCluster(context, layout);
  if (/^(status|console|node .*|fault add)$/.test(path)) await requireEngine(context, cluster.record.engine);
  if (path.startsWith('fault ')) return runFaultCommand(cluster, action);
  switch (path) {
    case 'status':
      return (await import('./status.ts')).showMachineStatus(cluster, flags['output']);
    case 'doctor': {
      const checks = await (await import('./doctor.ts')).checkMachines(cluster);
      return (await import('../operations/doctor.ts')).showChecks(context, checks, flags['output']);
    }
    case 'node kill':
      return (await import('./nodes.ts')).killMachine(cluster, node);
    case 'node start':
      return (await import('./nodes.ts')).startMachine(cluster, node);
    case 'console':
      return (await import('./console.ts')).runMachineConsole(cluster, { name, ...flags });
    default:
      throw new Failure(
        `"${path}" is not for a cluster of kubeadm. In ${cluster.quote('node shell control-plane-1')}, ${adviceFor(path)}`,
      );
  }
}

async function runFaultCommand(cluster: MachineCluster, action: Command): Promise<void> {
  const { context } = cluster;
  const faults = await import('../lab/fault-actions.ts');
  const site = (await import('./faults.ts')).machineSite(cluster);
  const flags = { ...action.opts<FaultFlags & { name: string; all?: true }>(), site };
  const [first, ...targets] = action.args;
  switch (action.name()) {
    case 'add':
      return faults.addFault(context, first ?? '', targets, flags);
    case 'clear':
      return faults.clearFaults(context, flags, faults.chosenFaults(first, flags.all));
    case 'list':
      return faults.listFaults(context, flags);
    default:
      return faults.keep(context, flags);
  }
}
