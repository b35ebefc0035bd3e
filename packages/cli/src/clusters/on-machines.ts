import { Exit, Failure } from '@wherry/kubectl/failure';
import type { Command } from 'commander';
import { onHost } from './on-host.ts';
import type { Provider, Target } from './provider.ts';

const images = () => import('../machines/images.ts');

/** The folder of a machine's static pods. Commands name it in their advice. */
export const MANIFESTS = '/etc/kubernetes/manifests';
export const USE_USUAL_TOOLS = 'use kubectl, kubeadm and systemctl';

const commandPath = (command: Command): string =>
  command.parent?.parent ? `${commandPath(command.parent)} ${command.name()}` : command.name();

/** A cluster of kubeadm's machines. */
export function onMachines(target: Target): Provider {
  const { context, name, layout } = target;
  const machines = async () => new (await import('../machines/machine-cluster.ts')).MachineCluster(context, layout);
  async function withEngine() {
    const cluster = await machines();
    await (await import('../machines/engine.ts')).requireEngine(context, cluster.record.engine);
    return cluster;
  }
  return {
    kind: 'machines',
    up: async (flags) => (await import('../machines/up.ts')).runMachinesUp(context, layout, flags),
    down: async (remove) => (await import('../machines/down.ts')).runMachinesDown(context, layout, name, remove),
    async doctor(output) {
      const checks = await (await import('../machines/doctor.ts')).checkMachines(await machines());
      (await import('../operations/doctor.ts')).showChecks(context, checks, output);
    },
    async shell(node, words) {
      throw new Exit(await (await import('../machines/shell.ts')).runShell(context, layout, node, words));
    },
    loadImage: async (source) => (await images()).loadImage(await machines(), source),
    importFolder: async (...args) => (await images()).importFolder(await machines(), ...args),
    copyLogs: onHost(target).copyLogs,
    async requireOwnDaemons(command, instead) {
      const shell = (await machines()).quote('node shell control-plane-1');
      throw new Failure(`"${commandPath(command)}" is not for a cluster of kubeadm. In ${shell}, ${instead}`);
    },
    makeSamples: async () => (await images()).makeSamples(await machines()),
    async enter({ needsOnlyFolder = false } = {}) {
      if (!needsOnlyFolder) {
        await withEngine();
      }
    },
    cluster: async () => (await import('../machines/installation.ts')).machinesCluster(await machines()),
  };
}
