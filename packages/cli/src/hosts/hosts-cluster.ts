// VMs and other hosts on which kubeadm has installed a cluster, as a `Cluster`. ssh runs their commands.
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { loadKubeconfig, readConnection } from '@wherry/client';
import { type Context, EXPERIMENT_STEP } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import type { Cluster } from '@wherry/lab';
import { renderMergeableKubeconfig } from '@wherry/pki';
import { apiCluster, runWherry } from '../connection/api-cluster.ts';
import { ShellPool } from '../container/shell-pool.ts';
import { outsideFolder } from '../faults/outside.ts';
import type { Host } from '../kubeadm/installation.ts';
import { kubeadmCluster } from '../kubeadm/kubeadm-cluster.ts';
import { replaceKubeconfig } from '../state/kubeconfig-file.ts';
import { readInventory } from './inventory.ts';
import { openSsh } from './ssh.ts';
import { Vagrant } from './vagrant.ts';

/** The commands that take the cluster's flag. Any other is kubectl's, and takes its kubeconfig. */
const ownCommands = ['status', 'daemon', 'node', 'fault', 'why'];

/** @param list destinations of ssh, separated by commas */
export async function sshCluster(context: Context, list: string): Promise<Cluster> {
  const destinations = [...new Set(list.split(','))].toSorted();
  const bad = destinations.find((destination) => !/^\w[\w@.:/%[\]-]*$/.test(destination));
  if (bad !== undefined) {
    throw new Failure(`--hosts has "${bad}", and takes destinations of ssh, as in admin@192.0.2.11,node-1`);
  }
  const name = destinations.join();
  return hostsCluster(context, { name, flag: `--hosts=${name}`, folder: await folderOf(context, name) }, destinations);
}

/** @param given the folder of a Vagrantfile */
export async function vagrantCluster(context: Context, given = join(context.root, 'deploy/vms')): Promise<Cluster> {
  const project = resolve(given);
  const folder = await folderOf(context, project);
  const vagrant = new Vagrant(context, project, folder);
  const address = { name: project, flag: `--vagrant=${project}`, folder };
  return hostsCluster(context, address, await vagrant.machines(), vagrant);
}

async function folderOf(context: Context, name: string): Promise<string> {
  const folder = outsideFolder(context, `hosts.${createHash('sha256').update(name).digest('hex').slice(0, 16)}`);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  return folder;
}

async function hostsCluster(
  context: Context,
  address: { readonly name: string; readonly flag: string; readonly folder: string },
  destinations: readonly string[],
  vagrant?: Vagrant,
): Promise<Cluster> {
  const poolOf = (destination: string) =>
    new ShellPool(context, destination, async () => openSsh(context, destination, vagrant?.configOf(destination)));
  const pools = new Map(destinations.map((destination) => [destination, poolOf(destination)]));
  const inventory = await readInventory(address.folder, pools);
  const hosts = inventory.map(({ destination, ...facts }): Host => {
    const shells = pools.get(destination) ?? poolOf(destination);
    if (vagrant === undefined) {
      return { ...facts, shells, state: async () => 'running' };
    }
    return {
      ...facts,
      shells,
      state: () => vagrant.state(destination),
      power: vagrant.powerSwitch(destination, shells),
    };
  });
  const kubeconfig = join(address.folder, 'kubeconfig');
  await fetchKubeconfig(hosts, kubeconfig);
  const server = new URL(readConnection(kubeconfig).server).hostname;
  return kubeadmCluster(context, {
    hosts,
    endpoint: hosts.some((host) => host.address === server) ? undefined : server,
    api: (inner) => ({
      ...apiCluster(inner, { ...address, kubeconfig }),
      command(words) {
        const flag = ownCommands.includes(words[0] ?? '') ? [address.flag] : [];
        return runWherry(inner, [...words, ...flag], { ...EXPERIMENT_STEP, KUBECONFIG: kubeconfig });
      },
    }),
    setup: { profile: 'upstream', failures: 'upstream' },
    async describe({ machines, official }) {
      const rows = machines.map(({ name, state, address: ip }, index) => [
        name,
        state,
        ip,
        inventory[index]?.destination ?? '',
      ]);
      return {
        isIntact: true,
        hosts: { header: ['MACHINE', 'STATE', 'ADDRESS', 'SSH'], rows },
        fields: { machines, official: [...new Set(official)] },
      };
    },
  });
}

/** Fetches the kubeconfig from the first control plane that answers. If none does, the last copy stays. */
async function fetchKubeconfig(hosts: readonly Host[], file: string): Promise<void> {
  try {
    const controlPlanes = hosts.filter(({ isControlPlane }) => isControlPlane);
    const text = await Promise.any(controlPlanes.map(({ shells }) => shells.text('cat /etc/kubernetes/admin.conf')));
    // Only these fields are taken, since a kubeconfig can also name files and programs of this computer.
    const unusable = (): never => {
      throw new Failure('It does not hold a CA, a certificate and a key');
    };
    const { server, ca = unusable(), cert = unusable(), key = unusable() } = loadKubeconfig(text, unusable).connection;
    const names = { cluster: 'kubernetes', user: 'kubernetes-admin' };
    await replaceKubeconfig(
      file,
      renderMergeableKubeconfig({ ...names, server, authority: ca, identity: { cert, key } }),
    );
  } catch (cause) {
    if (!existsSync(file)) {
      throw new Failure('Cannot read /etc/kubernetes/admin.conf of any control plane', { cause });
    }
  }
}
